// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"strings"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/version"
)

// Want is what a machine must run to count as upgraded in place.
type Want struct {
	// Target is the channel, revision or local path, in the form of protocol.Target.
	Target string
	// Version is the expected kubelet version (see version.Fits). If it is empty, any version is accepted.
	Version string
	// Revision is the minimum snap revision for the machine's architecture, if the revisions of a channel are followed.
	Revision string
	// Refresh requires a completed refresh to the target.
	Refresh bool
}

// Want returns what a request demands of this machine.
func (m Machine) Want(target, expectedVersion string, goal protocol.Goal) Want {
	return Want{Target: target, Version: expectedVersion, Revision: goal.Revisions[m.Architecture], Refresh: goal.Refresh}
}

// ExpectedRevision returns the revision that the target is expected to install; empty if that is unknown.
func (w Want) ExpectedRevision() string { return cmp.Or(w.Revision, protocol.RevisionOf(w.Target)) }

// AcceptsRevision reports whether a revision is the expected one. Where revisions are followed, a later one is accepted too.
func (w Want) AcceptsRevision(revision string) bool {
	if w.Revision != "" {
		return protocol.RevisionAtLeast(revision, w.Revision)
	}
	return revision != "" && revision == protocol.RevisionOf(w.Target)
}

// Runs checks whether a machine needs no refresh, whatever its health. The engine and the hub share this rule. It uses the kubelet
// version, the revision of the Node (empty if unknown), and the record of the last refresh where those cannot identify the target.
func (m Machine) Runs(want Want, nodeRevision string) Verdict {
	if !version.Fits(m.KubeletVersion, want.Version) {
		return bad("machine %s runs kubelet %q, expected %s", m.Name, m.KubeletVersion, cmp.Or(want.Version, "a valid version"))
	}
	installed := protocol.ReadInstalled(m.Annotations)
	refreshed := installed.Target == want.Target
	switch {
	case m.refreshUnfinished():
		return bad("the last refresh of machine %s has not completed", m.Name)
	case m.DowngradedFrom(want) != "":
		return bad("%s has downgraded machine %s from %s to %s", want.Target, m.Name, installed.From, m.KubeletVersion)
	case want.Refresh && !refreshed:
	case want.ExpectedRevision() != "":
		return m.runsRevision(want, cmp.Or(nodeRevision, installed.Revision))
	case refreshed, want.identifiedByVersion() && !m.hasOtherSource(installed):
		return Verdict{Status: True}
	}
	return bad("machine %s has not been refreshed to %s", m.Name, want.Target)
}

// HasPatch reports whether the patch version that the target installs is known in advance.
func (w Want) HasPatch() bool { return w.Version != "" && !version.OnlyMinor(w.Version) }

// DowngradedFrom returns the kubelet version that the machine has lost by its refresh to the target; empty if it has lost none. It is
// also empty if the request names a patch version, which then decides alone.
func (m Machine) DowngradedFrom(want Want) string {
	if want.HasPatch() {
		return ""
	}
	installed := protocol.ReadInstalled(m.Annotations)
	if installed.Target != want.Target || !version.Downgrades(installed.From, m.KubeletVersion) {
		return ""
	}
	return installed.From
}

// Verify checks that a machine runs the target and is healthy (invariant "Unknown is never success").
func (m Machine) Verify(want Want, nodeRevision string) Verdict {
	if runs := m.Runs(want, nodeRevision); !runs.Good() {
		return runs
	}
	return m.Health()
}

func (m Machine) runsRevision(want Want, revision string) Verdict {
	laterRelease := want.Revision != "" && version.Downgrades(m.KubeletVersion, want.Version)
	switch {
	case laterRelease, want.AcceptsRevision(revision):
		return Verdict{Status: True}
	case revision == "":
		return bad("machine %s is not known to run revision %s", m.Name, want.ExpectedRevision())
	}
	return bad("machine %s runs revision %s, expected %s", m.Name, revision, want.ExpectedRevision())
}

// identifiedByVersion reports whether the kubelet version is enough to recognize the target.
func (w Want) identifiedByVersion() bool {
	return strings.HasPrefix(w.Target, string(protocol.Channel)+"=") && w.HasPatch()
}

// hasOtherSource reports whether the machine may have its current version from the channel or file of a record that is not the target's. A
// refresh by revision keeps the channel.
func (m Machine) hasOtherSource(other protocol.Installed) bool {
	_, recorded := m.Annotations[protocol.InstalledKey]
	neverRefreshed := !recorded && other.Target == ""
	if neverRefreshed || protocol.RevisionOf(other.Target) != "" {
		return false
	}
	return other.Version == "" || other.Version == m.KubeletVersion
}

// refreshUnfinished reports whether a refresh was sent and has not succeeded. snapd may still revert the version that it shows.
func (m Machine) refreshUnfinished() bool {
	_, requested := m.Annotations[protocol.RequestKey]
	attempt, err := protocol.ParseAttempt(m.Annotations[protocol.AttemptKey])
	sent := !attempt.SentAt.IsZero() && protocol.OnMachine.Read(m.Annotations).Busy()
	return requested || err != nil || sent || protocol.Foreign(m.Annotations)
}

// Unjoined reports whether a control plane machine has no Node. It does not count for the quorum.
func (m Machine) Unjoined() bool { return m.ControlPlane && m.NodeName == "" }

// WasRefreshed reports whether a machine that is not being deleted has a Node, and has been refreshed in place at any time.
func (m Machine) WasRefreshed() bool {
	_, recorded := m.Annotations[protocol.InstalledKey]
	return !m.Deleting && m.NodeName != "" && (recorded || protocol.ReadInstalled(m.Annotations).Target != "")
}

// Repairable reports whether another refresh may make a machine ready. Its kubelet must report NotReady itself: k8sd is reached
// through the kubelet, so nothing can be sent to a Node whose state is Unknown.
func (m Machine) Repairable() bool { return m.NodeReady == False && m.WasRefreshed() }
