// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/sample"
)

// A few scenarios that run for weeks can take as long as all others together. Each test therefore has a budget. It counts reconciles,
// since their number, unlike a duration, is the same on each machine.

// defaultBudget is how often the hub and the engines may reconcile in all environments of a test and its subtests.
const defaultBudget = 5000

// budgetedTest is a testing.T. Benchmarks and Ginkgo specs have no budget.
type budgetedTest interface {
	testing.TB
	Deadline() (time.Time, bool)
}

// account has the reconciles of one top-level test. It is safe for concurrent use.
type account struct {
	mu     sync.Mutex
	budget int64
	// reported means that one subtest has already failed for the budget.
	reported bool
	// counts are by the name of the subtest, so that go test -count replaces those of its previous run.
	counts map[string]*count
}

type count struct {
	atomic.Int64

	ended bool
}

// accounts has an *account for the name of each top-level test.
var accounts sync.Map

func accountOf(t testing.TB) *account {
	a, _ := accounts.LoadOrStore(sample.TopLevel(t), &account{budget: defaultBudget, counts: map[string]*count{}})
	return a.(*account)
}

// RaiseBudget allows more reconciles to a test that must run for each commit, such as the only one of a gate.
func RaiseBudget(t testing.TB, reconciles int64) {
	a := accountOf(t)
	a.mu.Lock()
	defer a.mu.Unlock()
	a.budget = reconciles
}

// countReconciles returns the function that counts one reconcile of a test. The test fails at its end if its budget is exceeded by then.
func countReconciles(t T) func() {
	test, is := t.(budgetedTest)
	if !is {
		return func() {}
	}
	a := accountOf(test)
	a.mu.Lock()
	defer a.mu.Unlock()
	own := a.counts[test.Name()]
	if own == nil || own.ended {
		own = &count{}
		a.counts[test.Name()] = own
		test.Cleanup(func() { a.check(test, own) })
	}
	return func() { own.Add(1) }
}

func (a *account) check(t testing.TB, own *count) {
	a.mu.Lock()
	defer a.mu.Unlock()
	own.ended = true
	var total int64
	for _, c := range a.counts {
		total += c.Load()
	}
	if total > a.budget && !a.reported && !sample.IsLong(t) {
		a.reported = true
		t.Errorf("%s has made %d reconciles so far, and its budget is %d; run it for fewer days, sample its variants, or start it with sample.Long(t)",
			sample.TopLevel(t), total, a.budget)
	}
}
