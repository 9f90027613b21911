// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/test/virtual"
)

const forgedMinor = "v1.34.2"

// gateForger writes the objects of the hub in place of its controllers. The clusters eu and eu2 are canaries, early is in the wave of
// that name, and us, us2 and ap are in the wave rest. Only ap has an image of its own.
type gateForger struct{ forger }

func newGateForger(t *testing.T, canaries, settings string) gateForger {
	t.Helper()
	f := gateForger{newForger(t, virtual.Cluster{})}
	for _, name := range []string{"eu2", "early", "us", "us2", "ap"} {
		f.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Labels: map[string]string{"region": name}})
	}
	f.StartHub()
	f.Run(time.Minute)
	f.StopHub()
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(`{metadata: {name: k8s}, spec: {target: {version: v1.33.9, clusterAPI: {}},
		clusters: {all: true}, anyTime: true, change: {requestedBy: jane}, canaries: {%s},
		waves: [{name: early, names: [mgmt/shop/early], soakDuration: 3h}, {name: rest, rest: true}], %s}}`, canaries, settings))
	return f
}

// store creates an object on the hub without validation.
func (f gateForger) store(o client.Object) {
	o.SetNamespace(virtual.Namespace)
	o.SetName(fmt.Sprint("forged-", f.Revision()))
	if err := f.Client("").Create(f.t.Context(), o); err != nil {
		f.t.Fatal(err)
	}
}

func (f gateForger) rolloutRef() fleetv1.LocalRef {
	return fleetv1.LocalRef{Name: f.rollout().Name, UID: f.rollout().UID}
}

// plan creates a Rollout that calls each cluster a canary, which the judge must ignore.
func (f gateForger) plan(spec fleetv1.RolloutSpec, image string, clusters []string) {
	spec.Policy = fleetv1.LocalRef{Name: policyName, UID: f.policy(policyName).UID}
	spec.Number = f.rollout().Spec.Number + 1
	spec.Target = fleetv1.Target{Version: cmp.Or(spec.Target.Version, newVersion), MinorUpgrade: spec.Target.MinorUpgrade, Values: []fleetv1.ReleaseValue{
		{Name: "image", Value: "regional", Clusters: &metav1.LabelSelector{MatchLabels: map[string]string{"region": "ap"}}},
		{Name: "image", Value: image},
	}}
	spec.Target.ClusterAPI = replaceWith("${values.image}").ClusterAPI
	ro := &fleetv1.Rollout{Spec: spec}
	f.store(ro)
	for _, wc := range virtual.List[*fleetv1.WorkloadCluster](f.Env) {
		if slices.Contains(clusters, wc.Spec.Cluster.Name) {
			f.store(&fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{
				Rollout: fleetv1.LocalRef{Name: ro.Name, UID: ro.UID}, WorkloadCluster: fleetv1.LocalRef{Name: wc.Name},
				ManagementCluster: mgmt, Cluster: wc.Spec.Cluster,
				Wave: "canaries", Canary: true, Intent: fleetv1.IntentWait,
			}})
		}
	}
}

func (f gateForger) change(cluster string) {
	cu := f.upgrade(cluster)
	claim := fmt.Sprintf(`{"hub":%q,"uid":%q,"cluster":%q}`, virtual.HubID, cu.UID, cu.Spec.Cluster.UID)
	f.Annotate(mgmt, "Cluster", cluster, map[string]string{claimKey: claim})
	f.patch(virtual.Kubeadm, cluster+"-cp", `{"spec":{"version":"`+newVersion+`"}}`)
}

func (f gateForger) setPhase(cluster string, phase fleetv1.UpgradePhase, reason string) {
	virtual.Edit(f.Env, f.upgrade(cluster).Name, func(cu *fleetv1.ClusterUpgrade) {
		cu.Status = fleetv1.ClusterUpgradeStatus{Phase: phase, Reason: reason}
	})
}

func (f gateForger) runCheck(cluster string, at fleetv1.CheckPoint, result fleetv1.CheckResult) {
	run := &fleetv1.CheckRun{Spec: fleetv1.CheckRunSpec{Check: "app", At: at, Rollout: new(f.rolloutRef()), ClusterUpgrade: f.upgrade(cluster).Name}}
	f.store(run)
	virtual.Edit(f.Env, run.Name, func(run *fleetv1.CheckRun) {
		run.Status = fleetv1.CheckRunStatus{Result: result, ObservedAt: new(metav1.NewTime(f.Clock.Now()))}
	})
}

