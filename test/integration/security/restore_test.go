// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"

	jsonpatch "github.com/evanphx/json-patch/v5"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

var _ = DescribeTable("The runbook restores objects that name other users", func(ctx SpecContext, file, kind string, o client.Object) {
	o.GetObjectKind().SetGroupVersionKind(fleetv1.GroupVersion.WithKind(kind))
	backup, err := json.Marshal(o)
	Expect(err).NotTo(HaveOccurred())
	Expect(testEnv.Hub.Create(ctx, o, client.DryRunAll)).To(MatchError(ContainSubstring("ValidatingAdmissionPolicy")))

	runbook, err := os.ReadFile(filepath.Join(testEnv.World.Root(), "docs", "operations", "backup.md"))
	Expect(err).NotTo(HaveOccurred())
	command := regexp.MustCompile(`kubectl patch --local -f ` + file + ` --type=merge -p '(.*)'`).FindSubmatch(runbook)
	Expect(command).To(HaveLen(2))
	patched, err := jsonpatch.MergePatch(backup, command[1])
	Expect(err).NotTo(HaveOccurred())
	restored := &unstructured.Unstructured{}
	Expect(restored.UnmarshalJSON(patched)).To(Succeed())
	Expect(testEnv.Hub.Create(ctx, restored, client.DryRunAll)).To(Succeed())
},
	Entry("a policy", "policies.yaml", "RolloutPolicy", policyOf("restored", "none")),
	Entry("a Freeze that was shortened", "freezes.yaml", "Freeze", &fleetv1.Freeze{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.HubNamespace, Name: "restored"},
		Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{Policies: []string{"none"}}, Until: new(metav1.Now()), Reason: "holidays", By: joe, LiftedBy: edith,
		},
	}),
)
