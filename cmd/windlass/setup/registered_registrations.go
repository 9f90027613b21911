// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// OwnerAnnotation holds the ManagementCluster that a ServiceAccount belongs to, with its namespace.
	// +windlass:annotation=Windlass;ServiceAccount
	OwnerAnnotation = "fleet.windlass.dev/registered-as"
	// AgentAccount is the ServiceAccount of the agent.
	AgentAccount = "windlass-engine"
	// RegistrationLabel is set on the objects that are created for a registration; see Identity.label.
	RegistrationLabel = "fleet.windlass.dev/registration"

	hubAccount = "windlass-member"
)

// RegistrationSuffix returns what the names of a registration's objects end with. owner is its ManagementCluster, as <namespace>/<name>.
func RegistrationSuffix(owner string) string {
	return fmt.Sprintf("-%.8x", sha256.Sum256([]byte(owner)))
}

// FoundRegistration is what a management cluster has of one ManagementCluster.
type FoundRegistration struct {
	// Name is <namespace>/<name> of the ManagementCluster, or the value of Label if no ServiceAccount records that.
	Name string
	// Accounts has the hub's ServiceAccount, unless it is deleted. Others are the remaining objects, in the order of deletion.
	Accounts, Others []*unstructured.Unstructured
	// Namespaces lists where the hub may read. An empty name means all.
	Namespaces []string
	// Guards is true if it has the admission policy of --guard-versions.
	Guards bool

	label string
}

// FindRegistrations returns the registrations of a management cluster by name.
func FindRegistrations(ctx context.Context, c client.Reader) ([]FoundRegistration, error) {
	objects, err := RegisteredObjects(ctx, c, client.HasLabels{RegistrationLabel})
	byLabel := map[string]FoundRegistration{}
	for _, o := range objects {
		label := o.GetLabels()[RegistrationLabel]
		byLabel[label] = byLabel[label].with(o)
	}
	return slices.SortedFunc(maps.Values(byLabel), func(a, b FoundRegistration) int { return cmp.Compare(a.Name, b.Name) }), err
}

func (r FoundRegistration) with(o *unstructured.Unstructured) FoundRegistration {
	r.label = o.GetLabels()[RegistrationLabel]
	r.Name = cmp.Or(o.GetAnnotations()[OwnerAnnotation], r.Name, r.label)
	if o.GetKind() == "ServiceAccount" && o.GetName() != AgentAccount {
		r.Accounts = append(r.Accounts, o)
		return r
	}
	r.Others = append(r.Others, o)
	if role, _, _ := unstructured.NestedString(o.Object, "roleRef", "name"); strings.HasPrefix(role, hubAccount+"-read") {
		r.Namespaces = append(r.Namespaces, o.GetNamespace())
	}
	r.Guards = r.Guards || strings.HasPrefix(o.GetName(), hubAccount+"-guard")
	return r
}

// HasName also recognizes the name that a registration had before its ServiceAccount was deleted.
func (r FoundRegistration) HasName(name string) bool {
	return name == r.Name || r.label == hubAccount+RegistrationSuffix(name)
}

// Overlaps reports whether another registration may read one of its namespaces.
func (r FoundRegistration) Overlaps(other FoundRegistration) bool {
	if r.label == other.label {
		return false
	}
	return slices.ContainsFunc(r.Namespaces, func(a string) bool {
		return slices.ContainsFunc(other.Namespaces, func(b string) bool { return a == b || a == "" || b == "" })
	})
}
