// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// maxClockSkew is the largest acceptable clock skew.
const maxClockSkew = time.Minute

// installed reports whether the cluster is a hub at all.
func (d *Diagnosis) installed(s Seen, own []apiextensionsv1.CustomResourceDefinition, install string) bool {
	if s.Fleet != nil || s.CRDs != nil && slices.ContainsFunc(own, func(want apiextensionsv1.CustomResourceDefinition) bool {
		return slices.ContainsFunc(s.CRDs.Items, func(got apiextensionsv1.CustomResourceDefinition) bool { return got.Name == want.Name })
	}) {
		return true
	}
	d.toDo(install, "this cluster has no CRDs for %s: Windlass is not installed", fleetv1.GroupVersion)
	return false
}

// manifests compares the content of the CRDs and admission policies with that of this build. It returns false if CRDs lack fields.
func (d *Diagnosis) manifests(s Seen, install string) bool {
	var installed program.InstalledObjects
	if s.CRDs != nil {
		installed.CRDs = s.CRDs.Items
	}
	policiesRead := s.Policies != nil && s.Bindings != nil
	if policiesRead {
		installed.Policies, installed.Bindings = s.Policies.Items, s.Bindings.Items
	}
	differences := program.OwnFingerprint().Compare(installed.Fingerprint())
	if s.CRDs != nil {
		d.crds(differences, install)
	}
	if policiesRead {
		d.admission(differences, install)
	}
	return s.CRDs == nil || !differences.LosesData()
}

func (d *Diagnosis) crds(differences program.Differences, install string) {
	for _, name := range differences.MissingCRDs {
		d.toDo(install, "CRD %s does not exist", name)
	}
	for _, name := range slices.Sorted(maps.Keys(differences.MissingFields)) {
		d.toDo(install, "CRD %s is older than this CLI, and lacks %s", name, text.Abbreviate(differences.MissingFields[name], 1))
	}
	if len(differences.ChangedCRDs) > 0 {
		d.toDo(install, "these CRDs are older than this CLI, or were modified: %s", strings.Join(differences.ChangedCRDs, ", "))
	} else if !differences.LosesData() {
		d.fine("the hub has the %d CRDs of this CLI, or newer ones", len(program.OwnFingerprint().CRDs))
	}
}

func (d *Diagnosis) admission(differences program.Differences, install string) {
	missing, changed := differences.MissingPolicies, differences.ChangedPolicies
	if len(missing) > 0 {
		d.toDo(install, "these admission policies or their bindings are missing, so changes are not validated and approvals may be "+
			"ignored: %s",
			strings.Join(missing, ", "))
	}
	if len(changed) > 0 {
		d.toDo(install, "these admission policies are older than this CLI, or were modified: %s", strings.Join(changed, ", "))
	}
	if len(missing)+len(changed) == 0 {
		d.fine("its %d admission policies are enforced", len(program.OwnFingerprint().Policies))
	}
}

// leader reports a hub that is running. One that is not has the first item, and needs an installation if it has no Deployment.
func (d *Diagnosis) leader(s Seen, l *hubstate.Leader, required []advice.Item) {
	switch {
	case len(required) > 0 && required[0].Kind == "Hub":
		required[0].Steps = required[0].Steps[:1] // the next one is this command
		if s.Deployments != nil && s.hub() == nil {
			required[0].Steps = []advice.Step{{When: "Install it:", Verb: "init"}}
		}
	case l == nil || l.Lease == nil:
		d.HubUnknown = true
	default:
		d.fine("%s is running, and %s is the leader", hubName, *l.Lease.HolderIdentity)
	}
}

// hub is the Deployment of the hub; nil if there is none.
func (s Seen) hub() *appsv1.Deployment {
	for i := range s.Deployments.Items {
		if s.Deployments.Items[i].Name == hubName {
			return &s.Deployments.Items[i]
		}
	}
	return nil
}

// version compares the versions of the hub and the CLI if both are release builds.
func (d *Diagnosis) version(s Seen, own, install string) {
	if s.Deployments == nil || s.hub() == nil {
		return
	}
	switch hubs := s.hub().Labels["app.kubernetes.io/version"]; {
	case hubs == "" || own == "":
	case version.Same(hubs, own):
		d.fine("the hub and the CLI have the same version, %s", hubs)
	case version.Newer(own, hubs):
		d.toDo(install, "the hub has version %s, and the CLI has version %s", hubs, own)
	default:
		d.toDo("windlass version", "the CLI has version %s, and the hub has version %s: install the CLI of the hub's version", own, hubs)
	}
}

// clock compares the clock of the hub's API server with that of this machine.
func (d *Diagnosis) clock(hubs, now time.Time) {
	apart := now.Sub(hubs).Round(time.Second)
	switch {
	case hubs.IsZero():
		d.NotLookedAt = append(d.NotLookedAt, "the clock of the hub's API server: no response to a read of the Lease has a Date header")
	case apart.Abs() > maxClockSkew:
		which := "ahead of"
		if apart < 0 {
			which = "behind"
		}
		d.toDo("timedatectl status", "the clock of this machine is %s %s that of the hub's API server; synchronize both with NTP", text.Duration(apart.Abs()), which)
	default:
		d.fine("the clocks of the hub's API server and of this machine agree")
	}
}
