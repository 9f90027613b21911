// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety

import (
	"cmp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user requests revision=4100 for a control plane at v1.34.3, and that revision has v1.33.7. Neither a revision nor a file tells its
// version, the numbers of revisions have no order across minor versions, and k8sd does not object. The first machine that gets such a
// target is therefore the test for the others. Its record is on the Machine, so the result outlasts the engine and the request.

// Downgraded returns a refusal if the target has downgraded any machine of a cluster.
func Downgraded(want capi.Want, cluster []capi.Machine) VersionRefusal {
	for _, m := range cluster {
		if from := m.DowngradedFrom(want); from != "" {
			return downgrade("%s has downgraded machine %s from %s to %s, so no other machine gets it; request a target that installs %[3]s or later",
				want.Target, m.Name, from, m.KubeletVersion)
		}
	}
	return VersionRefusal{}
}

// Untested reports whether a target may install any minor version, and no machine of a cluster has shown which one.
func Untested(want capi.Want, cluster []capi.Machine) bool {
	expected, _ := ExpectedVersion(want.Target, want.Version) // The caller reports a contradiction.
	return expected == "" && !slices.ContainsFunc(cluster, func(m capi.Machine) bool { return versionFrom(m, want.Target) != "" })
}

// checkResults refuses a target without a known patch version because of what it has installed on any machine.
func checkResults(m capi.Machine, want capi.Want, cluster []capi.Machine) VersionRefusal {
	if refusal := Downgraded(want, slices.Concat([]capi.Machine{m}, cluster)); refusal.Reason != "" {
		return refusal
	}
	mayHaveMoved := strings.HasPrefix(want.Target, string(protocol.Channel)+"=") // A channel may install a later version by now.
	if want.HasPatch() || mayHaveMoved {
		return VersionRefusal{}
	}
	for _, peer := range cluster {
		if installed := versionFrom(peer, want.Target); version.Downgrades(m.KubeletVersion, installed) {
			return downgrade("machine %s runs %s, and %s has installed %s on machine %s; request a target that installs %[2]s or later",
				m.Name, m.KubeletVersion, want.Target, installed, peer.Name)
		}
	}
	return VersionRefusal{}
}

// versionFrom returns the kubelet version that a machine has got from a target; empty if its last refresh had another one.
func versionFrom(m capi.Machine, target string) string {
	installed := protocol.ReadInstalled(m.Annotations)
	if installed.Target != target {
		return ""
	}
	return cmp.Or(installed.Version, m.KubeletVersion)
}
