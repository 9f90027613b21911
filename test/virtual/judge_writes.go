// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The judge spells out the annotations of docs/reference/annotations.md, so that it shares no code with Windlass.
const (
	clusterNameLabel   = "cluster.x-k8s.io/cluster-name"
	claimKey           = "fleet.windlass.dev/claim"
	pausedKey          = "cluster.x-k8s.io/paused"
	deferKey           = "topology.cluster.x-k8s.io/defer-upgrade"
	skipRemediationKey = "cluster.x-k8s.io/skip-remediation"
	pendingCommitKey   = "windlass.dev/pending-commit"
	failedArtifactsKey = "windlass.dev/failed-artifacts"
	minorUpgradeKey    = "windlass.dev/minor-upgrade"
	nextUpgradeKey     = "windlass.dev/next-upgrade"
	verifiedVersionKey = "windlass.dev/verified-version"
	revertedVersionKey = "windlass.dev/reverted-version"
	earlierValuesKey   = "windlass.dev/earlier-variables"
	requestKey         = "windlass.dev/in-place-upgrade-to"
	providerRequestKey = "v1beta2.k8sd.io/in-place-upgrade-to"
	// byWindlass is the value of a pause or a deferral that is a hold.
	byWindlass = "windlass"
)

// Judge checks the guarantees of docs/concepts/guarantees.md in one management cluster. It also checks each write of Windlass to that, and
// each push or refresh for it, against docs/development/invariants.md.
//
// For the invariants it reads that cluster, its nodes, Git, the registration and the targets of Rollouts, and shares no code with the
// controllers. Each rule is a function in judge_*.go. A write that takes effect after its timeout is compared only with its own object.
//
// A test states what the judge cannot derive without copying the hub, with Closed, VoidApprovals and Unreached. A cluster in or after a
// wave with percent needs only the checks of all waves, and the gates of a trial. The order and the soak of later waves, and failure
// budgets, have scenarios of their own.
type Judge struct {
	// Closed returns what forbids a start at this instant, such as a closed window; empty if nothing does. The judge finds Freezes, pauses,
	// cancellations and blocks by itself, except for a start that is Unheld or a merge.
	Closed func(Start) string
	// Violations has a line for each, which names the guarantee or the invariant.
	Violations []string

	env    *Env
	server string
	// written is the last version that Windlass has written to each object.
	written map[types.UID]writtenVersion
	// variables has when each was last written, and started the last start of each node group in a rollout with variables or images.
	variables map[writtenVariable]time.Time
	started   map[string]startedGroup
	// committed is the time of the last commit of each upgrade.
	committed map[string]time.Time
	// seenValues has the variables of each Cluster at each write, as entries of earlierValuesKey.
	seenValues map[types.UID]sets.Set[string]
}

// Start is a write, a push or a refresh with which Windlass makes a machine start its upgrade.
//
// Such a write sets a version, a template or a variable, or removes a hold. A variable changes its cluster even if the ClusterClass
// ignores it, and a proposal does so from its merge.
type Start struct {
	// Rollout is the name of the one that has claimed the cluster.
	Cluster, Rollout, Version string
	// Unheld means that Cluster API starts the next worker by itself, since Windlass has not held its MachineDeployment.
	Unheld bool
	// Proposal means that it is the push of a proposal, to which windows do not apply.
	Proposal bool
}

type writtenVersion struct {
	version, holder string
	at              time.Time
}

// StartJudge starts the judge of a management cluster. It wraps OnRefresh. A fork needs a judge of its own.
func (e *Env) StartJudge(managementCluster string) *Judge {
	j := &Judge{env: e, server: managementCluster, Closed: func(Start) string { return "" }, written: map[types.UID]writtenVersion{}}
	j.variables, j.started, j.committed = map[writtenVariable]time.Time{}, map[string]startedGroup{}, map[string]time.Time{}
	j.seenValues = map[types.UID]sets.Set[string]{}
	if e.history == nil {
		e.history = newHistory(e)
	}
	mc, next := e.members[managementCluster], e.OnRefresh
	mc.judge = j
	e.members[managementCluster] = mc
	e.OnRefresh = func(node, target string) {
		j.refresh(node, target)
		next(node, target)
	}
	return j
}

