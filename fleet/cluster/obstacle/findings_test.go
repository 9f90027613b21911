// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const current = "v1.34.3"

// patchOf returns the patch of a kubeadm cluster with one pool.
func patchOf(changes ...func(*Upgrade)) Upgrade {
	kubelets := []fleetv1.VersionCount{{Name: current}}
	groups := []fleetv1.OwnerStatus{
		{Kind: "KubeadmControlPlane", Name: "eu", Version: current, MachineTemplate: "servers", ByKubelet: kubelets},
		{Kind: "MachineDeployment", Name: "eu-md", Version: current, MachineTemplate: "workers", ByKubelet: kubelets},
	}
	u := Upgrade{
		Name: "eu", Groups: groups, Target: "v1.34.4", Management: &fleetv1.ManagementCluster{},
		Cluster: &fleetv1.WorkloadClusterStatus{Path: "mgmt/shop/eu", ControlPlane: &groups[0], Pools: groups[1:]},
	}
	for _, change := range changes {
		change(&u)
	}
	return u
}

func outcomes(u Upgrade) (all []string) {
	for _, f := range u.Findings() {
		all = append(all, f.Rule+" "+f.Severity.String()+" "+f.Reason)
	}
	return all
}

func withPool(kind string, pool fleetv1.UnheldPool) func(*Upgrade) {
	pool.Kind = kind
	pool.Name = "eu-gpu"
	pool.Entry = "gpu"
	pool.Version = current
	pool.MachineTemplate = "workers"
	return func(u *Upgrade) { u.Cluster.UnheldPools = []fleetv1.UnheldPool{pool} }
}

func keepsVersion(u *Upgrade) { u.Target = current }
func inGit(u *Upgrade)        { u.Declared = true }
func inPlace(u *Upgrade)      { u.InPlace = true }
func newClass(u *Upgrade)     { u.ClusterAPI = &fleetv1.ClusterAPITarget{ClusterClass: "next"} }
func newValue(u *Upgrade)     { u.ClusterAPI = &fleetv1.ClusterAPITarget{Values: []string{"image"}} }

func commits(lines ...Edit) func(*Upgrade) {
	return func(u *Upgrade) {
		u.Declared = true
		u.Edits = lines
	}
}

// overrideBecomes gives the pool an override with the value old, and the target an entry for that.
func overrideBecomes(value string) func(*Upgrade) {
	return func(u *Upgrade) {
		override := fleetv1.VariableRef{Name: "image", Pool: "gpu"}
		u.Cluster.Variables = append(u.Cluster.Variables, fleetv1.ClusterVariable{VariableRef: override, Value: "old"})
		u.ClusterAPI.Variables = append(u.ClusterAPI.Variables, fleetv1.ClusterVariable{VariableRef: override, Value: value})
	}
}

