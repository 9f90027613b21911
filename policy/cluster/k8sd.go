// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// K8sd describes the Upgrades with which k8sd tracks an in-place upgrade in the workload cluster. The zero value blocks nothing.
type K8sd struct {
	// MayWrite means that the registration lets the hub complete and delete Upgrades.
	MayWrite bool
	// Unread is why the workload cluster was not read, if the upgrade depends on that.
	Unread string
	// State summarizes the Upgrade which the next step depends on. Message describes it, and Command resolves it.
	State            K8sdState
	Message, Command string
	// Missing are the verified Nodes that the Upgrade waits for.
	Missing []string
}

// K8sdState is the effect of one of k8sd's Upgrades.
type K8sdState string

// These are the states. The first applies until the control plane is upgraded, the second also after the last machine, and the
// others only then.
const (
	// K8sdObstructs means that a finished Upgrade has the name of one that the next control plane node may have to create.
	K8sdObstructs K8sdState = "Obstructs"
	// K8sdUpgradesFeatures means that k8sd is upgrading the network, DNS and its other features.
	K8sdUpgradesFeatures K8sdState = "UpgradesFeatures"
	// K8sdCountsNodes means that k8sd should notice the remaining Nodes within five minutes.
	K8sdCountsNodes K8sdState = "CountsNodes"
	// K8sdStuck means that k8sd will never count a verified Node.
	K8sdStuck K8sdState = "Stuck"
)

// write returns the action with which the hub resolves the state, or None.
func (k K8sd) write() Action {
	switch {
	case !k.MayWrite:
		return None
	case k.State == K8sdObstructs:
		return DeleteK8sdUpgrade
	case len(k.Missing) > 0:
		return CompleteK8sdUpgrade
	}
	return None
}

// RefreshesControlPlane reports whether this upgrade has a request on the control plane, or waits for one of its machines.
func (o Observation) RefreshesControlPlane() bool {
	return o.Claim.State == ClaimOurs && slices.ContainsFunc(o.Groups, func(g NodeGroup) bool { return g.Role == ControlPlane && g.busy() })
}

// k8sdBlocker returns the wait for k8sd that the hub cannot end. It defers the cluster, and is no evidence against the release.
func (s *clusterSnapshot) k8sdBlocker() policy.Waiting {
	k := s.K8sd
	if k.Unread != "" {
		return waiting(policy.ReasonWaitingForK8sd, "the snap revisions and k8sd's Upgrades are unknown: %s", k.Unread)
	}
	if k.State == "" || k.write() != None {
		return policy.Waiting{}
	}
	w := waiting(policy.ReasonWaitingForK8sd, "%s", k.Message)
	overdue := k.State == K8sdCountsNodes && s.Phase == policy.Deferred && s.Reason == w.Reason
	if overdue || k.State == K8sdStuck || k.State == K8sdObstructs {
		w.RequiresAction = true
		w.Message += ". In the workload cluster, run: " + k.Command
	}
	return w
}

// awaitsFeatures reports whether only the features of the new release are missing. The progress deadline ends that wait, because the
// release may be why they fail.
func (s *clusterSnapshot) awaitsFeatures() bool {
	if s.K8sd.State != K8sdUpgradesFeatures || !s.started {
		return false
	}
	_, unfinished := s.planned.next()
	return !unfinished
}

// awaitK8sd keeps a cluster from succeeding while k8sd's Upgrade is open. Completing that is part of the last machine, as it is where
// k8sd does it, so a stop does not delay it.
func awaitK8sd(s *clusterSnapshot) (Step, bool) {
	step := Step{Phase: policy.Verifying, Reason: policy.ReasonNotVerified, Message: s.K8sd.Message}
	switch {
	case s.awaitsFeatures():
		return step, true
	case s.K8sd.write() == CompleteK8sdUpgrade:
		step.Action = CompleteK8sdUpgrade
		step.Message = "adding verified Nodes to k8sd's Upgrade: " + policy.JoinNames(s.K8sd.Missing)
		return s.underClaim(step), true
	}
	if w := s.k8sdBlocker(); w.Reason != "" {
		return s.wait(w), true
	}
	return Step{}, false
}

// underClaim returns a step that writes after the last machine, or the claim that it needs first.
func (s *clusterSnapshot) underClaim(step Step) Step {
	if s.Claim.State == ClaimOurs {
		return step
	}
	if w := cmp.Or(s.stopReason(), s.Deferral.wait(s.now, s.WaveOpen)); w.Reason != "" {
		return s.wait(w)
	}
	step.Action = TakeClaim
	step.Group = ""
	return step
}

// joinBlocker returns the wait for a control plane machine that k8sd has refused, once all other machines are upgraded.
func (s *clusterSnapshot) joinBlocker() policy.Waiting {
	if s.Unjoined == "" || s.K8sd.write() != None {
		return policy.Waiting{}
	}
	if _, unfinished := s.planned.next(); unfinished {
		return policy.Waiting{}
	}
	return waiting(policy.ReasonClusterUnhealthy, "the existing nodes are upgraded, but control plane machine %s has not joined. "+
		"If k8sd has refused it, delete the Machine, unless a MachineHealthCheck does", s.Unjoined)
}

func awaitJoin(s *clusterSnapshot) (Step, bool) {
	if w := s.joinBlocker(); w.Reason != "" {
		return s.wait(w), true
	}
	return Step{}, false
}

// quorumWithoutUnjoined explains why a control plane of three replicas counts as a smaller one.
func (s *clusterSnapshot) quorumWithoutUnjoined(w policy.Waiting) policy.Waiting {
	if w.Reason == policy.ReasonSingleControlPlane && s.Unjoined != "" {
		w.Message = "k8sd refuses control plane machine " + s.Unjoined + " until the other nodes are upgraded. Without it, " +
			"the control plane loses its quorum while a node restarts, and " + policy.NeedsConsentToDowntime
	}
	return w
}
