// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package gates_test holds each gate of policy.Gates and cluster.Gates to one contract, with the real controllers and commands.
//
// A scenario closes its gate for one of four clusters, and must show that:
//
//   - no machine starts, and explain names the gate with the reason that the hub reports;
//   - plan has the times of that cluster and of the next wave, unless the scenario names an assumption of forecasts;
//   - after a reason that defers the cluster, the next wave starts;
//   - the wait ends by itself without a required action, or else requires one within 36 hours;
//   - upgrade-now starts the cluster only if the row of the gate says so;
//   - the cluster is upgraded once the gate opens.
//
// The scenarios in rules_test.go are for the other rules that test/mutants disables. The judge of the guarantees watches both kinds.
package gates_test

import (
	"cmp"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	debug.SetGCPercent(400)
	os.Exit(m.Run())
}

// scenario closes one gate for the cluster held. See newFleet for the other clusters.
type scenario struct {
	// inPlace selects that upgrade method. Otherwise Cluster API replaces the machines.
	inPlace bool
	// remote are the clusters that have a management cluster of their own.
	remote []string
	// edit changes each cluster before it is created.
	edit func(*virtual.Cluster)
	// close creates the policy k8s and the cause of the wait.
	close func(*fleet)
	// reason is that of the wait. message is a part of its message, if several gates have that reason.
	reason, message string
	// open removes the cause. It is nil if the wait ends by itself.
	open func(*fleet)
	// want is the version that the clusters get. Default: patch.
	want string
	// planAssumes is the assumption in docs/reference/cli.md for which plan has another time for held than the hub.
	planAssumes string
}

// These are the values of planAssumes.
const (
	checksPass       = "checks pass immediately"
	reactsAtOnce     = "controllers react immediately"
	staysBlocked     = "no cluster becomes blocked or unblocked"
	noOtherPolicies  = "unrelated policies take no cluster"
	catalogIsRead    = "each catalog is read in time"
	approvesAtOnce   = "approvals are given immediately"
	restartsWithPlan = "a rollout without its ClusterUpgrades is planned again"
)

// row is a gate of either table.
type row struct {
	name, bypassedBy string
	reasons          []string
	// ofCluster means that the upgrade evaluates it, so that explain shows only its result.
	ofCluster bool
}

func rows() (all []row) {
	for _, g := range policy.Gates() {
		if len(g.Reasons) > 0 { // The one without any reports the gates of the cluster.
			all = append(all, row{name: g.Name, bypassedBy: string(g.BypassedBy), reasons: g.Reasons})
		}
	}
	for _, g := range cluster.Gates() {
		all = append(all, row{name: g.Name, bypassedBy: string(g.BypassedBy), reasons: g.Reasons, ofCluster: true})
	}
	return all
}

func scenarios() map[string]scenario {
	all := rolloutScenarios()
	maps.Copy(all, otherPolicyScenarios())
	maps.Copy(all, clusterScenarios())
	return all
}

// This test needs no virtual fleet, so make test runs it.
func TestEachGateHasAScenario(t *testing.T) {
	all := scenarios()
	for _, r := range rows() {
		if s, found := all[r.name]; !found || !slices.Contains(r.reasons, s.reason) {
			t.Errorf("the gate %q needs a scenario with one of the reasons %q", r.name, r.reasons)
		}
		delete(all, r.name)
	}
	for name := range all {
		t.Errorf("the scenario %q has no gate", name)
	}
}

func TestEachGateKeepsTheContract(t *testing.T) {
	virtual.RaiseBudget(t, 45_000) // It has a case for each gate.
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	all := scenarios()
	for _, r := range rows() {
		if s, found := all[r.name]; found {
			t.Run(r.name, func(t *testing.T) {
				t.Parallel()
				contract{newFleet(t, s), r, s}.check()
			})
		}
	}
}

// contract is what each gate must do, whatever it is about.
type contract struct {
	*fleet
	row
	scenario
}

const (
	// actionBound is how long a wait without an end may last before it requires action.
	actionBound = 36 * time.Hour
	// planTolerance covers the polls of the controllers. A machine and a deferral each take twice as long.
	planTolerance = 5 * time.Minute
)

func (c contract) check() {
	c.close(c.fleet)
	c.Run(time.Minute)
	plans := map[string]map[string]time.Time{"before the turn of held": c.plannedEnds()}
	c.await("the gate to close", func() bool { return c.isClosed() || c.isUpgraded("held") })
	if c.isUpgraded("held") {
		c.fatalf("held is upgraded, and the gate has never held it back")
	}
	plans["at the closed gate"] = c.plannedEnds()

	c.checkHubAgreesWithExplain()
	c.checkBypass()
	if c.open == nil {
		c.checkWaitEndsByItself()
	} else {
		c.checkWaitRequiresAction()
	}
	c.checkDeferral()
	for when, plan := range plans {
		c.checkPlan(when, plan)
	}
	if c.open != nil {
		c.open(c.fleet)
	}
	c.await("the upgrade of held and later", c.areUpgraded)
}

