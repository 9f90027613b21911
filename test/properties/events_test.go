// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/virtual"
)

// fleetEvent is something that happens to a fleet. Its weight is its relative probability.
type fleetEvent struct {
	name   string
	weight int
	do     func()
}

func (e fleetEvent) String() string { return e.name }

// wait lets some time pass, half of the time from the next start of a machine on: most faults need one in progress.
func (f *randomFleet) wait() {
	if f.repairs && f.oneIn(3, "after a rollback") {
		f.awaitRollback()
	}
	if starts := f.starts; f.oneIn(2, "after a start") {
		limit := 10 * time.Minute
		if f.shortest && f.oneIn(2, "even after a soak") {
			limit += longestSoak
		}
		f.RunUntil(limit, func() bool { return f.starts > starts })
		f.Run(time.Duration(oneOf(f, "seconds", 0, 5, 20, 50)) * time.Second)
		return
	}
	f.Run(time.Duration(oneOf(f, "seconds", 0, 20, 100, 170, 400, 1000)) * time.Second)
}

// disturb makes one thing happen.
func (f *randomFleet) disturb() {
	f.happen("event", slices.Concat(f.faults(), f.operatorEvents(), f.stopEvents(), f.ownerEvents(), f.methodEvents(), f.checkEvents(),
		f.pipelineEvents(), f.variableEvents(), f.gitEvents(), f.repairEvents(), f.reviewEvents(), f.minorEvents(), f.interruptions()))
}

// happen draws one of some events.
func (f *randomFleet) happen(label string, events []fleetEvent) {
	var weighted []fleetEvent
	for _, e := range events {
		weighted = append(weighted, slices.Repeat([]fleetEvent{e}, e.weight)...)
	}
	e := oneOf(f, label, weighted...)
	f.note("%s", e.name)
	e.do()
	ofOwners := slices.Concat(f.ownerEvents(), f.methodEvents(), f.variableEvents())
	if slices.ContainsFunc(ofOwners, func(other fleetEvent) bool { return other.name == e.name }) {
		f.Run(kube.WriteInterval) // a plan reads the inventory, which takes that long to show a change of a cluster
	}
}

// with returns an event that is about one of some names.
func (f *randomFleet) with(names func() []string, do func(name string)) func() {
	return func() {
		pick(f, names(), func(name string) {
			f.note("  %s", name)
			do(name)
		})
	}
}

func (f *randomFleet) withNode(edit func(*virtual.Node)) func() {
	return f.with(f.Nodes, func(name string) { f.EditNode(name, edit) })
}

func (f *randomFleet) faults() []fleetEvent {
	return []fleetEvent{
		{"crash the hub", 2, f.crashSoon},
		{"stop the hub", 1, f.StopHub},
		{"start the hub", 2, func() { f.StartHub(); f.stops.disturbedAt = f.Clock.Now() }},
		{"disconnect", 1, func() { f.setUnreachable("i/o timeout") }},
		{"reconnect", 1, func() { f.setUnreachable("") }},
		{"node not ready", 3, f.withNode(func(n *virtual.Node) { n.NotReady = true })},
		{"switch a control plane node off", min(len(f.membersInPlace()), 4), f.switchMemberOff},
		{"time out a write", 4, f.timeOutWrite},
		{"deny writes", 4, f.denyWrites},
	}
}

// membersInPlace returns the control plane nodes, unless machines are replaced.
func (f *randomFleet) membersInPlace() []string {
	return slices.DeleteFunc(f.Nodes(), func(node string) bool { return f.replace || !strings.Contains(node, "-cp-") })
}

// switchMemberOff may let a refresh fail first, so that its retry is due while the Node is still Ready.
func (f *randomFleet) switchMemberOff() {
	if f.oneIn(2, "after a failed refresh") {
		for _, node := range f.membersInPlace() {
			f.EditNode(node, func(n *virtual.Node) {
				n.Outcomes = append(make([]virtual.Outcome, len(n.Requests)), virtual.Fails, virtual.Succeeds)
			})
		}
		f.Run(oneOf(f, "until it dies", 30*time.Second, time.Minute, 90*time.Second))
	}
	f.with(f.membersInPlace, f.SwitchOff)()
}

func (f *randomFleet) setUnreachable(err string) {
	f.stops.unreachable, f.stops.disturbedAt = err != "", f.Clock.Now()
	f.SetUnreachable(mgmt, err)
}

func (f *randomFleet) crashSoon() {
	at := f.Points + 1 + oneOf(f, "points", 0, 1) + 2*oneOf(f, "writes", 0, 1, 2, 3, 4, 5, 6, 8, 10, 13, 16, 19)
	f.AtPoint = func(p virtual.Point) {
		if f.Points == at {
			f.note("the hub crashes %s", p.Text)
			f.stops.disturbedAt = f.Clock.Now()
			p.Process.Kill()
		}
	}
}

