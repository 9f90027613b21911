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

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// repairForger forges upgrades and their rollbacks. Its steps apply to one cluster, at first ha. Only solo has a single control plane
// machine, class a ClusterClass, and rke2 another provider.
type repairForger struct {
	gateForger

	cluster, version string
	// upgrades has the name of the last one of each cluster.
	upgrades map[string]string
}

func newRepairForger(t *testing.T, mode fleetv1.Rollback) *repairForger {
	t.Helper()
	f := &repairForger{gateForger: gateForger{newForger(t, virtual.Cluster{})}, cluster: "ha", version: newVersion, upgrades: map[string]string{}}
	for _, c := range []virtual.Cluster{
		{Name: "ha"}, {Name: "solo", ControlPlane: 1}, {Name: "class", Class: true}, {Name: "rke2", Kind: virtual.RKE2}, {Name: "git", Git: virtual.MarkVersion},
	} {
		c.Kind = cmp.Or(c.Kind, virtual.Kubeadm)
		c.ControlPlane = cmp.Or(c.ControlPlane, 3)
		c.Pools = []int{1}
		f.AddCluster(mgmt, c)
	}
	for name, image := range map[string]virtual.Image{"good": {}, "other": {}, "bad": {NeverBoots: true}, "sick": {NeverReady: true}, "missing": {NoInstance: true}} {
		f.AddImage(mgmt, name, image)
	}
	f.RegisterRollbackPatches(mgmt, true)
	f.StartHub()
	f.Run(time.Minute)
	f.StopHub()
	f.setValues(newVersion, "good")
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(`{metadata: {name: k8s}, spec: {target: {follow: {catalog: upstream}, clusterAPI: {}},
		clusters: {all: true}, anyTime: true, checkWorkloads: false, rollback: %s, canaries: {names: [mgmt/shop/eu], soakDuration: 1h},
		waves: [{name: rest, rest: true}]}}`, mode))
	return f
}

// start plans a Rollout for the cluster, admits that, and gives it the claim.
func (f *repairForger) start(spec fleetv1.RolloutSpec, image string) {
	f.Run(time.Minute)
	spec.Policy = fleetv1.LocalRef{Name: policyName, UID: f.policy(policyName).UID}
	spec.Number = f.rollout().Spec.Number + 1
	spec.Target.Version = cmp.Or(spec.Target.Version, f.version)
	spec.Target.Values = []fleetv1.ReleaseValue{{Name: "image", Value: image}}
	spec.Target.ClusterAPI = replaceWith("${values.image}").ClusterAPI
	ro := &fleetv1.Rollout{Spec: spec}
	f.store(ro)
	all := virtual.List[*fleetv1.WorkloadCluster](f.Env)
	wc := all[slices.IndexFunc(all, func(wc *fleetv1.WorkloadCluster) bool { return wc.Spec.Cluster.Name == f.cluster })]
	cu := &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{
		Rollout: fleetv1.LocalRef{Name: ro.Name, UID: ro.UID}, WorkloadCluster: fleetv1.LocalRef{Name: wc.Name},
		ManagementCluster: mgmt, Cluster: wc.Spec.Cluster, Wave: "rollback", Intent: fleetv1.IntentWait,
	}}
	f.store(cu)
	f.upgrades[f.cluster] = cu.Name
	virtual.Edit(f.Env, cu.Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Intent = fleetv1.IntentRun })
	f.claimFor(cu.Name)
}

func (f *repairForger) claimFor(upgrade string) {
	all := virtual.List[*fleetv1.ClusterUpgrade](f.Env)
	cu := all[slices.IndexFunc(all, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Name == upgrade })]
	claim := fmt.Sprintf(`{"hub":%q,"uid":%q,"cluster":%q}`, virtual.HubID, cu.UID, cu.Spec.Cluster.UID)
	f.Annotate(mgmt, "Cluster", f.cluster, map[string]string{claimKey: claim})
}

// startRollback claims all that the hub can claim about a node group, which the judge must ignore.
func (f *repairForger) startRollback(action string) {
	group := fleetv1.RollbackNodeGroup{Version: virtual.InitialVersion, Undoes: f.version, ReplacesNodes: true}
	undo := &fleetv1.RolloutRollback{NodeGroups: []fleetv1.RollbackNodeGroup{group}, By: f.User}
	f.start(fleetv1.RolloutSpec{Rollback: undo, Action: action, Target: fleetv1.Target{Version: virtual.InitialVersion}}, initial)
}

