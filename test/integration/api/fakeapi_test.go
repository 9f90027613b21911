// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// exchange sends requests about one RolloutPolicy, and records each result with the state that follows it.
type exchange struct {
	client client.WithWatch
	// blank has only a name. initial is the object before its creation, first after it, and last after the latest request.
	blank, initial, first, last client.Object
	log                         []string
}

type apiRequest = func(context.Context, *exchange) error

// edited returns a copy of an object with a merge patch applied.
func (x *exchange) edited(o client.Object, change string) client.Object {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o.DeepCopyObject())
	Expect(err).NotTo(HaveOccurred())
	text, err := json.Marshal(merged(content, parsed(change)))
	Expect(err).NotTo(HaveOccurred())
	next := x.target()
	Expect(json.Unmarshal(text, next)).To(Succeed())
	return next
}

func (x *exchange) target() client.Object { return x.blank.DeepCopyObject().(client.Object) }

// body converts YAML to JSON. FIRST stands for the first resourceVersion.
func (x *exchange) body(kind types.PatchType, text string) client.Patch {
	body, err := yaml.YAMLToJSON([]byte(strings.ReplaceAll(text, "FIRST", strconv.Quote(x.first.GetResourceVersion()))))
	Expect(err).NotTo(HaveOccurred())
	return client.RawPatch(kind, body)
}

func (x *exchange) send(ctx context.Context, request apiRequest) {
	result := "OK"
	if err := request(ctx, x); err != nil {
		GinkgoWriter.Println(err)
		result = cmp.Or(string(apierrors.ReasonForError(err)), "Error")
	}
	p, now := &fleetv1.RolloutPolicy{}, x.target()
	name := client.ObjectKeyFromObject(now)
	if apierrors.IsNotFound(x.client.Get(ctx, name, now)) {
		x.log = append(x.log, result+": absent")
		return
	}
	Expect(x.client.Get(ctx, name, p)).To(Succeed())
	x.first = cmp.Or(x.first, now)
	x.log = append(x.log, fmt.Sprintf("%s: written=%t generation=%d paused=%t status=%d/%q labels=%v finalizers=%v deleted=%t sameUID=%t created=%t kind=%q",
		result, p.ResourceVersion != x.last.GetResourceVersion(), p.Generation, p.Spec.Paused, p.Status.ObservedGeneration, p.Status.Target,
		p.Labels, p.Finalizers, p.DeletionTimestamp != nil, p.UID == x.first.GetUID(), !p.CreationTimestamp.IsZero(), p.Kind))
	x.last = now
}

