// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	_ "pgregory.net/rapid" // Its flags set the number of cases and the seed, as for the properties of other packages.

	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

var (
	storeFailures = flag.Bool("store", false, "write each random case that fails to testdata")
	replayUnfixed = flag.Bool("unfixed", false, "replay the stored cases that still fail, instead of the others")
	fixedChoices  = flag.String("with", "", "choices that each random case makes, such as 'in place: false; Git: true'")
)

// properties are by the name of the directory in testdata that has their found cases.
var properties = map[string]func(*testCase){
	"rollouts":  func(t *testCase) { checkRollouts(newRandomFleet(t)) },
	"drafts":    func(t *testCase) { checkRollouts(drawFleet(t, (*randomFleet).drawSettings)) },
	"trials":    checkTrials,
	"healthy":   checkHealthyFleet,
	"views":     checkViewedFleet,
	"readers":   checkReaders,
	"expedite":  checkExpeditedFleet,
	"forecasts": checkForecasts,
}

// coreCases run for each commit. Each was picked among the short cases, for adding the most covered blocks of the deciding packages.
var coreCases = []string{
	"a-corrected-patch-policy-has-nothing-to-install",
	"a-retry-waits-for-the-slot-of-a-suspended-rollout",
	"a-restored-hub-finds-a-later-patch-from-the-channel",
	"minor-upgrades-wait-for-a-patch-that-was-reverted-halfway",
	"held-pools-belong-to-an-unfinished-minor-upgrade",
	"a-crash-loses-the-first-refresh-before-the-expiry",
	"a-corrected-image-is-published-again",
	"two-policies-install-different-images-of-one-version",
	"a-cluster-waits-for-a-staging-policy-without-clusters",
	"a-new-image-is-committed-for-a-hosted-cluster-without-pools",
	"a-restored-hub-finishes-a-commit-that-one-pool-lacks",
	"a-check-passes-again-in-the-next-rollout",
	"paused-pool-of-a-deleted-upgrade",
	"a-late-cluster-catches-up-by-default",
	"a-paused-machine-stops-a-partly-upgraded-canary",
	"an-outage-suspends-the-soaks-of-two-rollouts",
}

// TestCasesThatASearchHasFound replays the cases in testdata, each of which once failed.
func TestCasesThatASearchHasFound(t *testing.T) {
	t.Parallel()
	virtual.RaiseBudget(t, 65_000)
	extension := ".case"
	if *replayUnfixed {
		extension = ".unfixed"
	}
	files, _ := filepath.Glob("testdata/*/*" + extension)
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), extension)
		if !sample.Runs(t, slices.Contains(coreCases, name)) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			c := &testCase{T: t, choices: parseChoices(string(text))}
			c.run(filepath.Base(filepath.Dir(file)))
			if len(c.stored) > 0 {
				t.Errorf("%s no longer describes this case, which has not drawn:\n%s", file, strings.Join(c.stored, "\n"))
			}
		})
	}
}

func TestEachCoreCaseIsStored(t *testing.T) {
	for _, name := range coreCases {
		if files, _ := filepath.Glob("testdata/*/" + name + ".case"); len(files) != 1 {
			t.Errorf("testdata has %d cases with the name %s, want 1", len(files), name)
		}
	}
}

// checkProperty tries new cases: -rapid.checks divided by the relative cost of one. Each is a subtest, so a failure does not end the
// search.
func checkProperty(t *testing.T, property string, cost uint64) {
	sample.Long(t)
	cases := (rapidFlag(t, "checks") + cost - 1) / cost
	first := rapidFlag(t, "seed")
	if first == 0 {
		first = rand.Uint64N(1e12)
	}
	for seed := first; seed < first+cases; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			tryCase(t, property, seed)
		})
	}
}

func rapidFlag(t *testing.T, name string) uint64 {
	n, err := strconv.ParseUint(flag.Lookup("rapid."+name).Value.String(), 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// tryCase runs a new case. If that fails, it prints or writes the file that replays it.
func tryCase(t *testing.T, property string, seed uint64) {
	c := &testCase{T: t, choices: parseChoices(strings.ReplaceAll(*fixedChoices, ";", "\n"))}
	c.random = rand.New(rand.NewPCG(seed, seed))
	c.orderRandom = rand.New(rand.NewPCG(seed, 0))
	t.Cleanup(func() {
		if !t.Failed() {
			return
		}
		file := filepath.Join("testdata", property, fmt.Sprint(seed, ".case"))
		if !*storeFailures {
			t.Logf("to keep this case, run it with -store, or save this as %s:\n%s", file, c.file())
			return
		}
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(c.file()), 0o644)); err != nil {
			t.Error(err)
		}
	})
	c.run(property)
}

// testCase is one case of a property.
type testCase struct {
	*testing.T
	choices

	// orderRandom is apart from the other draws, so that a seed has the same fleet in each order. It is nil in a replay.
	orderRandom *rand.Rand
}

// newEnv returns the environment of the case.
func (c *testCase) newEnv() *virtual.Env {
	e := virtual.New(c, fakeapi.Start)
	c.drawOrder(e)
	return e
}

// drawOrder chooses the order of reconciles, which a real hub does not guarantee.
func (c *testCase) drawOrder(e *virtual.Env) {
	draw := func(label string, names ...string) string {
		chosen, err := c.chooseWith(c.orderRandom, label, names)
		if err != nil {
			c.Fatal(err)
		}
		return names[chosen]
	}
	if last := draw("reconciled last", "none", "inventory", "RolloutPolicy", "Rollout", "ClusterUpgrade", "CheckRun", "orphans"); last != "none" {
		e.Last = last
	}
	e.ModelsFirst = draw("reacts first", "hub", "models") == "models"
	e.EagerPolicies = draw("policies poll", "at each change", "each minute") == "at each change"
}

func (c *testCase) run(property string) {
	defer func() {
		if problem := recover(); problem != nil {
			c.Fatalf("panic: %v\n%s", problem, debug.Stack())
		}
	}()
	properties[property](c)
}
