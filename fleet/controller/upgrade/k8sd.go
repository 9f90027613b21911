// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

func (s *clusterSnapshot) installsSnap() bool { return model.Traits(s.Object).InstallsSnap }

// needsRevisions reports whether only the Nodes can show which machines have the target.
func (s *clusterSnapshot) needsRevisions() bool {
	o := &s.Observation
	fixed := slices.ContainsFunc(s.Groups, func(p fleetv1.UpgradeOwner) bool { return protocol.RevisionOf(p.Target) != "" })
	if hasRevision := fixed || s.Object.Spec.Snap != nil; !hasRevision || !s.State.Present {
		return false
	}
	if cluster.Final(o.Phase) {
		return mayRecover(s.Object)
	}
	if o.Intent == policy.Wait { // Most clusters of a large rollout only wait for their turn.
		return o.Phase == policy.Deferred || policy.ReasonIs(o.Reason, policy.ForWorkload)
	}
	return o.Intent != policy.Withdraw
}

// expectedRevisions returns the value of evidence.Subject.Revisions. It omits a later revision that no refresh of this upgrade has
// installed, such as that of a new machine.
func (s *clusterSnapshot) expectedRevisions(g workload.NodeGroup, o cluster.NodeGroup) map[string]string {
	if s.Object.Spec.Snap == nil {
		return nil
	}
	expected := map[string]string{}
	for _, m := range s.State.MachinesOf(g) {
		want := s.Object.Spec.Snap.RevisionFor(m.Architecture)
		refreshed := o.WriteState().Started() && !s.Object.Spec.Snap.ByRevision && protocol.ReadInstalled(m.Annotations).Target == o.Target
		if refreshed || !protocol.RevisionAtLeast(s.NodeRevisions[m.Name], want) {
			expected[m.NodeName] = want
		}
	}
	return expected
}

// otherRevisions names the machines that are accepted although their Node does not report the target's revision.
func (s *clusterSnapshot) otherRevisions() string {
	var others []string
	for _, o := range s.Observation.Groups {
		for _, m := range o.Machines {
			if want := s.Object.Spec.Snap.RevisionFor(m.Architecture); want != "" && s.NodeRevisions[m.Name] != want {
				others = append(others, m.Name+" ("+cmp.Or(s.NodeRevisions[m.Name], "not reported")+")")
			}
		}
	}
	if s.NodeRevisions == nil || len(others) == 0 {
		return ""
	}
	return "other snap revisions: " + policy.JoinNames(others)
}

// applyK8sd sets Observation.K8sd, and returns the evidence of k8sd's Upgrades and a note about what it does not cover. It takes the same
// arguments as applyEvidence.
func (s *clusterSnapshot) applyK8sd(w *evidence.Workload, unread string) (found []fleetv1.Evidence, note string) {
	o := &s.Observation
	if w == nil {
		if !s.reach.WorkloadAccess {
			return nil, "k8sd's Upgrade was not checked (no workload access)"
		}
		found = slices.DeleteFunc(slices.Clone(s.Progress(o.Groups[0]).Evidence), func(e fleetv1.Evidence) bool {
			return e.Source != evidence.K8sdUpgradeSource || e.Contradiction == ""
		})
		if len(found) > 0 || s.Object.Spec.Snap != nil || s.reach.CompleteK8sdUpgrades {
			o.K8sd.Unread = unread
		}
		return found, "snap revisions and k8sd's own Upgrade were not checked, because " + unread
	}
	var f evidence.K8sdFinding
	if verified, leaving, all := s.verifiedMachines(); !all {
		f = s.beforeRefresh(w)
	} else if f = w.AfterRefresh(verified, leaving); f.LeftOpen == "" {
		found = []fleetv1.Evidence{{Source: evidence.K8sdUpgradeSource, Contradiction: fleetv1.BoundTo(fleetv1.MaxText, f.Message)}}
	}
	f.MayWrite = s.reach.CompleteK8sdUpgrades
	o.K8sd = f.K8sd
	s.k8sdUpgrade = f.Upgrade
	return found, f.LeftOpen
}

