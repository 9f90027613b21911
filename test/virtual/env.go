// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package virtual runs the real controllers of the hub and of its engine in one goroutine and in virtual time. API servers are in
// memory. Cluster API, the Canonical Kubernetes provider, Git and the nodes are models, and the connection to management clusters is
// simulated. Nothing happens except in Run and Settle.
//
// The hub and the engine are triggered by their own watches, the engine through a cache that a test may delay. Reconciles run in the
// order of their events, unless Settings.Last, ModelsFirst or EagerPolicies changes that.
//
// Run skips the periodic reconciles that would find nothing new, unless Settings.EveryPoll is set. Deadlines keep their instants.
// A change that only time causes and only a poll notices is therefore found late; polls.go has the rules. Jump also passes the deadlines,
// as if the hub were suspended, so the hub can act later than a real one, and a brief required action can go unnoticed.
//
// The hub polls for required actions only in the tests of notifications.
//
// # Git
//
// Git is one branch in memory. A model of a GitOps tool applies it after a delay, to a Cluster with a ClusterClass or to a chart. It can
// apply a stale artifact, or wait and roll back. The model does not correct drift, and the hub's Git requests run inside the reconcile
// instead of in the background.
//
// # Machine templates
//
// Infrastructure gives a cluster the machine templates of any provider:
//
//	e.AddCluster("mgmt", virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1,
//		Infrastructure: &virtual.Infrastructure{
//			Kind: "VSphereMachineTemplate", Spec: `{template: "${image}", numCPUs: 4}`,
//		}})
//	e.PublishImage("node-v1.36.9", virtual.Image{Kubelet: "v1.36.9"})
//
// A new machine boots the image in the field that "${image}" marks. It runs the kubelet of that image, unless its distribution or its
// bootstrap commands install another. An image that is not published never boots. The model does not use the hub's table of providers,
// so a wrong row there fails the test. It has no provider webhooks, and an edit of bootstrap commands replaces no machine.
//
// # Snaps
//
// Snap gives a Canonical Kubernetes cluster nodes that install revisions:
//
//		e.AddCluster("mgmt", virtual.Cluster{Name: "eu", ControlPlane: 3, Pools: []int{2},
//			Snap: &virtual.Snap{Held: true, Architectures: map[string]string{"md": virtual.ARM64}}})
//		e.PublishSnap("v1.36.9")               // a revision for each architecture in 1.36-classic/stable
//		catalog.Spec.URL = e.ServeSnapStore(t) // the hub reads it over HTTP
//
//	  - snapd: Without a hold, it returns to its channel's revision within six hours. A refresh by revision keeps the channel, and
//	    installs even the current revision again.
//	  - kube-controller-manager: From the refresh of a control plane node until a minute after it, its Lease and the status of workloads
//	    are frozen. That also applies without a Snap.
//	  - A node that is switched off: Its Lease stops at once, but it stays Ready for 46 seconds, counted from the last new leader.
//	  - k8sd's Upgrade: The first refreshed control plane node opens it. Workers count only at that revision. If a finished one has its
//	    name, the hook fails and the Node keeps showing its old revision.
//	  - Control plane joins: They are refused during an in-place Upgrade, with another patch version, and while the Nodes' versions
//	    differ.
//	  - New machines: They install the release annotation of their template, else the snap of their config, else the stable channel of
//	    spec.version.
//	  - Template annotations: They keep overwriting those of the Machines. A removal reaches only workers.
//
// The judge reports a refresh to the installed revision, or by revision to another minor version. It accepts a write to an Upgrade or a
// machine template only if the registration allows it. Counting nodes or setting a release also requires that the nodes run the target.
//
// The model of snapd follows its source code and a manual check. An edit of the control plane's config replaces no machine. During an
// outage of the store, k8sd answers a refresh with exit status 1, and snapd creates no change. DownloadFails creates one whose download
// fails.
//
// test/k8sd has revisions and their Node annotation, and test/provider copies the annotations of the control plane's template. Neither
// has Upgrades or new machines.
package virtual

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// Namespaces of the fleet on the hub, and of clusters in management clusters.
const (
	Namespace        = "fleet"
	ClusterNamespace = "shop"
)

// T is the subset of testing.T that property tests also implement.
type T interface {
	Helper()
	Fatalf(format string, args ...any)
}

