// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	mgmt                = clitest.Management
	staging, production = "staging", "production"
	templateKind        = "AWSMachineTemplate"
	// maxViolations ends a test early, since the later ones usually follow from the first.
	maxViolations = 8
)

// method is how the machines of a fleet get a release.
type method string

const (
	// inPlace has nodes that hold a revision of the snap. With byChannel, they install whichever version their channel has.
	inPlace   method = "in-place"
	byChannel method = "channel"
	// withImages copies machine templates. withVariable sets a variable of a ClusterClass, and withGit commits that variable.
	withImages   method = "images"
	withVariable method = "variable"
	withGit      method = "git"
	// byVersion has clusters whose version selects their image.
	byVersion method = "version"
)

// fleet has the clusters, the clock and the ledger of a year or a season.
type fleet struct {
	*virtual.Env
	ledger
	t      testing.TB
	method method
	// random draws the events.
	random *rand.Rand
	// members are the names of the management clusters, and writeJudges check the invariants of each write to them.
	members     []string
	writeJudges []*virtual.Judge
	// clusters includes the deleted ones.
	clusters []*cluster
	// zones are by the name of the calendar.
	zones      map[string]*time.Location
	kubeconfig string
	history    io.Writer
	violations []string

	// onMachineWrite is called during any write of a Machine, with the name of its cluster. onMachine is called after its inspection.
	onMachineWrite func(string)
	onMachine      func()
	// onArrival is called when a node of a cluster gets a release, and onStart when the first one does.
	onArrival, onStart func(*cluster, *release)

	agenda []appointment
	// watchful makes the clock stop more often during windows and after changes, and follow an upgrade that holds. The judges then see what
	// a brief fault causes.
	watchful bool
	// movedAt is when a Machine or a phase last changed, or an appointment was kept.
	movedAt time.Time
	// disturbedAt is when an appointment was last kept, or an application broke or recovered.
	disturbedAt time.Time
	// faultChangedAt is when a fault or the damage of a build last began or ended.
	faultChangedAt time.Time
	// upgrades counts how often a cluster has reached another release, and suffixes the names that commands have generated.
	upgrades, suffixes int
	rolloutChanges     int
}

type cluster struct {
	// member is its management cluster, and region may be empty.
	name, member, tier, region string
	// calendar names the calendar that has exactly its windows.
	calendar string
	exists   period
	// A year records releases, and a season builds.
	releaseHistory
	buildHistory
}

// newFleet returns a fleet without clusters, whose hub has not started.
func newFleet(t testing.TB, m method) *fleet {
	f := &fleet{
		Env: virtual.New(t, fakeapi.Start), t: t, method: m, zones: map[string]*time.Location{},
		kubeconfig: clitest.Kubeconfig(t, "https://hub.example.com"), history: historyWriter(t),
		onMachineWrite: func(string) {}, onMachine: func() {}, onArrival: func(*cluster, *release) {}, onStart: func(*cluster, *release) {},
	}
	f.SkipIdlePolls = true
	f.EagerPolicies = true // The clock jumps over the polls by which a policy notices a new cluster.
	f.BootTime = 6 * time.Second
	f.DrainTime = 2 * time.Second
	f.RefreshTime = 5 * time.Second
	f.FeatureTime = time.Second
	f.Git.SyncDelay = 10 * time.Second
	return f
}

// historyWriter holds back the history of a benchmark unless that fails, since it would bury the figures.
func historyWriter(t testing.TB) io.Writer {
	if _, isBenchmark := t.(*testing.B); !isBenchmark {
		return t.Output()
	}
	history := &strings.Builder{}
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(history)
		}
	})
	return history
}

// addManagementCluster registers one with the permissions that the method needs.
func (f *fleet) addManagementCluster(name string, mc virtual.ManagementCluster) {
	switch f.method {
	case inPlace:
		mc.SetWorkerRelease = true
		mc.CompleteK8sdUpgrades = true
	case byChannel, withImages, withVariable, withGit:
		mc.Variables = []string{"amiID"}
		mc.CopyTemplates = []string{templateKind}
		mc.RollbackPatches = true
	}
	f.AddManagementCluster(name, mc)
	f.members = append(f.members, name)
}

