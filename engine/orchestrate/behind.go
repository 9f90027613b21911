// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
	"github.com/windlass-dev/windlass/policy/version"
)

// An upgrade in place changes no template. A worker that is replaced after the upgrade to 1.34 therefore joins with 1.33, while its
// MachineDeployment still has the status done. The engine upgrades nothing without a request, so it warns of that machine.

// hasFinishedRequest reports whether the last request of a node group was manual, and is done. A hub removes the status of its own.
func hasFinishedRequest(marks protocol.Annotations) bool {
	return !marks.HasTo && marks.Status == protocol.StatusDone && marks.Release != ""
}

// machinesBehind returns a warning for each machine that lacks the release of its node group.
func (o Observation) machinesBehind() (warnings []member.Event) {
	if !hasFinishedRequest(o.Marks) {
		return nil
	}
	for _, m := range o.Machines {
		if o.isBehind(m) {
			warning := member.Warning(member.ReasonMachineBehind, o.behindNote(m))
			warning.Machine = m.Name
			warnings = append(warnings, warning)
		}
	}
	return warnings
}

// isBehind reports whether a machine was never refreshed, and is older than the channel or than a machine that got the release.
func (o Observation) isBehind(m Machine) bool {
	if m.Deleting || m.Busy || m.KubeletVersion == "" || m.WasRefreshed() {
		return false
	}
	ofChannel, _ := safety.ExpectedVersion(o.Marks.Release, "") // Nothing can contradict the channel.
	return version.LaterMinor(ofChannel, m.KubeletVersion) || slices.ContainsFunc(o.Machines, func(other Machine) bool {
		return protocol.ReadInstalled(other.Annotations).Target == o.Marks.Release && version.Newer(other.KubeletVersion, m.KubeletVersion)
	})
}

func (o Observation) behindNote(m Machine) string {
	group, release := o.Subject, o.Marks.Release
	key := protocol.Own.To
	if group.Annotations[protocol.Provider.Release] == release {
		key = protocol.Provider.To
	}
	target, _ := protocol.ParseTarget(release) // It was valid as a request.
	return fmt.Sprintf("Machine %s has joined with %s, although %s was upgraded to %s. To upgrade it, repeat the request: "+
		"kubectl --context=… annotate %s %[3]s -n %[6]s %[7]s=%[4]s. For new workers, set spec.template.spec.%[8]s to %[9]s in their "+
		"CK8sConfigTemplate, which replaces no machine. For new control plane machines, set spec.spec.%[8]s in the CK8sControlPlane, which "+
		"replaces them unless you make it a paused edit (docs/platforms/engine-alone.md)",
		m.Name, m.KubeletVersion, group.Name, release, strings.ToLower(group.GVK.Kind), group.Namespace, key, target.Option, target.Value)
}