// judged makes a write by Windlass to an object, and shows it to the judge. A late write takes effect after its timeout.
func (e *Env) judged(k key, late bool, write func() error) error {
	j := e.members[k.server].judge
	before, found := e.objects.get(k).(*unstructured.Unstructured)
	switch {
	case k.kind == K8sdUpgradeKind.Kind:
		return e.judgedUpgradeWrite(k, write)
	case j == nil, j.env != e:
		return write()
	case isMachineTemplate(k.kind):
		return j.writeTemplate(k, late, write)
	case !found:
		return write()
	}
	previous := j.view(cmp.Or(before.GetLabels()[clusterNameLabel], k.name))
	err := write()
	if after := e.objects.get(k); after != client.Object(before) {
		next, _ := after.(*unstructured.Unstructured)
		j.write(judgedWrite{before, cmp.Or(next, before), previous, j.view(previous.name)}, late)
	}
	return err
}

// judgedWrite is an object and its cluster before and after a write.
type judgedWrite struct {
	before, after *unstructured.Unstructured
	was, is       clusterView
}

// finding is the violation of a rule. Its text is empty if there is none.
type finding struct {
	kind   string
	number int
	text   string
}

func invariant(number int, text string) finding { return finding{"invariant", number, text} }

func guarantee(number int, text string) finding { return finding{"guarantee", number, text} }

func (j *Judge) report(effect string, all ...finding) {
	for _, f := range all {
		if f.text != "" {
			j.Violations = append(j.Violations, fmt.Sprintf("%s %d: at %s %s: %s", f.kind, f.number, j.env.Clock.Now().Format(time.TimeOnly), effect, f.text))
		}
	}
}

func (j *Judge) write(w judgedWrite, late bool) {
	effect := "Windlass writes " + w.before.GetKind() + " " + w.before.GetName()
	j.report(effect, invariant(19, w.lowersSpec(late)), invariant(16, w.changesForeignAnnotation()), invariant(16, j.rewritesVersion(w)), invariant(2, w.takesClaim()))
	j.report(effect, invariant(16, j.rewritesVariable(w)), invariant(26, w.bypassesGit()), invariant(16, w.changesMachineTemplate()))
	if late { // only the object itself is locked, so Windlass could not know the state of the others
		return
	}
	j.env.history.observeRaise(w)
	j.report(effect, invariant(19, w.breaksVersions()), invariant(16, w.disturbsPausedCluster()), invariant(2, w.lacksClaim()),
		invariant(11, w.changesRunningRefresh()), invariant(21, w.writesUnknownValue()), invariant(10, j.breaksOrder(w)), invariant(26, w.releasesBeforeSync()))
	j.report(effect, invariant(16, w.replacesExcluded()), invariant(21, w.switchesTemplate()), invariant(19, w.setsUnverifiedRelease()))
	j.report(effect, invariant(19, w.deletesBeforeAbort()), invariant(11, w.recordsFalseFailure()), invariant(26, w.holdsDuringReview()))
	j.report(effect, invariant(3, w.recordsFalseVersion()), invariant(3, j.recordsFalseVariable(w)))
	if w.requestsRefresh() {
		j.report(effect, guarantee(6, w.was.endangersQuorum(w.after.GetName())))
	}
	starts := w.starts()
	for _, version := range starts {
		j.start(effect, w.was, version)
	}
	if len(starts) == 0 && len(changedVariables(variablesOf(w.before), variablesOf(w.after))) > 0 { // Its ClusterClass may ignore it.
		holder, _ := w.was.claim()
		j.env.history.judgeStart(holder, false)
	}
}

