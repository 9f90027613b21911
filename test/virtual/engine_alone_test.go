// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	nextChannel, nextRelease, patchOfNext = "channel=1.34-classic/stable", "v1.34.1", "v1.34.2"

	aloneControlPlane, alonePool = "eu-cp", "eu-md"
)

// engineAlone follows docs/platforms/engine-alone.md with one of the two keys, in the cluster eu.
type engineAlone struct {
	*virtual.Env

	t    *testing.T
	keys protocol.Keys
}

func newEngineAlone(t *testing.T, keys protocol.Keys, controlPlane int) *engineAlone {
	t.Helper()
	f := &engineAlone{Env: virtual.New(t, fakeapi.Start), t: t, keys: keys}
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Agent: true, WithoutCanonicalControllers: keys == protocol.Provider})
	f.AddCluster(mgmt, virtual.Cluster{Name: "eu", ControlPlane: controlPlane, Pools: []int{2}, Snap: &virtual.Snap{Held: true}})
	f.PublishSnap(nextRelease)
	f.StartAgent(mgmt)
	return f
}

func aloneKind(name string) string {
	switch name {
	case "eu":
		return "Cluster"
	case aloneControlPlane:
		return virtual.Canonical
	case alonePool:
		return "MachineDeployment"
	}
	return "Machine"
}

func (f *engineAlone) set(name, key, value string) {
	f.Annotate(mgmt, aloneKind(name), name, map[string]string{key: value})
	f.Settle()
}

func (f *engineAlone) remove(name, key string) {
	f.Annotate(mgmt, aloneKind(name), name, nil, key)
	f.Settle()
}

func (f *engineAlone) marks(name string) protocol.Annotations {
	return f.keys.Read(f.Object(mgmt, aloneKind(name), name).GetAnnotations())
}

