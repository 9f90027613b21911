// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"math"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// remedy returns its steps for a subject, or nil if it does not apply.
type remedy func(subject) []Step

var (
	skipCommit     = onClusters(1, "stop waiting. Unless you revert it, the commit upgrades the control plane whenever it is applied", "skip")
	skip           = onClusters(1, "skip the cluster", "skip")
	promote        = act("end the soak without the check", "promote")
	bypassChecks   = bypass("checks", "continue without its checks")
	bypassCalendar = bypass("calendar", "upgrade a cluster outside its maintenance windows")
	editCluster    = inManagementCluster("fix the cause in its management cluster, and it continues", "edit")
	inspectCluster = inManagementCluster("fix the cause, and it continues. See the state of the cluster", "describe")
	pauseCluster   = inManagementCluster("stop it now by pausing the Cluster, which also stops its remediation until you unpause it", "patch",
		"--type=merge", "-p", `{"spec":{"paused":true}}`)
	repairByHand = inManagementCluster("repair it yourself. See its state", "describe")
)

func retry(s subject) []Step {
	when := "fix the cause, then retry"
	if slices.ContainsFunc(s.clusters, func(cu *fleetv1.ClusterUpgrade) bool {
		return outcome.IsReverted(&cu.Status) && cu.Status.Commit != nil && cu.Status.Commit.RevertedAt != nil
	}) {
		when = "check with the author of the change, then retry, which overwrites the marked values in Git"
	}
	return onClusters(math.MaxInt, when, "retry")(s)
}

func act(when, verb string) remedy {
	return func(s subject) []Step { return []Step{{When: when, Verb: verb, Args: []string{s.rollout}}} }
}

func onClusters(most int, when, verb string, flags ...string) remedy {
	return func(s subject) []Step {
		step := Step{When: when, Verb: verb, Args: []string{s.rollout}, Flags: flags}
		for _, cu := range s.clusters[:min(most, len(s.clusters))] {
			step.Clusters = append(step.Clusters, cu.Path())
		}
		return stepsIf(len(s.clusters) > 0, step)
	}
}

func bypass(what, when string) remedy {
	return onClusters(1, when, "upgrade-now", "--bypass="+what, "--for=8h")
}

// bypassHealth has no effect on a control plane without Nodes, whose quorum the hub cannot check.
func bypassHealth(s subject) []Step {
	s.clusters = slices.DeleteFunc(slices.Clone(s.clusters), func(cu *fleetv1.ClusterUpgrade) bool {
		cp := cmp.Or(s.ClusterOf(cu), &fleetv1.WorkloadCluster{}).Status.ControlPlane
		return cp != nil && cp.Hosted && cp.Ready == 0
	})
	return bypass("health", "upgrade it now despite unhealthy workers")(s)
}

func stepsIf(applies bool, steps ...Step) []Step {
	if !applies {
		return nil
	}
	return steps
}

func kubectl(when, verb string, args []string, flags ...string) []Step {
	return []Step{{When: when, Tool: Kubectl, Verb: verb, Args: args, Flags: flags, ReadOnly: verb == "get" || verb == "describe"}}
}

// onCluster returns a kubectl command for a Cluster in its management cluster.
func onCluster(c fleetv1.ObjectRef, when, verb string, flags ...string) Step {
	return Step{
		When: when, Tool: MemberKubectl, Verb: verb, Args: []string{"clusters.cluster.x-k8s.io/" + c.Name}, Flags: flags, Namespace: c.Namespace,
		ReadOnly: verb == "get" || verb == "describe",
	}
}

// inManagementCluster is onCluster for the first cluster of a subject.
func inManagementCluster(when, verb string, flags ...string) remedy {
	return func(s subject) []Step {
		if len(s.clusters) == 0 {
			return nil
		}
		return []Step{onCluster(s.clusters[0].Spec.Cluster, when, verb, flags...)}
	}
}

