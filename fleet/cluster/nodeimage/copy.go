// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Machine templates are immutable, so a new node image needs a new template. The hub copies eu-1-cp to a name such as
// eu-1-cp-wl-3f2a9c01de, and changes only the image. The suffix is a hash of the spec, so a retry finds the same copy. An annotation keeps
// the values that the copy has replaced, which a rollback needs.

const (
	// CopyLabel of a machine template names the Cluster for which the hub has created it.
	CopyLabel = "windlass.dev/copy-for"
	// copyKey holds the name of a copy, that of its original, the earlier values of its image fields, and the previous version.
	// +windlass:annotation=Windlass;machine template
	copyKey = "windlass.dev/copy"
	// maxPrefix keeps the name of a copy a valid label value.
	maxPrefix = 49
	// maxEarlier is the limit of ImageField.Earlier.
	maxEarlier = 2
	// maxVersion is the limit of UpgradeOwner.PreviousVersion.
	maxVersion = 64
)

// record is the value of copyKey.
type record struct {
	// Name tells a copy of the hub from a user's duplicate of it, which has the same labels and annotations.
	Name     string `json:"name"`
	Original string `json:"original"`
	// Earlier has the value that the node groups last shared and the first one, by field.
	Earlier map[string][]string `json:"earlier,omitempty"`
	// Previous has the values that the copy has replaced, by field, and PreviousVersion the version that its node group had with them.
	Previous        map[string]string `json:"previous,omitempty"`
	PreviousVersion string            `json:"previousVersion,omitempty"`
	// Inferred are the fields that had the version, so that they are found whatever their next value is.
	Inferred []string `json:"inferred,omitempty"`
}

// recordOf returns a zero record unless the hub has created the template.
func recordOf(o *unstructured.Unstructured) record {
	var r record
	if json.Unmarshal([]byte(o.GetAnnotations()[copyKey]), &r) != nil || r.Name != o.GetName() {
		return record{}
	}
	return r
}

// IsCopy reports whether the hub has created a template.
func IsCopy(o *unstructured.Unstructured) bool { return recordOf(o).Name != "" }

// Original returns the name of the template from which a copy descends, or else that of the template itself.
func Original(o *unstructured.Unstructured) string { return cmp.Or(recordOf(o).Original, o.GetName()) }

// Copy returns a template for one Cluster that differs from another one only by some changes. Its name follows from its content, so
// a retry finds it. It has none of the labels and annotations, which would make it look like an object of a GitOps tool.
func Copy(source *unstructured.Unstructured, changes []Change, cluster metav1.OwnerReference) *unstructured.Unstructured {
	o := capi.Named(source.GroupVersionKind(), source.GetNamespace(), "")
	o.Object["spec"] = source.DeepCopy().Object["spec"]
	r, path := record{Original: Original(source), Earlier: map[string][]string{}, Previous: map[string]string{}}, specPath(o.GetKind())
	r.Inferred = recordOf(source).Inferred
	for _, l := range capi.Leaves(o, path...) {
		i := slices.IndexFunc(changes, func(c Change) bool { return c.Field == l.Path() })
		if i < 0 {
			continue
		}
		c := changes[i]
		r.Previous[c.Field] = c.Value
		if fleetv1.IsImageName(l.Value) { // A rollback needs it, also if it is hidden on the hub.
			r.Previous[c.Field] = l.Value
		}
		l.Value = c.To
		if IsHidden(c.To) {
			l.Value = recordOf(source).Previous[c.Field]
		}
		capi.SetLeaf(o, l, path...)
		r.PreviousVersion = c.Group.Version
		if c.Inferred && !slices.Contains(r.Inferred, c.Field) {
			r.Inferred = append(r.Inferred, c.Field)
		}
		if c.shared {
			r.Earlier[c.Field] = slices.Compact([]string{c.common, c.history()[len(c.Earlier)]})
		}
	}
	spec, _ := json.Marshal(o.Object["spec"]) // It was read from JSON.
	prefix := strings.TrimRight(r.Original[:min(len(r.Original), maxPrefix)], ".-")
	r.Name = fmt.Sprintf("%s-wl-%.5x", prefix, sha256.Sum256(fmt.Appendf(spec, "%s/%s", cluster.Name, r.Original)))
	text, _ := json.Marshal(r) // It has only strings.
	o.SetName(r.Name)
	o.SetLabels(map[string]string{CopyLabel: cluster.Name})
	o.SetAnnotations(map[string]string{copyKey: string(text)})
	o.SetOwnerReferences([]metav1.OwnerReference{cluster})
	return o
}

// Equal reports whether an existing template can take the place of a wanted copy. A webhook may have added defaults to an earlier copy.
func Equal(existing, wanted *unstructured.Unstructured) bool {
	switch {
	case existing.GetDeletionTimestamp() != nil:
		return false
	case IsCopy(existing) && existing.GetGeneration() <= 1:
		return equality.Semantic.DeepDerivative(wanted.Object["spec"], existing.Object["spec"])
	}
	return equality.Semantic.DeepEqual(wanted.Object["spec"], existing.Object["spec"])
}