// stateOf describes the annotations of an object, such as "requested failed time".
func (f *engineAlone) stateOf(name string) string {
	m := f.marks(name)
	words := []string{m.Status, m.Release}
	if m.HasTo {
		words = slices.Insert(words, 0, "requested")
	}
	if _, valid := protocol.ParseFailedAt(m.LastFailed); valid {
		words = append(words, "time")
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

func (f *engineAlone) want(after time.Duration, name, state string, refreshes ...int) {
	f.t.Helper()
	f.Run(after)
	var got []int
	for _, node := range f.Nodes() {
		if strings.HasPrefix(node, name) {
			got = append(got, len(f.Node(node).Requests))
		}
	}
	if diff := cmp.Diff(state, f.stateOf(name)) + cmp.Diff(refreshes, got); diff != "" {
		f.t.Fatalf("%s and its refreshes (-want +got):\n%s\n%s", name, diff, strings.Join(f.Events[name], "\n"))
	}
}

// wantOneEvent returns the only event about an object that matches a pattern.
func (f *engineAlone) wantOneEvent(name, pattern string) string {
	f.t.Helper()
	found := slices.DeleteFunc(slices.Clone(f.Events[name]), func(e string) bool { return !regexp.MustCompile(pattern).MatchString(e) })
	if len(found) != 1 {
		f.t.Fatalf("%d events about %s match %q:\n%s", len(found), name, pattern, strings.Join(f.Events[name], "\n"))
	}
	return found[0]
}

func (f *engineAlone) upgradeBoth() {
	f.t.Helper()
	f.set(aloneControlPlane, f.keys.To, nextChannel)
	f.set(alonePool, f.keys.To, nextChannel)
	f.want(10*time.Minute, aloneControlPlane, doneAtNext, 1, 1, 1)
	f.want(0, alonePool, doneAtNext, 1, 1)
}

// wantWarningOfNewWorker replaces the first worker. The second one has had some refreshes.
func (f *engineAlone) wantWarningOfNewWorker(refreshes int) {
	f.t.Helper()
	f.RemoveObject(mgmt, "Machine", "eu-md-1")
	f.want(time.Hour, alonePool, doneAtNext, refreshes, 0)
	f.wantOneEvent(alonePool, "^InPlaceUpgradeMachineBehind .* eu-md-3 has joined with v1.33.4")
}

const (
	doneAtNext        = "done " + nextChannel
	waitsInProgress   = "requested in-progress"
	failedWithItsTime = "requested failed time"
	refusedAtNext     = "requested failed " + nextChannel + " time"
)

var engineAlonePage = map[string]struct {
	controlPlane int
	run          func(*engineAlone)
}{
	"the workers wait for their control plane": {3, func(f *engineAlone) {
		f.upgradeBoth()
		f.wantOneEvent(alonePool, "^InPlaceUpgradeDone")
		if !slices.ContainsFunc(f.Events[alonePool], regexp.MustCompile("^InPlaceUpgradeWaiting .* control plane").MatchString) {
			f.t.Errorf("no event says that the workers wait: %q", f.Events[alonePool])
		}
	}},
	"no worker overtakes its control plane": {3, func(f *engineAlone) {
		f.set(alonePool, f.keys.To, nextChannel)
		f.want(time.Hour, alonePool, failedWithItsTime, 0, 0)
		f.wantOneEvent(alonePool, "^InPlaceUpgradeFailed .* upgrade the control plane first")
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(10*time.Minute, alonePool, doneAtNext, 1, 1)
	}},
	"no control plane is downgraded, or skips a minor version": {3, func(f *engineAlone) {
		f.upgradeBoth()
		f.PublishSnap("v1.36.0")
		f.set(aloneControlPlane, f.keys.To, "channel=1.33-classic/stable")
		f.want(time.Hour, aloneControlPlane, refusedAtNext, 1, 1, 1)
		f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeFailed .* newer than v1.33")
		f.set(aloneControlPlane, f.keys.To, "channel=1.36-classic/stable")
		f.want(time.Hour, aloneControlPlane, refusedAtNext, 1, 1, 1)
		f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeFailed .* upgrade to v1.35 first")
		f.remove(aloneControlPlane, f.keys.To)
		f.want(time.Minute, aloneControlPlane, doneAtNext, 1, 1, 1)
	}},
	"the downgrade of a single control plane machine is refused without the advice to accept an outage": {1, func(f *engineAlone) {
		f.PublishSnap("v1.32.9")
		f.set(aloneControlPlane, f.keys.To, "channel=1.32-classic/stable")
		f.want(time.Hour, aloneControlPlane, failedWithItsTime, 0)
		if failure := f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeFailed"); !strings.Contains(failure, "newer than v1.32") {
			f.t.Errorf("the event is %q", failure)
		}
	}},
	"a worker that joins after a refused request still gets its warning": {3, func(f *engineAlone) {
		f.upgradeBoth()
		f.set(alonePool, f.keys.To, "channel=1.33-classic/stable")
		f.want(time.Minute, alonePool, refusedAtNext, 1, 1)
		f.remove(alonePool, f.keys.To)
		f.wantWarningOfNewWorker(1)
	}},
	"a worker that joins after a request on one Machine still gets its warning": {3, func(f *engineAlone) {
		f.upgradeBoth()
		f.set("eu-md-2", f.keys.To, "revision="+f.PublishSnap(patchOfNext).Revisions[virtual.AMD64])
		f.want(10*time.Minute, alonePool, doneAtNext, 1, 2)
		f.wantWarningOfNewWorker(2)
	}},
	"a request that is cancelled midway leaves no release": {3, func(f *engineAlone) {
		f.upgradeBoth()
		f.PublishSnap("v1.35.0")
		f.set(aloneControlPlane, f.keys.To, "channel=1.35-classic/stable")
		f.Run(15 * time.Second)
		f.remove(aloneControlPlane, f.keys.To)
		f.want(time.Hour, aloneControlPlane, "", 2, 1, 1)
	}},
	"the expected version of an earlier request does not turn off the guard": {3, func(f *engineAlone) {
		f.set(alonePool, protocol.PlanKey, `{"expectedVersion":"`+virtual.InitialVersion+`"}`)
		f.set(alonePool, f.keys.To, nextChannel)
		f.want(time.Hour, alonePool, failedWithItsTime, 0, 0)
		f.wantOneEvent(alonePool, `^InPlaceUpgradeFailed .* expectedVersion "v1.33.4" is not a version of `+nextChannel)
	}},
	"a single control plane machine needs the plan that its event names": {1, func(f *engineAlone) {
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(time.Hour, aloneControlPlane, failedWithItsTime, 0)
		_, plan, _ := strings.Cut(f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeFailed"), "annotate eu-cp with windlass.dev/plan=")
		f.set(aloneControlPlane, protocol.PlanKey, strings.Trim(plan, "'"))
		f.want(5*time.Minute, aloneControlPlane, doneAtNext, 1)
	}},
	"an expired permission stops a request with a plan": {3, func(f *engineAlone) {
		f.set("eu", protocol.StartBeforeKey, protocol.FormatStartBefore(f.Clock.Now()))
		f.set(aloneControlPlane, protocol.PlanKey, `{"maxAttempts":1}`)
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(time.Hour, aloneControlPlane, waitsInProgress, 0, 0, 0)
		f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeWaiting .* machines may only start before")
		f.remove("eu", protocol.StartBeforeKey)
		f.want(10*time.Minute, aloneControlPlane, doneAtNext, 1, 1, 1)
	}},
	"a request with a plan waits for the claim of a hub": {3, func(f *engineAlone) {
		f.set("eu", protocol.ClaimKey, `{"hub":"other"}`)
		f.set(aloneControlPlane, protocol.PlanKey, `{"maxAttempts":1}`)
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.Run(time.Hour)
		f.wantOneEvent(aloneControlPlane, "(?i)a hub is upgrading the cluster")
		f.want(0, "eu-cp-1", "", 0)
		f.remove("eu", protocol.ClaimKey)
		f.want(10*time.Minute, aloneControlPlane, doneAtNext, 1, 1, 1)
	}},
	"a request in a paused cluster has an event": {3, func(f *engineAlone) {
		f.Owner(mgmt, "eu").SetPaused(true)
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(time.Hour, aloneControlPlane, "requested", 0, 0, 0)
		f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeWaiting .* is paused")
		f.Owner(mgmt, "eu").SetPaused(false)
		f.want(10*time.Minute, aloneControlPlane, doneAtNext, 1, 1, 1)
	}},
	"cordoned nodes are refreshed": {3, func(f *engineAlone) {
		f.Owner(mgmt, "eu").SetCordoned("eu-cp-2", true)
		f.Owner(mgmt, "eu").SetCordoned("eu-md-1", true)
		f.upgradeBoth()
	}},
	"no control plane starts while a worker is paused": {3, func(f *engineAlone) {
		f.Owner(mgmt, "eu").SetMachinePaused("eu-md-2", true)
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(time.Hour, aloneControlPlane, waitsInProgress, 0, 0, 0)
		f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeWaiting .* eu-md-2 is paused")
		f.Owner(mgmt, "eu").SetMachinePaused("eu-md-2", false)
		f.want(10*time.Minute, aloneControlPlane, doneAtNext, 1, 1, 1)
	}},
	"one failed attempt shows with its time, until the retry": {3, func(f *engineAlone) {
		f.EditNode("eu-cp-1", func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails, virtual.Succeeds} })
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(45*time.Second, aloneControlPlane, failedWithItsTime, 1, 0, 0)
		f.want(0, "eu-cp-1", f.stateOfFailedMachine(), 1)
		f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeFailed .* machine eu-cp-1: no space left on device. It is retried")
		f.want(time.Minute, aloneControlPlane, waitsInProgress+" time", 2, 0, 0)
		f.want(10*time.Minute, aloneControlPlane, doneAtNext, 2, 1, 1)
	}},
	"after the last attempt, the request is removed and set again": {3, func(f *engineAlone) {
		f.EditNode("eu-cp-1", func(n *virtual.Node) {
			n.Outcomes = []virtual.Outcome{virtual.Fails, virtual.Fails, virtual.Fails, virtual.Succeeds}
		})
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(time.Hour, aloneControlPlane, failedWithItsTime, 3, 0, 0)
		f.wantOneEvent(aloneControlPlane, "^InPlaceUpgradeFailed .* remove the request and set it again")
		f.remove(aloneControlPlane, f.keys.To)
		f.want(time.Minute, aloneControlPlane, "", 3, 0, 0)
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(10*time.Minute, aloneControlPlane, doneAtNext, 4, 1, 1)
	}},
	"removing the request cancels it after the current machine": {3, func(f *engineAlone) {
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.Run(15 * time.Second)
		f.remove(aloneControlPlane, f.keys.To)
		f.want(time.Hour, aloneControlPlane, "", 1, 0, 0)
	}},
	"a worker that joins afterwards gets one warning, with the request to repeat": {3, func(f *engineAlone) {
		f.upgradeBoth()
		f.RemoveObject(mgmt, "Machine", "eu-md-1")
		f.want(3*time.Hour, alonePool, doneAtNext, 1, 0)
		warning := f.wantOneEvent(alonePool, "^InPlaceUpgradeMachineBehind .* eu-md-3 has joined with v1.33.4.* spec.template.spec.channel to "+
			"1.34-classic/stable in their CK8sConfigTemplate")
		request := regexp.MustCompile(`annotate machinedeployment eu-md -n shop ([^=]+)=(\S+)\. `).FindStringSubmatch(warning)
		if request == nil || request[1] != f.keys.To {
			f.t.Fatalf("the warning does not repeat the request: %s", warning)
		}
		f.set(alonePool, request[1], request[2])
		f.want(time.Hour, alonePool, doneAtNext, 1, 1)
		f.wantOneEvent(alonePool, "^InPlaceUpgradeMachineBehind")
	}},
	"the same channel refreshes nothing, and one event says how to get its new patch": {3, func(f *engineAlone) {
		f.upgradeBoth()
		f.PublishSnap(patchOfNext)
		for range 10 {
			f.set(aloneControlPlane, f.keys.To, nextChannel)
			f.want(20*time.Minute, aloneControlPlane, doneAtNext, 1, 1, 1)
		}
		f.wantOneEvent(aloneControlPlane, `^InPlaceUpgradeSkipped .* Nothing was refreshed.* "expectedVersion":.* windlass.dev/plan of eu-cp`)
		done := slices.DeleteFunc(slices.Clone(f.Events[aloneControlPlane]), func(e string) bool { return !strings.HasPrefix(e, "InPlaceUpgradeDone") })
		if requests := 11; len(done) != requests {
			f.t.Errorf("%d requests have %d events InPlaceUpgradeDone, for which scripts wait", requests, len(done))
		}
		f.set(aloneControlPlane, protocol.PlanKey, `{"expectedVersion":"`+patchOfNext+`"}`)
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(10*time.Minute, aloneControlPlane, doneAtNext, 2, 2, 2)
	}},
}