// Settings configures the models.
type Settings struct {
	// RefreshTime is how long an in-place refresh takes, and RestartTime how long the node is not ready after it.
	RefreshTime, RestartTime time.Duration
	// LeaderTime is how long kube-controller-manager has no leader after a control plane node has restarted.
	LeaderTime time.Duration
	// NodeLeaseTime is how often a kubelet renews its Lease.
	NodeLeaseTime time.Duration
	// FeatureTime is how long k8sd takes to upgrade its features after the last node.
	FeatureTime time.Duration
	// AnswerTime is how long snapd takes to start a change with the outcome AnswersLate or NeverAnswers.
	AnswerTime time.Duration
	// BootTime is how long a new machine takes to get a Node, and DrainTime how long an old one takes to be deleted.
	BootTime, DrainTime time.Duration
	// NextBootTime replaces BootTime for the next machine that replaces another, if it is set.
	NextBootTime time.Duration
	// StatusLag is how much later a Machine shows the state of its Node.
	StatusLag time.Duration
	// NoScaling keeps Cluster API from creating and deleting machines.
	NoScaling bool
	// UpdatesInPlace is an extension of Cluster API that gives existing machines a new image of the same version.
	UpdatesInPlace bool
	// SkewBlocksScaling applies the preflight checks on versions to the scaling of a pool too, and not only to its remediation.
	SkewBlocksScaling bool
	// TemplateShape is how generated machine templates contain their image.
	TemplateShape TemplateShape
	// Releases are the versions that targets install.
	Releases map[string]string
	// Distort changes the status that Cluster API or a provider is about to write, if it is set.
	Distort func(kind, name string, status map[string]any)
	// Last is a controller of the hub that runs only when no other one and no model is ready, such as inventory or Rollout.
	Last string
	// ModelsFirst lets Cluster API and the other models react to a change before the hub does.
	ModelsFirst bool
	// EagerPolicies lets the poll of a policy coincide with each change of a cluster or a rollout, so that it sees states that soon end.
	EagerPolicies bool
	// SkipIdlePolls makes months of Jump cheaper: the inventory stops polling a cluster an hour after its last change.
	SkipIdlePolls bool
	// EveryPoll also runs the polls that would find nothing new, for tests that count requests.
	EveryPoll bool
	// User is the name under which Operator is authenticated.
	User string
}

// Env is a hub with its management clusters.
type Env struct {
	Settings

	Clock *clocktesting.FakeClock
	Git   Git
	// Hub is nil while no hub runs. Engines are those that run in management clusters or in the hub.
	Hub     *Hub
	Engines []*Engine

	// AtPoint is called before and after each write or refresh by Windlass.
	AtPoint func(Point)
	// OnChange is called after each write by any client; before or after is nil when an object is created or deleted.
	OnChange func(before, after client.Object)
	// OnRefresh is called when a node receives a request to refresh.
	OnRefresh func(node, target string)

	// Errors collects what controllers have returned, Conflicts counts the writes that were based on stale objects, and Points the
	// calls of AtPoint.
	Errors            []string
	Conflicts, Points int
	// Reads counts the requests with which Windlass has read other clusters than the hub, by kind.
	Reads map[string]int
	// Created are the machines that Cluster API has created to scale or to replace others.
	Created []string
	// Events of engines, rollouts and checks, by the name of the object that they are about.
	Events map[string][]string
	// Progress has the events about waves and single clusters instead, which no webhook gets.
	Progress map[string][]string
	// Recorder, if set, gets the events of the hub too.
	Recorder events.EventRecorder
	// Log, if set, gets the log of the controllers of kinds on the hub.
	Log logr.Logger

	t T
	// objects is the storage of the API servers, and cached has the trimmed copies of Cluster API objects that the hub reads.
	objects, cached store
	storages        map[string]*fakeapi.Storage
	version         int
	incarnations    map[key]int
	members         map[string]ManagementCluster
	denials         map[string]Denial
	faults          map[clusterFault]bool
	nodes           map[string]Node
	repeats         map[string]repeat
	responses       map[string]response
	tasks           queue
	undelivered     []watchEvent
	timers          []timer
	writing         sync.Mutex
	// infrastructures are by the name of the cluster. layouts are those of their templates, and images those that they can boot.
	infrastructures map[string]*Infrastructure
	layouts         []layout
	images          map[string]Image
	// snapClusters are by the name of the cluster.
	snapClusters  map[string]*Snap
	snaps         snapStore
	upgradeTimers map[key]upgradeTimer
	// leaderOutages has the last one of each workload cluster, by the name of its API server.
	leaderOutages map[string]leaderOutage
	// runsUntil is the limit of the current Run, and zero outside of one.
	runsUntil time.Time
	// outsideChangeAt is when a test, a model or a write to another API server than the hub's may last have changed something.
	outsideChangeAt time.Time
	// history is nil until a judge is started.
	history *history
}

