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
	"strconv"
	"strings"
	"testing"

	_ "pgregory.net/rapid" // Its flags set the number of cases and the seed, as for the properties of other packages.
)

var (
	storeFailures = flag.Bool("store", false, "write each random case that fails to testdata")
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

// TestCasesThatASearchHasFound replays the cases in testdata, each of which once failed.
func TestCasesThatASearchHasFound(t *testing.T) {
	t.Parallel()
	files, _ := filepath.Glob("testdata/*/*.case")
	if len(files) == 0 {
		t.Fatal("testdata has no cases")
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".case"), func(t *testing.T) {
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

// checkProperty tries new cases: -rapid.checks divided by the relative cost of one. Each is a subtest, so a failure does not end the
// search. make test-long runs a quarter of them, and make test-sweeps the rest with another seed.
func checkProperty(t *testing.T, property string, cost uint64) {
	cases := (rapidFlag(t, "checks") + cost - 1) / cost
	quarter := (cases + 3) / 4
	if share := os.Getenv("WINDLASS_SAMPLE"); share == "rest" {
		cases -= quarter
	} else if share != "" {
		cases = quarter
	}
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
}

func (c *testCase) run(property string) {
	defer func() {
		if problem := recover(); problem != nil {
			c.Fatalf("panic: %v\n%s", problem, debug.Stack())
		}
	}()
	properties[property](c)
}
