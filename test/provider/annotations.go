// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"encoding/json"
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

var keys = protocol.Provider

// helper mimics Cluster API's patch helper, which writes the annotations that differ from its initial copy. That copy is
// never updated, so an annotation that one patch deletes and the next restores is not written again. It does not use
// optimistic locking.
type helper struct {
	client client.Client
	before map[string]string
}

func (m member) helper(o *unstructured.Unstructured) helper {
	return helper{client: m.client, before: o.GetAnnotations()}
}

// patch writes the annotations that differ, if any.
func (h helper) patch(ctx context.Context, o *unstructured.Unstructured) error {
	after, change := o.GetAnnotations(), map[string]any{}
	for key := range h.before {
		if _, stays := after[key]; !stays {
			change[key] = nil
		}
	}
	for key, value := range after {
		if before, existed := h.before[key]; !existed || before != value {
			change[key] = value
		}
	}
	if len(change) == 0 {
		return nil
	}
	body, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": change}})
	if err != nil {
		return err
	}
	written := capi.Object(o.GroupVersionKind()) // the response must not overwrite o
	written.SetNamespace(o.GetNamespace())
	written.SetName(o.GetName())
	return h.client.Patch(ctx, written, client.RawPatch(types.MergePatchType, body))
}

// write removes and then sets annotations of an object, in one patch.
func (m member) write(ctx context.Context, o *unstructured.Unstructured, set map[string]string, remove ...string) error {
	h := m.helper(o)
	change(o, set, remove...)
	return h.patch(ctx, o)
}

func change(o *unstructured.Unstructured, set map[string]string, remove ...string) {
	annotations := o.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	for _, key := range remove {
		delete(annotations, key)
	}
	maps.Copy(annotations, set)
	o.SetAnnotations(annotations)
}

// desiredTarget returns an object's requested target, or else its release. A finished node group therefore keeps enforcing
// its release, and an empty request hides the release.
func desiredTarget(o *unstructured.Unstructured) string {
	if to, requested := o.GetAnnotations()[keys.To]; requested {
		return to
	}
	return release(o)
}

func release(o *unstructured.Unstructured) string { return o.GetAnnotations()[keys.Release] }

// failedOnce reports whether the machine has a recorded failure. It may be retrying.
func failedOnce(o *unstructured.Unstructured) bool { return o.GetAnnotations()[keys.LastFailed] != "" }

func upgrading(o *unstructured.Unstructured) bool {
	a := o.GetAnnotations()
	return a[keys.Status] == protocol.StatusInProgress || a[keys.To] != ""
}

func deleting(o *unstructured.Unstructured) bool { return o.GetDeletionTimestamp() != nil }

// ownedBy matches owner references like Cluster API, by group, kind and name but not by UID.
func ownedBy(o, owner *unstructured.Unstructured) bool {
	gvk := owner.GroupVersionKind()
	for _, ref := range o.GetOwnerReferences() {
		if groupOf(ref.APIVersion) == gvk.Group && ref.Kind == gvk.Kind && ref.Name == owner.GetName() {
			return true
		}
	}
	return false
}
