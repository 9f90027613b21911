// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in version_guard*.go decides whether the versions in a cluster allow the refresh of one machine (invariant "Version
// safety"). The orchestrator uses it to choose a machine and to report why it waits, and the machine reconciler directly before each
// refresh.

// VersionRefusal explains why a machine must not be refreshed. The zero value allows the refresh.
type VersionRefusal struct {
	// Reason is protocol.WaitingWouldDowngrade or protocol.WaitingVersionSkew.
	Reason, Message string
}

// ExpectedVersion returns the minimum version that a target installs: that of its plan, or else the minor version in the name of its
// channel. It is empty if neither is known. If the two contradict each other, it returns the latter with an error.
func ExpectedVersion(target, planned string) (string, error) {
	ofChannel := protocol.Adoption{Target: target}.Complete(protocol.Plan{}).ExpectedVersion
	if version.LaterMinor(planned, ofChannel) || version.LaterMinor(ofChannel, planned) {
		return ofChannel, fmt.Errorf("annotation %s: expectedVersion %q is not a version of %s; remove it, or set it to %s or one of its patches",
			protocol.PlanKey, planned, target, ofChannel)
	}
	return cmp.Or(planned, ofChannel), nil
}

// CheckVersions decides about the refresh of a machine to a target, given all machines of its cluster. A machine without a kubelet version
// waits for another reason.
func CheckVersions(m capi.Machine, want capi.Want, cluster []capi.Machine) VersionRefusal {
	if want.Version == "" {
		want.Version, _ = ExpectedVersion(want.Target, "") // Nothing can contradict the channel.
	}
	if refusal := checkResults(m, want, cluster); refusal.Reason != "" {
		return refusal
	}
	if want.Version == "" || m.KubeletVersion == "" {
		return VersionRefusal{}
	}
	runs, runsErr := version.Parse(m.KubeletVersion)
	expected, expectedErr := version.Parse(want.Version)
	switch err := cmp.Or(runsErr, expectedErr); {
	case err != nil:
		return downgrade("a downgrade of machine %s cannot be ruled out: %s", m.Name, err)
	case runs.Minors(expected) > 0:
		return downgrade("machine %s runs %s, which is newer than %s", m.Name, runs, expected)
	case version.Downgrades(m.KubeletVersion, want.Version) && !installsAtLeast(want.Target, m, cluster):
		return downgrade("machine %s runs %s, which is newer than %s, and no machine has received that version from %s; "+
			"raise the target's version if it installs %[2]s or later", m.Name, runs, expected, want.Target)
	}
	return checkSkew(m, expected, cluster)
}

// installsAtLeast reports whether the machine, or another one of its architecture, has received at least its version from the target.
func installsAtLeast(target string, m capi.Machine, cluster []capi.Machine) bool {
	return lastRefreshedTo(m, target) || slices.ContainsFunc(cluster, func(peer capi.Machine) bool {
		return peer.Architecture == m.Architecture && lastRefreshedTo(peer, target) &&
			version.Fits(peer.KubeletVersion, m.KubeletVersion) && !version.Downgrades(m.KubeletVersion, peer.KubeletVersion)
	})
}

// lastRefreshedTo reports whether the last successful refresh of a machine was to the target, even if its record was
// removed to repeat that.
func lastRefreshedTo(m capi.Machine, target string) bool {
	installed := protocol.ReadInstalled(m.Annotations)
	if text, requested := m.Annotations[protocol.RequestKey]; requested {
		if protocol.ParseRequest(text).Target != target {
			return false
		}
		installed = protocol.ParseInstalled(m.Annotations[protocol.InstalledKey])
	}
	return cmp.Or(installed.Target, m.Annotations[protocol.ClearedReleaseKey]) == target
}

// checkSkew compares the expected version with each control plane machine whose version is known.
func checkSkew(m capi.Machine, expected version.Version, cluster []capi.Machine) VersionRefusal {
	for _, other := range slices.Concat([]capi.Machine{m}, cluster) {
		if !other.ControlPlane {
			continue
		}
		switch runs, err := version.Parse(other.KubeletVersion); {
		case err != nil:
		case m.ControlPlane && expected.Minors(runs) > 1:
			return skew("control plane machine %s runs %s, and cannot skip a minor version to reach %s; upgrade to %s first",
				other.Name, runs, expected, runs.Minor(1))
		case !m.ControlPlane && expected.Minors(runs) > 0:
			return skew("machine %s at %s would be newer than control plane machine %s at %s; upgrade the control plane first",
				m.Name, expected, other.Name, runs)
		}
	}
	return VersionRefusal{}
}

func downgrade(format string, args ...any) VersionRefusal {
	return VersionRefusal{protocol.WaitingWouldDowngrade, fmt.Sprintf(format, args...)}
}

func skew(format string, args ...any) VersionRefusal {
	return VersionRefusal{protocol.WaitingVersionSkew, fmt.Sprintf(format, args...)}
}
