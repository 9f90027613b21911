// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"testing"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// protection returns whether a machine has Cluster API's skip-remediation, and whether we have set it.
func (w *fixture) protection(name string) [2]bool {
	a := w.get(name).GetAnnotations()
	_, skipped := a[capi.SkipRemediationAnnotation]
	_, ours := a[protocol.SkipRemediationKey]
	return [2]bool{skipped, ours}
}

var (
	unprotected   = [2]bool{false, false}
	protected     = [2]bool{true, true}
	aPersonsOwn   = [2]bool{true, false}
	takenOffAgain = [2]bool{false, true}
)

func TestRemediationIsSkippedUntilTheMachineIsVerified(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	w.settle("a")
	same(t, "marked", protected, w.protection("a-0"))
	same(t, "not marked", unprotected, w.protection("a-1"))
	w.startRefresh("a-0")
	w.settle("a")
	same(t, "in flight", protected, w.protection("a-0"))
	w.finishRefresh("a-0")
	w.settle("a")
	same(t, "before the node shows it", protected, w.protection("a-0"))
	w.setKubeletVersion("a-0", newVersion)
	w.settle("a")
	same(t, "proven", unprotected, w.protection("a-0"))
}

func TestAQuarantinedMachineStaysProtectedUntilItIsWithdrawn(t *testing.T) {
	w := newFixture(t, 1, 1)
	w.grant("a")
	w.settle("a")
	w.quarantine("a-0")
	w.settle("a")
	same(t, "quarantined", protected, w.protection("a-0"))
	w.annotate("a", nil, keys.To)
	w.settle("a")
	same(t, "withdrawn", unprotected, w.protection("a-0"))
}

// No MachineHealthCheck updates the condition of a machine with skip-remediation.
func TestStaleHealthCheckDoesNotBlockVerification(t *testing.T) {
	w := newFixture(t, 1, 1)
	w.grant("a")
	w.settle("a")
	w.condition("a-0", "HealthCheckSucceeded", "False") // an old result
	w.startRefresh("a-0")
	w.completeUpgrade("a-0")
	w.settle("a")
	same(t, "machine", finished, w.marks("a-0"))
	same(t, "proven", unprotected, w.protection("a-0"))
	same(t, "owner, until the check has looked again", "{to,status=in-progress,planned}", w.marks("a"))
}

func TestUserChangesToSkipRemediationAreKept(t *testing.T) {
	set := map[string]string{capi.SkipRemediationAnnotation: ""}
	for name, end := range map[string]func(w *fixture){
		"proven":    func(w *fixture) { w.startRefresh("a-0"); w.completeUpgrade("a-0") },
		"withdrawn": func(w *fixture) { w.annotate("a", nil, keys.To) },
	} {
		t.Run("before the mark, "+name, func(t *testing.T) {
			w := newFixture(t, 1, 2)
			w.annotate("a-0", set)
			w.grant("a")
			w.settle("a")
			same(t, "marked", aPersonsOwn, w.protection("a-0"))
			end(w)
			w.settle("a")
			same(t, "in the end", aPersonsOwn, w.protection("a-0"))
		})
		t.Run("with a value, after the mark, "+name, func(t *testing.T) {
			w := newFixture(t, 1, 2)
			w.grant("a")
			w.settle("a")
			w.annotate("a-0", map[string]string{capi.SkipRemediationAnnotation: "hands off"})
			end(w)
			w.settle("a")
			same(t, "in the end", aPersonsOwn, w.protection("a-0"))
		})
		t.Run("taken off after the mark, "+name, func(t *testing.T) {
			w := newFixture(t, 1, 2)
			w.grant("a")
			w.settle("a")
			w.annotate("a-0", nil, capi.SkipRemediationAnnotation)
			w.settle("a")
			same(t, "not set again", takenOffAgain, w.protection("a-0"))
			end(w)
			w.settle("a")
			same(t, "in the end", unprotected, w.protection("a-0"))
		})
	}
}

func TestSkipRemediationWithoutAPlanIsRemoved(t *testing.T) {
	for name, prepare := range map[string]func(w *fixture){
		"while an upgrade is requested": func(w *fixture) { w.grant("a"); w.healthy("a-1", false) },
		"while none is":                 func(*fixture) {},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 1, 2)
			w.annotate("a-1", map[string]string{
				capi.SkipRemediationAnnotation: "", protocol.SkipRemediationKey: protocol.SkipRemediationSet,
			})
			prepare(w)
			w.settle("a")
			same(t, "left over", unprotected, w.protection("a-1"))
		})
	}
}

func TestProviderAnnotationsAreRemovedBeforeTheFirstMachineStarts(t *testing.T) {
	for _, name := range []string{"cp", "a"} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 3, 2)
			armed := map[string]string{providerKeys.To: other, providerKeys.Status: "in-progress", providerKeys.Release: "revision=1"}
			w.annotate(name, armed)
			w.grant(name)
			w.AtWrite = func() error { // the node group's annotations at each write
				a := w.get(name).GetAnnotations()
				if len(w.Writes) > 0 && (a[providerKeys.To] != "" || a[providerKeys.Status] != "" || a[providerKeys.Release] != "") {
					t.Errorf("written while the owner has %v", a)
				}
				return nil
			}
			w.settle(name)
			same(t, "marked", []string{name + "-0"}, w.marked())
			same(t, "provider's marks", "{planned}", describe(providerKeys, w.get(name).GetAnnotations()))

			w.annotate(name, armed)
			w.Writes = nil
			w.settle(name)
			same(t, "provider's marks, set again", "{planned}", describe(providerKeys, w.get(name).GetAnnotations()))
		})
	}
}

func TestProviderAnnotationsAreKeptWithoutARequest(t *testing.T) {
	w := newFixture(t, 3, 2)
	w.annotate("a", map[string]string{providerKeys.To: other, providerKeys.Status: "in-progress", providerKeys.Release: "revision=1"})
	w.settle("a")
	same(t, "writes", 0, len(w.Writes))
}

func TestAForeignUpgradeIsWaitedForAndCounts(t *testing.T) {
	w := newFixture(t, 3, 3)
	w.annotate("a-1", map[string]string{providerKeys.To: other, providerKeys.ChangeID: "7", providerKeys.Status: "in-progress"})
	w.grant("a")
	w.annotate("a", map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxConcurrentMachines":2}`})
	w.settle("a")
	same(t, "marked beside it", []string{"a-0"}, w.marked())
	same(t, "reason shown", orchestrate.ForeignUpgrade, w.waits("a"))
	w.startRefresh("a-0")
	w.completeUpgrade("a-0")
	w.settle("a")
	w.startRefresh("a-2")
	w.completeUpgrade("a-2")
	w.settle("a")
	same(t, "all others are proven", orchestrate.ForeignUpgrade, w.waits("a"))
	w.annotate("a-1", map[string]string{providerKeys.Release: other, providerKeys.Status: "done"}, providerKeys.To, providerKeys.ChangeID)
	w.settle("a")
	same(t, "marked once it has ended", []string{"a-1"}, w.marked())
	same(t, "reason shown in the end", orchestrate.Reason(""), w.waits("a"))
}