// verifiedMachines returns the machines of the upgrade and those that are being deleted, if all node groups are verified.
func (s *clusterSnapshot) verifiedMachines() (verified, leaving []capi.Machine, all bool) {
	for _, o := range s.Observation.Groups {
		switch g, found := s.State.Group(o.ID()); {
		case o.Gone && !found:
		case o.Gone:
			leaving = append(leaving, s.State.MachinesOf(g)...)
		case !o.Upgraded(), o.Unverified != "":
			return nil, nil, false
		default:
			verified = append(verified, s.State.MachinesOf(g)...)
		}
	}
	deleting := slices.DeleteFunc(slices.Clone(s.State.Machines), func(m capi.Machine) bool { return !m.Deleting })
	return verified, append(leaving, deleting...), true
}

// beforeRefresh finds the Upgrade that is in the way of a control plane machine. One that only an undo would meet justifies a deletion,
// but not a wait for a user.
func (s *clusterSnapshot) beforeRefresh(w *evidence.Workload) evidence.K8sdFinding {
	i := slices.IndexFunc(s.Observation.Groups, func(o cluster.NodeGroup) bool { return o.Role == cluster.ControlPlane })
	if i < 0 || s.Observation.Groups[i].Upgraded() {
		return evidence.K8sdFinding{}
	}
	f := w.BeforeRefresh(s.pendingRevisions(w, s.Observation.Groups[i]))
	if f.State == "" && s.reach.CompleteK8sdUpgrades {
		return w.FinishedUpgrade()
	}
	return f
}

// guardsControlPlane reports whether the hub looks for finished Upgrades while the engine works. Each undo can leave another one, which
// would meet the next attempt.
func (s *clusterSnapshot) guardsControlPlane() bool {
	return s.reach.CompleteK8sdUpgrades && s.installsSnap() && s.Observation.RefreshesControlPlane()
}

// pendingRevisions returns the revisions that control plane machines have yet to install. That of a channel is unknown unless
// revisions are followed. It is then likely that of an upgraded Node, which justifies a deletion but not a wait for a user.
func (s *clusterSnapshot) pendingRevisions(w *evidence.Workload, cp cluster.NodeGroup) (pending []string) {
	installed := w.Revisions(s.State.Machines)
	for _, m := range cp.Machines {
		want := cmp.Or(s.Object.Spec.Snap.RevisionFor(m.Architecture), protocol.RevisionOf(cp.Target))
		switch {
		case m.Verified.Good():
		case want == "" && s.reach.CompleteK8sdUpgrades:
			for _, n := range w.Nodes {
				if version.Fits(n.Kubelet, cp.Version) && n.Revision != installed[m.Name] {
					pending = append(pending, n.Revision)
				}
			}
		case want != installed[m.Name]:
			pending = append(pending, want)
		}
	}
	return pending
}

// workloadCommand returns the value of status.workloadCommand.
func (s *clusterSnapshot) workloadCommand(step cluster.Step) string {
	if step.Reason != policy.ReasonWaitingForK8sd || !step.RequiresAction {
		return ""
	}
	return s.Observation.K8sd.Command
}

// writeK8sdUpgrade completes or deletes the Upgrade that the decision has seen.
func (dial workloadDialer) writeK8sdUpgrade(ctx context.Context, s *clusterSnapshot, action cluster.Action) error {
	ctx, cancel := context.WithTimeout(ctx, workloadTimeout)
	defer cancel()
	c, err := dial.connect(ctx, s)
	if err != nil {
		return err
	}
	defer c.Close()
	if err := s.Writer.CheckClaim(ctx, s.State.Cluster); err != nil {
		return err
	}
	if action == cluster.DeleteK8sdUpgrade {
		err = s.k8sdUpgrade.Delete(ctx, c)
	} else {
		err = s.k8sdUpgrade.Complete(ctx, c, s.Observation.K8sd.Missing)
	}
	if apierrors.IsConflict(err) {
		return drive.ErrStale
	}
	if err != nil {
		return fmt.Errorf("in the workload cluster: %w", err)
	}
	return nil
}