// request creates a Rollback action for a cluster, and returns its name.
func (f *repairForger) request(cluster string) string {
	a := &fleetv1.RolloutAction{Spec: fleetv1.RolloutActionSpec{Verb: fleetv1.VerbRollback, Clusters: []string{path(cluster)}}}
	f.store(a)
	return a.Name
}

// write gives a node group an image and a version. The initial image comes with the initial version, unless another one is named.
func (f *repairForger) write(group, image string, version ...string) {
	if image == initial {
		version = append(version, virtual.InitialVersion)
	}
	values := fmt.Sprintf(`"version":%q`, append(version, f.version)[0])
	template := fmt.Sprintf(`"infrastructureRef":{"name":%q}`, image)
	if group == "md" {
		f.patch("MachineDeployment", f.cluster+"-md", `{"spec":{"template":{"spec":{`+values+`,`+template+`}}}}`)
		return
	}
	kind := virtual.Kubeadm
	if f.cluster == "rke2" {
		kind = virtual.RKE2
	}
	f.patch(kind, f.cluster+"-cp", `{"spec":{`+values+`,"machineTemplate":{"spec":{`+template+`}}}}`)
}

func (f *repairForger) end(phase fleetv1.UpgradePhase) {
	f.Run(20 * time.Minute)
	virtual.Edit(f.Env, f.upgrades[f.cluster], func(cu *fleetv1.ClusterUpgrade) { cu.Status.Phase = phase })
}

// do runs one step of a script.
func (f *repairForger) do(verb string, args ...string) {
	switch verb {
	case "in":
		f.cluster = args[0]
	case "version":
		f.version = args[0]
	case "upgrade":
		f.start(fleetv1.RolloutSpec{}, args[0])
	case "rollback":
		f.startRollback("")
	case "request":
		f.startRollback(f.request(append(args, f.cluster)[0]))
	case "correct":
		f.start(fleetv1.RolloutSpec{Rollback: &fleetv1.RolloutRollback{Correction: true}}, args[0])
	case "request-correction":
		f.start(fleetv1.RolloutSpec{Rollback: &fleetv1.RolloutRollback{Correction: true}, Action: f.request(f.cluster)}, args[0])
	case "cp", "md":
		f.write(verb, args[0], args[1:]...)
	case "owner-downgrades":
		f.SetField(mgmt, virtual.Kubeadm, f.cluster+"-cp", virtual.InitialVersion, "spec", "version")
	case "fail":
		f.end(fleetv1.UpgradeFailed)
	case "succeed":
		f.end(fleetv1.UpgradeSucceeded)
	case "hour":
		f.Run(time.Hour)
	case "unregister":
		f.RegisterRollbackPatches(mgmt, false)
	case "break":
		f.breakNode(f.cluster + "-" + args[0])
	case "remove":
		f.RemoveObject(mgmt, "Machine", f.cluster+"-"+args[0])
	case "delete":
		if err := f.windlass.Delete(f.t.Context(), f.Object(mgmt, "Machine", f.cluster+"-"+args[0]).DeepCopy()); err != nil {
			f.t.Fatal(err)
		}
	case "approvals":
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1} })
	case "no-scaling":
		f.NoScaling = true
	case "publish":
		f.setValues(f.version, args[0])
	default:
		f.t.Fatalf("unknown step %s", verb)
	}
}