// explain leads to the first cluster of a subject.
func explain(when string) remedy {
	return func(s subject) []Step {
		if len(s.clusters) == 0 {
			return nil
		}
		return []Step{{When: when, Verb: "explain", Args: []string{s.clusters[0].Path()}, ReadOnly: true}}
	}
}

// addToCatalog returns the step that publishes a release, with a placeholder for each of its values.
func addToCatalog(when, catalog, version string, valueNames ...string) Step {
	step := Step{When: when, Verb: "catalog add", Args: []string{catalog, version}}
	for _, name := range valueNames {
		step.Flags = append(step.Flags, "--value", name+"=…")
	}
	return step
}

// inspectSoakingCluster leads to the upgraded cluster that is not healthy, or else to the one that has recovered last.
func inspectSoakingCluster(s subject) []Step {
	var latest time.Time
	s.clusters = nil
	for _, cu := range s.UpgradesIn(s.ownRollout()) {
		wc := s.ClusterOf(cu)
		if cu.Status.Phase != fleetv1.UpgradeSucceeded || wc == nil {
			continue
		}
		health := cmp.Or(meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition), &metav1.Condition{})
		if health.Status != metav1.ConditionTrue {
			return inspectCluster(s.with(cu))
		}
		if at := health.LastTransitionTime.Time; at.After(latest) && at.After(fleetv1.Instant(cu.Status.EndedAt)) {
			s, latest = s.with(cu), at
		}
	}
	return inspectCluster(s)
}

func register(when string, flags ...string) remedy {
	return func(s subject) []Step {
		step := Step{When: when, Verb: "register", Args: []string{s.member}, Flags: append([]string{"--member-context=…"}, flags...)}
		return stepsIf(s.ManagementCluster(s.namespace, s.member) != nil, step)
	}
}

// renew adds --renew-token if the token expires or has expired, since the next one may last only a day.
func renew(s subject) []Step {
	mc := s.ManagementCluster(s.namespace, s.member)
	if mc != nil && meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.CredentialExpiresCondition) {
		return register("renew the registration, and allow the hub to renew its token", "--renew-token")(s)
	}
	return register("renew the registration")(s)
}

func pods(subject) []Step { return kubectl("check its pods", "get", []string{"pods"}) }

func diagnose(s subject) []Step {
	return []Step{{When: "If they are not ready, look for outdated CRDs", Verb: "doctor", Namespace: s.Namespace, ReadOnly: true}}
}

func migrate(subject) []Step { return []Step{{When: "migrate its objects", Verb: "migrate"}} }

func releaseHold(s subject) []Step { return []Step{s.release} }

func hubLog(s subject) []Step {
	namespace := cmp.Or(s.Leader, &hubstate.Leader{Namespace: "windlass-system"}).Namespace
	return []Step{{When: "find the cause in the hub's log", Tool: Kubectl, Verb: "logs", Args: []string{"deployment/windlass-hub"}, Namespace: namespace, ReadOnly: true}}
}

func (s subject) object() []string { return []string{strings.ToLower(s.kind), s.name} }

func describe(s subject) []Step { return kubectl("see its conditions", "describe", s.object()) }

func showManifest(s subject) []Step {
	return kubectl("correct the value, or delete the object", "get", s.object(), "-o", "yaml")
}

// edit opens the policy of the subject, or else its own object.
func edit(s subject) []Step {
	if s.policyName != "" {
		return kubectl("change the policy", "edit", []string{"rolloutpolicy", s.policyName})
	}
	return kubectl("correct it", "edit", s.object())
}

// editForNextRollout changes a field of spec.upgrade, which a running rollout has copied. A restart is no step of its own, because the
// hub accepts it only after the cancellation.
func editForNextRollout(when string) remedy {
	return func(s subject) []Step {
		if s.policyName == "" || s.rollout == "" {
			return edit(s)
		}
		return slices.Concat(
			kubectl(when, "edit", []string{"rolloutpolicy", s.policyName}),
			applyEditToRollout(s))
	}
}