func TestAChangeIsRefusedIfItReachesAPoolThatNothingHolds(t *testing.T) {
	var (
		excluded     = withPool("MachineDeployment", fleetv1.UnheldPool{Excluded: true})
		deferred     = withPool("MachineDeployment", fleetv1.UnheldPool{Excluded: true, Deferred: true})
		paused       = withPool("MachineDeployment", fleetv1.UnheldPool{Excluded: true, Paused: true})
		pausedPool   = withPool(capi.MachinePoolKind, fleetv1.UnheldPool{Excluded: true, Paused: true})
		machinePool  = withPool(capi.MachinePoolKind, fleetv1.UnheldPool{})
		newVariable  = classUses()
		controlPlane = Edit{Kind: "KubeadmControlPlane", Name: "eu"}

		refusesExcluded = []string{"ExcludedPoolReached Refusal VersionRefused"}
		refusesPool     = []string{"MachinePoolReached Refusal VersionRefused"}
	)
	for name, tc := range map[string]struct {
		edits edits
		want  []string
	}{
		"direct writes without a class":     {edits{excluded}, nil},
		"a topology version":                {edits{hasClass, excluded}, refusesExcluded},
		"a version for a paused pool":       {edits{hasClass, paused}, refusesExcluded},
		"a version for a deferred pool":     {edits{hasClass, deferred}, nil},
		"a topology with the target":        {edits{hasClass, excluded, keepsVersion}, nil},
		"an upgrade in place":               {edits{hasClass, excluded, inPlace}, nil},
		"a variable for a deferred pool":    {edits{newVariable, keepsVersion, deferred}, refusesExcluded},
		"a variable for a paused pool":      {edits{newVariable, keepsVersion, paused}, nil},
		"a paused MachinePool":              {edits{newVariable, keepsVersion, pausedPool}, refusesExcluded},
		"an override that stays":            {edits{newVariable, keepsVersion, excluded, overrideBecomes("old")}, nil},
		"an override that changes":          {edits{newVariable, keepsVersion, excluded, overrideBecomes("new")}, refusesExcluded},
		"a class for an excluded pool":      {edits{hasClass, newClass, keepsVersion, excluded}, refusesExcluded},
		"a commit that was not rendered":    {edits{inGit, excluded}, []string{"ExcludedPoolReached Note "}},
		"any commit to a chart":             {edits{appliedBy("HelmRelease shop/eu"), excluded}, refusesExcluded},
		"a manifest in a chart":             {edits{appliedBy("HelmRelease shop/eu"), commits(controlPlane), excluded}, refusesExcluded},
		"a commit to the other groups":      {edits{commits(controlPlane, Edit{Kind: "MachineDeployment", Name: "eu-md"}), excluded}, nil},
		"a commit to the excluded pool":     {edits{commits(controlPlane, Edit{Kind: "MachineDeployment", Name: "eu-gpu"}), excluded}, refusesExcluded},
		"a commit to values":                {edits{commits(controlPlane, Edit{}), excluded}, refusesExcluded},
		"a commit to another template":      {edits{commits(Edit{Kind: "AWSMachineTemplate", Name: "servers"}), excluded}, nil},
		"a commit to a shared template":     {edits{commits(Edit{Kind: "AWSMachineTemplate", Name: "workers"}), excluded}, refusesExcluded},
		"a commit with a paused pool":       {edits{commits(Edit{}), paused}, nil},
		"a version for a MachinePool":       {edits{hasClass, inGit, machinePool}, nil},
		"a class and a version for it":      {edits{hasClass, newClass, machinePool}, nil},
		"only a class for it":               {edits{hasClass, newClass, keepsVersion, machinePool}, refusesPool},
		"a variable for it":                 {edits{newVariable, machinePool}, refusesPool},
		"a variable that it overrides":      {edits{newVariable, machinePool, overrideBecomes("old")}, nil},
		"a commit to it without a class":    {edits{inGit, machinePool}, refusesPool},
		"a value that is committed":         {edits{hasClass, newValue, commits(Edit{UsesValues: true}), machinePool}, refusesPool},
		"a value that Git has already":      {edits{hasClass, newValue, commits(Edit{}), machinePool}, nil},
		"a value without a rendered commit": {edits{hasClass, newValue, inGit, machinePool}, []string{"MachinePoolReached Warning "}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, outcomes(patchOf(tc.edits...))); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAPauseIsFoundIfTheHubWouldWaitForIt(t *testing.T) {
	pausedBy := func(field string) func(*Upgrade) { return func(u *Upgrade) { u.Groups[1].PausedBy = field } }
	pausedMachine := func(u *Upgrade) { u.Groups[1].PausedMachine = "eu-md-1" }
	waits := []string{"Paused Refusal OwnerPaused"}
	for name, tc := range map[string]struct {
		edits edits
		want  []string
	}{
		"a machine in place":         {edits{pausedMachine, inPlace}, waits},
		"a machine that is replaced": {edits{pausedMachine}, nil},
		"a machine with the version": {edits{pausedMachine, inPlace, keepsVersion}, []string{"Paused Note "}},
		"a pool in place":            {edits{pausedBy(capi.PausedAnnotation), inPlace}, waits},
		"a deferred pool":            {edits{pausedBy(capi.DeferAnnotation)}, waits},
		"spec.paused in place":       {edits{pausedBy("spec.paused"), inPlace}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, outcomes(patchOf(tc.edits...))); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFixNamesWhereGeneratedObjectsComeFrom(t *testing.T) {
	const (
		fix       = "set it to RollingUpdate"
		inChart   = ", so edit its values or its chart, and not the generated objects"
		fromClass = "; ClusterClass base generates the node groups, so make that edit in its templates, or in spec.topology of the Cluster"
	)
	for name, tc := range map[string]struct {
		edits edits
		want  string
	}{
		"plain manifests": {edits{appliedBy("Kustomization shop/eu")}, fix},
		"a HelmRelease":   {edits{appliedBy("HelmRelease shop/eu")}, fix + "; the cluster comes from HelmRelease shop/eu" + inChart},
		"a Helm release":  {edits{appliedBy("Helm release shop/eu")}, fix + "; the cluster comes from Helm release shop/eu" + inChart},
		"a ClusterClass":  {edits{hasClass}, fix + fromClass},
		"an Application": {
			edits{appliedBy("Application argocd/eu")},
			fix + "; the cluster comes from Application argocd/eu, so edit its source or its Helm values, and not the generated objects",
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := patchOf(tc.edits...)
			u.Groups[0].OnDelete = true
			if diff := cmp.Diff(tc.want, u.Findings()[0].Fix); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestOnlyACanonicalClusterGetsTheNoteOnItsContract(t *testing.T) {
	for kind, want := range map[string]bool{"CK8sControlPlane": true, "KubeadmControlPlane": false} {
		u := patchOf()
		u.Target = ""
		u.Groups[0].Kind = kind
		if got := slices.Contains(outcomes(u), "V1beta1Contract Note "); got != want {
			t.Errorf("%s has the findings %q", kind, outcomes(u))
		}
	}
}

func TestADoubtLowersTheSeverity(t *testing.T) {
	for name, want := range map[string]Severity{
		"the patch": Refusal, "any patch": Warning, "a leftover Provider": Warning, "a removed gate of kubeadm": Warning, "cgroup v1": Warning,
		"a vendor's release": Note, "an unknown release": Note, "an untested version": Note, "from a chart": Note, "a drain beyond the timeout": Note,
	} {
		t.Run(name, func(t *testing.T) {
			c := upgrades[name]
			u := patchOf(release("v1.14.2"))
			u.Target = c.to
			u.Groups = u.Groups[:1]
			u.Groups[0].Version = c.from
			for _, edit := range c.edits {
				edit(&u)
			}
			if diff := cmp.Diff(want, u.Findings()[0].Severity); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestEachRuleHasItsOwnNameAndASummary(t *testing.T) {
	seen := map[string]bool{}
	for _, r := range Rules() {
		if r.Name == "" || r.Summary == "" || seen[r.Name] {
			t.Errorf("got %+v", r)
		}
		seen[r.Name] = true
	}
}
