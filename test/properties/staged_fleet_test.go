// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/cli"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	olderPatch, urgentPatch, laterPatch, nextMinor = "v1.33.8", "v1.33.9", "v1.33.10", "v1.34.2"

	stagedMinAge, stagedSoak, shortSoak = 24 * time.Hour, 4 * time.Hour, 30 * time.Minute
)

// route is the way in which a stagedFleet is upgraded.
type route string

const inPlace, withImages, withReviews route = "in place", "images", "pull requests"

var routes = []route{inPlace, withImages, withReviews}

type reporter interface {
	virtual.T
	Log(args ...any)
	Cleanup(func())
}

// stagedFleet has the policies staging and production, with the clusters s1, s2, … and p1, p2, …. The first of each is its canary.
type stagedFleet struct {
	*virtual.Env
	t        reporter
	route    route
	judge    *virtual.Judge
	clusters []string
	commands int
	// reviewerAway means that no pull request is merged.
	reviewerAway bool
	// started has when the first machine of a cluster has started, by the cluster and the version.
	started map[[2]string]time.Time
}

func newStagedFleet(t reporter, r route, staging, production int) *stagedFleet {
	f := &stagedFleet{Env: virtual.New(t, fakeapi.Start), t: t, route: r, started: map[[2]string]time.Time{}}
	f.SkipIdlePolls = true
	f.RefreshTime = f.BootTime + f.DrainTime
	f.Git.SyncDelay = time.Minute
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Variables: []string{"amiID"}, CompleteK8sdUpgrades: true})
	f.judge = f.StartJudge(mgmt)
	f.judge.Closed = f.noteStart
	t.Cleanup(func() { f.require(len(f.judge.Violations) == 0, strings.Join(f.judge.Violations, "\n")) })
	f.addClusters("staging", staging)
	f.addClusters("production", production)
	catalog, target := "{}", `clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}, follow: {`
	if r == inPlace {
		catalog = fmt.Sprintf("{source: Snap, url: %q}", f.ServeSnapStore(t))
		target = `channel: "${minor}-classic/stable", snapsHeld: true, follow: {revisions: true, `
	}
	if r == withReviews {
		virtual.Edit(f.Env, virtual.RepositoryName, func(repo *fleetv1.ClusterRepository) { repo.Spec.PushBranch = "windlass" })
		f.review()
	}
	f.StartHub()
	f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: "+catalog+"}")
	f.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads}}")
	f.addPolicy("staging", target)
	f.addPolicy("production", target+"after: staging, ")
	f.Run(time.Minute)
	return f
}

func (f *stagedFleet) addClusters(tier string, count int) {
	for i := range count {
		c := virtual.Cluster{Name: fmt.Sprint(tier[:1], i+1), Version: virtual.InitialVersion, ControlPlane: 1, Pools: []int{1}}
		c.Labels = map[string]string{"tier": tier, "team": c.Name}
		if f.route == inPlace {
			c.Snap = &virtual.Snap{Held: true}
		} else {
			c.Kind = virtual.Kubeadm
			c.ImageVariable = "amiID"
		}
		if f.route == withReviews {
			c.Git = virtual.MarkVersionAndImage
		}
		f.AddCluster(mgmt, c)
		f.SetWorkloads(mgmt, c.Name, virtual.WorkloadsAvailable)
		f.clusters = append(f.clusters, c.Name)
	}
}

func (f *stagedFleet) addPolicy(name, target string) {
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(`
metadata: {name: %[1]s}
spec:
  target: {%[2]scatalog: upstream, minAge: %[3]s}}
  clusters: {selector: {matchLabels: {tier: %[1]s}}}
  canaries: {names: [mgmt/shop/%.1[1]s1], soakDuration: %[4]s}
  waves: [{name: rest, rest: true}]
  upgrade: {singleControlPlane: Allow, machine: {expected: 150s}}
  change: {requestedBy: author}
  anyTime: true`, name, target, stagedMinAge, stagedSoak))
}

func (f *stagedFleet) noteStart(s virtual.Start) string {
	if k := [2]string{s.Cluster, s.Version}; f.started[k].IsZero() {
		f.started[k] = f.Clock.Now()
	}
	return ""
}

// review merges each pull request within a minute.
func (f *stagedFleet) review() {
	f.After(time.Minute, f.review)
	for _, b := range f.Git.Branches() {
		if !f.reviewerAway && !f.Git.IsOvertaken(b) {
			f.require(f.Merge(b.Name, virtual.Squash) == nil, "a pull request has a conflict")
		}
	}
}

func (f *stagedFleet) edit(name string, change func(*fleetv1.RolloutPolicySpec)) {
	virtual.Edit(f.Env, name, func(p *fleetv1.RolloutPolicy) { change(&p.Spec) })
}

func (f *stagedFleet) editBoth(change func(*fleetv1.RolloutPolicySpec)) {
	f.edit("staging", change)
	f.edit("production", change)
}

