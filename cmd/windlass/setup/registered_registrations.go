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
	// ownerAnnotation holds the ManagementCluster that a ServiceAccount belongs to, with its namespace.
	// +windlass:annotation=Windlass;ServiceAccount
	ownerAnnotation = "fleet.windlass.dev/registered-as"
	// agentAccount is the ServiceAccount of the agent.
	agentAccount = "windlass-engine"
	// registrationLabel is set on the objects that are created for a registration; see Identity.label.
	registrationLabel = "fleet.windlass.dev/registration"

	hubAccount = "windlass-member"
)

// registrationSuffix returns what the names of a registration's objects end with. owner is its ManagementCluster, as <namespace>/<name>.
func registrationSuffix(owner string) string {
	return fmt.Sprintf("-%.8x", sha256.Sum256([]byte(owner)))
}

// foundRegistration is what a management cluster has of one ManagementCluster.
type foundRegistration struct {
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

// findRegistrations returns the registrations of a management cluster by name.
func findRegistrations(ctx context.Context, c client.Reader) ([]foundRegistration, error) {
	objects, err := registeredObjects(ctx, c, client.HasLabels{registrationLabel})
	byLabel := map[string]foundRegistration{}
	for _, o := range objects {
		label := o.GetLabels()[registrationLabel]
		byLabel[label] = byLabel[label].with(o)
	}
	return slices.SortedFunc(maps.Values(byLabel), func(a, b foundRegistration) int { return cmp.Compare(a.Name, b.Name) }), err
}

func (r foundRegistration) with(o *unstructured.Unstructured) foundRegistration {
	r.label = o.GetLabels()[registrationLabel]
	r.Name = cmp.Or(o.GetAnnotations()[ownerAnnotation], r.Name, r.label)
	if o.GetKind() == "ServiceAccount" && o.GetName() != agentAccount {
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
func (r foundRegistration) HasName(name string) bool {
	return name == r.Name || r.label == hubAccount+registrationSuffix(name)
}

// Overlaps reports whether another registration may read one of its namespaces.
func (r foundRegistration) Overlaps(other foundRegistration) bool {
	if r.label == other.label {
		return false
	}
	return slices.ContainsFunc(r.Namespaces, func(a string) bool {
		return slices.ContainsFunc(other.Namespaces, func(b string) bool { return a == b || a == "" || b == "" })
	})
}
