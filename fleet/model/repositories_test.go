// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/plan"
)

type repositorySpec = fleetv1.ClusterRepositorySpec

// repositoryFor declares the cluster of the same name.
func repositoryFor(name, path string) *fleetv1.ClusterRepository {
	return &fleetv1.ClusterRepository{
		Namespace: "fleet", Name: name,
		Spec: repositorySpec{URL: "ssh://git@example.com/fleet.git", Branch: "main", Path: path, Clusters: selector("name", name)},
	}
}

func TestDeclarations(t *testing.T) {
	const overlap = "overlaps the path"
	// Each case configures repository a. want has the path, or part of the problem, of clusters a, b and c.
	for name, c := range map[string]struct {
		path   string
		change func(*repositorySpec)
		want   [3]string
	}{
		"variables":           {"./${managementCluster}//${cluster.namespace}/${cluster.name}-${cluster.labels.name}/", nil, [3]string{"mgmt/shop/a-a", "x/b"}},
		"a common prefix":     {"x/b-2", nil, [3]string{"x/b-2", "x/b"}},
		"the same path":       {"x/b/", nil, [3]string{overlap, overlap}},
		"a file inside":       {"x/b/values.yaml", nil, [3]string{"of cluster mgmt/shop/b", "of cluster mgmt/shop/a"}},
		"the root":            {".", nil, [3]string{overlap, overlap}},
		"another scheme":      {"x", func(s *repositorySpec) { s.URL = "https://Example.com/fleet/" }, [3]string{overlap, overlap}},
		"another URL":         {"x", func(s *repositorySpec) { s.URL = "https://example.com/other" }, [3]string{"x", "x/b"}},
		"another branch":      {"x", func(s *repositorySpec) { s.Branch = "next" }, [3]string{"x", "x/b"}},
		"a missing label":     {"x/${cluster.labels.team}", nil, [3]string{"label team, which is missing", "x/b"}},
		"an unknown variable": {"${name}", nil, [3]string{"unknown variable ${name}", "x/b"}},
		"a parent":            {"x/../../a", nil, [3]string{"not inside", "x/b"}},
		"an absolute path":    {"/a", nil, [3]string{"not inside", "x/b"}},
		"a second label":      {"a", func(s *repositorySpec) { s.Clusters.MatchLabels["tier"] = "prod" }, [3]string{"", "x/b"}},
		"two repositories":    {"${cluster.name}", func(s *repositorySpec) { s.Clusters.MatchLabels = nil }, [3]string{"a", "a and b both declare", "c"}},
		"names": {"${cluster.name}", func(s *repositorySpec) {
			s.Clusters.MatchLabels = nil
			s.ClusterNames = []string{"mgmt/shop/c", "other/shop/a"}
		}, [3]string{"", "x/b", "c"}},
		"a name without the label": {"a", func(s *repositorySpec) { s.ClusterNames = []string{"mgmt/shop/c"} }, [3]string{"", "x/b"}},
		"an unknown field":         {"a", func(s *repositorySpec) { s.Unknown = []string{"spec.pth"} }, [3]string{"field spec.pth", "x/b"}},
		"undecodable":              {"a", func(s *repositorySpec) { s.Unknown = []string{"spec: bad"} }, [3]string{"be read", "be read", "be read"}},
		"no selector":              {"a", func(s *repositorySpec) { s.Clusters = nil }, [3]string{"is required", "is required", "is required"}},
		"an invalid selector":      {"a", func(s *repositorySpec) { s.Clusters = selector("name", "?") }, [3]string{"label selector", "label selector", "label selector"}},
	} {
		repos := []*fleetv1.ClusterRepository{repositoryFor("b", "x/b"), repositoryFor("a", c.path)}
		if c.change != nil {
			c.change(&repos[1].Spec)
		}
		all := []*fleetv1.WorkloadCluster{seen("mgmt/shop/a"), seen("mgmt/shop/b"), seen("mgmt/shop/c")}
		for i, wc := range all {
			d, want := model.Declarations(repos, all)[wc.Name], c.want[i]
			matches := d.Problem == "" && d.Path == want || strings.Contains(want, " ") && strings.Contains(d.Problem, want)
			if !matches || d.Repository != model.RepositoryOf(repos, wc) {
				t.Errorf("%s: %s has %+v, want %q", name, wc.Name, d, want)
			}
		}
	}
}

// declaredSeries has one declared cluster, which runs the policy's version, and a catalog with the values image and chart.
func declaredSeries(class, committed string, t fleetv1.ClusterAPITarget) model.Series {
	wc, mc, p := seen("mgmt/shop/a"), member("mgmt", nil), anyTime()
	wc.Annotations, mc.Spec.Variables = map[string]string{fleetv1.CommittedValuesAnnotation: committed}, []string{"os"}
	wc.Status.ControlPlane.MachineTemplate = "current"
	if wc.Status.ClusterClass, wc.Status.ControlPlane.Version = class, "v1.33.4"; class != "" {
		wc.Status.Variables = []fleetv1.ClusterVariable{osVariable("", "new")}
	}
	p.Spec.Clusters, p.Spec.Canaries = fleetv1.ClusterSelection{All: new(true)}, fleetv1.Canaries{None: new(true)}
	p.Spec.Waves, p.Spec.Target = []fleetv1.Wave{{Name: "rest", Rest: new(true)}}, fleetv1.Target{Version: "v1.33.4", ValuesFrom: "upstream", ClusterAPI: &t}
	values := []fleetv1.ReleaseValue{{Name: "image", Value: "other", Clusters: selector("name", "b")}, {Name: "image", Value: "new"}, {Name: "chart", Value: "oci/c:2"}}
	catalog := &fleetv1.VersionCatalog{Name: "upstream", Spec: fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: "v1.33.4", Values: values}}}}
	mc.Name = "mgmt"
	return model.Snapshot{
		ManagementClusters: []*fleetv1.ManagementCluster{mc}, WorkloadClusters: []*fleetv1.WorkloadCluster{wc},
		Repositories: []*fleetv1.ClusterRepository{repositoryFor("a", "a")},
		Policies:     []*fleetv1.RolloutPolicy{p}, Catalogs: []*fleetv1.VersionCatalog{catalog},
	}.Series(p)
}

