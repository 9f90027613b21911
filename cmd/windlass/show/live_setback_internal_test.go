// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/jsonpath"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// imageFleet has clusters with the image old, and a catalog with the image new for the version that they run.
type imageFleet struct {
	*virtual.Env

	t *testing.T
}

func newImageFleet(t *testing.T, image virtual.Image, clusters ...string) imageFleet {
	t.Helper()
	e := virtual.NewFleet(t, fakeapi.Start, "mgmt", virtual.ManagementCluster{Variables: []string{"amiID"}})
	e.SkipIdlePolls = true
	for _, name := range clusters {
		e.AddCluster("mgmt", virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, ImageVariable: "amiID"})
		e.Owner("mgmt", name).SetVariable("", "amiID", "old")
	}
	e.AddImage("mgmt", "new", image)
	e.Run(time.Hour)
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {versions: [{version: v1.33.4, values: [{name: image, value: new}]}]}}")
	return imageFleet{e, t}
}

// addPolicy adds a policy whose first cluster is its canary. follow has further fields of target.follow, and recovery may be followed
// by those of the spec.
func (f imageFleet) addPolicy(name, follow, recovery string, clusters ...string) {
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: `+name+`}, spec: {anyTime: true, waves: [{name: rest, rest: true}],
		target: {follow: {catalog: k8s, `+follow+`}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}}, recovery: `+recovery+`,
		clusters: {names: [mgmt/shop/`+strings.Join(clusters, ", mgmt/shop/")+`]}, canaries: {names: [mgmt/shop/`+clusters[0]+`], soakDuration: 1h}}}`)
}

// request applies an action to the only rollout of a policy.
func (f imageFleet) request(policy, spec string) {
	all := virtual.List[*fleetv1.Rollout](f.Env)
	ro := all[slices.IndexFunc(all, func(ro *fleetv1.Rollout) bool { return ro.Spec.Policy.Name == policy })]
	f.CreateFromYAML(&fleetv1.RolloutAction{}, "{metadata: {name: action}, spec: {rollout: "+ro.Name+", by: kim, reason: test, "+spec+"}}")
	f.Run(time.Hour)
}

// outlook is what the views say about the release in policy prod, and about its cluster eu.
type outlook struct {
	Watch, NextVersion   string
	State                status.State
	OnSchedule, HasPatch bool
	WarnsOfRestore       bool
}

func (f imageFleet) outlook() outlook {
	s, err := hubstate.Read(f.t.Context(), f.Operator(), hubstate.Scope{With: hubstate.Rollouts})
	if err != nil {
		f.t.Fatal(err)
	}
	r, _ := ReportOf(s, "prod", f.Clock.Now())
	eu := status.Of(s, f.Clock.Now()).Cluster("fleet", "mgmt/shop/eu")
	got := outlook{
		Watch: "waits", NextVersion: releaseSteps(s, s.Policy("fleet", "prod"))[0].Next, State: eu.State(),
		OnSchedule: !status.FigureDelayed.Counts(eu) && !status.FigureOverdue.Counts(eu), HasPatch: eu.Progress.NextPatch() != nil, WarnsOfRestore: advice.PossibleRollbacks(s, s.Series(model.ByName(s.Policies)["prod"])) != nil,
	}
	over, err := releaseResult(s, r, WatchOptions{Policy: "prod", Release: "v1.33.4"})
	if ended, hasFailed := errors.AsType[*EndedError](err); hasFailed && over {
		got.Watch = regexp.MustCompile(`^policy prod does not install v1.33.4: |-[0-9a-f]{5} |(, and|: mgmt).*`).ReplaceAllString(ended.Rollouts[0], " ")
		got.Watch = strings.TrimSpace(got.Watch)
	} else if over && err == nil {
		got.Watch = "succeeds"
	}
	return got
}

func TestNoViewAwaitsAReleaseThatIsNotComing(t *testing.T) {
	sample.Long(t)
	const failed = "v1.33.4 with image=new has failed in mgmt/shop/test of policy staging"
	afterStaging := func(recovery string, d time.Duration) func(imageFleet) {
		return func(f imageFleet) {
			f.addPolicy("staging", "", recovery, "test")
			f.addPolicy("prod", "after: staging", recovery, "eu")
			f.Run(d)
		}
	}
	for name, tc := range map[string]struct {
		neverBoots bool
		arrange    func(imageFleet)
		want       outlook
	}{
		"staging is testing it": {
			arrange: afterStaging("Automatic", 30*time.Minute),
			want:    outlook{Watch: "waits", NextVersion: "v1.33.4", State: status.StateWaiting, OnSchedule: true, HasPatch: true, WarnsOfRestore: true},
		},
		"it is installed": {
			arrange: afterStaging("Automatic", 4*time.Hour), want: outlook{Watch: "succeeds", State: status.StateUpToDate, OnSchedule: true},
		},
		"staging has rolled it back": {
			neverBoots: true, arrange: afterStaging("Automatic", 3*time.Hour), want: outlook{Watch: failed, State: status.StateBehind},
		},
		"staging has halted": {neverBoots: true, arrange: afterStaging("Manual", time.Hour), want: outlook{Watch: failed, State: status.StateBehind}},
		"it has failed two policies earlier": {
			neverBoots: true,
			arrange: func(f imageFleet) {
				f.addPolicy("staging", "", "Manual", "test")
				f.addPolicy("early", "after: staging", "Manual", "us")
				f.addPolicy("prod", "after: early", "Manual", "eu")
				f.Run(time.Hour)
			},
			want: outlook{Watch: failed, State: status.StateBehind},
		},
		"staging has suspended it until its rollback": {
			arrange: func(f imageFleet) {
				f.SetWorkloads("mgmt", "test", virtual.WorkloadsAvailable)
				f.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads}}")
				f.addPolicy("staging", "", "Automatic, checks: [{name: workloads, at: Soak}]", "test")
				f.addPolicy("prod", "after: staging, minAge: 72h", "Automatic", "eu")
				f.Run(2 * time.Hour)
				f.SetWorkloads("mgmt", "test", virtual.WorkloadsBroken)
				f.Run(time.Hour)
			},
			want: outlook{Watch: "waits", NextVersion: "v1.33.4", State: status.StateBehind},
		},
		"a user has cancelled it in staging": {
			arrange: func(f imageFleet) {
				afterStaging("Manual", 30*time.Minute)(f)
				f.request("staging", "verb: Cancel")
			},
			want: outlook{Watch: "the rollout of v1.33.4 in policy staging was cancelled", NextVersion: "v1.33.4", State: status.StateBehind},
		},
		"it is blocked before its rollout": {
			arrange: func(f imageFleet) {
				f.addPolicy("prod", "minAge: 72h", "Manual", "eu")
				virtual.Edit(f.Env, "k8s", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[0].BlockedValues = []string{"image=new"} })
				f.Run(time.Minute)
			},
			want: outlook{Watch: "v1.33.4 is blocked", State: status.StateUpToDate, OnSchedule: true},
		},
		"the canary is rolled back after the rollout": {
			arrange: func(f imageFleet) {
				f.addPolicy("prod", "", "Automatic", "eu", "us")
				f.Run(2 * time.Hour)
				f.request("prod", "verb: Rollback, clusters: [mgmt/shop/eu]")
			},
			want: outlook{Watch: "v1.33.4 with image=new was rolled back in mgmt/shop/eu", State: status.StateBehind},
		},
		"the canary is rolled back during its soak": {
			arrange: func(f imageFleet) {
				f.addPolicy("prod", "", "Manual", "us", "eu")
				f.Run(40 * time.Minute)
				f.request("prod", "verb: Rollback, clusters: [mgmt/shop/us]")
			},
			want: outlook{Watch: "rollout prod is halted", State: status.StateBehind},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newImageFleet(t, virtual.Image{NeverBoots: tc.neverBoots}, "test", "eu", "us")
			tc.arrange(f)
			if diff := cmp.Diff(tc.want, f.outlook()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestTheKubectlCommandOfTheManualWaitsForARelease(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/release-rules.md")
	if err != nil {
		t.Fatal(err)
	}
	condition := regexp.MustCompile(`--for=jsonpath='(.*)'=v1.35.6`).FindStringSubmatch(string(page))
	path := jsonpath.New("wait").AllowMissingKeys(true)
	if err := path.Parse(condition[1]); err != nil {
		t.Fatal(err)
	}
	f := newImageFleet(t, virtual.Image{}, "eu")
	virtual.Edit(f.Env, "k8s", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[0].Version = "v1.33.5" })
	f.addPolicy("prod", "minAge: 1h", "Manual", "eu")
	var got []bool
	for _, d := range []time.Duration{time.Minute, 61 * time.Minute, 2 * time.Hour} { // before, during and after the rollout
		f.Run(d)
		var printed strings.Builder
		object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(virtual.List[*fleetv1.RolloutPolicy](f.Env)[0])
		if err = errors.Join(err, path.Execute(&printed, object)); err != nil {
			t.Fatal(err)
		}
		got = append(got, printed.String() == "v1.33.5")
	}
	if diff := cmp.Diff([]bool{false, false, true}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