type timer struct {
	at time.Time
	do func()
}

// New returns an environment in which no hub runs yet. It fails a test that has more than 5,000 reconciles, unless that is long
// (budget.go).
func New(t T, now time.Time) *Env {
	e := &Env{
		RefreshTime: 20 * time.Second, BootTime: 2 * time.Minute, DrainTime: 30 * time.Second, Releases: map[string]string{},
		AnswerTime: 40 * time.Second, FeatureTime: 20 * time.Second, LeaderTime: time.Minute, NodeLeaseTime: 10 * time.Second,
		User:  "oncall@example.com",
		Clock: clocktesting.NewFakeClock(now), Events: map[string][]string{}, Progress: map[string][]string{}, Reads: map[string]int{},
		Git:     Git{applied: map[key]string{}, branches: map[string]GitBranch{}, deleted: map[string]GitBranch{}},
		AtPoint: func(Point) {}, OnChange: func(_, _ client.Object) {}, OnRefresh: func(_, _ string) {},
		t: t, objects: store{}, cached: store{}, incarnations: map[key]int{}, members: map[string]ManagementCluster{}, nodes: map[string]Node{},
		repeats: map[string]repeat{}, responses: map[string]response{}, storages: map[string]*fakeapi.Storage{}, denials: map[string]Denial{},
		infrastructures: map[string]*Infrastructure{}, images: map[string]Image{}, faults: map[clusterFault]bool{},
		snapClusters: map[string]*Snap{}, snaps: snapStore{channels: map[channelKey]string{}}, upgradeTimers: map[key]upgradeTimer{},
		leaderOutages: map[string]leaderOutage{},
	}
	e.tasks.isIdle = e.isIdlePoll
	e.tasks.pollsAt = e.pollsAtChange
	e.tasks.countRun = countReconciles(t)
	for _, o := range authorPolicy(now.Add(-time.Hour)) {
		e.create(hubServer, o)
	}
	return e
}

// Fork returns an independent copy of API servers and nodes, in which no process of Windlass runs. It can be called from AtPoint.
func (e *Env) Fork(t T) *Env {
	c := New(t, e.Clock.Now())
	c.Settings, c.version, c.Created = e.Settings, e.version, slices.Clone(e.Created)
	c.objects, c.cached, c.incarnations = e.objects.snapshot(), e.cached.snapshot(), maps.Clone(e.incarnations)
	clear(c.storages) // they refer to the objects that New created
	c.members, c.nodes, c.repeats = maps.Clone(e.members), maps.Clone(e.nodes), maps.Clone(e.repeats)
	c.responses, c.denials, c.Git = maps.Clone(e.responses), maps.Clone(e.denials), e.Git.fork()
	c.infrastructures = maps.Clone(e.infrastructures)
	c.faults = maps.Clone(e.faults)
	c.layouts = e.layouts
	c.images = maps.Clone(e.images)
	c.snapClusters = maps.Clone(e.snapClusters)
	c.snaps = e.snaps.fork()
	c.upgradeTimers = maps.Clone(e.upgradeTimers)
	c.leaderOutages = maps.Clone(e.leaderOutages)
	c.history = e.history.fork(c)
	c.triggerGitOps()
	c.objects.each(c.triggerModels)
	return c
}

// Revision changes with each write, refresh and commit.
func (e *Env) Revision() int { return e.version }

// changed updates the caches and triggers the controllers after a write. o is nil if the object was removed.
func (e *Env) changed(server string, before, o client.Object) {
	known := cmp.Or(o, before)
	k := keyOf(server, known)
	cachedBefore, cached := before, o
	if _, is := known.(*unstructured.Unstructured); is {
		cachedBefore = e.cached.get(k)
		if o != nil {
			small, _ := capi.Trim(o.DeepCopyObject())
			cached = small.(client.Object)
		}
		e.cached.set(k, cached)
		for _, engine := range e.Engines {
			engine.notify(k, cached)
		}
	}
	if server != hubServer {
		e.noteOutsideChange()
	}
	if !isHeartbeat(before, o) {
		e.tasks.noteChange(e.Clock.Now(), affected(k, known)...)
	}
	e.undelivered = append(e.undelivered, watchEvent{key: k, object: known, before: cachedBefore, after: cached})
	e.history.observe(before, o)
	e.OnChange(before, o)
}

