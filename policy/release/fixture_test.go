// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// The clusters of a fixture run v7. v8 and v9 are later patches.
const v7, v8, v9 = "v1.33.7", "v1.33.8", "v1.33.9"

func ago(hours float64) time.Time { return noon.Add(-time.Duration(hours * float64(time.Hour))) }

// age is the inverse of ago.
func age(t time.Time) string { return fmt.Sprintf("%gh", noon.Sub(t).Hours()) }

// scenarios change a fixture. Each states the result as text, which is empty if there is none.
type scenarios map[string]struct {
	given func(*fixture)
	want  string
}

func (all scenarios) run(t *testing.T, base func() *fixture, result func(*fixture) []string) {
	t.Helper()
	for name, s := range all {
		t.Run(name, func(t *testing.T) {
			f := base()
			s.given(f)
			if diff := cmp.Diff(s.want, strings.Join(result(f), "; ")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func unchanged(*fixture) {}

// fixture is a State, and implements its Fleet. The value of a release is an image such as eu-a, which is for the clusters whose names
// start with eu, or else a snap revision for amd64.
type fixture struct {
	release.State

	clusters []*release.Workload
	upgrades []*release.Upgrade
	// images are the current ones by cluster, and editions are by version, the oldest first.
	images   map[string]string
	editions map[string][]edition

	unselected, distribution string
	cannotRestore            bool
}

type edition struct {
	values            []string
	since, replacedAt time.Time
}

func newFixture(settings release.Settings, value string) *fixture {
	f := &fixture{images: map[string]string{}, editions: map[string][]edition{}}
	f.State = release.State{
		Policy:   release.Policy{Namespace: "fleet", Catalog: "main", Following: &plan.Following{}, Recovers: true},
		Catalog:  release.Catalog{Name: "main", Exists: true},
		Settings: settings, Fleet: f,
	}
	f.Status.ObservedSince = ago(1000)
	f.publish(1000, v7, value)
	f.addCluster("eu-1", v7, value)
	f.addCluster("eu-2", v7, value)
	return f
}

// withImages returns a policy with automatic recovery that follows a catalog. eu-1 and eu-2 have its only release, v7 with eu-a.
func withImages() *fixture {
	return newFixture(release.Settings{UsesValues: true, HasCanaries: true, RollsBack: true}, "eu-a")
}

// withSnaps is withImages for a channel of the snap store. The release is v7 with revision 100.
func withSnaps() *fixture {
	f := newFixture(release.Settings{UsesValues: true, InstallsSnap: true, FollowsRevisions: true, OnlyNewest: true}, "100")
	f.Catalog.HasSource = true
	f.Catalog.FromStore = true
	f.Catalog.ReadAt = noon
	return f
}

// upToDate is withImages after the rollout r1 of that release.
func upToDate() *fixture {
	f := withImages()
	f.succeed(v7, "eu-a")
	return f
}

// afterBadImage is upToDate after r2 has halted, because eu-b has failed in eu-1.
func afterBadImage() *fixture {
	f := upToDate()
	f.publish(90, v7, "eu-b")
	f.fail(v7, "eu-b")
	return f
}

func (f *fixture) addCluster(name, v, value string) *release.Workload {
	w := &release.Workload{
		ID: name, UID: name, Path: name, ObservedAt: noon, Architectures: []string{"amd64"}, Ready: true, Health: policy.Healthy,
		Groups:    []release.NodeGroup{{ControlPlane: true, Replicas: 3}, {Kind: "MachinePool", Name: "pool", Replicas: 3}},
		Images:    func() []release.Image { return []release.Image{{Field: "image", Value: f.images[name]}} },
		ImageText: func() string { return f.images[name] },
	}
	f.clusters = append(f.clusters, w)
	f.install(name, v, value)
	return w
}

func (f *fixture) install(cluster, v, value string) {
	f.images[cluster] = value
	for i := range f.Workload(cluster).Groups {
		g := &f.Workload(cluster).Groups[i]
		g.Version = v
		g.Kubelets = []string{v}
		if f.Settings.InstallsSnap {
			g.Snap = &release.Snap{Held: true, NodesRead: true, Revisions: []release.RevisionCount{{Architecture: "amd64", Revision: value, Machines: 3}}}
		}
	}
}

func (f *fixture) pool(cluster string) *release.NodeGroup { return &f.Workload(cluster).Groups[1] }

func (f *fixture) becomeUnhealthy(cluster string, hoursAgo float64) {
	f.Workload(cluster).Health = policy.Unhealthy
	f.Workload(cluster).HealthSince = ago(hoursAgo)
}

// publish adds a version to the catalog, or gives it new values and retains the previous ones.
func (f *fixture) publish(hoursAgo float64, v string, values ...string) {
	if history := f.editions[v]; len(history) > 0 {
		history[len(history)-1].replacedAt = ago(hoursAgo)
	} else {
		f.addVersion(v, ago(hoursAgo))
	}
	f.editions[v] = append(f.editions[v], edition{values: values, since: ago(hoursAgo)})
}

func (f *fixture) addVersion(v string, at time.Time) {
	seen := release.Seen{Version: v, FirstSeen: at, Published: true, Offered: true}
	seen.ValuesSince = func() map[string]time.Time {
		ages := map[string]time.Time{}
		for _, e := range slices.Backward(f.editions[v]) {
			for _, value := range e.values {
				ages[value] = e.since
			}
		}
		return ages
	}
	seen.Revisions = func() (history []release.RevisionSet) {
		for _, e := range f.editions[v] {
			t := f.release(v, e.values...)
			history = append(history, release.RevisionSet{Revisions: t.Revisions, Pairs: t.Pairs, Since: e.since})
		}
		return history
	}
	for i := range f.Catalog.Seen {
		other := &f.Catalog.Seen[i]
		other.Offered = other.Offered && !release.SameMinor(other.Version, v)
	}
	f.Catalog.Seen = slices.Insert(f.Catalog.Seen, 0, seen)
}

// expire drops the retained values of a version.
func (f *fixture) expire(v string) { f.editions[v] = f.editions[v][len(f.editions[v])-1:] }

// block blocks a version, or only some of its values.
func (f *fixture) block(v string, values ...string) {
	f.Catalog.Listed = append(f.Catalog.Listed, release.Listed{Version: v, Blocked: len(values) == 0, BlockedValues: f.release(v, values...).Pairs})
}

func (f *fixture) accept(v string) {
	f.Catalog.Listed = append(f.Catalog.Listed, release.Listed{Version: v, Accepted: true})
}

// withdrawNewest returns the source to its previous version.
func (f *fixture) withdrawNewest() {
	f.Catalog.Seen[0].Withdrawn = true
	f.Catalog.Seen[0].Offered = false
	f.Catalog.Seen[1].Offered = true
}

// name replaces follow with versions.
func (f *fixture) name(versions ...string) {
	f.Policy.Following = nil
	f.Settings.Versions = versions
}

// followStaging sets follow.after to a policy that has verified some releases.
func (f *fixture) followStaging(verified ...release.Verification) {
	f.Policy.Following.After = "staging"
	f.After = &release.Status{Name: "staging", Verified: verified}
}

func (f *fixture) addFollower() {
	f.Followers = append(f.Followers, release.Follower{Recovers: true, HasCanaries: true, Minors: []int{33}})
}

func verified(v, values string) release.Verification {
	return release.Verification{Version: v, Values: values, At: ago(50)}
}

func suspended(artifact, cluster string, hoursAgo float64) []release.Suspension {
	return []release.Suspension{{Artifact: artifact, Cluster: cluster, State: release.Suspended, Message: "it is broken", Since: ago(hoursAgo)}}
}

// start adds a running rollout. r1 was created 90 hours ago, r2 80 hours ago, and so on.
func (f *fixture) start(v string, values ...string) *release.Record {
	number := len(f.Rollouts) + 1
	name := "r" + strconv.Itoa(number)
	r := &release.Record{
		Name: name, Version: v, Number: int64(number), Phase: policy.PhaseProgressing, Running: true, Planned: true,
		UID: name, CreatedAt: ago(float64(100 - 10*number)), Target: f.release(v, values...), Step: !f.Policy.OneVersion, Wanted: true,
	}
	f.Rollouts = append(f.Rollouts, r)
	return r
}

// end ends a rollout three hours after its creation.
func end(r *release.Record, phase policy.Phase) {
	r.Phase = phase
	r.Running = false
	r.EndedAt = r.CreatedAt.Add(3 * time.Hour)
}

func cancel(r *release.Record) {
	end(r, policy.PhaseCancelled)
	for i := range r.Artifacts {
		r.Artifacts[i].Cancelled = true
	}
}

// upgrade installs the release of a rollout in a cluster. That ends two hours after the creation of the rollout.
func (f *fixture) upgrade(r *release.Record, cluster string, phase policy.ClusterPhase) *release.Upgrade {
	w := f.Workload(cluster)
	change := release.Change{Field: "image", From: f.images[cluster], To: r.Target.Resolver.Changes(w)}
	u := &release.Upgrade{
		Name: r.Name + "-" + cluster, Rollout: r.Name, RolloutUID: r.UID, Cluster: cluster, ClusterUID: w.UID, Path: cluster,
		Version: r.Version, Artifact: r.Target.Resolver.Artifact(w, false), From: w.Groups[0].Kubelets, WritesVersion: true,
		Phase: phase, Written: true, CreatedAt: r.CreatedAt, StartedAt: r.CreatedAt.Add(time.Hour), EndedAt: r.CreatedAt.Add(2 * time.Hour),
		Checks: func() []policy.Check { return nil }, FailedJob: func() bool { return false },
		Details: details(release.Details{Changes: []release.Change{change}, Previous: []string{change.From}, Installed: []string{change.To}}),
	}
	f.install(cluster, r.Version, change.To)
	f.upgrades = append(f.upgrades, u)
	return u
}

func details(d release.Details) func() release.Details { return func() release.Details { return d } }

// try upgrades eu-1 as the first cluster of a rollout.
func (f *fixture) try(r *release.Record, phase policy.ClusterPhase, evidence policy.Evidence) *release.Upgrade {
	u := f.upgrade(r, "eu-1", phase)
	u.Trial = true
	r.Artifacts = []policy.ArtifactState{{Name: u.Artifact, Evidence: evidence, Cluster: u.Path}}
	return u
}

// succeed adds a rollout that has upgraded eu-1 and eu-2.
func (f *fixture) succeed(v string, values ...string) *release.Record {
	r := f.start(v, values...)
	f.try(r, policy.Succeeded, policy.EvidencePassed)
	f.upgrade(r, "eu-2", policy.Succeeded)
	r.Total = 2
	r.Done = 2
	end(r, policy.PhaseSucceeded)
	return r
}

// fail adds a rollout that eu-1 has halted.
func (f *fixture) fail(v string, values ...string) *release.Record {
	r := f.start(v, values...)
	u := f.try(r, policy.Failed, policy.EvidenceFailed)
	u.Message = "no Node"
	u.Summary = "no Node"
	r.Phase = policy.PhaseHalted
	r.Reason = policy.ReasonCanaryFailed
	r.Failed = 1
	return r
}

// undo adds a rollback of an upgrade to eu-a, which has not started.
func (f *fixture) undo(u *release.Upgrade) *release.Record {
	r := f.start(u.Version, "eu-a")
	r.Step = false
	r.Undoes = &release.Undo{Rollout: u.Rollout, Upgrade: u.Name, Retries: u.Retries, To: "eu-a"}
	return r
}

// rollBack adds a rollback that has succeeded.
func (f *fixture) rollBack(u *release.Upgrade) *release.Record {
	r := f.undo(u)
	u.RolledBackBy = r.Name
	r.Done = 1
	f.upgrade(r, u.Cluster, policy.Succeeded)
	end(r, policy.PhaseSucceeded)
	return r
}

func (f *fixture) lastRollout() *release.Record { return f.Rollouts[len(f.Rollouts)-1] }

func (f *fixture) lastUpgrade() *release.Upgrade { return f.upgrades[len(f.upgrades)-1] }

func (f *fixture) decide() release.Verdict {
	in, _ := f.release(v7).Resolver.Input(f.Selected())
	return f.Decide(release.Selection{Candidates: in.Candidates}, noon)
}

// release returns a target with some values, whether or not the catalog has them.
func (f *fixture) release(v string, values ...string) release.Target {
	return resolver{fixture: f, version: v, values: values, minorUpgrade: f.Policy.Sequential}.target()
}

func (f *fixture) Target(v string, minorUpgrade bool) release.Target {
	return resolver{fixture: f, version: v, minorUpgrade: minorUpgrade}.Current()
}

func (f *fixture) Selected() []*release.Workload {
	return slices.DeleteFunc(slices.Clone(f.clusters), func(w *release.Workload) bool { return w.ID == f.unselected })
}

func (f *fixture) Workloads() []*release.Workload { return f.clusters }

func (f *fixture) Workload(id string) *release.Workload {
	if i := slices.IndexFunc(f.clusters, func(w *release.Workload) bool { return w.ID == id }); i >= 0 {
		return f.clusters[i]
	}
	return nil
}

func (f *fixture) Upgrades() []*release.Upgrade { return f.upgrades }

func (f *fixture) Accepts(v string) bool {
	_, build, _ := strings.Cut(v, "+")
	return build == f.distribution
}

func (f *fixture) CanRestore(*release.Workload, release.Restoration) bool { return !f.cannotRestore }

// resolver implements release.Resolver for the values of a fixture.
type resolver struct {
	fixture                     *fixture
	version                     string
	values                      []string
	minorUpgrade, withoutImages bool
}

func (r resolver) target() release.Target {
	t := release.Target{
		Version: r.version, Fingerprint: strings.Join(r.values, ","), Resolver: r,
		Plan: plan.Target{Version: r.version, MinorUpgrade: r.minorUpgrade, Replaces: !r.fixture.Settings.InstallsSnap},
	}
	for _, value := range r.values {
		t.Pairs = append(t.Pairs, r.valueName()+"="+value)
	}
	if !t.Plan.Replaces {
		t.Channel = "stable"
		t.SnapsHeld = true
		t.Plan.Text = "channel=stable"
		t.Plan.OnMovedHalt = true
		if len(r.values) > 0 {
			t.Revisions = release.Revisions{"amd64": r.values[0]}
		}
	}
	return t
}

func (r resolver) valueName() string {
	if r.fixture.Settings.InstallsSnap {
		return "revisionAmd64"
	}
	return "image"
}

func (r resolver) ID() string { return r.version }

func (r resolver) Selectors() string {
	var regions []string
	for _, value := range r.values {
		regions = append(regions, value[:2])
	}
	return strings.Join(regions, ",")
}

func (r resolver) Current() release.Target {
	r.values = nil
	if history := r.History(); len(history) > 0 && r.fixture.Settings.UsesValues {
		return history[len(history)-1].Target
	}
	return r.target()
}

func (r resolver) History() (all []release.Edition) {
	for _, e := range r.fixture.editions[r.version] {
		r.values = e.values
		all = append(all, release.Edition{Target: r.target(), Since: e.since, ReplacedAt: e.replacedAt})
	}
	return all
}

func (r resolver) WithoutImages() release.Target {
	r.withoutImages = true
	return r.target()
}

func (r resolver) needsImage() bool {
	return r.fixture.Settings.UsesValues && !r.fixture.Settings.InstallsSnap && !r.withoutImages
}

func (r resolver) Input(clusters []*release.Workload) (plan.Input, error) {
	in := plan.Input{Target: r.target().Plan, Order: r.fixture.Settings.Order, NoCanaries: true, Waves: []plan.WaveSpec{{Name: "rest", Rest: true}}}
	for _, w := range clusters {
		c := plan.Candidate{
			ID: w.ID, Path: w.Path, Known: true, AtTarget: r.Installed(w), ControlPlaneReplicas: 3, Architectures: w.Architectures,
			ControlPlaneVersions: release.Versions(w.Groups[:1], in.Target), WorkerVersions: release.Versions(w.Groups[1:], in.Target),
		}
		if !r.Complete(w) {
			c.MissingValues = []string{"image"}
		}
		in.Candidates = append(in.Candidates, c)
	}
	return in, nil
}

func (r resolver) Artifact(w *release.Workload, _ bool) string {
	if value := r.Changes(w); value != "" {
		return release.Artifact(r.version, map[string]string{r.valueName(): value})
	}
	return r.version
}

func (r resolver) Complete(w *release.Workload) bool { return !r.needsImage() || r.Changes(w) != "" }

func (r resolver) Installed(w *release.Workload) bool {
	return !r.needsImage() || r.Changes(w) == r.fixture.images[w.ID]
}

// Changes returns the value for a cluster, or an empty string.
func (r resolver) Changes(w *release.Workload) string {
	for _, value := range r.values {
		if r.fixture.Settings.InstallsSnap || value[:2] == w.ID[:2] {
			return value
		}
	}
	return ""
}