// stateOfFailedMachine differs by key, because the engine passes a request on under its own.
func (f *engineAlone) stateOfFailedMachine() string {
	if f.keys == protocol.Own {
		return failedWithItsTime
	}
	return "failed time"
}

func TestTheEngineAloneHasTheSameOutcomeWithBothKeys(t *testing.T) {
	virtual.RaiseBudget(t, 12_000) // It has many short cases.
	t.Parallel()
	for name, page := range engineAlonePage {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, keys := range []protocol.Keys{protocol.Own, protocol.Provider} {
				t.Run(keys.To, func(t *testing.T) {
					f := newEngineAlone(t, keys, page.controlPlane)
					page.run(f)
					if len(f.Errors) > 0 {
						t.Errorf("errors: %q", f.Errors)
					}
				})
			}
		})
	}
}

func TestARequestOnAMachineThatDoesNotStartHasAnEvent(t *testing.T) {
	t.Parallel()
	for _, keys := range []protocol.Keys{protocol.Own, protocol.Provider} {
		t.Run(keys.To, func(t *testing.T) {
			f := newEngineAlone(t, keys, 3)
			f.set("eu-md-1", keys.To, nextChannel)
			f.Run(time.Hour)
			f.wantOneEvent("eu-md-1", "^InPlaceUpgradeFailed .* upgrade the control plane first")
			f.remove("eu-md-1", keys.To)

			f.set("eu", protocol.StartBeforeKey, protocol.FormatStartBefore(f.Clock.Now()))
			f.set("eu-cp-1", keys.To, nextChannel)
			f.Run(time.Hour)
			f.wantOneEvent("eu-cp-1", "^InPlaceUpgradeWaiting .*start.before")
			for _, node := range f.Nodes() {
				if len(f.Node(node).Requests) > 0 {
					t.Errorf("%s was refreshed", node)
				}
			}
		})
	}
}

