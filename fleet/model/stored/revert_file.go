// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"encoding/json"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// An old manifest has reverted eu-1, and the hub has upgraded it again. The cluster looks right, but the next apply of that file would
// revert it once more, so the required action has to last until the file is corrected. The hub cannot read the file. It infers a
// correction from what an apply leaves on the object: its last-applied annotation, or its managed fields.

const lastApplied = "kubectl.kubernetes.io/last-applied-configuration"

// IsHub reports whether a field manager is one of Windlass.
func IsHub(manager string) bool { return strings.HasPrefix(manager, "windlass-") }

// IsInFile reports whether a client has applied a file with the present values of an object. live is the whole object, with its managed
// fields. It compares no times, since those are from another clock.
func (o Object) IsInFile(live metav1.Object, verified *fleetv1.VerifiedUpgrade) bool {
	i := slices.IndexFunc(verified.Objects, o.is)
	return i < 0 || o.isIn(live.GetAnnotations()[lastApplied], verified.Objects[i]) || isShared(live.GetManagedFields())
}

// isIn reports whether the manifest of a client-side apply has the version, and the template or the variables that upgrades have changed.
func (o Object) isIn(manifest string, verified fleetv1.VerifiedObject) bool {
	wanted := []string{`"` + o.Version + `"`}
	for _, v := range o.Values {
		isChanged := func(earlier Value) bool {
			return v.Field == TemplateField || o.Kind == ClusterKind && earlier.Field == v.Field
		}
		if slices.ContainsFunc(verified.Earlier, isChanged) {
			wanted = append(wanted, v.Value)
		}
	}
	return !slices.ContainsFunc(wanted, func(text string) bool { return !strings.Contains(manifest, text) })
}

// isShared reports whether others own each field that the hub has written. A server-side apply gets a share by repeating its value.
func isShared(entries []metav1.ManagedFieldsEntry) bool {
	var written, applied []string
	for _, e := range entries {
		var fields fieldSet
		switch {
		case e.FieldsV1 == nil, json.Unmarshal([]byte(e.FieldsV1.GetRawString()), &fields) != nil, e.Manager == fleetv1.HoldFieldManager:
		case IsHub(e.Manager):
			written = append(written, fields["f:spec"].paths("")...)
		case e.Operation == metav1.ManagedFieldsOperationApply:
			applied = append(applied, fields["f:spec"].paths("")...)
		}
	}
	return len(written) > 0 && !slices.ContainsFunc(written, func(path string) bool {
		return !slices.ContainsFunc(applied, func(owned string) bool { return strings.HasPrefix(path, owned) })
	})
}

// fieldSet is the format FieldsV1.
type fieldSet map[string]fieldSet

// paths returns the path of each leaf. It omits each level that is named spec, since the API versions of Cluster API differ there.
func (s fieldSet) paths(prefix string) (all []string) {
	for key, children := range s {
		switch {
		case key == ".":
		case key == "f:spec":
			all = append(all, children.paths(prefix)...)
		case len(children) == 0:
			all = append(all, prefix+key+"/")
		default:
			all = append(all, children.paths(prefix+key+"/")...)
		}
	}
	return all
}
