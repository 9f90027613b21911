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
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/virtual"
)

const forgedMinor = "v1.34.2"

var forgedWaves = map[string]string{"eu": "canaries", "eu2": "canaries", "early": "early"}

// gateForger writes the objects of the hub in place of its controllers. The clusters eu and eu2 are canaries, early is in the wave of
// that name, and us, us2 and ap are in the wave rest. Only ap has an image of its own.
type gateForger struct{ forger }

func newGateForger(t *testing.T, eu virtual.Cluster, canaries, settings string) gateForger {
	t.Helper()
	f := gateForger{newForger(t, eu)}
	for _, name := range []string{"eu2", "early", "us", "us2", "ap"} {
		f.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Labels: map[string]string{"region": name}})
	}
	for _, image := range []string{"first", "second", "regional"} {
		f.AddImage(mgmt, image, virtual.Image{})
	}
	f.StartHub()
	f.Run(time.Minute)
	f.StopHub()
	if !strings.Contains(settings, "recovery:") {
		settings = "recovery: Manual, " + settings
	}
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(`{metadata: {name: k8s}, spec: {target: {version: v1.33.9, clusterAPI: {}},
		clusters: {all: true}, anyTime: true, checkWorkloads: false, change: {requestedBy: jane}, canaries: {%s},
		waves: [{name: early, names: [mgmt/shop/early], soakDuration: 3h}, {name: rest, rest: true, maxConcurrency: 2}], %s}}`, canaries, settings))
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

// plan creates a Rollout that calls each cluster a canary and a trial, which the judge must ignore.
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
				Wave: cmp.Or(forgedWaves[wc.Spec.Cluster.Name], "rest"), Canary: true, Trial: true, Intent: fleetv1.IntentWait,
			}})
		}
	}
}

func (f gateForger) takeClaim(cluster string) {
	cu := f.upgrade(cluster)
	claim := fmt.Sprintf(`{"hub":%q,"uid":%q,"cluster":%q}`, virtual.HubID, cu.UID, cu.Spec.Cluster.UID)
	f.Annotate(mgmt, "Cluster", cluster, map[string]string{claimKey: claim})
}

func (f gateForger) change(cluster string) {
	f.takeClaim(cluster)
	f.patch(virtual.Kubeadm, cluster+"-cp", `{"spec":{"version":"`+newVersion+`"}}`)
}

// finish gives all nodes of a cluster the target.
func (f gateForger) finish(cluster string) {
	target := f.rollout().Spec.Target
	image := target.Values[1].Value
	if cluster == "ap" {
		image = target.Values[0].Value
	}
	spec := fmt.Sprintf(`"version":%q`, target.Version)
	template := fmt.Sprintf(`"infrastructureRef":{"name":%q}`, image)
	f.patch(virtual.Kubeadm, cluster+"-cp", `{"spec":{`+spec+`,"machineTemplate":{"spec":{`+template+`}}}}`)
	f.Run(20 * time.Minute)
	if f.Object(mgmt, "MachineDeployment", cluster+"-md") != nil {
		f.patch("MachineDeployment", cluster+"-md", `{"spec":{"template":{"spec":{`+spec+`,`+template+`}}}}`)
		f.Run(20 * time.Minute)
	}
}

// end sets the phase of an upgrade, and releases its claim.
func (f gateForger) end(cluster string, phase fleetv1.UpgradePhase) {
	virtual.Edit(f.Env, f.upgrade(cluster).Name, func(cu *fleetv1.ClusterUpgrade) { cu.Status.Phase = phase })
	f.remove("Cluster", cluster, claimKey)
}

// editNode changes the first node of a cluster.
func (f gateForger) editNode(cluster string, edit func(name string)) {
	edit(f.Nodes()[slices.IndexFunc(f.Nodes(), func(node string) bool { return strings.HasPrefix(node, cluster+"-") })])
	f.Settle()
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
	f.perform(a)
}