// turnOffDrain is allowInNextRollout for upgrade.noDrain.
func turnOffDrain(s subject) []Step {
	change := kubectl("to upgrade without a drain, set upgrade.noDrain: true in place of upgrade.drain", "edit", []string{"rolloutpolicy", s.policyName})
	return append(change, applyEditToRollout(s)...)
}

func applyEditToRollout(s subject) []Step {
	return act("That applies only to a new rollout, so cancel this one, and then repeat the command with restart in place of cancel", "cancel")(s)
}

func plan(s subject) []Step {
	return stepsIf(s.policyName != "", Step{When: "Then check its plan", Verb: "plan", Args: []string{s.policyName}, ReadOnly: true})
}

func unpause(s subject) []Step { return unpausePolicy("unpause it", s.policyName) }

func unpausePolicy(when, name string) []Step {
	return kubectl(when, "patch", []string{"rp", name}, "--type=merge", "-p", `{"spec":{"paused":false}}`)
}

// cancelForNext gives up a release. With patchedBy, a cancellation would stop the minor upgrade until its restart.
func cancelForNext(s subject) []Step {
	if p := s.ownPolicy(); p.HasPatchPolicies() {
		if recovers(s) {
			return []Step{{When: "wait for the next release, with which it continues by itself. See the releases", Verb: "versions", ReadOnly: true}}
		}
		return act("cancel it, and restart it once the next release has qualified", "cancel")(s)
	}
	return stepsIf(s.follow().Catalog != "", act("cancel it, and the policy continues with the next release", "cancel")(s)...)
}

// cancelForSuccessor comes first where a corrected image or a newer release waits for a halted rollout: a retry would install the old one again.
func cancelForSuccessor(s subject) []Step {
	switch ro, step := s.ownRollout(), s.ownStep(); {
	case ro.Status.Phase != fleetv1.RolloutHalted, s.Catalog(s.namespace, s.catalogName()) == nil:
	case s.ownPolicy().HasPatchPolicies(): // No release continues a cancelled minor upgrade.
	case step.Reason == policy.ReasonWaitingForStep && step.Next != step.Version:
		return act("release "+step.Next+" is waiting. Cancel this rollout, so that the policy continues with it", "cancel")(s)
	case step.Reason == policy.ReasonWaitingForStep, s.valuesReplaced(ro) && len(addValues(s.rolloutSubject(ro))) == 0:
		return act("the catalog no longer has its values. Cancel this rollout, so that the policy continues with the current ones", "cancel")(s)
	}
	return nil
}

func restartOrNewPolicy(s subject) []Step {
	if s.restartable(s.namespace, s.rollout) {
		return act("upgrade the remaining clusters in a new rollout", "restart")(s)
	}
	if s.valuesReplaced(s.Rollout(s.namespace, s.rollout)) {
		return awaitCurrentValues(s)
	}
	remaining := s.unsettled(s.ownRollout(), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Status.Phase != fleetv1.UpgradeSucceeded && s.ClusterOf(cu) != nil
	})
	if s.ownRollout().IsRollback() && len(remaining) > 0 { // No policy finishes a rollback.
		return repairByHand(s.with(remaining...))
	}
	if heir := heirOf(s.State, s.ownRollout(), remaining); heir != "" {
		return []Step{{When: "let policy " + heir + " finish the remaining clusters, which it also selects. See when", Verb: "clusters", ReadOnly: true}}
	}
	return []Step{{When: "it cannot be restarted. Draft a policy for the remaining clusters", Verb: "policy new"}}
}

func editCatalog(when string) remedy {
	return func(s subject) []Step {
		return stepsIf(s.catalogName() != "", kubectl(when, "edit", []string{"versioncatalog", s.catalogName()})...)
	}
}