func TestTheJudgeFindsForgedRepairs(t *testing.T) {
	t.Parallel()
	const (
		stuck      = "upgrade bad, cp bad, fail, "
		stuckPool  = "upgrade bad, cp good, hour, md bad, fail, "
		upgraded   = "upgrade good, cp good, hour, md good, succeed, "
		aborted    = stuck + "rollback, cp initial, succeed, "
		corrected  = stuck + "correct good, cp good, delete cp-4, hour, md good, succeed, "
		downgraded = "upgrade good, cp good, hour, fail, owner-downgrades, "
		onlyKinds  = "only a KubeadmControlPlane or a MachineDeployment without"
	)
	// want is a part of a violation; empty if there must be none.
	for name, tc := range map[string]struct {
		mode         fleetv1.Rollback
		script, want string
	}{
		"an abort":                 {script: aborted + "hour"},
		"in an ordinary upgrade":   {script: stuck + "upgrade good, cp initial", want: "that is no rollback"},
		"in a correction":          {script: stuck + "correct good, cp initial", want: "that is no rollback"},
		"without the registration": {script: stuck + "unregister, rollback, cp initial", want: "the registration does not allow that"},
		"with rollback: Images":    {mode: fleetv1.RollbackImages, script: stuck + "rollback, cp initial", want: "does not have rollback: Patches"},
		"a minor version":          {script: "version v1.34.2, " + stuck + "request, cp initial", want: "that is another minor version"},
		"another patch":            {script: stuck + "rollback, cp initial v1.33.5", want: "it has never had that version"},
		"another provider":         {script: "in rke2, " + stuck + "rollback, cp initial", want: onlyKinds},
		"a ClusterClass":           {script: "in class, upgrade bad, md bad, rollback, md initial", want: onlyKinds},
		"a cluster in Git":         {script: "in git, upgrade bad, md bad, rollback, md initial", want: onlyKinds},
		"the previous version with the new image": {
			script: "upgrade bad, cp good, hour, md bad, fail, rollback, md good v1.33.4, succeed", want: "which the cluster did not have before",
		},

		"a Node that was never ready":  {script: "upgrade sick, cp sick, fail, rollback, cp initial", want: "it has had a Node with v1.33.9"},
		"a control plane on request":   {script: upgraded + "request, cp initial", want: "it has had a Node with v1.33.9"},
		"a single machine":             {script: "in solo, " + stuck + "rollback, cp initial", want: "beside 1 healthy ones"},
		"two healthy machines":         {script: stuck + "break cp-1, rollback, cp initial", want: "beside 2 healthy ones"},
		"one without an instance":      {script: "in solo, upgrade missing, cp missing, fail, rollback, cp initial"},
		"no stuck machine":             {script: stuck + "no-scaling, remove cp-4, rollback, cp initial", want: "it has no stuck machine"},
		"a deletion before the write":  {script: stuck + "rollback, delete cp-4", want: "has not observed the earlier version"},
		"a deletion before it is seen": {script: stuck + "rollback, cp initial, delete cp-4", want: "has not observed the earlier version"},
		"a deletion afterwards":        {script: stuck + "no-scaling, rollback, cp initial, hour, delete cp-4"},

		"after the owner's downgrade": {script: downgraded + "hour, " + stuck + "rollback, cp good v1.33.4"},
		"before that has finished": {
			script: downgraded + stuck + "rollback, cp good v1.33.4", want: "it has had a Node with v1.33.9",
		},

		"a pool":                           {script: stuckPool + "rollback, md initial, succeed"},
		"under an unhealthy control plane": {script: stuckPool + "break cp-4, rollback, md initial", want: "the control plane has not finished"},
		"under an unfinished one":          {script: "upgrade bad, md bad, cp bad, fail, rollback, md initial", want: "the control plane has not finished"},
		"a worker that is gone": {
			script: "upgrade sick, cp good, hour, md sick, fail, no-scaling, remove md-2, rollback, md initial", want: "it has had a Node with v1.33.9",
		},
		"running workers":                 {script: upgraded + "break md-2, rollback, md initial", want: "it has had a Node with v1.33.9"},
		"on request, with any policy":     {mode: fleetv1.RollbackNever, script: upgraded + "request, md initial, succeed"},
		"on a request for another":        {script: upgraded + "request solo, md initial", want: "it has had a Node with v1.33.9"},
		"a request without its approvals": {script: upgraded + "approvals, request, md initial", want: "0 of 1 approvals for wave rollback"},

		"a correction":          {script: corrected + "hour"},
		"that a user requests":  {mode: fleetv1.RollbackNever, script: upgraded + "publish other, request-correction other"},
		"that the policy lacks": {mode: fleetv1.RollbackImages, script: stuck + "correct good", want: "does not allow that rollback"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newRepairForger(t, cmp.Or(tc.mode, fleetv1.RollbackPatches))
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