// provision creates a cluster. It completes its shape with the name, the labels and what the method needs.
func (f *fleet) provision(c *cluster, shape virtual.Cluster) {
	shape.Name = c.name
	shape.Labels = map[string]string{"tier": c.tier}
	if c.region != "" {
		shape.Labels["region"] = c.region
	}
	if c.calendar == monthly.name {
		shape.Labels["window"] = monthly.name
	}
	shape.Kind = virtual.Kubeadm
	switch f.method {
	case inPlace:
		shape.Kind = virtual.Canonical
		shape.Snap = cmp.Or(shape.Snap, &virtual.Snap{Held: true})
	case byChannel:
		shape.Kind = virtual.Canonical
		shape.ControlPlane = 3
	case withImages:
		shape.Infrastructure = &virtual.Infrastructure{Kind: templateKind, Spec: `{ami: {id: "${image}"}, iamInstanceProfile: "${group}"}`}
	case withVariable:
		shape.ImageVariable = "amiID"
	case withGit:
		shape.ImageVariable = "amiID"
		shape.Git = virtual.MarkVersionAndImage
	}
	f.note("%s is created", c.name)
	c.exists.from = f.now()
	f.clusters = append(f.clusters, c)
	f.AddCluster(c.member, shape)
	if f.method == inPlace && shape.ControlPlane < 3 { // The draft prints this command.
		f.Annotate(c.member, "Cluster", c.name, map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"})
	}
	f.SetWorkloads(c.member, c.name, virtual.WorkloadsAvailable)
}

// removeCluster also ends the faults of a cluster.
func (f *fleet) removeCluster(c *cluster) {
	f.note("%s is deleted", c.name)
	for _, x := range f.causes {
		if slices.Equal(x.clusters, []*cluster{c}) && x.contains(f.now()) {
			x.until = f.now()
		}
	}
	c.exists.until = f.now()
	f.RemoveCluster(c.member, c.name)
}

// start runs the hub until it has listed the clusters. It calls a function after each write from now on.
func (f *fleet) start(observe func(before, after client.Object)) {
	f.OnChange = observe
	f.StartHub()
	f.Run(time.Minute)
}

// applyDraft creates the output of windlass policy new --follow after an edit, for a hub without internet access.
func (f *fleet) applyDraft(edit func(*model.Snapshot)) {
	drafted := f.parse(f.mustExecute("policy", "new", "--follow").stdout)
	for _, c := range drafted.Catalogs {
		c.Spec.EndOfLifeURL = ""
		if f.method == inPlace {
			c.Spec.URL = f.ServeSnapStore(f.t)
		}
	}
	edit(drafted)
	f.createAll(drafted)
}

// startWriteJudges takes a function for virtual.Judge.Closed.
func (f *fleet) startWriteJudges(closed func(virtual.Start) string) {
	for _, name := range f.members {
		j := f.StartJudge(name)
		j.Closed = closed
		f.writeJudges = append(f.writeJudges, j)
	}
}

// judgeWrites reports the violations since its last call.
func (f *fleet) judgeWrites() {
	for _, j := range f.writeJudges {
		if len(j.Violations) > 0 {
			f.object("%s", strings.Join(j.Violations, "\n"))
			j.Violations = nil
		}
	}
}

// existing returns the clusters of some tiers that have not been deleted.
func (f *fleet) existing(tiers ...string) []*cluster {
	return slices.DeleteFunc(slices.Clone(f.clusters), func(c *cluster) bool { return !c.exists.until.IsZero() || !slices.Contains(tiers, c.tier) })
}

func (f *fleet) cluster(name string) *cluster {
	return f.clusters[slices.IndexFunc(f.clusters, func(c *cluster) bool { return c.name == name })]
}

func (f *fleet) owner(c *cluster) virtual.Owner { return f.Owner(c.member, c.name) }

func (f *fleet) nodesOf(c *cluster) []string {
	return slices.DeleteFunc(f.Nodes(), func(node string) bool { return !strings.HasPrefix(node, c.name+"-") })
}

func (f *fleet) workersOf(c *cluster) []string {
	return slices.DeleteFunc(f.nodesOf(c), func(node string) bool { return !strings.Contains(node, "-md-") })
}

func (f *fleet) openUpgrades(c *cluster) []*fleetv1.ClusterUpgrade {
	open := map[string]bool{}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		open[ro.Name] = ro.Status.EndedAt == nil
	}
	return slices.DeleteFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Cluster.Name != c.name || !open[cu.Spec.Rollout.Name]
	})
}