var _ = Describe("The in-memory API server", func() {
	const (
		name        = "in-memory"
		both        = "{spec: {paused: true}, status: {observedGeneration: 7}}"
		label       = "metadata: {labels: {in-memory: a}}"
		finalizer   = "metadata: {finalizers: [example.com/a]}"
		noFinalizer = "metadata: {finalizers: null}"
		stale       = "{metadata: {resourceVersion: FIRST}, spec: {paused: true}, status: {observedGeneration: 7}}"
		otherUID    = "{metadata: {uid: other}, status: {observedGeneration: 7}}"
		// Each has one change that is ignored and one that is not. Whether a write of only ignored changes is stored depends on the version.
		labelAndStatus = label + "\nstatus: {observedGeneration: 6}"
		labelNoStatus  = label + "\nstatus: null"
	)
	post := func(change string, opts ...client.CreateOption) apiRequest {
		return func(ctx context.Context, x *exchange) error {
			return x.client.Create(ctx, x.edited(x.initial, change), opts...)
		}
	}
	put := func(change string, opts ...client.UpdateOption) apiRequest {
		return func(ctx context.Context, x *exchange) error {
			return x.client.Update(ctx, x.edited(x.last, change), opts...)
		}
	}
	putStatus := func(change string) apiRequest {
		return func(ctx context.Context, x *exchange) error {
			return x.client.Status().Update(ctx, x.edited(x.last, change))
		}
	}
	patchAs := func(kind types.PatchType, text string, opts ...client.PatchOption) apiRequest {
		return func(ctx context.Context, x *exchange) error {
			return x.client.Patch(ctx, x.target(), x.body(kind, text), opts...)
		}
	}
	patch := func(text string) apiRequest { return patchAs(types.MergePatchType, text) }
	patchStatus := func(text string, opts ...client.SubResourcePatchOption) apiRequest {
		return func(ctx context.Context, x *exchange) error {
			return x.client.Status().Patch(ctx, x.target(), x.body(types.MergePatchType, text), opts...)
		}
	}
	applyAs := func(manager, metadata string, opts ...client.PatchOption) apiRequest {
		return patchAs(types.ApplyPatchType, fmt.Sprintf("apiVersion: %s\nkind: RolloutPolicy\nmetadata: {namespace: fleet, name: %s, %s}\nspec:%s",
			fleetv1.GroupVersion, name, metadata, strings.ReplaceAll(minimalPolicy, "\n", "\n  ")), append(opts, client.FieldOwner(manager))...)
	}
	remove := func(opts ...client.DeleteOption) apiRequest {
		return func(ctx context.Context, x *exchange) error { return x.client.Delete(ctx, x.target(), opts...) }
	}
	labeled := client.MatchingLabels{name: "a"}
	removeLabeled := func(ctx context.Context, x *exchange) error {
		return x.client.DeleteAllOf(ctx, x.target(), client.InNamespace("fleet"), labeled)
	}
	list := func(opts ...client.ListOption) apiRequest {
		return func(ctx context.Context, x *exchange) error {
			typed, partial := &fleetv1.RolloutPolicyList{}, &metav1.PartialObjectMetadataList{}
			partial.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("RolloutPolicyList"))
			err := cmp.Or(x.client.List(ctx, typed, opts...), x.client.List(ctx, partial, opts...))
			x.log = append(x.log, fmt.Sprint("items: ", len(typed.Items), len(partial.Items)))
			return err
		}
	}
	watching := func(requests ...apiRequest) apiRequest {
		return func(ctx context.Context, x *exchange) error {
			w, err := x.client.Watch(ctx, &fleetv1.RolloutPolicyList{}, labeled,
				&client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: x.last.GetResourceVersion()}})
			Expect(err).NotTo(HaveOccurred())
			defer w.Stop()
			for _, request := range requests {
				x.send(ctx, request)
				var event watch.Event
				Eventually(w.ResultChan()).Should(Receive(&event))
				x.log = append(x.log, string(event.Type))
			}
			return nil
		}
	}

	DescribeTable("responds like a real one", func(ctx SpecContext, lastResult string, requests ...apiRequest) {
		reference, err := client.NewWithWatch(config, client.Options{Scheme: hub.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		initial := object("RolloutPolicy", minimalPolicy, "")
		initial.SetName(name)
		untyped := initial.DeepCopy()
		delete(untyped.Object, "spec")
		for _, blank := range []client.Object{untyped, &fleetv1.RolloutPolicy{Namespace: "fleet", Name: name}} {
			run := func(c client.WithWatch) []string {
				x := &exchange{client: c, blank: blank, initial: initial, last: blank}
				for _, request := range append([]apiRequest{post("")}, requests...) {
					x.send(ctx, request)
				}
				Expect(client.IgnoreNotFound(cmp.Or(patch(noFinalizer)(ctx, x), remove()(ctx, x)))).To(Succeed())
				return x.log
			}
			want := run(reference)
			Expect(run(fakeapi.NewBuilder().WithScheme(hub.Scheme()).WithStatusSubresource(untyped).Build())).To(Equal(want), "%T", blank)
			Expect(want[len(want)-1]).To(HavePrefix(lastResult))
		}
	},
		Entry("create twice", "AlreadyExists", post("")),
		Entry("create again, with a status", "OK", remove(), post(both)),
		Entry("create with a resourceVersion", "Error", remove(), post("metadata: {resourceVersion: '1'}")),
		Entry("write a missing object", "NotFound", remove(), remove(), patch(both), patchStatus(both), put("metadata: {uid: null}")),
		Entry("update", "OK", put(label), put(both)),
		Entry("update the status", "OK", putStatus(labelAndStatus), putStatus(both), put(labelNoStatus)),
		Entry("update generated metadata", "OK", put("metadata: {generation: 9, uid: null, creationTimestamp: null}")),
		Entry("update a stale object", "Conflict", put(label), put("metadata: {resourceVersion: '1'}"), putStatus("metadata: {resourceVersion: '1'}")),
		Entry("update without a resourceVersion", "Invalid", put("metadata: {resourceVersion: null}")),
		Entry("update another UID", "Conflict", put(otherUID), putStatus(otherUID)),
		Entry("write without a change", "OK: written=false", put(""), patch("{}"), patch(label), patch(label)),
		Entry("merge patch", "OK", patch(label), patch(both), patch("spec: {paused: null}")),
		Entry("patch the status", "OK", patchStatus(labelAndStatus), patchStatus(both), patch(labelNoStatus)),
		Entry("patch one field of the status", "OK", patchStatus("status: {target: a}"), patchStatus(both), patchStatus("status: {target: null}"),
			patchStatus("status: null")),
		Entry("patch a stale object", "Conflict", patch(label), patch(stale), patchStatus(stale)),
		Entry("patch another UID", "Invalid", patchStatus(otherUID), patch(otherUID)),
		Entry("patch the deletionTimestamp", "Invalid", patch("metadata: {deletionTimestamp: '2026-09-01T12:00:00Z'}")),
		Entry("JSON patch", "Invalid", patchAs(types.JSONPatchType, "[{op: add, path: /spec/paused, value: true}]"),
			patchAs(types.JSONPatchType, "[{op: test, path: /metadata/uid, value: other}, {op: remove, path: /spec/paused}]")),
		Entry("apply and omit a field", "OK", applyAs("a", "labels: {a: a}"), applyAs("b", "labels: {b: b}"), applyAs("a", "")),
		Entry("apply another manager's field", "OK", patch(label), applyAs("a", "labels: {in-memory: b}"),
			applyAs("a", "labels: {in-memory: b}", client.ForceOwnership)),
		Entry("create by apply, and lose a field to a patch", "OK", remove(), applyAs("a", "labels: {in-memory: b}"), patch(label), applyAs("a", "")),
		Entry("apply with preconditions", "Conflict", patch(label), applyAs("a", "resourceVersion: FIRST"), applyAs("a", "uid: other"),
			remove(), applyAs("a", "uid: other")),
		Entry("apply without a manager", "Invalid", applyAs("", "")),
		Entry("delete with preconditions", "Conflict", patch(label), remove(client.Preconditions{UID: new(types.UID("other"))}),
			remove(client.Preconditions{ResourceVersion: new("1")})),
		Entry("delete with a finalizer", "OK: absent", patch(finalizer), remove(), remove(), patch("metadata: {finalizers: [example.com/b]}"),
			patch("metadata: {deletionTimestamp: null}"), patch(noFinalizer)),
		Entry("delete a collection", "OK: absent", removeLabeled, patch(label), removeLabeled),
		Entry("dry runs", "OK: absent", put(both, client.DryRunAll), patchAs(types.MergePatchType, both, client.DryRunAll),
			patchStatus(both, client.DryRunAll), remove(client.DryRunAll), remove(), post("", client.DryRunAll)),
		Entry("list", "BadRequest", list(labeled), patch(label), list(labeled), list(labeled, client.InNamespace("default")),
			list(client.MatchingFields{"metadata.name": name}), list(client.MatchingFields{"metadata.name": "absent"}), list(client.MatchingFields{"other": name})),
		Entry("watch", "OK: absent", watching(patch(label), patch(both), patch("metadata: {labels: null}"), patch(label), remove())),
	)
})