func (f gateForger) act(verb fleetv1.Verb, clusters []string, bypass ...fleetv1.Bypass) {
	a := &fleetv1.RolloutAction{Spec: fleetv1.RolloutActionSpec{Rollout: f.rollout().Name, Verb: verb, Bypass: bypass}}
	for _, cluster := range clusters {
		a.Spec.Clusters = append(a.Spec.Clusters, path(cluster))
	}
	f.store(a)
}

// linkStages puts eu into a policy staging and us into a policy production, and names both in patchedBy.
func (f gateForger) linkStages() {
	const stage = `{metadata: {name: %s}, spec: {target: {follow: {catalog: upstream%s}, clusterAPI: {}}, clusters: {names: [mgmt/shop/%s]},
		anyTime: true, canaries: {none: true}, waves: [{name: rest, rest: true}]}}`
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(stage, "staging", "", "eu"))
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(stage, "production", ", after: staging", "us"))
	virtual.Edit(f.Env, policyName, func(p *fleetv1.RolloutPolicy) { p.Spec.PatchedBy = []string{"staging", "production"} })
}

// expediteRelease waives the soak for the release of the last Rollout.
func (f gateForger) expediteRelease() {
	a := &fleetv1.RolloutAction{Spec: fleetv1.RolloutActionSpec{
		Verb: fleetv1.VerbExpedite, Policy: policyName, Releases: []string{observe.ReleaseID(f.rollout().Spec.Target)},
		Soak: &metav1.Duration{}, Until: new(metav1.NewTime(f.Clock.Now().Add(time.Hour))),
	}}
	f.store(a)
	virtual.Edit(f.Env, a.Name, func(a *fleetv1.RolloutAction) { a.Status.Result = fleetv1.ActionDone })
}

// do runs one step of a script.
func (f gateForger) do(verb string, args ...string) {
	switch verb {
	case "plan":
		f.plan(fleetv1.RolloutSpec{}, "first", args)
	case "new-image":
		f.plan(fleetv1.RolloutSpec{}, "second", args)
	case "minor":
		f.plan(fleetv1.RolloutSpec{Target: fleetv1.Target{Version: forgedMinor, MinorUpgrade: fleetv1.MinorUpgradeAllow}}, "first", args)
	case "link":
		f.linkStages()
	case "record":
		f.Annotate(mgmt, "Cluster", args[0], map[string]string{fleetv1.MinorUpgradeAnnotation: fmt.Sprintf(`{"version":%q,"policy":%q}`, forgedMinor, args[1])})
	case "half-upgrade":
		f.SetKubelet(args[0]+"-md-1", forgedMinor)
	case "restart":
		f.plan(fleetv1.RolloutSpec{Action: "restart"}, "first", args)
	case "rollback":
		f.plan(fleetv1.RolloutSpec{Rollback: &fleetv1.RolloutRollback{}}, "previous", args)
	case "start-rollback":
		for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
			if cu.Spec.Rollout.Name == f.rollback().Name {
				virtual.Edit(f.Env, cu.Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Intent = fleetv1.IntentRun })
			}
		}
	case "change":
		f.change(args[0])
	case "start":
		virtual.Edit(f.Env, f.upgrade(args[0]).Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Intent = fleetv1.IntentRun })
		f.change(args[0])
	case "upgrade":
		f.do("start", args...)
		f.setPhase(args[0], fleetv1.UpgradeSucceeded, "Proven")
	case "fail":
		f.do("start", args...)
		f.setPhase(args[0], fleetv1.UpgradeFailed, "")
	case "upgrade-elsewhere":
		f.setPhase(args[0], fleetv1.UpgradeSucceeded, "UpgradedElsewhere")
	case "defer":
		f.setPhase(args[0], fleetv1.UpgradeDeferred, "")
	case "delete":
		f.RemoveCluster(mgmt, args[0])
	case "pause":
		f.Owner(mgmt, args[0]).SetPaused(true)
	case "day":
		f.Run(24 * time.Hour)
	case "hour":
		f.Run(time.Hour)
	case "Passed", "Failed":
		f.runCheck(args[1], fleetv1.CheckPoint(args[0]), fleetv1.CheckResult(verb))
	case "approve":
		f.store(&fleetv1.Approval{Spec: fleetv1.ApprovalSpec{Rollout: f.rollout().Name, Wave: args[0], By: args[1], Decision: fleetv1.DecisionApproved}})
	case "Skip", "Resume", "Promote", "UpgradeNow":
		f.act(fleetv1.Verb(verb), args)
	case "expedite":
		f.expediteRelease()
	case "bypass":
		f.act(fleetv1.VerbUpgradeNow, args, fleetv1.BypassChecks)
	case "end":
		virtual.Edit(f.Env, f.rollout().Name, func(ro *fleetv1.Rollout) {
			ro.Status = fleetv1.RolloutStatus{Phase: fleetv1.RolloutPhase(args[0]), EndedAt: new(metav1.NewTime(f.Clock.Now()))}
		})
	default:
		f.t.Fatalf("unknown step %s", verb)
	}
}