// unblock lifts the block of a rollout's release. Only an acceptance lifts one that an earlier catalog has left.
func unblock(s subject) []Step {
	step := Step{When: "unblock it", Verb: "catalog unblock", Args: []string{s.catalogName(), s.version}}
	listed := cmp.Or(s.Catalog(s.namespace, s.catalogName()), &fleetv1.VersionCatalog{}).Spec.Versions
	if i := slices.IndexFunc(listed, func(v fleetv1.ListedVersion) bool { return v.Version == s.version }); i >= 0 {
		for _, v := range s.ownRollout().Spec.Target.Values {
			if pair := v.Name + "=" + v.Value; !listed[i].Blocked && slices.Contains(listed[i].BlockedValues, pair) {
				step.Flags = append(step.Flags, "--value", pair)
			}
		}
		if listed[i].Blocked || len(step.Flags) > 0 {
			return []Step{step}
		}
	}
	isInherited := func(e fleetv1.ExcludedVersion) bool { return e.Blocked && e.Version == s.version }
	if slices.ContainsFunc(s.ownPolicy().Status.Excluded, isInherited) {
		return setInCatalog("lift the block of the earlier catalog", "accepted")(s)
	}
	return editCatalog("unblock it")(s)
}

func applyCatalog(s subject) []Step {
	return kubectl("apply a valid manifest of VersionCatalog "+s.catalogName(), "apply", nil, "-f", "…")
}

// setInCatalog sets a field of one entry in spec.versions, and fails if that has moved. It uses no server-side apply, with which kubectl
// would take over the fields of an earlier kubectl apply, and remove them.
func setInCatalog(when, field string) remedy {
	return func(s subject) []Step {
		listed := cmp.Or(s.Catalog(s.namespace, s.catalogName()), &fleetv1.VersionCatalog{}).Spec.Versions
		entry := fmt.Sprintf(`{"version":%q,%q:true}`, s.version, field)
		var patch string
		switch i := slices.IndexFunc(listed, func(v fleetv1.ListedVersion) bool { return v.Version == s.version }); {
		case i >= 0:
			patch = fmt.Sprintf(`[{"op":"test","path":"/spec/versions/%d/version","value":%q},{"op":"add","path":"/spec/versions/%[1]d/%[3]s","value":true}]`,
				i, s.version, field)
		case listed != nil:
			patch = `[{"op":"add","path":"/spec/versions/-","value":` + entry + `}]`
		default:
			patch = `[{"op":"test","path":"/spec/versions","value":null},{"op":"add","path":"/spec/versions","value":[` + entry + `]}]`
		}
		return kubectl(when, "patch", []string{"versioncatalog", s.catalogName()}, "--type=json", "-p", patch)
	}
}

// blockWithdrawn blocks only the revision if the version is still offered, so that its later revisions are installed.
func blockWithdrawn(s subject) []Step {
	if t := s.ownRollout().Spec.Target; t.Version == s.version {
		if pair := s.Series(s.ownPolicy()).WithdrawnRevision(t); pair != "" {
			return []Step{{When: "block that revision", Verb: "catalog block", Args: []string{s.catalogName(), s.version}, Flags: []string{"--value", pair}}}
		}
	}
	return setInCatalog("block it", "blocked")(s)
}

func checkRuns(s subject) []Step {
	return kubectl("fix the cause. See all results", "get", []string{"checkruns"}, "-l", model.RolloutLabel+"="+s.rollout)
}

// editChecks takes the place of bypassChecks where the hub refuses upgrade-now, as in a halted rollout.
func editChecks(s subject) []Step {
	return stepsIf(s.policyName != "" && len(s.offer(nil, bypassChecks)) == 0,
		kubectl("correct or remove the check in the policy", "edit", []string{"rolloutpolicy", s.policyName})...)
}

// repeatChecks deletes the runs that the hub does not repeat by itself, such as those of Jobs.
func repeatChecks(s subject) []Step {
	args := []string{"checkrun"}
	for _, cu := range s.clusters[:min(1, len(s.clusters))] {
		for _, run := range append(model.Latest(s.ownRollout().Status.Checks, s.CheckRuns, cu), s.otherWaveRuns(cu)...) {
			if run.Status.Done && run.Status.Result != fleetv1.CheckPassed {
				args = append(args, run.Name)
			}
		}
	}
	return stepsIf(len(args) > 1, kubectl("Then run the check again", "delete", args)...)
}

