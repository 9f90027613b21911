// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestSummary(t *testing.T) {
	const pkg = `"Package":"github.com/windlass-dev/windlass/policy"`
	tests := map[string]struct {
		events    []string
		want      string
		wantError string
	}{
		"tests are counted, and a package reports its duration": {
			events: []string{
				`{"Action":"pass",` + pkg + `,"Test":"TestA"}`, `{"Action":"pass",` + pkg + `,"Test":"TestA/one"}`,
				`{"Action":"pass",` + pkg + `,"Elapsed":1.25}`,
			},
			want: "ok     policy                                   1.2s  2 tests\n1 packages with tests: 2 tests\n",
		},
		"the specs of a suite are counted": {
			events: []string{
				`{"Action":"output",` + pkg + `,"Test":"TestAPI","Output":"Ran 69 of 69 Specs in 6.8 seconds\n"}`,
				`{"Action":"output",` + pkg + `,"Test":"TestAPI",` +
					`"Output":"SUCCESS! -- 69 Passed | 0 Failed | 0 Pending | 0 Skipped\n"}`,
				`{"Action":"pass",` + pkg + `,"Test":"TestAPI"}`, `{"Action":"pass",` + pkg + `,"Elapsed":8}`,
			},
			want: "ok     policy                                   8.0s  1 tests, 69 specs\n1 packages with tests: 1 tests, 69 specs\n",
		},
		"a failure shows its output": {
			events: []string{
				`{"Action":"output",` + pkg + `,"Test":"TestA","Output":"got 1\n"}`,
				`{"Action":"fail",` + pkg + `,"Test":"TestA"}`, `{"Action":"fail",` + pkg + `,"Elapsed":1}`,
			},
			want: "FAILED policy                                   1.0s  1 tests, 1 failed\ngot 1\n" +
				"1 packages with tests: 1 tests, 1 failed\n",
		},
		"the message of a failed spec is repeated at the end": {
			events: []string{
				`{"Action":"output",` + pkg + `,"Output":"  [FAILED] in [It] - a.go:9\n"}`, `{"Action":"output",` + pkg + `,"Output":"a log\n"}`,
				`{"Action":"output",` + pkg + `,"Output":"  \u001b[1m[FAILED] Expected\n"}`, `{"Action":"output",` + pkg + `,"Output":"  true\n"}`,
				`{"Action":"output",` + pkg + `,"Output":"  In [It] at: a.go:9\n"}`, `{"Action":"fail",` + pkg + `,"Elapsed":1}`,
			},
			want: "FAILED policy                                   1.0s  0 tests\n" +
				"  [FAILED] in [It] - a.go:9\na log\n  \x1b[1m[FAILED] Expected\n  true\n  In [It] at: a.go:9\n" +
				"  [FAILED] Expected\n  true\n  In [It] at: a.go:9\n1 packages with tests: 0 tests\n",
		},
		"a skipped test is an error": {
			events: []string{
				`{"Action":"skip",` + pkg + `,"Test":"TestA"}`, `{"Action":"pass",` + pkg + `,"Elapsed":1}`,
			},
			want:      "ok     policy                                   1.0s  0 tests, 1 skipped\n1 packages with tests: 0 tests, 1 skipped\n",
			wantError: "tests were skipped",
		},
		"a test that is left to the sweeps is no error": {
			events: []string{
				`{"Action":"output",` + pkg + `,"Test":"TestA","Output":"    a_test.go:9: make test-sweeps runs this test\n"}`,
				`{"Action":"skip",` + pkg + `,"Test":"TestA"}`, `{"Action":"pass",` + pkg + `,"Elapsed":1}`,
			},
			want: "ok     policy                                   1.0s  0 tests, 1 left to test-sweeps\n1 packages with tests: 0 tests, 1 left to test-sweeps\n",
		},
		"a scenario that is left to make test-long is no error": {
			events: []string{
				`{"Action":"output",` + pkg + `,"Test":"TestA","Output":"    a_test.go:9: make test-long runs this test\n"}`,
				`{"Action":"skip",` + pkg + `,"Test":"TestA"}`, `{"Action":"pass",` + pkg + `,"Elapsed":1}`,
			},
			want: "ok     policy                                   1.0s  0 tests, 1 left to test-long\n1 packages with tests: 0 tests, 1 left to test-long\n",
		},
		"a spec that is left to make test-slow-suites is no error, unlike another that is skipped": {
			events: []string{
				`{"Action":"output",` + pkg + `,"Output":"a: make test-slow-suites runs this spec\n"}`,
				`{"Action":"output",` + pkg + `,"Output":"SUCCESS! -- 1 Passed | 0 Failed | 0 Pending | 2 Skipped\n"}`,
				`{"Action":"pass",` + pkg + `,"Elapsed":1}`,
			},
			want: "ok     policy                                   1.0s  0 tests, 1 skipped, 1 left to test-slow-suites\n" +
				"a: make test-slow-suites runs this spec\nSUCCESS! -- 1 Passed | 0 Failed | 0 Pending | 2 Skipped\n" +
				"1 packages with tests: 0 tests, 1 skipped, 1 left to test-slow-suites\n",
			wantError: "tests were skipped",
		},
		"slow packages, tests and specs are named, the slowest first": {
			events: []string{
				`{"Action":"pass",` + pkg + `,"Test":"TestFast","Elapsed":9}`, `{"Action":"pass",` + pkg + `,"Test":"TestSlow","Elapsed":12}`,
				`{"Action":"output",` + pkg + `,"Output":"spec took 30s: A hub starts\n"}`,
				`{"Action":"output",` + pkg + `,"Output":"Ran 1 of 1 Specs in 30 seconds\n"}`,
				`{"Action":"pass",` + pkg + `,"Test":"TestSuite","Elapsed":30}`, `{"Action":"pass",` + pkg + `,"Elapsed":51}`,
			},
			want: "ok     policy                                  51.0s  3 tests, 1 specs\nslowest packages:\n    51s  policy\n" +
				"slowest tests and specs:\n    30s  policy: A hub starts\n    12s  policy: TestSlow\n1 packages with tests: 3 tests, 1 specs\n",
		},
		"a pending spec is an error": {
			events: []string{
				`{"Action":"output",` + pkg + `,"Output":"SUCCESS! -- 1 Passed | 0 Failed | 2 Pending | 1 Skipped\n"}`,
				`{"Action":"pass",` + pkg + `,"Elapsed":1}`,
			},
			want: "ok     policy                                   1.0s  0 tests, 3 skipped\n" +
				"SUCCESS! -- 1 Passed | 0 Failed | 2 Pending | 1 Skipped\n1 packages with tests: 0 tests, 3 skipped\n",
			wantError: "tests were skipped",
		},
		"compiler output is shown": {
			events: []string{`{"ImportPath":"x","Action":"build-output","Output":"x.go:1: oops\n"}`},
			want:   "x.go:1: oops\n0 packages with tests: 0 tests\n",
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			s := newSummary(&out)
			if err := s.read(strings.NewReader(strings.Join(tc.events, "\n"))); err != nil {
				t.Fatal(err)
			}
			failure := ""
			if err := s.totals(); err != nil {
				failure = err.Error()
			}
			if diff := cmp.Diff(tc.want, out.String()); diff != "" {
				t.Errorf("output (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(tc.wantError, failure); diff != "" {
				t.Errorf("error (-want +got):\n%s", diff)
			}
		})
	}
}

func TestProgressNamesThePackagesThatAreRunning(t *testing.T) {
	var out strings.Builder
	s := newSummary(&out)
	s.add(event{Action: "pass", Package: "policy", Test: "TestA"})
	s.add(event{Action: "pass", Package: "policy"})
	out.Reset()
	s.printProgress(30 * time.Second)
	s.add(event{Action: "pass", Package: modulePrefix + "engine", Test: "TestB"})
	s.printProgress(time.Minute)
	want := "...    after 30s: 1 test finished; running the compiler\n...    after 1m0s: 2 tests finished; running engine\n"
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Errorf("output (-want +got):\n%s", diff)
	}
}