func (c contract) areUpgraded() bool { return c.isUpgraded("held") && c.isUpgraded("later") }

// isClosed reports whether explain shows that this gate, and nothing else, keeps held from starting.
func (c contract) isClosed() bool {
	if c.ofCluster && !c.isReportedByUpgrade() {
		return false
	}
	unmet := c.unmetConditions()
	// Several conditions can have the same wait, such as a gate and the status of the upgrade that it defers.
	if slices.ContainsFunc(unmet, func(u condition) bool { return !strings.Contains(u.why, c.reason) }) {
		return false
	}
	if c.ofCluster {
		text := strings.Join(strings.Fields(c.explanation()), " ")
		return strings.Contains(text, c.reason) && strings.Contains(text, c.message)
	}
	return slices.ContainsFunc(unmet, func(u condition) bool { return u.name == c.name })
}

// isReportedByUpgrade tells the gates of a cluster apart, which explain does not name.
func (c contract) isReportedByUpgrade() bool {
	status := c.upgrade("held").Status
	isSettled := status.Phase == fleetv1.UpgradeDeferred || !policy.ReasonIs(c.reason, policy.ReleasesSlot)
	return isSettled && status.Reason == c.reason && strings.Contains(status.Message, c.message)
}

func (c contract) checkHubAgreesWithExplain() {
	ro, cu := c.rollout("k8s"), c.upgrade("held")
	reported := []string{cu.Status.Reason}
	for _, w := range []*fleetv1.Waiting{ro.Status.Waiting, cu.Spec.Hold} {
		reported = append(reported, cmp.Or(w, &fleetv1.Waiting{}).Reason)
	}
	if !slices.Contains(reported, c.reason) {
		c.errorf("explain shows %s, but the hub reports %q", c.reason, reported)
	}
}

// checkBypass requires that the declared bypass starts held. Without one, no bypass may.
func (c contract) checkBypass() {
	other := c.fork()
	before := other.machines("held")
	// A refusal is one way to start nothing.
	other.try(cmp.Or(c.bypassedBy, "upgrade-now --bypass=calendar,freeze,deferral,checks,health,obstacles") + " k8s held --reason=test")
	other.Run(2 * time.Minute)
	if starts := !maps.Equal(before, other.machines("held")); starts != (c.bypassedBy != "") {
		other.errorf("the gate is bypassed by %q, but whether upgrade-now starts a machine is %t", c.bypassedBy, starts)
	}
}

func (c contract) checkWaitEndsByItself() {
	if required := c.requiredActions(); len(required) > 0 {
		c.errorf("the wait ends by itself, but status requires action: %+v", required)
	}
	c.await("the wait to end by itself", c.areUpgraded)
}

func (c contract) checkWaitRequiresAction() {
	c.heldMachines = c.machines("held")
	bound := c.Clock.Now().Add(actionBound)
	c.Run(time.Hour) // The other clusters finish, unless they wait too.
	for len(c.requiredActions()) == 0 {
		if c.Clock.Now().After(bound) {
			c.fatalf("the wait has no end, and requires no action after %s", actionBound)
		}
		c.Run(time.Hour)
	}
	c.checkUnchanged()
}

// checkDeferral requires that the next wave does not wait for a deferred cluster.
func (c contract) checkDeferral() {
	if !policy.ReasonIs(c.reason, policy.ReleasesSlot) {
		return
	}
	if held, later := c.upgradedAt["held"], c.upgradedAt["later"]; later.IsZero() || c.open == nil && held.Before(later) {
		c.errorf("%s defers held, but the next wave has waited for it", c.reason)
	}
}

// checkPlan compares a forecast with what the hub has done without a user. The zero time means never.
func (c contract) checkPlan(when string, plan map[string]time.Time) {
	defers := policy.ReasonIs(c.reason, policy.ReleasesSlot)
	for _, name := range []string{"held", "later"} {
		got, want := plan[name], c.upgradedAt[name]
		switch {
		case c.planAssumes == "", defers && name == "later": // The next wave waits for no deferred cluster, whatever plan assumes about that.
			if got.Sub(want).Abs() > planTolerance {
				c.errorf("%s, plan has the end of %s at %s, and the nodes show %s", when, name, got, want)
			}
		case !defers && got.IsZero():
			c.errorf("%s, plan has no time for %s, although it assumes that %s", when, name, c.planAssumes)
		}
	}
}