func (j *Judge) refresh(node, target string) {
	e := j.env
	cluster, version := e.nodes[node].cluster, e.Releases[target]
	if cluster.server != j.server || version == "" {
		return
	}
	version = cmp.Or(e.snaps.resolve(target, e.nodes[node].Architecture).version, version)
	c, effect := j.view(cluster.name), "node "+node+" is refreshed to "+target
	j.report(effect, invariant(19, c.refreshBreaksVersions(node, version)), invariant(11, c.refreshIsUnsafe(node, target)), invariant(19, c.refreshBreaksSnap(node, target)))
	if e.members[j.server].Refresh != fleetv1.RefreshProvider { // otherwise the request to the provider was the start
		j.report(effect, guarantee(6, c.endangersQuorum(node)))
		j.start(effect, c, version)
	}
}

func (j *Judge) start(effect string, c clusterView, version string) {
	j.startAs(effect, c, Start{Cluster: c.name, Version: version})
}

func (j *Judge) startAs(effect string, c clusterView, s Start) {
	holder, claimed := c.claim()
	j.env.history.judgeStart(holder, s.Proposal)
	j.report(effect, guarantee(1, j.whyClosed(holder, s)), invariant(5, c.startsBesideHost()))
	if c.paused() {
		j.report(effect, invariant(16, "a machine is released for its upgrade while the Cluster is paused"))
	}
	if !claimed {
		j.report(effect, invariant(2, "a machine starts without a claim"))
	}
}

func (j *Judge) whyClosed(holder claim, s Start) string {
	_, s.Rollout, _ = strings.Cut(holder.Rollout, "/")
	if closed := j.Closed(s); closed != "" {
		return "a machine starts although " + closed
	}
	return ""
}

// judgeCreation shows the judge a Machine with which Cluster API replaces a worker for the upgrade that has the claim.
func (e *Env) judgeCreation(k key, o client.Object) {
	j := e.members[k.server].judge
	if j == nil || j.env != e || k.kind != "Machine" {
		return
	}
	c, pool := j.view(o.GetLabels()[clusterNameLabel]), e.Object(k.server, "MachineDeployment", groupOf(k.name))
	holder, claimed := c.claim()
	if pool == nil || !claimed {
		return
	}
	wanted, replaces := c.goals()[pool.GetName()]
	replicas, _, _ := unstructured.NestedInt64(pool.Object, "spec", "replicas")
	last := cmp.Or(j.written[c.object.GetUID()], j.written[pool.GetUID()])
	own := replaces && last.version == wanted.version && last.holder == holder.String() || j.replacing(c, pool.GetName())
	if surge := len(c.nodesOf(pool.GetName())) > int(replicas); surge && own && !j.startsWithMerge(holder) {
		j.report("Cluster API creates "+k.name, guarantee(1, j.whyClosed(holder, Start{Cluster: c.name, Version: wanted.version, Unheld: true})))
	}
}

func (j *Judge) retriedSince(at time.Time) bool {
	return slices.ContainsFunc(List[*fleetv1.RolloutAction](j.env), func(a *fleetv1.RolloutAction) bool {
		return a.Spec.Verb == fleetv1.VerbRetry && !a.CreationTimestamp.Time.Before(at.Truncate(time.Second))
	})
}

// rewritesVersion finds an upgrade that writes its version again after another client has reverted it.
func (j *Judge) rewritesVersion(w judgedWrite) string {
	version := specVersion(w.after)
	if version == specVersion(w.before) {
		return ""
	}
	holder, _ := w.was.claim()
	last := j.written[w.before.GetUID()]
	j.written[w.before.GetUID()] = writtenVersion{version, holder.String(), j.env.Clock.Now()}
	if last.version != version || last.holder != holder.String() || j.retriedSince(last.at) {
		return ""
	}
	return "another client has reverted " + version + ", and it is written again without a retry"
}