func TestTheJudgeFindsMissingGates(t *testing.T) {
	t.Parallel()
	const (
		soaking   = "names: [mgmt/shop/eu, mgmt/shop/eu2], soakDuration: 1h"
		approved  = soaking + ", approval: {count: 2}"
		recovers  = "recovery: Automatic"
		second    = "us2 starts: it is the second cluster"
		overtakes = "us starts: canary eu has not succeeded"
	)
	check := func(at, wave string) string { return "checks: [{name: app, at: " + at + ", waves: [" + wave + "]}]" }
	// want is a part of a violation; empty if there must be none.
	for name, tc := range map[string]struct{ canaries, settings, script, want string }{
		"canaries, a soak and a wave": {script: "plan eu eu2 us us2, upgrade eu, upgrade eu2, hour, start us, start us2"},
		"two canaries at once":        {script: "plan eu eu2, start eu, start eu2", want: "canary eu is in progress too"},
		"before the canary":           {script: "plan eu us, start us", want: overtakes},
		"a deferred canary":           {script: "plan eu us, defer eu, hour, hour, start us", want: overtakes}, //nolint:dupword // two hours
		"passed over too early":       {settings: recovers, script: "plan eu us, defer eu, hour, start us", want: overtakes},
		"passed over":                 {settings: recovers, script: "plan eu us, defer eu, hour, hour, start us"}, //nolint:dupword // two hours
		"a changed canary is deleted": {script: "plan eu us, start eu, delete eu, start us", want: overtakes},
		"no recorded start":           {script: "plan eu, change eu", want: "has not recorded its start"},

		"a stand-in for a deleted canary": {settings: recovers, script: "plan eu us, start eu, delete eu, start us"},
		"it had failed":                   {settings: recovers, script: "plan eu us, fail eu, delete eu, start us", want: overtakes},
		"its soak does not pass":          {settings: recovers, script: "plan eu us us2, upgrade eu, delete eu, hour, start us, start us2", want: second},
		"a second stand-in":               {settings: recovers, script: "plan eu us us2, start eu, delete eu, start us, delete us, start us2", want: second},
		"a canary is paused briefly":      {settings: recovers, script: "plan eu us, start eu, pause eu, defer eu, hour, start us", want: overtakes},
		"for a day":                       {settings: recovers, script: "plan eu us, start eu, pause eu, defer eu, day, start us"},
		"a paused canary does not soak":   {settings: recovers, script: "plan eu us, upgrade eu, pause eu, hour, start us", want: "eu has soaked for 0s"},

		"beside a trial":        {script: "plan us us2, start us, start us2", want: second},
		"during its soak":       {script: "plan us us2, upgrade us, start us2", want: second},
		"after its soak":        {script: "plan us us2, upgrade us, hour, start us2"},
		"no canaries":           {canaries: "none: true", script: "plan us us2, start us, start us2"},
		"promoted":              {script: "plan us us2, upgrade us, Promote, start us2"},
		"urgent in its soak":    {script: "plan us us2, upgrade us, UpgradeNow us2, start us2"},
		"urgent beside a trial": {script: "plan us us2, start us, UpgradeNow us2, start us2", want: second},
		"upgraded elsewhere":    {script: "plan eu us us2, upgrade-elsewhere eu, hour, start us, start us2", want: second},
		"and resumed":           {script: "plan eu us us2, upgrade-elsewhere eu, Resume, hour, start us, start us2"},
		"two trials":            {script: "plan us ap, start us, start ap", want: "it is a second trial"},
		"another region passed": {script: "plan ap us us2, upgrade ap, hour, start us, start us2", want: second},
		"a wave has not soaked": {script: "plan early us, upgrade early, hour, start us", want: "early has soaked for 1h0m0s of 3h0m0s"},
		"an end without a soak": {script: "plan us, upgrade us, end Succeeded", want: "us has soaked for 0s"},

		"an expedited release": {script: "plan eu us, expedite, upgrade eu, start us"},
		"its next image":       {script: "plan eu, expedite, new-image eu us, upgrade eu, start us", want: "eu has soaked for 0s"},
		"its minor upgrade":    {script: "minor eu us, expedite, record eu k8s, record us k8s, upgrade eu, start us", want: "eu has soaked for 0s"},

		"a recorded minor upgrade": {script: "minor eu, record eu k8s, start eu"},
		"one without a record":     {script: "minor eu, start eu", want: "does not record the minor upgrade"},
		"a patch continues it":     {script: "record eu other, half-upgrade eu, plan eu, start eu", want: "policy other has not finished"},
		"a cluster has no stage":   {script: "link, minor ap, record ap k8s, start ap", want: "no policy in patchedBy selects it"},
		"before staging":           {script: "link, minor us, record us k8s, start us", want: "has not passed in a cluster of policy staging"},
		"after staging":            {script: "link, minor eu us, record eu k8s, record us k8s, upgrade eu, hour, start us"},

		"passed in the last rollout": {script: "plan eu, upgrade eu, hour, plan us us2, start us, start us2"},
		"another image passed":       {script: "plan eu, upgrade eu, hour, new-image us us2, start us, start us2", want: second},
		"cancelled in the soak":      {script: "plan eu, upgrade eu, end Cancelled, hour, restart us us2, start us, start us2", want: second},
		"failed in the last rollout": {script: "plan us, fail us, plan us2, start us2", want: second},
		"a failed canary":            {settings: recovers, script: "plan eu ap, fail eu, start ap", want: "canary eu has not succeeded"},
		"is omitted later":           {settings: recovers, script: "plan eu, fail eu, plan eu ap, start ap"},
		"failed and skipped":         {script: "plan us us2, fail us, Skip us, start us2"},
		"failed and deleted":         {script: "plan us, fail us, delete us, plan us2, start us2"},
		"failed and offered again":   {script: "plan us, fail us, new-image us, plan us2, start us2"},
		"restarted with another":     {script: "plan us, fail us, restart us us2, start us2", want: second},

		"a canary without approvals": {canaries: approved, script: "plan eu, start eu", want: "0 of 2 approvals for wave canaries"},
		"an approved trial":          {canaries: approved, script: "plan us, approve rest a, approve rest b, start us"},
		"approvals that do not count": {
			canaries: approved, script: "plan us, approve rest a, approve rest a, approve rest jane, approve early b, start us", want: "1 of 2 approvals",
		},

		"an unwanted rollback": {settings: recovers, script: "plan eu, fail eu, hour, rollback eu", want: "the policy does not allow that"},
		"a reverted version": {
			settings: recovers + ", rollback: Images", script: "plan eu, fail eu, hour, rollback eu", want: "its previous image has the version",
		},

		"a rollback lacks the Job of its trial": {
			settings: check("BeforeWave", "canaries"), want: "us has not passed the BeforeWave check app",
			script: "plan us, Passed BeforeWave us, fail us, hour, rollback us, start-rollback",
		},

		"a trial lacks its own check": {settings: check("BeforeWave", "rest"), script: "plan us, start us", want: "BeforeWave check app"},
		"a check of another wave":     {settings: check("BeforeWave", "early"), script: "plan us, start us"},
		"a failed check": {
			settings: check("BeforeCluster", "canaries"), script: "plan us, Failed BeforeCluster us, start us", want: "BeforeCluster check app",
		},
		"a bypassed check":     {settings: check("BeforeCluster", "canaries"), script: "plan us, bypass us, start us"},
		"an unchecked success": {settings: check("AfterCluster", "canaries"), script: "plan us, upgrade us", want: "AfterCluster check app"},
		"no final check":       {settings: check("Finally", "canaries"), script: "plan us, upgrade us, hour, end Succeeded", want: "Finally check app"},
		"an unchecked soak":    {settings: check("Soak", "canaries"), script: "plan us us2, upgrade us, hour, start us2", want: "Soak check app"},
		"a checked soak":       {settings: check("Soak", "canaries"), script: "plan us us2, upgrade us, Passed Soak us, hour, Passed Soak us, start us2"},
		"a failure in the soak": {
			settings: check("Soak", "canaries"), want: "Soak check app",
			script: "plan us us2, upgrade us, Passed Soak us, hour, Failed Soak us, Passed Soak us, start us2",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newGateForger(t, cmp.Or(tc.canaries, soaking), tc.settings)
			for step := range strings.SplitSeq(tc.script, ", ") {
				words := strings.Fields(step)
				f.do(words[0], words[1:]...)
			}
			if got := strings.Join(f.judge.Violations, "\n"); !regexp.MustCompile(cmp.Or(tc.want, "^$")).MatchString(got) {
				t.Errorf("got the violations %q, want %q", got, tc.want)
			}
		})
	}
}