func (f *fleet) between(least, most time.Duration) time.Duration {
	return (least + time.Duration(f.random.Int64N(int64(most-least)))).Truncate(time.Minute)
}

// policy returns nil if there is none of that name.
func (f *fleet) policy(name string) *fleetv1.RolloutPolicy {
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		if p.Name == name {
			return p
		}
	}
	return nil
}

func (f *fleet) catalog() string { return f.policy(staging).Spec.Target.Catalog() }

// observe is called after each write.
func (f *fleet) observe(before, after client.Object) {
	switch o := cmp.Or(after, before).(type) {
	case *unstructured.Unstructured:
		if o.GetKind() == "Machine" {
			f.movedAt = f.now()
			f.onMachineWrite(o.GetLabels()["cluster.x-k8s.io/cluster-name"])
		}
	case *fleetv1.ClusterUpgrade:
		if previous, found := before.(*fleetv1.ClusterUpgrade); found {
			f.observeUpgrade(previous, o)
		}
	case *fleetv1.Rollout:
		if before == nil {
			f.expectPatchApprovals(o)
		}
		if previous, found := before.(*fleetv1.Rollout); found && previous.Status.Phase != o.Status.Phase {
			f.rolloutChanges++
			f.movedAt = f.now()
			f.note("    %s of %s is %s %s", o.Name, o.Spec.Target.Version, o.Status.Phase, cmp.Or(o.Status.Waiting, &fleetv1.Waiting{}).Reason)
		}
	}
}

func (f *fleet) observeUpgrade(previous, cu *fleetv1.ClusterUpgrade) {
	if previous.Status.Phase == cu.Status.Phase && previous.Spec.Intent == cu.Spec.Intent {
		return
	}
	f.movedAt = f.now()
	isStuck := cu.Status.Phase == fleetv1.UpgradeFailed || cu.Status.Phase == fleetv1.UpgradeDeferred
	if isStuck || *showDetails {
		f.note("      %s in %s, wave %s: intent %s, %s %s", cu.Spec.Cluster.Name, cu.Spec.Rollout.Name, cu.Spec.Wave, cu.Spec.Intent, cu.Status.Phase, cu.Status.Reason)
	}
}

// note adds a line to the history, which go test prints after a failure.
func (f *fleet) note(format string, args ...any) {
	_, _ = fmt.Fprintln(f.history, f.now().Format("Mon Jan _2 15:04"), fmt.Sprintf(format, args...))
}

func (f *fleet) fail(format string, args ...any) {
	f.t.Helper()
	f.note("$ windlass status\n%s", f.execute("status").stdout)
	f.t.Fatalf("%s: %s", f.now().Format("Mon Jan _2 15:04"), fmt.Sprintf(format, args...))
}

// object fails the test, but lets it continue. It reports each message once.
func (f *fleet) object(format string, args ...any) {
	f.t.Helper()
	message := fmt.Sprintf(format, args...)
	if slices.Contains(f.violations, message) {
		return
	}
	f.violations = append(f.violations, message)
	f.t.Errorf("%s: %s", f.now().Format("Mon Jan _2 15:04"), message)
	f.note("$ windlass status\n%s", f.execute("status").stdout)
	if len(f.violations) == maxViolations {
		f.t.FailNow()
	}
}

// restartHub does not end an outage of the hub.
func (f *fleet) restartHub() {
	if f.Hub != nil {
		f.note("the hub restarts")
		f.StartHub()
	}
}
