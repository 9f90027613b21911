// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// hubAnnotation holds the address of the hub that a ServiceAccount belongs to.
	// +windlass:annotation=Windlass;ServiceAccount
	hubAnnotation = "fleet.windlass.dev/registered-on"
)

// Identity distinguishes the objects of a registration from those of others in the same management cluster.
type Identity struct {
	// Suffix is appended to the names in config/member. It is empty for the legacy identity, which earlier releases used for every
	// registration.
	Suffix string
	// Owner is the ManagementCluster as <namespace>/<name>, and Hub the address of its hub. Each is empty if it is unknown.
	Owner, Hub string
}

// identityFor returns the identity of a new registration. It is not random, so that an interrupted command can be repeated.
func identityFor(mc *fleetv1.ManagementCluster, hub string) Identity {
	owner := mc.Namespace + "/" + mc.Name
	return Identity{Suffix: registrationSuffix(owner), Owner: owner, Hub: hub}
}

func (id Identity) account() string { return account + id.Suffix }

// label is the value of registrationLabel. Only the legacy identity uses the name, by which the CLI of an earlier release deletes objects.
func (id Identity) label(name string) string {
	if id.Suffix == "" {
		return name
	}
	return id.account()
}

// memberName matches the names in config/member, and all references to them.
var memberName = regexp.MustCompile(account + `[a-z0-9-]*`)

// personalize renames and labels an object for this registration. Roles and admission policies are not shared either, since
// tenants may use different releases.
func (r Registration) personalize(o *unstructured.Unstructured) error {
	id := r.Identity
	if id.Suffix != "" && strings.HasPrefix(o.GetName(), account) {
		data, err := o.MarshalJSON()
		if err != nil {
			return err
		}
		text := memberName.ReplaceAllString(string(data), "${0}"+id.Suffix)
		if !r.hasAgent() { // its admission policies must not apply to another tenant's agent
			text = strings.ReplaceAll(text, agentAccount, id.account())
		}
		if err := o.UnmarshalJSON([]byte(text)); err != nil {
			return err
		}
	}
	if o.GetKind() != "Namespace" { // others may use it
		o.SetLabels(map[string]string{registrationLabel: id.label(r.Name)})
	}
	if o.GetKind() == "ServiceAccount" && id.Owner != "" {
		o.SetAnnotations(map[string]string{ownerAnnotation: id.Owner, hubAnnotation: id.Hub})
	}
	return nil
}