// The effects of a write that times out.
var (
	appliedWrite = option[virtual.WriteTimeout]{"applied", virtual.WriteTimeout{}}
	droppedWrite = option[virtual.WriteTimeout]{"dropped", virtual.WriteTimeout{Dropped: true}}
)

func delayedWrite(d time.Duration) option[virtual.WriteTimeout] {
	return option[virtual.WriteTimeout]{"applied after " + d.String(), virtual.WriteTimeout{Delay: d}}
}

func (f *randomFleet) timeOutWrite() {
	timeout := oneOf(f, "effect", appliedWrite, droppedWrite, delayedWrite(time.Second), delayedWrite(30*time.Second)).value
	skipped := oneOf(f, "writes before it", 0, 1, 2, 3, 4, 6)
	timeout.Matches = func(w virtual.Write) bool {
		if skipped--; skipped < 0 {
			f.note("504 (delay %s, dropped %t) for %+v", timeout.Delay, timeout.Dropped, w)
			f.stops.disturbedAt = f.Clock.Now()
		}
		return skipped < 0
	}
	f.TimeOutWrite(mgmt, timeout)
}

// denyWrites lasts until the repair. Half of the time a Freeze follows, which needs such a write.
func (f *randomFleet) denyWrites() {
	d := oneOf(f, "denied writes", []option[virtual.Denial]{
		{"holds", virtual.Denial{Text: "windlass.dev/held"}},
		{"MachineDeployments", virtual.Denial{Kind: "MachineDeployment"}},
		{"Clusters", virtual.Denial{Kind: "Cluster"}},
		{"all", virtual.Denial{}},
	}...).value
	d.Code = oneOf[int32](f, "code", http.StatusForbidden, http.StatusUnprocessableEntity, http.StatusInternalServerError)
	f.allowWrites()
	f.note("  %+v", d)
	f.Deny(mgmt, d)
	if f.stops.denied = true; f.oneIn(2, "and a Freeze") {
		f.note("freeze")
		f.command("freeze", "--all")
	}
}

// allowWrites returns when the hub has repeated the denied writes.
func (f *randomFleet) allowWrites() {
	if f.Deny(mgmt, virtual.Denial{}); f.stops.denied {
		f.Run(70 * time.Second)
		f.stops.denied = false
	}
}

// command runs a windlass command that may be refused.
func (f *randomFleet) command(args ...string) {
	out, _ := f.windlass(append(args, "--reason=test", "--timeout=1ms")...)
	f.t.Log(out)
}

func deleteOne[P client.Object](f *randomFleet) {
	pickObject(f, func(o P) {
		f.note("  %s", o.GetName())
		f.Delete(o)
	})
}

func targetText(t fleetv1.Target) string {
	text, _ := json.Marshal(t)
	return string(text)
}

func (f *randomFleet) operatorEvents() []fleetEvent {
	verb := func(name string, args ...string) func() {
		return f.with(f.policies, func(policy string) { f.command(append([]string{name, policy}, args...)...) })
	}
	return []fleetEvent{
		{"add a policy", 4, f.addPolicy},
		{"change a target", 5, f.with(f.policies, func(name string) {
			target := f.drawTargetOf(name)
			f.note("  %s", targetText(target))
			virtual.Edit(f.Env, name, func(p *fleetv1.RolloutPolicy) { p.Spec.Target = target })
		})},
		{"change approval", 3, f.with(f.policies, f.changeApproval)},
		{"delete a rollout", 1, func() { deleteOne[*fleetv1.Rollout](f) }},
		{"delete an upgrade", 1, func() { deleteOne[*fleetv1.ClusterUpgrade](f) }},
		{"recreate a policy", 1, func() { deleteOne[*fleetv1.RolloutPolicy](f); f.addPolicy() }},
		{"skip", 1, f.with(f.clusters, func(name string) { verb("skip", name)() })},
		{"retry", 1, verb("retry", "--failed")},
		{"resume", 1, verb("resume")},
		{"cancel", 2, verb("cancel")},
		{"restart", 1, verb("restart")},
		{"expedite", 3, f.with(f.versions, func(v string) { f.command("expedite", v, "--soak=2m", "--for="+oneOf(f, "for", "10m", "48h")) })},
	}
}

func (f *randomFleet) methodEvents() []fleetEvent {
	if !f.replace {
		return []fleetEvent{
			{"fail refreshes", 2, f.withNode(func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })},
			{"fail one refresh", 2, f.withNode(func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails, virtual.Succeeds} })},
			{"pause a machine", 3, f.with(f.Nodes, func(name string) { f.Annotate(mgmt, "Machine", name, map[string]string{capi.PausedAnnotation: ""}) })},
			{"slow down a node", 2, f.with(f.Nodes, func(name string) { f.slowDown(name) })},
		}
	}
	return []fleetEvent{
		{"block a drain", 1, f.withNode(func(n *virtual.Node) { n.DisruptionBudget = "web" })},
		{"add a hook", 1, f.with(f.clusters, func(name string) { f.Annotate(mgmt, "Cluster", name, map[string]string{virtual.HookAnnotation: ""}) })},
		{"revert a version", 2, f.with(f.directClusters, func(name string) {
			for _, kind := range append([]string{virtual.RKE2}, replacedKinds...) {
				if f.Object(mgmt, kind, name+"-cp") != nil {
					f.SetField(mgmt, kind, name+"-cp", f.release(virtual.InitialVersion), "spec", "version")
				}
			}
		})},
		{"start another rollout", 1, f.with(func() []string { return f.names("MachineDeployment") }, func(name string) {
			f.SetField(mgmt, "MachineDeployment", name, f.Clock.Now().Format(time.RFC3339), "spec", "rollout", "after")
		})},
	}
}

