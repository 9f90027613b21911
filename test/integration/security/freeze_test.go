// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// Each of these users may edit the fleet, and nothing else.
const (
	edith = "edith@example.com" // edith requests the changes.
	joe   = "joe@example.com"
)

// forbidden expects a Forbidden error that contains the given text.
func forbidden(err error, words string) {
	GinkgoHelper()
	Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
	Expect(err).To(MatchError(ContainSubstring(words)))
}

func merge(text string) client.Patch { return client.RawPatch(types.MergePatchType, []byte(text)) }

var _ = Describe("a Freeze", Ordered, func() {
	var author, editor, oncall client.WithWatch
	freeze := &fleetv1.Freeze{
		Namespace: env.HubNamespace, Name: "holidays",
		Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{Policies: []string{"none"}}, From: new(metav1.NewTime(time.Now().Add(-time.Hour))),
			Until: new(metav1.NewTime(time.Now().Add(24 * time.Hour))), Reason: "holidays", By: joe,
		},
	}
	at := func(d time.Duration) string { return `"` + time.Now().Add(d).UTC().Format(time.RFC3339) + `"` }
	thaw := func(c client.WithWatch) error {
		p := act.Commands{
			Hub: c, Namespace: env.HubNamespace, Out: GinkgoWriter, Now: time.Now(), Program: "windlass", Reason: "patched",
		}
		return p.Thaw(context.Background(), freeze.Name)
	}
	BeforeAll(func(ctx SpecContext) {
		author, editor = userClient(ctx, joe, "windlass-editor"), userClient(ctx, edith, "windlass-editor")
		oncall = userClient(ctx, "erika", "windlass-editor", "windlass-emergency")
	})
	BeforeEach(func(ctx SpecContext) {
		Expect(author.Create(ctx, freeze.DeepCopy())).To(Succeed())
		DeferCleanup(func(ctx SpecContext) error { return author.Delete(ctx, freeze.DeepCopy()) })
	})

	It("cannot be ended by a user who only edits the fleet", func(ctx SpecContext) {
		const words = `only its author "joe@example.com" may end this Freeze early, or a user with the verb lift on freezes`
		for what, change := range map[string]string{
			"an earlier end": `{"spec":{"until":` + at(time.Second) + `}}`,
			"a later start":  `{"spec":{"from":` + at(time.Hour) + `}}`,
			"an owner that does not exist": `{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"none",` +
				`"uid":"0b7d2a61-0000-0000-0000-000000000000"}]}}`,
		} {
			By(what)
			forbidden(editor.Patch(ctx, freeze.DeepCopy(), merge(change)), words)
		}
		forbidden(editor.Delete(ctx, freeze.DeepCopy()), words)
		Expect(thaw(editor)).To(MatchError(ContainSubstring(words)))
		Expect(editor.Patch(ctx, freeze.DeepCopy(), merge(`{"spec":{"until":`+at(48*time.Hour)+`}}`))).To(Succeed(), "a later end")
		forbidden(editor.Patch(ctx, freeze.DeepCopy(), merge(`{"spec":{"liftedBy":"joe@example.com"}}`)), "spec.liftedBy: must be the user who ends the Freeze")
	})

	It("records the user who ended it", func(ctx SpecContext) {
		end := `{"spec":{"until":` + at(time.Second)
		forbidden(oncall.Patch(ctx, freeze.DeepCopy(), merge(end+`}}`)), `spec.liftedBy: must be the user who ends the Freeze; write "erika"`)
		forbidden(oncall.Patch(ctx, freeze.DeepCopy(), merge(end+`,"liftedBy":"joe@example.com"}}`)), "spec.liftedBy")
		Eventually(thaw).WithArguments(oncall).Should(Succeed()) // the hub may write its status meanwhile
		lifted := &fleetv1.Freeze{}
		Expect(testEnv.Hub.Get(ctx, client.ObjectKeyFromObject(freeze), lifted)).To(Succeed())
		Expect(lifted.Spec.LiftedBy).To(Equal("erika"))
		Expect(lifted.Spec.By).To(Equal(joe))
	})

	It("is ended by its author", func() { Eventually(thaw).WithArguments(author).Should(Succeed()) })
})
