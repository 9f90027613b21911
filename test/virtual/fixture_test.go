// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	debug.SetGCPercent(800) // The tests allocate heavily but retain little memory.
	os.Exit(m.Run())
}

const day, week = 24 * time.Hour, 7 * 24 * time.Hour

const (
	mgmt, policyName    = "mgmt", "k8s"
	channel, newVersion = "1.33-classic/stable", "v1.33.9"
)

// fixture is a hub with one management cluster. Its first cluster is the canary.
type fixture struct {
	*virtual.Env

	t      *testing.T
	canary string
}

func newFixture(t *testing.T, mc virtual.ManagementCluster, clusters ...virtual.Cluster) *fixture {
	t.Helper()
	f := &fixture{Env: virtual.NewFleet(t, fakeapi.Start, mgmt, mc, clusters...), t: t, canary: clusters[0].Name}
	f.Releases["channel="+channel] = newVersion
	f.AddImage(mgmt, "good", virtual.Image{})
	f.AddImage(mgmt, "bad", virtual.Image{NeverBoots: true})
	return f
}

func inPlace() fleetv1.Target { return fleetv1.Target{Channel: new(channel), Version: newVersion} }

// replaceWith is a target that replaces machines with ones of an image.
func replaceWith(image string) fleetv1.Target {
	return fleetv1.Target{Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{
		ClusterClass: image, Templates: fleetv1.MachineTemplates{ControlPlane: image, Workers: image},
	}}
}

func minutes(n int) *metav1.Duration {
	return &metav1.Duration{Duration: time.Duration(n) * time.Minute}
}

func path(cluster string) string { return mgmt + "/" + virtual.ClusterNamespace + "/" + cluster }

// apply creates a policy that upgrades the canary and then one cluster after another.
func (f *fixture) apply(target fleetv1.Target, edits ...func(*fleetv1.RolloutPolicySpec)) {
	f.t.Helper()
	p := &fleetv1.RolloutPolicy{Name: policyName, Spec: fleetv1.RolloutPolicySpec{
		Target: target, Clusters: fleetv1.ClusterSelection{All: new(true)}, AnyTime: new(true),
		Canaries: fleetv1.Canaries{Names: []string{path(f.canary)}},
		Waves:    []fleetv1.Wave{{Name: "rest", Rest: new(true), MaxConcurrency: new(intstr.FromInt32(1))}},
		Upgrade:  &fleetv1.PolicyUpgrade{},
	}}
	if target.Channel != nil {
		p.Spec.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow
	}
	for _, edit := range edits {
		edit(&p.Spec)
	}
	f.Create(lenient.Policy(p))
}

func (f *fixture) edit(change func(*fleetv1.RolloutPolicySpec)) {
	virtual.Edit(f.Env, policyName, func(p *fleetv1.RolloutPolicy) { change(&p.Spec) })
}

func (f *fixture) script(node string, outcomes ...virtual.Outcome) {
	f.EditNode(node, func(n *virtual.Node) { n.Outcomes = outcomes })
}

// rollout returns the newest Rollout.
func (f *fixture) rollout() *fleetv1.Rollout {
	newest := &fleetv1.Rollout{}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		if ro.Spec.Number > newest.Spec.Number && !ro.IsRollback() {
			newest = ro
		}
	}
	return newest
}

// upgrade returns the ClusterUpgrade of a cluster in the newest Rollout.
func (f *fixture) upgrade(cluster string) *fleetv1.ClusterUpgrade {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		if cu.Spec.Rollout.UID == f.rollout().UID && cu.Spec.Cluster.Name == cluster {
			return cu
		}
	}
	return &fleetv1.ClusterUpgrade{}
}

// request creates a RolloutAction for the newest Rollout.
func (f *fixture) request(name string, verb fleetv1.Verb, clusters ...string) {
	f.t.Helper()
	a := &fleetv1.RolloutAction{Name: name}
	a.Spec = fleetv1.RolloutActionSpec{Rollout: f.rollout().Name, Verb: verb, By: f.User, Reason: "test"}
	for _, c := range clusters {
		a.Spec.Clusters = append(a.Spec.Clusters, path(c))
	}
	f.Create(a)
}

func (f *fixture) action(name string) *fleetv1.RolloutAction {
	for _, a := range virtual.List[*fleetv1.RolloutAction](f.Env) {
		if a.Name == name {
			return a
		}
	}
	return nil
}

func (f *fixture) freeze() *fleetv1.Freeze {
	freeze := &fleetv1.Freeze{
		Name: "stop", Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, By: f.User, Reason: "test"},
	}
	f.Create(freeze)
	return freeze
}

// refreshes counts the requests to all nodes.
func (f *fixture) refreshes() (n int) {
	for _, name := range f.Nodes() {
		n += len(f.Node(name).Requests)
	}
	return n
}

func (f *fixture) wantNoErrors() {
	f.t.Helper()
	if len(f.Errors) > 0 {
		f.t.Errorf("errors of controllers:\n%s", strings.Join(f.Errors, "\n"))
	}
}

// crashPoint is the state that a hub leaves if it crashes at one point.
type crashPoint struct {
	text  string
	state fixture
}

func (p crashPoint) fork(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{Env: p.state.Fork(t), t: t, canary: p.state.canary}
	f.FailOnViolations(t, mgmt)
	return f
}

// crashPoints runs a scenario, and returns the different states before and after each write of the hub.
func (f *fixture) crashPoints(run func()) []crashPoint {
	var points []crashPoint
	last := ""
	f.AtPoint = func(p virtual.Point) {
		if state := fmt.Sprint(f.Revision(), f.Clock.Now()); state != last {
			last, points = state, append(points, crashPoint{p.Text, fixture{Env: f.Fork(f.t), canary: f.canary}})
		}
	}
	run()
	f.AtPoint = func(virtual.Point) {}
	return points
}

// samplePoints returns the points of this run, for tests that finish a rollout from each. The sample has every seventeenth.
func samplePoints(t *testing.T, all []crashPoint) (points []crashPoint) {
	t.Helper()
	for i, point := range all {
		if sample.Runs(t, i%17 == 0) {
			points = append(points, point)
		}
	}
	return points
}

// openDailyFor gives the policy a daily window that is open now, and closes after some minutes.
func (f *fixture) openDailyFor(length int) {
	f.Create(&fleetv1.MaintenanceCalendar{Name: "daily", Spec: fleetv1.MaintenanceCalendarSpec{
		Windows: []fleetv1.CalendarWindow{{
			Schedule: new(fleetv1.Schedule(f.Clock.Now().UTC().Add(-time.Hour).Format("4 15 * * *"))), Duration: minutes(60 + length),
		}},
	}})
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.AnyTime, s.Calendars, s.Upgrade.Machine = nil, []string{"daily"}, &fleetv1.PolicyMachine{Expected: minutes(3)}
	})
}

func isAtWork(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Spec.Intent == fleetv1.IntentRun && cu.Status.EndedAt == nil && cu.Status.Phase != fleetv1.UpgradeDeferred
}

// isBusy excludes an upgrade that awaits a merge, since that is an event.
func isBusy(cu *fleetv1.ClusterUpgrade) bool {
	return isAtWork(cu) && cu.Status.AwaitedProposal() == nil
}

// refreshEngines are the three ways in which a node is refreshed.
var refreshEngines = []struct {
	name string
	virtual.ManagementCluster
}{
	{"provider", virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}},
	{"k8sd", virtual.ManagementCluster{Refresh: fleetv1.RefreshK8sd}},
	{"agent", virtual.ManagementCluster{Agent: true}},
}
