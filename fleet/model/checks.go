// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Checks holds the inputs from which the CheckRuns of a rollout are derived.
type Checks struct {
	Rollout *fleetv1.Rollout
	Rules   []fleetv1.PolicyCheck
	// Specs are the Checks, and Runs the CheckRuns that exist, by name.
	Specs map[string]*fleetv1.CheckSpec
	Runs  map[string]*fleetv1.CheckRun
	// Verified identifies the verified machines of the cluster for which OfUpgrade is called, and Refreshed those with the target.
	Verified, Refreshed string

	// defaultName is the name of the default check, if there is one.
	defaultName string
	// passed has the AfterCluster checks that were edited, and have passed in their current revision.
	passed map[checkOfUpgrade]bool
}

type checkOfUpgrade struct{ check, upgrade string }

// NewChecks indexes Checks and CheckRuns.
func NewChecks(ro *fleetv1.Rollout, rules []fleetv1.PolicyCheck, checks []*fleetv1.Check, runs []*fleetv1.CheckRun) Checks {
	if len(rules) == 0 {
		return Checks{Rollout: ro}
	}
	c := Checks{Rollout: ro, Rules: rules, Specs: make(map[string]*fleetv1.CheckSpec, len(checks)), Runs: make(map[string]*fleetv1.CheckRun, len(runs))}
	for _, check := range checks {
		c.Specs[check.Name] = &check.Spec
	}
	for _, rule := range rules {
		if rule.Default {
			c.Specs[rule.Name] = rule.SpecIn(nil)
			c.defaultName = rule.Name
		}
	}
	c.passed = map[checkOfUpgrade]bool{}
	for _, run := range runs {
		c.Runs[run.Name] = run
		if s := &run.Spec; s.Revision > 0 && s.At == fleetv1.AfterCluster && run.Status.Result == fleetv1.CheckPassed && s.Revision == c.revision(s.Check) {
			c.passed[checkOfUpgrade{s.Check, s.ClusterUpgrade}] = true
		}
	}
	return c
}

func (c Checks) revision(check string) int32 {
	return c.Rollout.Status.CheckHistory.Revision(check).Number
}

// CheckRules returns the checks of the policy. A Rollout that is superseded, or whose policy was deleted, uses the copy
// in its status.
func (h Hub) CheckRules() []fleetv1.PolicyCheck {
	if h.Policy == nil || h.Superseded {
		return h.Rollout.Status.Checks
	}
	if h.Rollout.IsRollback() {
		return h.rollbackChecks()
	}
	return h.Policy.Spec.ChecksOf(h.Rollout, h.Checks)
}

// RolloutChecks returns the checks of the rollout.
func (h Hub) RolloutChecks() Checks {
	return NewChecks(h.Rollout, h.CheckRules(), h.Checks, h.CheckRuns)
}