func (f gateForger) perform(a *fleetv1.RolloutAction) {
	f.store(a)
	virtual.Edit(f.Env, a.Name, func(a *fleetv1.RolloutAction) { a.Status.Result = fleetv1.ActionDone })
}

// linkStages puts eu into a policy staging and us into a policy production, and names both in patchedBy.
func (f gateForger) linkStages() {
	const stage = `{metadata: {name: %s}, spec: {target: {follow: {catalog: upstream%s}, clusterAPI: {}}, clusters: {names: [mgmt/shop/%s]},
		anyTime: true, checkWorkloads: false, canaries: {none: true}, waves: [{name: rest, rest: true}]}}`
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(stage, "staging", "", "eu"))
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(stage, "production", ", after: staging", "us"))
	virtual.Edit(f.Env, policyName, func(p *fleetv1.RolloutPolicy) { p.Spec.PatchedBy = []string{"staging", "production"} })
}

// expedite waives the soak for a release.
func (f gateForger) expedite(policy, release string) {
	f.perform(&fleetv1.RolloutAction{Spec: fleetv1.RolloutActionSpec{
		Verb: fleetv1.VerbExpedite, Policy: policy, Releases: []string{release},
		Soak: &metav1.Duration{}, Until: new(metav1.NewTime(f.Clock.Now().Add(time.Hour))),
	}})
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
		f.finish(args[0])
		f.end(args[0], fleetv1.UpgradeSucceeded)
	case "succeed":
		f.end(args[0], fleetv1.UpgradeSucceeded)
	case "fail":
		f.do("start", args...)
		f.end(args[0], fleetv1.UpgradeFailed)
	case "delete":
		f.RemoveCluster(mgmt, args[0])
	case "break":
		f.editNode(args[0], f.breakNode)
	case "revert":
		f.editNode(args[0], func(node string) { f.SetKubelet(node, virtual.InitialVersion) })
	case "pause-cluster":
		f.Owner(mgmt, args[0]).SetPaused(true)
	case "freeze":
		f.freeze()
	case "pause":
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	case "block":
		f.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: upstream}, spec: {versions: [{version: `+newVersion+`, blocked: true}]}}`)
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Target = fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: s.Target.ClusterAPI}
		})
	case "hour":
		f.Run(time.Hour)
	case "Passed", "Failed":
		f.runCheck(args[1], fleetv1.CheckPoint(args[0]), fleetv1.CheckResult(verb))
	case "approve", "reject":
		decision := map[string]fleetv1.Decision{"approve": fleetv1.DecisionApproved, "reject": fleetv1.DecisionRejected}[verb]
		f.store(&fleetv1.Approval{Spec: fleetv1.ApprovalSpec{Rollout: f.rollout().Name, Wave: args[0], By: args[1], Decision: decision}})
	case "void":
		f.judge.VoidApprovals()
	case "Skip", "Cancel", "Rollback", "Promote", "UpgradeNow":
		f.act(fleetv1.Verb(verb), args)
	case "expedite":
		f.expedite(policyName, model.ReleaseID(f.rollout().Spec.Target))
	case "fix":
		f.expedite("staging", args[0])
	case "bypass":
		f.act(fleetv1.VerbUpgradeNow, args, fleetv1.BypassChecks)
	case "incident":
		virtual.Edit(f.Env, policyName, func(p *fleetv1.RolloutPolicy) {
			p.Status.Episodes = []fleetv1.Episode{{Kind: fleetv1.EpisodeBroken, Cluster: path(args[0]), Rollout: f.rollout().Name}}
		})
	case "history":
		record := &fleetv1.RolloutRecord{}
		record.Spec.Rollout.UID = f.rollout().UID
		record.Spec.Clusters = []fleetv1.RecordedCluster{{Name: path(args[0]), Result: fleetv1.UpgradePhase(args[1])}}
		if len(args) > 2 {
			at := new(metav1.NewTime(f.Clock.Now().Add(map[string]time.Duration{"now": 0, "yesterday": -24 * time.Hour}[args[2]])))
			record.Spec.Clusters[0].StartedAt, record.Spec.Clusters[0].EndedAt = at, at
		}
		f.store(record)
	case "bound":
		f.judge.Violations = append(f.judge.Violations, f.judge.Unreached(func(_, _, _ string) bool { return false })...)
	default:
		f.t.Fatalf("unknown step %s", verb)
	}
}

func TestTheJudgeFindsBrokenGuarantees(t *testing.T) {
	t.Parallel()
	const (
		soaking  = "names: [mgmt/shop/eu, mgmt/shop/eu2], soakDuration: 1h"
		approved = soaking + ", approval: {count: 2}"
		recovers = "recovery: Automatic, rollback: Never"
		second   = "guarantee 2.* is changed: it is the second cluster"
		further  = "guarantee 2.* is changed: it is a further cluster"
		unstaged = "guarantee 3.* has not passed in a cluster of policy staging"
	)
	check := func(at, wave string) string { return "checks: [{name: app, at: " + at + ", waves: [" + wave + "]}]" }
	// want matches a violation; empty if there must be none.
	for name, tc := range map[string]struct{ canaries, settings, script, want string }{
		"canaries, a soak and a wave": {script: "plan eu eu2 us us2, upgrade eu, upgrade eu2, hour, start us, start us2"},
		"no recorded start":           {script: "plan eu, change eu", want: "has not recorded its start"},

		"a canary without approvals": {canaries: approved, script: "plan eu, start eu", want: "guarantee 1.* 0 of 2 approvals for wave canaries"},
		"an approved trial":          {canaries: approved, script: "plan us, approve rest a, approve rest b, start us"},
		"a rejected one":             {canaries: approved, script: "plan us, approve rest a, approve rest b, reject rest c, start us", want: "c has rejected"},
		"voided approvals":           {canaries: approved, script: "plan us, approve rest a, void, approve rest b, start us", want: "1 of 2 approvals"},
		"approvals that do not count": {
			canaries: approved, script: "plan us, approve rest a, approve rest a, approve rest jane, approve early b, start us", want: "1 of 2 approvals",
		},
		"a Freeze":                    {script: "plan eu, freeze, hour, start eu", want: "guarantee 1.* Freeze stop covers it"},
		"a paused policy":             {script: "plan eu, pause, hour, start eu", want: "guarantee 1.* policy k8s is paused"},
		"a cancelled rollout":         {script: "plan eu, Cancel, hour, start eu", want: "guarantee 1.* is cancelled"},
		"a blocked release":           {script: "plan eu, block, hour, start eu", want: "guarantee 1.* the catalog blocks"},
		"a trial lacks its own check": {settings: check("BeforeWave", "rest"), script: "plan us, start us", want: "BeforeWave check app"},
		"a check of another wave":     {settings: check("BeforeWave", "early"), script: "plan us, start us"},
		"a bypassed check":            {settings: check("BeforeCluster", "canaries"), script: "plan us, bypass us, start us"},
		"a failed check": {
			settings: check("BeforeCluster", "canaries"), script: "plan us, Failed BeforeCluster us, start us", want: "BeforeCluster check app",
		},

		"before a canary":       {script: "plan eu us, start us", want: "guarantee 2.* canary eu has not started"},
		"beside a canary":       {script: "plan eu us, start eu, start us", want: second},
		"beside a trial":        {script: "plan us us2, start us, start us2", want: second},
		"during its soak":       {script: "plan us us2, upgrade us, start us2", want: second},
		"after its soak":        {script: "plan us us2 early, upgrade us, hour, start us2, start early"},
		"an unhealthy soak":     {script: "plan us us2, upgrade us, break us, hour, start us2", want: further + ".* us is unhealthy"},
		"a reverted soak":       {script: "plan us us2, upgrade us, revert us, hour, start us2", want: further + ".* us has left it"},
		"no canaries":           {canaries: "none: true", script: "plan us us2, start us, start us2"},
		"promoted":              {script: "plan us us2, upgrade us, Promote, start us2"},
		"urgent in its soak":    {script: "plan us us2, upgrade us, UpgradeNow us2, start us2"},
		"urgent beside a trial": {script: "plan us us2, start us, UpgradeNow us2, start us2", want: second},
		"another region passed": {script: "plan ap us us2, upgrade ap, hour, start us, start us2", want: second},
		"an unchecked soak":     {settings: check("Soak", "canaries"), script: "plan us us2, upgrade us, hour, start us2", want: "Soak check app"},
		"a checked soak":        {settings: check("Soak", "canaries"), script: "plan us us2, upgrade us, Passed Soak us, hour, start us2"},
		"a failure in the soak": {
			settings: check("Soak", "canaries"), want: "us has soaked for 0s",
			script: "plan us us2, upgrade us, hour, Failed Soak us, Passed Soak us, start us2",
		},

		"after a deleted canary":       {script: "plan eu us, start eu, delete eu, start us", want: further},
		"with automatic recovery":      {settings: recovers, script: "plan eu us, start eu, delete eu, start us"},
		"its soak does not pass":       {settings: recovers, script: "plan eu us us2, upgrade eu, delete eu, hour, start us, start us2", want: second},
		"a third cluster":              {settings: recovers, script: "plan eu us us2, start eu, delete eu, start us, delete us, start us2", want: further},
		"an expedited release":         {script: "plan eu us, expedite, upgrade eu, start us"},
		"its next image":               {script: "plan eu, expedite, new-image eu us, upgrade eu, start us", want: "eu has soaked for 0s"},
		"its minor upgrade":            {script: "minor eu us, expedite, record eu k8s, record us k8s, upgrade eu, start us", want: "eu has soaked for 0s"},
		"passed in the last rollout":   {script: "plan eu, upgrade eu, hour, plan us us2, start us, start us2"},
		"another image passed":         {script: "plan eu, upgrade eu, hour, new-image us us2, start us, start us2", want: second},
		"failed in the last rollout":   {script: "plan us, fail us, plan us2, start us2", want: further},
		"failed and skipped":           {script: "plan us us2, fail us, Skip us, start us2"},
		"failed and deleted":           {script: "plan us, fail us, delete us, plan us2, start us2"},
		"failed and offered again":     {script: "plan us, fail us, new-image us, plan us2, start us2"},
		"failed, and the user insists": {script: "plan us, fail us, restart us us2, start us2"},

		"before staging":           {script: "link, minor us, record us k8s, start us", want: unstaged},
		"during its soak there":    {script: "link, minor eu us, record eu k8s, record us k8s, upgrade eu, start us", want: unstaged},
		"after staging":            {script: "link, minor eu us, record eu k8s, record us k8s, upgrade eu, hour, start us"},
		"below a fix":              {script: "link, minor eu, record eu k8s, fix v1.34.3, start eu", want: "guarantee 4.* lacks the expedited fix"},
		"with the fix":             {script: "link, minor eu, record eu k8s, fix v1.34.2, start eu"},
		"an unwanted rollback":     {settings: recovers, script: "plan eu, fail eu, hour, rollback eu, start-rollback", want: "guarantee 4.* does not allow"},
		"a recorded minor upgrade": {script: "minor eu, record eu k8s, start eu"},
		"one without a record":     {script: "minor eu, start eu", want: "does not record the minor upgrade"},
		"a patch continues it":     {script: "record eu other, half-upgrade eu, plan eu, start eu", want: "policy other has not finished"},

		"a full wave": {canaries: "none: true", script: "plan us us2 ap, start us, start us2, start ap", want: "guarantee 5.* maxConcurrency is 2"},
		"a full limit": {
			canaries: "none: true", settings: "limits: [{per: ManagementCluster, max: 1}]", script: "plan us, start us, plan early, start early",
			want: "guarantee 5.* per management cluster is 1",
		},
		"a limit for each label": {canaries: "none: true", settings: "limits: [{perLabel: region, max: 1}]", script: "plan us us2, start us, start us2"},

		"a success without machines":  {script: "plan us, start us, succeed us", want: "guarantee 7.* has kubelet"},
		"an unchecked success":        {settings: check("AfterCluster", "canaries"), script: "plan us, upgrade us", want: "guarantee 7.* AfterCluster check app"},
		"a healthy cluster is broken": {script: "plan us, upgrade us, incident us, hour", want: "guarantee 7.* is reported as broken"},
		"an unhealthy one":            {script: "plan us, upgrade us, break us, incident us, hour"},
		"a record of a false success": {script: "plan us, start us, history us Succeeded", want: "guarantee 7.* has never run the target"},
		"a record without its start":  {script: "plan us, start us, history us Pending", want: "guarantee 7.* omits that it was changed"},
		"a record with a late start":  {script: "plan us, upgrade us, history us Succeeded now", want: "guarantee 7.* after its first change"},
		"a record with an early end":  {script: "plan us, upgrade us, history us Succeeded yesterday", want: "guarantee 7.* before the start of its last"},

		"a cluster is left behind":      {script: "plan us, upgrade us, bound", want: "guarantee 8: us2 lacks v1.33.9"},
		"a paused one":                  {script: "plan us, upgrade us, pause-cluster us2, bound", want: "guarantee 8: us2 lacks v1.33.9"},
		"an unhealthy cluster":          {script: "plan us, upgrade us, break us2, bound", want: "guarantee 8: us2 lacks v1.33.9"},
		"after the rollback of another": {script: "plan us us2, upgrade us, Rollback us, bound", want: "guarantee 8: us2 lacks v1.33.9"},
		"after a cancellation":          {script: "plan eu eu2 early us us2 ap, Cancel, bound"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newGateForger(t, virtual.Cluster{}, cmp.Or(tc.canaries, soaking), tc.settings)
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

// A canary has tried a release once a spec has had it, even if its owner has reverted the commit since.
func TestTheJudgeCountsARevertedCanaryOnlyAfterItsSync(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ isSynced, wantTried bool }{
		"reverted before the sync": {},
		"reverted after the sync":  {isSynced: true, wantTried: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newGateForger(t, virtual.Cluster{Git: virtual.MarkVersion}, "names: [mgmt/shop/eu], soakDuration: 1h", "")
			commit := func(version string) {
				virtual.Edit(f.Env, f.upgrade("eu").Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Intent = fleetv1.IntentRun })
				f.takeClaim("eu")
				f.push(": "+virtual.InitialVersion[1:], ": "+version[1:])
				f.Run(time.Minute)
			}
			f.do("plan", "eu", "us")
			patch := f.upgrade("us")
			f.SuspendSync(!tc.isSynced)
			commit(newVersion)
			f.Owner(mgmt, "eu").Revert()
			f.Run(time.Hour)
			f.end("eu", fleetv1.UpgradeFailed)
			f.do("minor", "eu")
			commit(forgedMinor)
			virtual.Edit(f.Env, patch.Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Intent = fleetv1.IntentRun })
			f.Annotate(mgmt, "Cluster", "us", map[string]string{claimKey: fmt.Sprintf(`{"hub":%q,"uid":%q}`, virtual.HubID, patch.UID)})
			f.patch(virtual.Kubeadm, "us-cp", `{"spec":{"version":"`+newVersion+`"}}`)
			got := strings.Join(f.judge.Violations, "\n")
			if tried := strings.Contains(got, "it is a further cluster"); tried != tc.wantTried {
				t.Errorf("the canary counts as having tried: %t, want %t; the violations are %q", tried, tc.wantTried, got)
			}
		})
	}
}