// otherWaveRuns returns the BeforeWave runs of the other clusters in the wave of a pending cluster, which hold it too.
func (s subject) otherWaveRuns(cu *fleetv1.ClusterUpgrade) (runs []*fleetv1.CheckRun) {
	for _, run := range s.CheckRuns {
		inWave := run.Spec.At == fleetv1.BeforeWave && run.Spec.Rollout != nil && *run.Spec.Rollout == cu.Spec.Rollout && run.Spec.Wave == cu.Spec.Wave
		if inWave && cu.Status.Phase == fleetv1.UpgradePending && cmp.Or(run.Spec.ClusterUpgrade, cu.Name) != cu.Name {
			runs = append(runs, run)
		}
	}
	return runs
}

// approve names the digest, so that it covers only the plan that was reviewed. During catch-up, windlass approve finds the wave.
func approve(s subject) []Step {
	ro := s.ownRollout()
	args, wave := []string{ro.Name}, ro.Status.Wave
	if len(s.clusters) > 0 && ro.Status.Phase != fleetv1.RolloutAwaitingApproval {
		wave = s.clusters[0].Spec.Wave
	}
	if wave != "" && wave != fleetv1.WaveCatchUp {
		args = append(args, wave)
	}
	exact := Step{When: "Then approve it", Verb: "approve", Args: args}
	review := Step{When: "review the wave", Verb: "approve", Args: args, Flags: []string{"--dry-run=server"}, ReadOnly: true}
	if approvesAllWaves(s) {
		exact = Step{When: "approve all waves of the minor upgrade to " + s.version, Verb: "approve", Args: []string{ro.Name}, Flags: []string{"--all"}}
	}
	switch {
	case waitOf(ro).Reason == policy.ReasonApprovalRejected:
		exact.When = "Then the user who rejected it must approve it"
		review.When = "ask the user who rejected the wave to review it"
	case len(ro.Status.RequestedBy) > 0:
		approver := " as a user other than " + policy.JoinNames(ro.Status.RequestedBy)
		review.When += approver // The dry run refuses a requester too.
		exact.When += approver
	}
	if ro.Status.Digest != "" {
		exact.Flags = append(exact.Flags, "--digest="+policy.ShortDigest(ro.Status.Digest))
	}
	return append(stepsIf(!approvesAllWaves(s), review), exact)
}

// thaw ends the Freeze that the rollout names, unless that only stops other clusters. Otherwise it ends one without an end that covers
// the first cluster.
func thaw(s subject) []Step {
	freeze := waitOf(s.ownRollout()).Freeze
	freezes := s.Fleet(s.Rollout(s.namespace, s.rollout)).Freezes
	for _, f := range freezes {
		covers := func(cu *fleetv1.ClusterUpgrade) bool { return f.All || f.Clusters[cu.Name] }
		if f.Name == freeze && len(s.clusters) > 0 && !slices.ContainsFunc(s.clusters, covers) {
			freeze = ""
		}
	}
	for _, f := range freezes {
		if f.Until.IsZero() && (f.All || len(s.clusters) > 0 && f.Clusters[s.clusters[0].Name]) {
			freeze = cmp.Or(freeze, f.Name)
		}
	}
	if freeze == "" {
		return bypass("freeze", "upgrade a cluster in spite of the freeze")(s)
	}
	namespace, name := path.Split(freeze)
	return []Step{{When: "to continue, end that freeze", Verb: "thaw", Args: []string{name}, Namespace: strings.TrimSuffix(namespace, "/")}}
}

// restoreTarget is the way out of a reverted write while its rollout accepts no retry.
func restoreTarget(s subject) []Step {
	restore := inManagementCluster("restore the target in the cluster, and it continues with its rollout. See its state", "describe")
	return stepsIf(len(s.offer(nil, retry)) == 0, restore(s)...)
}