// newRun returns a run whose name is the same for the same attempt, and different for every other one. cu is nil for a whole wave.
func (c Checks) newRun(rule fleetv1.PolicyCheck, wave string, cu *fleetv1.ClusterUpgrade, attempt string) *fleetv1.CheckRun {
	ro := c.Rollout
	run := &fleetv1.CheckRun{
		Namespace: ro.Namespace, Name: ro.Name, Labels: map[string]string{RolloutLabel: ro.Name}, Annotations: fleetv1.NotPruned(),
		Spec: fleetv1.CheckRunSpec{
			Check: rule.Name, At: rule.At, Rollout: &fleetv1.LocalRef{Name: ro.Name, UID: ro.UID}, Wave: wave, To: ro.Spec.Target.Version,
		},
	}
	owner := ro.UID
	if cu != nil {
		owner, run.Name = cu.UID, cu.Name
		s := &run.Spec
		s.ClusterUpgrade, s.WorkloadCluster, s.Cluster, s.From = cu.Name, cu.Spec.WorkloadCluster.Name, new(cu.Spec.Cluster), cu.Spec.From
		s.NoDrain = NoDrain(cu)
	}
	if n := c.revision(rule.Name); n > 0 && rule.At != fleetv1.Finally { // Finally checks decide nothing, and must not run twice.
		run.Spec.Revision, attempt = n, fmt.Sprint(attempt, " revision ", n)
	}
	if rule.Name == c.defaultName { // A Check may take over its name.
		run.Spec.Builtin = fleetv1.BuiltinWorkloads
		attempt += " default"
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %s %s %s %s", owner, wave, rule.At, rule.Name, attempt))
	run.Name += fmt.Sprintf("-%x", sum[:5]) // The admission policy windlass-checkruns reserves such names.
	return run
}

// NoDrain reports whether an upgrade drains no node.
func NoDrain(cu *fleetv1.ClusterUpgrade) bool {
	return !Traits(cu).AlwaysDrains && cu.Spec.Upgrade.Drain == nil
}

// at returns the runs of a cluster at one point.
func (c Checks) at(point fleetv1.CheckPoint, cu *fleetv1.ClusterUpgrade, attempt string) (runs []*fleetv1.CheckRun) {
	for _, rule := range c.Rules {
		listed := func(run *fleetv1.CheckRun) bool { return run.Spec.Check == rule.Name }
		if rule.RunsAt(point) && c.gates(rule, cu) && !slices.ContainsFunc(runs, listed) {
			rule.At = point
			runs = append(runs, c.newRun(rule, cu.Spec.Wave, cu, attempt))
		}
	}
	return runs
}

// gates reports whether a check applies to a cluster. The soak checks of the canaries end with the soak of a trial.
func (c Checks) gates(rule fleetv1.PolicyCheck, cu *fleetv1.ClusterUpgrade) bool {
	if rule.At == fleetv1.Soak && cu.Spec.Trial && c.Rollout.Status.ArtifactOf(cu).Evidence == fleetv1.ArtifactPassed {
		return rule.GatesWaveOf(cu)
	}
	return rule.Gates(cu)
}

// attemptOf returns an identifier that changes with each start and each retry of a cluster.
func attemptOf(cu *fleetv1.ClusterUpgrade) string {
	return fmt.Sprint(cu.Status.Retries, " ", cu.Status.Starts)
}

// OfUpgrade returns the runs that a cluster needs before and after its upgrade. The latter have another name after each
// node group that starts and each machine that is verified, so that no earlier result counts
// (invariant "Checks need data"). The time of the last progress covers a machine that is verified again, and Verified
// one that was replaced between two reads.
func (c Checks) OfUpgrade(cu *fleetv1.ClusterUpgrade, now time.Time) []*fleetv1.CheckRun {
	if len(c.Rules) == 0 || Bypasses(cu, fleetv1.BypassChecks, now) {
		return nil
	}
	var granted time.Time
	for _, o := range cu.Status.Owners {
		granted = policy.Later(granted, fleetv1.Instant(o.GrantedAt))
	}
	runs := c.at(fleetv1.BeforeCluster, cu, attemptOf(cu))
	i := slices.IndexFunc(c.Rules, func(rule fleetv1.PolicyCheck) bool {
		spec := c.Specs[rule.Name]
		return spec != nil && spec.Builtin == fleetv1.BuiltinWorkloads && c.gates(rule, cu) &&
			rule.At != fleetv1.BeforeWave && rule.At != fleetv1.BeforeCluster
	})
	if i >= 0 && granted.IsZero() { // A later baseline would include the damage done by the upgrade.
		run := c.newRun(fleetv1.PolicyCheck{Name: c.Rules[i].Name, At: fleetv1.BeforeCluster}, cu.Spec.Wave, cu, "baseline "+attemptOf(cu)+reviewPeriod(cu, now))
		run.Spec.RecordsBaseline, runs = true, append(runs, run)
	}
	attempt := fmt.Sprintf("%s %d %d %s", attemptOf(cu), granted.Unix(), fleetv1.Instant(cu.Status.LastProgressAt).Unix(), c.Verified)
	return slices.Concat(runs, c.betweenMachines(cu, !granted.IsZero()), c.at(fleetv1.AfterCluster, cu, attempt))
}

// duringSoak returns the soak runs of a cluster. They include the AfterCluster checks that were edited or added after it had succeeded.
func (c Checks) duringSoak(cu *fleetv1.ClusterUpgrade) []*fleetv1.CheckRun {
	attempt := fmt.Sprint(fleetv1.Instant(c.Rollout.Status.ResumedAt).Unix())
	runs := c.at(fleetv1.Soak, cu, attempt)
	for _, rule := range c.Rules {
		outdated := rule.RunsAt(fleetv1.AfterCluster) && c.revision(rule.Name) > 0 && !c.passed[checkOfUpgrade{rule.Name, cu.Name}]
		listed := func(run *fleetv1.CheckRun) bool { return run.Spec.Check == rule.Name }
		if outdated && c.gates(rule, cu) && !Bypasses(cu, fleetv1.BypassChecks, fleetv1.Instant(cu.Status.EndedAt)) && !slices.ContainsFunc(runs, listed) {
			runs = append(runs, c.newRun(fleetv1.PolicyCheck{Name: rule.Name, At: fleetv1.Soak}, cu.Spec.Wave, cu, attempt))
		}
	}
	return runs
}

// afterEnd returns the runs of a cluster during its soak, which start anew when a halted rollout is resumed, and its Finally runs.
func (c Checks) afterEnd(cu *fleetv1.ClusterUpgrade) (runs []*fleetv1.CheckRun) {
	if cu.Status.Phase == fleetv1.UpgradeSucceeded {
		runs = c.duringSoak(cu)
	}
	if (cu.Status.Starts > 0 || cu.Status.StartedAt != nil) && !cu.TriedAgain() {
		runs = append(runs, c.at(fleetv1.Finally, cu, attemptOf(cu))...)
	}
	return runs
}

// beforeWaves returns the runs before the waves: one for the wave, or one for each of its clusters. Those of a closed wave are
// still required for its deferred clusters.
func (c Checks) beforeWaves(upgrades []*fleetv1.ClusterUpgrade) (runs []*fleetv1.CheckRun) {
	for _, rule := range c.Rules {
		for i := range c.Rollout.Status.Waves {
			w := &c.Rollout.Status.Waves[i]
			if rule.At == fleetv1.BeforeWave {
				runs = append(runs, c.beforeWave(rule, w.Name, upgrades, func(cu *fleetv1.ClusterUpgrade) bool {
					return needsWaveCheck(cu, w) && rule.GatesWaveOf(cu)
				})...)
			}
		}
	}
	return runs
}

// beforeTrials returns the runs of the canaries' BeforeWave checks for the clusters that may become trials, unless their own
// wave has the same check.
func (c Checks) beforeTrials(upgrades []*fleetv1.ClusterUpgrade) (runs []*fleetv1.CheckRun) {
	for _, rule := range c.Rules {
		if rule.At == fleetv1.BeforeWave && rule.AppliesTo(fleetv1.WaveCanaries) {
			runs = append(runs, c.beforeWave(rule, fleetv1.WaveCanaries, upgrades, func(cu *fleetv1.ClusterUpgrade) bool {
				return !rule.GatesWaveOf(cu) && c.Rollout.Status.ArtifactOf(cu).Evidence != fleetv1.ArtifactPassed
			})...)
		}
	}
	return runs
}

// beforeWave returns the runs of one check for the clusters that need it: one for each, or one for all.
func (c Checks) beforeWave(
	rule fleetv1.PolicyCheck, wave string, upgrades []*fleetv1.ClusterUpgrade, needs func(*fleetv1.ClusterUpgrade) bool,
) (runs []*fleetv1.CheckRun) {
	for _, cu := range upgrades {
		if !needs(cu) {
			continue
		}
		if spec := c.Specs[rule.Name]; spec == nil || !spec.NeedsCluster() {
			return []*fleetv1.CheckRun{c.newRun(rule, wave, nil, "")}
		}
		runs = append(runs, c.newRun(rule, wave, cu, ""))
	}
	return runs
}

func needsWaveCheck(cu *fleetv1.ClusterUpgrade, w *fleetv1.WaveStatus) bool {
	leftOut := cu.Spec.Skip || cu.Status.Phase == fleetv1.UpgradeRemoved || cu.Status.Phase == fleetv1.UpgradeIneligible
	return cu.Spec.Wave == w.Name && !leftOut && (w.ClosedAt == nil || cu.Status.EndedAt == nil)
}

// State returns the state of a run, which need not exist. Users may create runs, so one with another spec does not count.
func (c Checks) State(run *fleetv1.CheckRun, path string) policy.Check {
	state, stored := RunState(run, path), c.Runs[run.Name]
	if stored == nil {
		return state
	}
	spec := stored.Spec
	spec.Stopped, spec.From = false, run.Spec.From
	if !equality.Semantic.DeepEqual(spec, run.Spec) {
		state.Result, state.Message, state.Done = policy.CheckUnknown, "its CheckRun is not the one that the hub asked for", true
		return state
	}
	return RunState(stored, path)
}

// RunState returns the state of a stored run.
func RunState(run *fleetv1.CheckRun, path string) policy.Check {
	s := &run.Status
	isUndecidedSample := run.Spec.RecordsBaseline && s.Result == fleetv1.CheckFailed && !s.Done
	return policy.Check{
		Name: cmp.Or(run.Spec.Check, string(run.Spec.Builtin)), Run: run.Name, At: policy.CheckPoint(run.Spec.At), Cluster: path,
		Result: policy.CheckResult(s.Result), Message: s.Message, Running: s.Running || isUndecidedSample, Overdue: s.Overdue, Done: s.Done,
		Since: fleetv1.Instant(s.Since), ObservedAt: fleetv1.Instant(s.ObservedAt), FinalAt: finalAtOfRun(s),
	}
}

// finalAtOfRun includes a grace period that an earlier release has stored.
func finalAtOfRun(s *fleetv1.CheckRunStatus) time.Time {
	if s.InGrace() {
		return s.GraceUntil.Time //nolint:staticcheck // it finishes
	}
	return fleetv1.Instant(s.FinalAt)
}

// Latest returns the last run with a result of each check of a cluster, including those for its whole wave, in the order of the policy.
// runs has the CheckRuns of the cluster and of whole waves.
func Latest(rules []fleetv1.PolicyCheck, runs []*fleetv1.CheckRun, cu *fleetv1.ClusterUpgrade) (latest []*fleetv1.CheckRun) {
	for _, rule := range rules {
		var last *fleetv1.CheckRun
		for _, run := range runs {
			s := &run.Spec
			belongs := concerns(s, cu)
			if belongs && s.Check == rule.Name && rule.RunsAt(s.At) && !s.RecordsBaseline && run.Status.ObservedAt != nil &&
				(last == nil || supersedes(run, last)) {
				last = run
			}
		}
		if last != nil && !slices.Contains(latest, last) {
			latest = append(latest, last)
		}
	}
	return latest
}

// concerns reports whether a run checks a cluster, or a wave whose gates the cluster has.
func concerns(run *fleetv1.CheckRunSpec, cu *fleetv1.ClusterUpgrade) bool {
	switch {
	case run.Observes || run.Rollout == nil || run.Rollout.UID != cu.Spec.Rollout.UID:
		return false
	case run.ClusterUpgrade != "":
		return run.ClusterUpgrade == cu.Name
	case run.Wave == cu.Spec.Wave:
		return true
	}
	return run.Wave == fleetv1.WaveCanaries && (cu.Spec.Trial || cu.Status.Reason == policy.ReasonWaitingForCheck)
}

// supersedes reports whether run is newer than other. It compares creation times first, because the Job of a stopped
// run may finish later.
func supersedes(run, other *fleetv1.CheckRun) bool {
	return cmp.Or(run.CreationTimestamp.Compare(other.CreationTimestamp.Time), run.Status.ObservedAt.Compare(other.Status.ObservedAt.Time)) > 0
}

// addChecks adds the checks that the decisions about a rollout depend on.
func (b *builder) addChecks(f *policy.Fleet) {
	c := b.hub.RolloutChecks()
	if len(c.Rules) == 0 {
		return
	}
	for _, rule := range c.Rules {
		timeout := cmp.Or(c.Specs[rule.Name], &fleetv1.CheckSpec{}).TimeoutOrDefault()
		f.CheckRules = append(f.CheckRules, policy.CheckRule{
			Name: rule.Name, At: policy.CheckPoint(rule.At), Waves: rule.Waves, Timeout: timeout, ReadOnly: c.Specs[rule.Name].IsReadOnly(),
		})
		if c.Specs[rule.Name] == nil && rule.At == fleetv1.BeforeCluster && rule.AppliesTo(fleetv1.WaveCanaries) {
			f.Trials.CheckMissing = true
		}
	}
	paths := map[string]string{}
	for i, cu := range b.ownUpgrades {
		paths[cu.Name] = f.Clusters[i].Path
		for _, run := range c.afterEnd(cu) {
			state := c.State(run, paths[cu.Name])
			if f.Clusters[i].Reverted && state.At == policy.DuringSoak { // Its result may be about another release.
				state = RunState(run, paths[cu.Name])
			}
			f.Clusters[i].Checks = append(f.Clusters[i].Checks, state)
		}
	}
	for _, run := range c.beforeTrials(b.ownUpgrades) {
		f.Trials.Checks = append(f.Trials.Checks, c.State(run, paths[run.Spec.ClusterUpgrade]))
	}
	f.WaveChecks = map[string][]policy.Check{}
	for _, run := range c.beforeWaves(b.ownUpgrades) {
		f.WaveChecks[run.Spec.Wave] = append(f.WaveChecks[run.Spec.Wave], c.State(run, paths[run.Spec.ClusterUpgrade]))
	}
}

// RequestedRuns returns the runs that a decision requests.
func RequestedRuns(h Hub, d policy.Decision) []*fleetv1.CheckRun {
	if len(d.CheckRuns) == 0 {
		return nil
	}
	c, ownUpgrades := h.RolloutChecks(), newBuilder(&h).ownUpgrades
	runs, wanted := slices.Concat(c.beforeWaves(ownUpgrades), c.beforeTrials(ownUpgrades)), set(d.CheckRuns)
	for _, cu := range ownUpgrades {
		runs = append(runs, c.afterEnd(cu)...)
	}
	var requested []*fleetv1.CheckRun
	for _, run := range runs {
		if wanted[run.Name] {
			requested = append(requested, run)
			delete(wanted, run.Name) // Trials share a run with the canaries.
		}
	}
	return requested
}

// checkSettings returns the checks in the form that the plan digest covers.
func checkSettings(h Hub) (all []plan.CheckSettings) {
	c := NewChecks(h.Rollout, h.CheckRules(), h.Checks, nil)
	for _, rule := range c.Rules {
		s := plan.CheckSettings{Name: rule.Name, At: policy.CheckPoint(rule.At), Waves: rule.Waves}
		if spec := c.Specs[rule.Name]; spec != nil {
			s.Hash = plan.ContentHash(spec)
		}
		if n := c.revision(rule.Name); n > 0 { // Reverting a Check must not restore the approvals from before its edit.
			s.Hash += fmt.Sprint(".", n)
		}
		all = append(all, s)
	}
	return all
}
