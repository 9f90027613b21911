// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
)

// A fleet that runs the newest patch has no upgrade to check, and a fixed node image would show only when the next release stops at it.
// This file therefore lets the planner plan a release that does not exist yet.

// Assume returns what a policy would give some clusters with the version that a function returns for each. It omits those for which that is
// empty. Waves, canaries and other rollouts play no part, and values that the catalog lacks are made up.
func Assume(s model.Snapshot, p *fleetv1.RolloutPolicy, clusters []*fleetv1.WorkloadCluster, to func(*fleetv1.WorkloadCluster) string, now time.Time) []Planned {
	alone := p.DeepCopy()
	alone.Status = fleetv1.RolloutPolicyStatus{}
	alone.Spec.Clusters = fleetv1.ClusterSelection{All: new(true), ContinuouslyApplied: fleetv1.ContinuouslyAppliedInclude}
	alone.Spec.Canaries = fleetv1.Canaries{None: new(true)}
	alone.Spec.Waves = nil
	alone.Spec.PatchedBy = nil
	s.Policies = []*fleetv1.RolloutPolicy{alone}
	s.Rollouts = nil
	s.ClusterUpgrades = nil

	var all []Planned
	for _, g := range groupByRelease(s.Series(alone), clusters, to) {
		s.WorkloadClusters = g.clusters
		target := g.target
		if len(g.missing) > 0 {
			target = WithExampleValues(target, g.clusters...)
		}
		ro := Unstored(alone, fleetv1.RolloutSpec{Target: target, Number: 1})
		upgrades := map[string]*fleetv1.ClusterUpgrade{}
		if h, _, err := Plan(s.Hub(ro), now); err == nil { // Otherwise the clusters are still checked against the version.
			for _, cu := range model.OwnUpgrades(h) {
				upgrades[cu.Spec.WorkloadCluster.Name] = cu
			}
		}
		for _, wc := range g.clusters {
			all = append(all, Planned{Policy: p, Rollout: ro, Cluster: wc, Upgrade: upgrades[wc.Name], Assumed: g.version, MissingValues: g.missing})
		}
	}
	return all
}

// releaseGroup has the clusters that get one version, and lack the same values of it.
type releaseGroup struct {
	version  string
	target   fleetv1.Target
	missing  []string
	clusters []*fleetv1.WorkloadCluster
}

func groupByRelease(s model.Series, clusters []*fleetv1.WorkloadCluster, to func(*fleetv1.WorkloadCluster) string) (all []*releaseGroup) {
	declared := model.Declarations(s.Repositories, clusters)
	targets, groups := map[string]fleetv1.Target{}, map[string]*releaseGroup{}
	for _, wc := range clusters {
		asked := to(wc)
		if asked == "" {
			continue
		}
		whole := wholeVersion(wc, asked)
		target, found := targets[whole]
		if !found {
			target = s.Target(whole)
			target.MinorUpgrade = fleetv1.MinorUpgradeAllow
			targets[whole] = target
		}
		_, missing := model.ClusterTarget(target, wc)
		if declared[wc.Name].Repository != nil {
			_, missing = model.DeclaredTarget(target, wc)
		}
		key := fmt.Sprint(whole, missing)
		if groups[key] == nil {
			groups[key] = &releaseGroup{version: asked, target: target, missing: missing}
			all = append(all, groups[key])
		}
		groups[key].clusters = append(groups[key].clusters, wc)
	}
	return all
}

// wholeVersion returns the first release for a minor version, since the planner needs a patch.
func wholeVersion(wc *fleetv1.WorkloadCluster, v string) string {
	if !version.OnlyMinor(v) {
		return v
	}
	return capi.ProviderOf(ptr.Deref(wc.Status.ControlPlane, fleetv1.OwnerStatus{}).Kind).Version(v + ".0")
}

// AssumeNext is Assume for the next patch of each cluster, or with patchedBy for its next minor version.
func AssumeNext(s model.Snapshot, p *fleetv1.RolloutPolicy, clusters []*fleetv1.WorkloadCluster, now time.Time) []Planned {
	return Assume(s, p, clusters, func(wc *fleetv1.WorkloadCluster) string {
		current := model.OldestKubelet(wc)
		if model.Target(p.Spec.Target).Traits().WritesVersion {
			current = ClusterVersion(wc)
		}
		switch _, build, _ := strings.Cut(current, "+"); {
		case wc.Status.Unsupported != "":
			return ""
		case p.HasPatchPolicies():
			return strings.TrimSuffix(p.Spec.Target.Follow.UpTo+".0+"+build, "+")
		}
		return Patch(current)
	}, now)
}

// Patch returns the patch after a version, with the same build suffix. It is empty for a version without a patch.
func Patch(current string) string {
	v, err := utilversion.ParseSemantic(current)
	if err != nil {
		return ""
	}
	return strings.TrimSuffix(fmt.Sprintf("v%d.%d.%d+%s", v.Major(), v.Minor(), v.Patch()+1, v.BuildMetadata()), "+")
}

// ClusterVersion returns the version that the control plane of a cluster specifies, or else that of its oldest kubelet.
func ClusterVersion(wc *fleetv1.WorkloadCluster) string {
	if cp := wc.Status.ControlPlane; cp != nil && cp.Version != "" {
		return cp.Version
	}
	return model.OldestKubelet(wc)
}

// WithExampleValues returns a target with a made-up value for each one that it uses: a name, or an integer where a cluster needs one.
func WithExampleValues(t fleetv1.Target, clusters ...*fleetv1.WorkloadCluster) fleetv1.Target {
	const firstInteger = 99990
	t.Values = nil
	for i, name := range t.ClusterAPI.ValueNames() {
		t.Values = append(t.Values, fleetv1.ReleaseValue{Name: name, Value: strconv.Itoa(firstInteger + i)})
	}
	refuses := func(wc *fleetv1.WorkloadCluster) bool { return CheckValues(t, wc) != nil }
	accepting := slices.DeleteFunc(slices.Clone(clusters), refuses)
	for i, integer := range t.Values {
		t.Values[i].Value = strings.TrimSuffix("example-"+strings.ToLower(integer.Name)+"-"+fleetv1.ImageVersion(t.Version), "-")
		if slices.ContainsFunc(accepting, refuses) {
			t.Values[i] = integer
		}
	}
	return t
}

// CheckValues returns why the hub would not write the values of a target to a cluster, such as a name to an integer.
func CheckValues(t fleetv1.Target, wc *fleetv1.WorkloadCluster) error {
	if filled, missing := model.ClusterTarget(t, wc); len(missing) == 0 {
		if _, err := model.ImageChanges(filled.ClusterAPI, wc); err != nil && !errors.Is(err, nodeimage.ErrUnread) {
			return err
		}
		if err := checkPlainNames(filled.ClusterAPI, wc); err != nil {
			return err
		}
	}
	return model.CheckVariableTypes(wc, model.VariableChanges(t, wc))
}

// checkPlainNames returns an error if a variable would get a name that only a copied machine template can take.
func checkPlainNames(filled *fleetv1.ClusterAPITarget, wc *fleetv1.WorkloadCluster) error {
	for _, v := range filled.VariableList() {
		name := strings.ReplaceAll(v.Value, "${pool}", fleetv1.DefaultPool)
		if wc.Status.ClusterClass != "" && fleetv1.IsImageName(name) && !fleetv1.IsPlainName(name) {
			return fmt.Errorf("variable %s would be %q, which a ClusterClass may pass to a shell; use only ASCII letters, digits and -._:/@+",
				v.Label(), v.Value)
		}
	}
	return nil
}
