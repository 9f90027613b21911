// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// The cache still has the permission, but it was removed from the cluster.
func TestEndedPermissionIsDetectedDespiteAStaleCache(t *testing.T) {
	for name, change := range map[string]func(cluster *unstructured.Unstructured){
		"the permission is over": func(c *unstructured.Unstructured) {
			c.SetAnnotations(map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(start)})
		},
		"the cluster is paused": func(c *unstructured.Unstructured) {
			c.SetAnnotations(map[string]string{
				protocol.StartBeforeKey: protocol.FormatStartBefore(start.Add(time.Hour)), "cluster.x-k8s.io/paused": "",
			})
		},
		"the permission belongs to another upgrade": func(c *unstructured.Unstructured) {
			c.SetAnnotations(map[string]string{
				protocol.StartBeforeKey: protocol.FormatStartBefore(start.Add(time.Hour)), protocol.ClaimKey: `{"v":1,"hub":"hub","uid":"2"}`,
			})
		},
		"the permission is withdrawn": func(c *unstructured.Unstructured) { c.SetAnnotations(nil) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, requested())
			w.annotate(map[string]string{protocol.HolderKey: "hub/1"})
			w.permit(protocol.FormatStartBefore(start.Add(time.Hour)))
			c := fakeapi.Object(kinds.Cluster, "eu")
			change(c)
			w.reconciler.Member.Live = fakeapi.New(t, c).Client
			before := w.machine().GetResourceVersion()
			result, err := w.reconcile()
			if err != nil || result.RequeueAfter == 0 {
				t.Errorf("looks again after %s, %v", result.RequeueAfter, err)
			}
			same(t, "refreshes", 0, w.node.posts)
			same(t, "resourceVersion", before, w.machine().GetResourceVersion())
		})
	}
}

// The plan on a machine names its engine. Otherwise two engines would refresh it concurrently.
func TestEngineIgnoresTheMachinesOfAnotherEngine(t *testing.T) {
	const ofHub = `{"expectedVersion":"v1.34","hub":"hub-eu-1"}`
	for name, c := range map[string]struct {
		plan, hub string
		refreshes int
	}{
		"of the hub, here in the management cluster": {ofHub, "", 0},
		"of another hub": {ofHub, "hub-us-1", 0},
		"of this hub":    {ofHub, "hub-eu-1", 1},
		"of the management cluster, here in a hub":                  {plan, "hub-eu-1", 0},
		"of the management cluster, here in the management cluster": {plan, "", 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, map[string]string{keys.To: target, protocol.PlanKey: c.plan})
			w.node.refreshes = accepts("42")
			w.reconciler.Hub = c.hub
			before := w.machine().GetResourceVersion()
			if _, err := w.reconcile(); err != nil {
				t.Fatal(err)
			}
			same(t, "refreshes", c.refreshes, w.node.posts)
			same(t, "untouched", c.refreshes == 0, w.machine().GetResourceVersion() == before)
		})
	}
}

// Another engine may have given up this attempt and started the next one.
func TestAProcessThatWasSuspendedAfterItsRecordSendsNothing(t *testing.T) {
	for pause, want := range map[time.Duration]int{time.Minute: 1, time.Minute + time.Second: 0, 2 * time.Hour: 0} {
		w := newFixture(t, requested())
		w.node.refreshes = accepts("1")
		calls := 0
		w.AtWrite = func() error { // before and after each write
			if calls++; calls == 2 {
				w.Clock.Step(pause)
			}
			return nil
		}
		if _, err := w.reconcile(); err != nil {
			t.Fatal(err)
		}
		same(t, "refreshes after "+pause.String(), want, w.node.posts)
	}
}

// The cache does not have the other write yet.
func TestRefreshResultIsRecordedDespiteAConcurrentWrite(t *testing.T) {
	w := newFixture(t, requested())
	w.node.refreshes = []func() (string, error){func() (string, error) {
		w.freezeCache()
		w.change(func(m *unstructured.Unstructured) { m.SetLabels(map[string]string{"rack": "7"}) })
		return "42", nil
	}}
	if _, err := w.reconcile(); err != nil {
		t.Fatal(err)
	}
	same(t, "change id", "42", w.machine().GetAnnotations()[keys.ChangeID])
	same(t, "labels", map[string]string{"rack": "7"}, w.machine().GetLabels())
}

// The node of the new machine was never refreshed.
func TestRefreshResultIsNotRecordedOnARecreatedMachine(t *testing.T) {
	w := newFixture(t, requested())
	w.node.refreshes = []func() (string, error){func() (string, error) {
		old := w.machine()
		if err := w.Client.Delete(t.Context(), old); err != nil {
			t.Fatal(err)
		}
		old.SetUID("uid-m0-again")
		old.SetResourceVersion("")
		if err := w.Client.Create(t.Context(), old); err != nil {
			t.Fatal(err)
		}
		return "42", nil
	}}
	if _, err := w.reconcile(); err != nil {
		t.Fatal(err)
	}
	_, recorded := w.machine().GetAnnotations()[keys.ChangeID]
	same(t, "recorded", false, recorded)
}

// freezeCache makes the cache keep its current objects.
func (w *fixture) freezeCache() {
	w.reconciler.Member.Cache = fakeapi.New(w.t, w.machine(), w.Get(kinds.Cluster, "eu")).Client
}