// weekly gives a policy one window a week.
func (f *stagedFleet) weekly(name string, opens time.Time, length time.Duration) {
	f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: %s}, spec: {windows: [{schedule: "%d %d * * %d", duration: %s}]}}`,
		name, opens.Minute(), opens.Hour(), opens.Weekday(), length))
	f.edit(name, func(s *fleetv1.RolloutPolicySpec) {
		s.AnyTime = nil
		s.Calendars = []string{name}
	})
}

func (f *stagedFleet) publish(v string) {
	if f.route == inPlace {
		f.PublishSnap(v)
		return
	}
	f.publishImage(v, "ami-"+v, virtual.Image{})
}

func (f *stagedFleet) publishImage(v, name string, image virtual.Image) {
	f.AddImage(mgmt, name, image)
	virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = append(slices.DeleteFunc(c.Spec.Versions, func(l fleetv1.ListedVersion) bool { return l.Version == v }),
			fleetv1.ListedVersion{Version: v, Values: []fleetv1.ReleaseValue{{Name: "image", Value: name}}})
	})
}

func (f *stagedFleet) windlass(line string) string {
	var out bytes.Buffer
	f.commands++
	cli.Dependencies{
		Connect: func(cfg *rest.Config) (client.WithWatch, error) { return clitest.ConnectTo(f.Env, cfg) },
		Now:     f.Clock.Now, Suffix: func() string { return strconv.Itoa(f.commands) },
	}.Run(context.Background(), strings.Fields("windlass "+line), &out, &out)
	f.t.Log(f.Clock.Now().Format(time.DateTime), "$ windlass "+line+"\n"+out.String())
	return out.String()
}

// want runs a command, and matches its output without the line breaks. A pattern that starts with "!" must not match. "^" also
// matches at the start of a later sentence, because the summary of status follows those about harm.
func (f *stagedFleet) want(line string, patterns ...string) string {
	f.t.Helper()
	out := f.windlass(line)
	if line == "status" { // The summary omits details, and the names of reasons.
		out += f.windlass("status --all")
	}
	for _, pattern := range patterns {
		expression, negated := strings.CutPrefix(pattern, "!")
		if rest, isAnchored := strings.CutPrefix(expression, "^"); isAnchored {
			expression = `(^|\. )` + rest
		}
		if regexp.MustCompile(expression).MatchString(strings.Join(strings.Fields(strings.ReplaceAll(out, "\\\n", "")), " ")) == negated {
			f.t.Fatalf("that output does not fit %q", pattern)
		}
	}
	return out
}

func (f *stagedFleet) require(holds bool, otherwise string) {
	f.t.Helper()
	if !holds {
		f.windlass("status")
		f.t.Fatalf("%s", otherwise)
	}
}

// running returns the clusters whose nodes all run a version.
func (f *stagedFleet) running(v string) []string {
	return slices.DeleteFunc(slices.Clone(f.clusters), func(name string) bool { return !f.runs(name, v) })
}

func (f *stagedFleet) runs(cluster, v string) bool {
	oldest, newest := f.VersionRange(mgmt, cluster)
	return oldest == v && newest == v
}

// await lets time pass until some clusters run a version.
func (f *stagedFleet) await(limit time.Duration, v string, clusters ...string) {
	f.t.Helper()
	done := f.RunUntil(limit, func() bool {
		for len(clusters) > 0 && f.runs(clusters[0], v) {
			clusters = clusters[1:]
		}
		return len(clusters) == 0
	})
	f.require(done, fmt.Sprintf("after %s, only %v run %s", limit, f.running(v), v))
}

// wantOnly lets time pass, and compares the clusters that run a version.
func (f *stagedFleet) wantOnly(after time.Duration, v string, clusters ...string) {
	f.t.Helper()
	f.Run(after)
	f.require(slices.Equal(f.running(v), clusters), fmt.Sprintf("%v run %s, want %v", f.running(v), v, clusters))
}

// onRoutesWithDefaults runs a scenario with two clusters in staging and three in production. The sample has the first route.
func onRoutesWithDefaults(t *testing.T, some []route, scenario func(*stagedFleet)) {
	t.Helper()
	for _, i := range sample.Below(t, len(some)) {
		t.Run(string(some[i]), func(t *testing.T) { scenario(newStagedFleet(t, some[i], 2, 3)) })
	}
}

// onRoutes is onRoutesWithDefaults for a scenario that is about something else than the defaults.
func onRoutes(t *testing.T, some []route, scenario func(*stagedFleet)) {
	t.Helper()
	onRoutesWithDefaults(t, some, func(f *stagedFleet) {
		f.editBoth(leniently)
		scenario(f)
	})
}

// createLenient creates a policy from YAML, with leniently.
func (f *stagedFleet) createLenient(manifest string) {
	p := &fleetv1.RolloutPolicy{}
	if err := yaml.UnmarshalStrict([]byte(manifest), p); err != nil {
		f.t.Fatalf("%v in %s", err, manifest)
	}
	leniently(&p.Spec)
	f.Create(p)
}

// leniently turns off the defaults of a policy, except for those of its recovery.
func leniently(s *fleetv1.RolloutPolicySpec) {
	recovery, rollback := s.Recovery, s.Rollback
	lenient.Spec(s)
	s.Recovery = recovery
	s.Rollback = rollback
	s.Upgrade.NoDrain = s.Target.ClusterAPI == nil
}

// atOnce removes minAge, and shortens the soak.
func atOnce(s *fleetv1.RolloutPolicySpec) {
	s.Target.Follow.MinAge = &metav1.Duration{}
	s.Canaries.SoakDuration = &metav1.Duration{Duration: time.Minute}
}

func asUsual(s *fleetv1.RolloutPolicySpec) {
	s.Target.Follow.MinAge = &metav1.Duration{Duration: stagedMinAge}
	s.Canaries.SoakDuration = &metav1.Duration{Duration: stagedSoak}
}

func manually(s *fleetv1.RolloutPolicySpec) {
	s.Recovery = fleetv1.RecoveryManual
	s.Rollback = fleetv1.RollbackNever
}