func TestARegisteredHubDoesNotBlameSnapdForARequestedRefresh(t *testing.T) {
	t.Parallel()
	for name, version := range map[string]string{"a new version": nextRelease, "a new revision": virtual.InitialVersion} {
		t.Run(name, func(t *testing.T) {
			f := newEngineAlone(t, protocol.Own, 3)
			f.StatusLag = 8 * time.Second
			f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
			f.StartHub()
			f.Run(time.Hour)
			f.PublishSnap(version)
			for _, group := range []string{aloneControlPlane, alonePool} {
				f.set(group, f.keys.To, "channel="+version[1:5]+"-classic/stable")
			}
			blamed := func() (machines []string, reason string) {
				f.Run(2 * time.Hour)
				s := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status
				if change := meta.FindStatusCondition(s.Conditions, fleetv1.ExternalChangeCondition); change != nil {
					reason = change.Reason
				}
				return slices.Concat(s.ControlPlane.Snap.RefreshedOutside, s.Pools[0].Snap.RefreshedOutside), reason
			}
			if machines, reason := blamed(); len(machines) > 0 || reason == fleetv1.ExternalChangeReason || f.marks(alonePool).Status != protocol.StatusDone {
				t.Errorf("after the request, %s is %q, and snapd is blamed for %q with the reason %q", alonePool, f.stateOf(alonePool), machines, reason)
			}

			f.PublishSnap(patchOfNext)
			f.RefreshByHand("eu-md-1", nextChannel)
			if machines, reason := blamed(); !slices.Equal(machines, []string{"eu-md-1"}) || reason != fleetv1.ExternalChangeReason {
				t.Errorf("after a refresh on the node, snapd is blamed for %q with the reason %q", machines, reason)
			}
		})
	}
}