// slowDown makes the refreshes of nodes take effect although k8sd answers late or never.
func (f *randomFleet) slowDown(nodes ...string) {
	outcome := virtual.AnswersLate
	if f.oneIn(3, "k8sd never answers") {
		outcome = virtual.NeverAnswers
	}
	f.note("k8sd is slow; it answers: %t", outcome == virtual.AnswersLate)
	for _, name := range nodes {
		f.EditNode(name, func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{outcome} })
	}
}

// ownerEvents are what the owners of clusters do, whatever Windlass is doing.
func (f *randomFleet) ownerEvents() []fleetEvent {
	kinds := []string{"MachineDeployment"}
	if f.replace {
		kinds = append(kinds, "MachineDeployment", "MachinePool")
	}
	withPool := func(do func(o virtual.Owner, kind, pool string)) func() {
		return f.with(f.clusters, func(cluster string) {
			kind := oneOf(f, "kind", kinds...)
			f.with(func() []string { return f.pools(cluster, kind) }, func(pool string) { do(f.Owner(mgmt, cluster), kind, pool) })()
		})
	}
	return []fleetEvent{
		{"upgrade a cluster", 4, f.with(f.clusters, f.upgradeByOwner)},
		{"add a pool", 2, f.with(f.clusters, func(name string) {
			f.addedPools++
			kind, pool := oneOf(f, "kind", kinds...), fmt.Sprint(name, "-added", f.addedPools)
			f.note("  %s %s", kind, pool)
			f.Owner(mgmt, name).AddPool(kind, pool, 1)
		})},
		{"scale a pool", 2, withPool(func(o virtual.Owner, kind, pool string) {
			replicas := oneOf(f, "replicas", 0, 1, 2, 3)
			f.note("  to %d", replicas)
			if o.ScalePool(kind, pool, replicas); replicas == 0 {
				f.refills = append(f.refills, func() {
					if u := f.Object(mgmt, kind, pool); u != nil && u.GetDeletionTimestamp() == nil {
						o.ScalePool(kind, pool, 1)
					}
				})
			}
		})},
		{"delete a pool", 4, withPool(virtual.Owner.DeletePool)},
		{"pause or unpause a cluster", 3, f.with(f.clusters, func(name string) {
			spec, _ := f.Object(mgmt, "Cluster", name).Object["spec"].(map[string]any)
			f.Owner(mgmt, name).SetPaused(spec["paused"] != true)
		})},
		{"cordon a node", 3, f.withNode(func(n *virtual.Node) { n.Cordoned = true })},
		{"move a cluster", 4, f.with(f.clusters, func(name string) {
			takes, err := f.Owner(mgmt, name).Move(mgmt, oneOf(f, "interval", time.Second, 10*time.Second))
			f.note("  takes %s, error %v", takes, err)
			f.movedAt[name] = f.Clock.Now().Add(takes)
		})},
		{"delete a cluster", 1, f.with(f.clusters, func(name string) { f.RemoveCluster(mgmt, name) })},
	}
}

// pools returns the names of a cluster's pools that are not being deleted.
func (f *randomFleet) pools(cluster, kind string) []string {
	return slices.DeleteFunc(f.names(kind), func(pool string) bool {
		return !strings.HasPrefix(pool, cluster+"-") || f.Object(mgmt, kind, pool).GetDeletionTimestamp() != nil
	})
}

// upgradeByOwner upgrades a cluster to the version of a target or past all of them, as far as Kubernetes supports that.
func (f *randomFleet) upgradeByOwner(cluster string) {
	oldest, newest := f.VersionRange(mgmt, cluster)
	candidates := slices.DeleteFunc(append(f.versions(), f.release("v1.33.12"), f.release("v1.34.5"), f.release("v1.35.1")), func(v string) bool {
		return virtual.CompareVersions(v, newest) <= 0 || virtual.MinorsAhead(v, oldest) > 1
	})
	pick(f, candidates, func(v string) {
		if o := f.Owner(mgmt, cluster); o.IsDeclared() {
			f.note("  to %s in Git", v)
			o.Commit("version", v)
		} else {
			f.note("  to %s, error %v", v, o.Upgrade(v))
		}
	})
}