func TestCommittedValuesDecideWhetherADeclaredClusterIsAtTheTarget(t *testing.T) {
	type result struct {
		Needs, Behind bool
		Missing       []string
	}
	listed := func(names ...string) fleetv1.ClusterAPITarget { return fleetv1.ClusterAPITarget{Values: names} }
	template := func(name string) fleetv1.ClusterAPITarget {
		return fleetv1.ClusterAPITarget{Templates: fleetv1.MachineTemplates{ControlPlane: name}}
	}
	variable := fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{osVariable("", "${values.image}")}}
	outdated, waits := result{Needs: true, Behind: true}, result{Needs: true, Missing: []string{"absent"}}
	for name, c := range map[string]struct {
		class, committed string
		target           fleetv1.ClusterAPITarget
		direct           bool
		want             result
	}{
		"never committed":                 {"", "", listed("image"), false, outdated},
		"one old value":                   {"", "chart=oci/c:2,image=newer", listed("image", "chart"), false, outdated},
		"all values, and another":         {"", "chart=oci/c:2,image=new,os=a", listed("image", "chart"), false, result{}},
		"the verified template":           {"", "image=new,MachineDeployment/a-cp:current", listed("image"), false, result{}},
		"another template":                {"", "image=new,MachineDeployment/a-cp:old", listed("image"), false, outdated},
		"a missing value":                 {"base", "", listed("absent"), false, waits},
		"a direct cluster needs none":     {"", "", listed("absent", "image"), true, result{}},
		"templates do not apply":          {"", "", template("ubuntu"), false, result{}},
		"their values do":                 {"", "", template("${values.chart}"), false, outdated},
		"also with a class":               {"base", "", template("${values.chart}"), false, outdated},
		"a chart waits for them":          {"", "", template("${values.absent}"), false, waits},
		"a class does not":                {"base", "", template("${values.absent}"), false, result{}},
		"a variable shows its value":      {"base", "image=old", variable, false, result{}},
		"a chart has no variable to show": {"", "image=old", variable, false, outdated},
	} {
		s := declaredSeries(c.class, c.committed, c.target)
		if c.direct {
			s.Repositories = nil
		}
		spec := fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{Name: s.Policy.Name, UID: s.Policy.UID}, Target: s.Target("v1.33.4")}
		behind, err := model.Behind(s.Hub(&fleetv1.Rollout{Spec: spec}))
		missing, _ := s.MissingValues("v1.33.4")
		if diff := cmp.Diff(c.want, result{s.Needs("v1.33.4"), len(behind) > 0, missing}); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got):\n%s", name, err, diff)
		}
	}
}

func TestAListedValueChangesOnlyForItsDeclaredClusters(t *testing.T) {
	for name, c := range map[string]struct {
		entry, repositories int
		want                bool
	}{"its own": {1, 1, true}, "that of another cluster": {0, 1, false}, "a direct cluster": {1, 0, false}} {
		s := declaredSeries("", "", fleetv1.ClusterAPITarget{Values: []string{"image"}})
		last := s.Target("v1.33.4")
		last.Values[c.entry].Value, s.Repositories = "old", s.Repositories[:c.repositories]
		if got := s.ValuesChanged(last); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTheUpgradeOfADeclaredClusterHasOnlyExpectations(t *testing.T) {
	repo := &fleetv1.UpgradeRepository{Name: "a", SyncTimeout: *lasting(15 * time.Minute), Values: map[string]string{"chart": "oci/c:2", "image": "new"}}
	for class, want := range map[string]fleetv1.ClusterUpgradeSpec{
		"": {Repository: repo, ClusterAPI: &fleetv1.ClusterAPITarget{Values: []string{"chart", "image"}}},
		"base": {Repository: repo, ClusterAPI: &fleetv1.ClusterAPITarget{
			ClusterClass: "next", Variables: []fleetv1.ClusterVariable{osVariable("", "new")}, Values: []string{"chart"},
		}},
		"in place": {},
	} {
		s := declaredSeries(class, "", fleetv1.ClusterAPITarget{
			ClusterClass: "next", Templates: fleetv1.MachineTemplates{ControlPlane: "ubuntu"}, Values: []string{"chart"},
			Variables: []fleetv1.ClusterVariable{osVariable("", "${values.image}")},
		})
		h := s.Hub(rollout())
		h.Policy = s.Policy
		if h.Rollout.Spec.Target = s.Target("v1.33.4"); want.ClusterAPI == nil {
			h.Rollout.Spec.Target = target
		}
		h.ClusterUpgrades = model.Upgrades(h, plan.Plan{Waves: []plan.Wave{{Clusters: []plan.Cluster{{ID: "wc-a"}}}}})
		got := h.ClusterUpgrades[0].Spec
		if diff := cmp.Diff(want, fleetv1.ClusterUpgradeSpec{Repository: got.Repository, ClusterAPI: got.ClusterAPI}); diff != "" {
			t.Errorf("%q (-want +got):\n%s", class, diff)
		}
		if len(model.Fleet(h).Clusters[0].Work) == 0 {
			t.Errorf("%q: no machine needs a window", class)
		}
	}
}