// deliver triggers the hub and then the models for each change. Their watches read objects, which no write may do.
func (e *Env) deliver() {
	events := e.undelivered
	e.undelivered = nil
	sortParallelWrites(events)
	if e.ModelsFirst {
		for _, event := range events {
			e.triggerModels(event.key, event.object)
		}
	}
	for _, event := range events {
		if e.Hub != nil {
			e.Hub.notify(event)
		}
		e.triggerModels(event.key, event.object)
	}
}

// After calls a function after a duration of virtual time.
func (e *Env) After(d time.Duration, do func()) {
	e.timers = append(e.timers, timer{e.Clock.Now().Add(d), do})
}

// Run runs the controllers for a duration of virtual time.
func (e *Env) Run(d time.Duration) {
	e.t.Helper()
	e.RunUntil(d, func() bool { return false })
}

// RunUntil advances virtual time until a condition holds while all controllers are idle. It returns false if it reaches the limit.
func (e *Env) RunUntil(limit time.Duration, done func() bool) bool {
	e.t.Helper()
	until := e.Clock.Now().Add(limit)
	e.noteOutsideChange()
	defer func(outer time.Time) { e.runsUntil = outer }(e.runsUntil)
	e.runsUntil = until
	for e.Settle(); !done(); e.Settle() {
		if !e.Advance(until) {
			e.Clock.SetTime(until)
			return false
		}
	}
	return true
}

// Settle runs all controllers until they have nothing more to do at this instant. Processes that were killed are restarted.
func (e *Env) Settle() {
	e.t.Helper()
	const most = 20_000
	for range most {
		e.restartKilled()
		busy := e.work()
		for _, engine := range e.Engines {
			engine.Sync(engine.Unseen())
			busy = engine.Work() || busy
		}
		if !busy {
			return
		}
	}
	e.t.Fatalf("the controllers do not settle at %s; errors: %q", e.Clock.Now(), e.Errors)
}

// work runs one task of the models or of the hub.
func (e *Env) work() bool {
	e.deliver()
	hub := e.Hub
	mayRun := func(controller string) bool { return isModel(controller) || hub.mayRun(controller) }
	t, err := e.tasks.work(e.Clock.Now, func(controller string) bool { return controller != e.Last && mayRun(controller) })
	if t == nil && e.Last != "" {
		t, err = e.tasks.work(e.Clock.Now, mayRun)
	}
	e.report(t, err)
	if t != nil && isModel(t.id.controller) {
		e.noteOutsideChange()
	}
	return t != nil || hub != nil && hub.startEngines()
}

// SettleModels runs only the models, for tests that schedule engines themselves.
func (e *Env) SettleModels() {
	for {
		e.deliver()
		if t, _ := e.tasks.work(e.Clock.Now, isModel); t == nil {
			return
		}
	}
}

func (e *Env) report(t *task, err error) {
	if err != nil && !errors.Is(err, errKilled) {
		e.Errors = append(e.Errors, t.id.controller+" "+t.id.object.name+": "+err.Error())
	}
}

// Jump moves the clock to a limit, or to the next instant at which a timer or a model is due. The controllers of Windlass miss their
// own timers meanwhile, as a hub does that is suspended. Most of those are periodic and change nothing.
func (e *Env) Jump(limit time.Time) {
	for _, t := range e.timers {
		limit = earlier(limit, t.at)
	}
	for _, t := range e.tasks.timed {
		if isModel(t.id.controller) {
			limit = earlier(limit, t.due)
		}
	}
	if limit.After(e.Clock.Now()) {
		e.Clock.SetTime(limit)
	}
}

// Advance moves the clock to the next instant at which something is due. It returns false if there is none before a limit.
func (e *Env) Advance(limit time.Time) bool {
	next := e.tasks.next()
	for _, engine := range e.Engines {
		next = earlier(next, engine.tasks.next())
	}
	for _, t := range e.timers {
		next = earlier(next, t.at)
	}
	if next.IsZero() || next.After(limit) {
		return false
	}
	if next.After(e.Clock.Now()) {
		e.Clock.SetTime(next)
	}
	due := func(t timer) bool { return !t.at.After(e.Clock.Now()) }
	for i := slices.IndexFunc(e.timers, due); i >= 0; i = slices.IndexFunc(e.timers, due) {
		do := e.timers[i].do
		e.timers = slices.Delete(e.timers, i, i+1)
		e.noteOutsideChange()
		do()
	}
	return true
}

func (e *Env) restartKilled() {
	if e.Hub != nil && e.Hub.killed {
		e.StartHub()
	}
	for i, engine := range e.Engines {
		if engine.killed {
			e.RestartEngine(i)
		}
	}
}

func (e *Env) must(err error) {
	e.t.Helper()
	if err != nil {
		e.t.Fatalf("%v", err)
	}
}
