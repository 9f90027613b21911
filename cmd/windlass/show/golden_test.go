// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/virtual"
)

// stage runs the real controllers, so that each message in a golden file is one that the hub writes.
type stage struct {
	*virtual.Env

	t *testing.T
}

const (
	inPlace  = "{channel: 1.33-classic/stable, version: v1.33.9}"
	replaced = "{clusterAPI: {}, version: v1.33.9}"
)

func newStage(t *testing.T) stage {
	t.Helper()
	s := stage{virtual.New(t, time.Date(2026, 7, 1, 0, 0, 0, 0, time.UTC)), t}
	s.RefreshTime, s.Releases[newRelease] = 5*time.Minute, newKubelet
	s.StartHub()
	return s
}

// region adds a management cluster with four clusters, and a policy for them. Its rest wave and its spec get more YAML.
func (s stage) region(name, target, rest, more string, failing ...string) stage {
	s.AddManagementCluster("mgmt-"+name, virtual.ManagementCluster{})
	kind := virtual.Canonical
	if target == replaced {
		kind = virtual.Kubeadm
	}
	for i := range 4 {
		s.AddCluster("mgmt-"+name, virtual.Cluster{Name: fmt.Sprint(name, "-", i+1), Kind: kind, ControlPlane: 3, Pools: []int{2}})
	}
	for _, node := range failing {
		s.EditNode(node, func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })
	}
	return s.policy("k8s-"+name, name, target, rest, more)
}

func (s stage) policy(name, region, target, rest, more string) stage {
	p := &fleetv1.RolloutPolicy{Name: name}
	spec := fmt.Sprintf(`{target: %s, clusters: {names: [%[2]s-1, %[2]s-2, %[2]s-3, %[2]s-4]}, canaries: {names: [%[2]s-1]}, change: {requestedBy: team},
  waves: [{name: early, percent: 30}, {name: rest, rest: true, maxConcurrency: 2, %s}], %s}`, target, "mgmt-"+region+"/shop/"+region, rest, more)
	if err := yaml.UnmarshalStrict([]byte(spec), &p.Spec); err != nil {
		s.t.Fatal(err)
	}
	if len(p.Spec.Calendars) == 0 {
		p.Spec.AnyTime = new(true)
	}
	s.Create(lenient.Policy(p))
	return s
}

// after lets some minutes pass, and returns the report of a policy or of all.
func (s stage) after(minutes int, policy string) show.Report {
	s.Run(time.Duration(minutes) * time.Minute)
	state, err := hubstate.Read(s.t.Context(), s.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		s.t.Fatal(err)
	}
	if state.Leader, err = hubstate.ReadLeader(s.t.Context(), s.Operator(), "windlass-system"); err != nil {
		s.t.Fatal(err)
	}
	r, err := show.ReportOf(state, policy, s.Clock.Now())
	if err != nil {
		s.t.Fatal(err)
	}
	return r
}

func (s stage) eu(failing ...string) stage { return s.region("eu", inPlace, "", "", failing...) }

func (s stage) silence(after int) stage {
	s.after(after, "")
	s.SetUnreachable("mgmt-eu", virtual.ProbeError("mgmt-eu"))
	return s
}

func (s stage) manyPolicies() show.Report {
	s.eu().after(120, "")
	for month := range 11 {
		s.policy(fmt.Sprintf("k8s-2026-%02d", month+1), "eu", inPlace, "", "")
	}
	return s.after(10, "")
}

var plays = map[string]func(stage) show.Report{
	"nothing-there":    func(s stage) show.Report { return s.after(0, "") },
	"happy-end":        func(s stage) show.Report { return s.eu().after(120, "k8s-eu") },
	"mid-way":          func(s stage) show.Report { return s.eu().after(42, "k8s-eu") },
	"replacing":        func(s stage) show.Report { return s.region("eu", replaced, "", "").after(22, "k8s-eu") },
	"canary-halted":    func(s stage) show.Report { return s.eu("eu-1-cp-2").after(60, "k8s-eu") },
	"budget-exceeded":  func(s stage) show.Report { return s.eu("eu-2-cp-2").after(90, "k8s-eu") },
	"silent-member":    func(s stage) show.Report { return s.eu().silence(42).after(40, "k8s-eu") },
	"twelve-ended":     stage.manyPolicies,
	"twelve-ended-all": stage.manyPolicies,
	"overview": func(s stage) show.Report {
		s.eu().AddCluster("mgmt-eu", virtual.Cluster{Name: "lab", ControlPlane: 1})
		return s.after(42, "")
	},
	"window-closed": func(s stage) show.Report {
		s.Create(&fleetv1.MaintenanceCalendar{Name: "nights", Spec: fleetv1.MaintenanceCalendarSpec{
			Windows: []fleetv1.CalendarWindow{{Schedule: new(fleetv1.Schedule("0 0 * * 3")), Duration: &metav1.Duration{Duration: 45 * time.Minute}}},
		}})
		return s.region("eu", inPlace, "", "calendars: [nights], upgrade: {machine: {expected: 5m}}").after(90, "")
	},
	"docs": func(s stage) show.Report { // docs/status.md shows it
		return s.eu("eu-1-cp-2").region("us", inPlace, "", "").after(42, "")
	},
	"failures": func(s stage) show.Report {
		s.region("eu", inPlace, "maxFailures: 2", "", "eu-3-cp-1").region("us", inPlace, "maxFailures: 2", "", "us-3-cp-1")
		s.region("ap", inPlace, "", "", "ap-4-md-2").policy("k8s-1-35", "ap", "{channel: 1.35-classic/stable}", "", "")
		s.EditNode("us-4-md-1", func(n *virtual.Node) { n.NotReady = true })
		return s.after(120, "")
	},
	"bad-night": func(s stage) show.Report {
		s.eu().region("us", inPlace, "", "", "us-1-cp-2").region("ap", inPlace, "approval: {count: 1}", "")
		s.region("sa", inPlace, "maxFailures: 1", "", "sa-4-md-1").policy("k8s-1-34", "sa", inPlace, "", "calendars: [missing]")
		return s.silence(42).after(120, "")
	},
}

func TestTextMatchesGoldenFiles(t *testing.T) {
	virtual.RaiseBudget(t, 27_000) // It is the only test of most output.
	for name, play := range plays {
		t.Run(name, func(t *testing.T) {
			var page bytes.Buffer
			if err := play(newStage(t)).Text(&page, strings.HasSuffix(name, "-all")); err != nil {
				t.Fatal(err)
			}
			golden.Equal(t, "testdata/"+name+".txt", page.String())
		})
	}
}

func TestTheJSONFormIsStable(t *testing.T) {
	for _, name := range []string{"silent-member", "nothing-there"} {
		t.Run(name, func(t *testing.T) {
			got, err := json.MarshalIndent(plays[name](newStage(t)), "", "  ")
			if err != nil {
				t.Fatal(err)
			}
			golden.Equal(t, "testdata/"+name+".json", string(got)+"\n")
		})
	}
}

func TestChangesListTheDifferencesBetweenReports(t *testing.T) {
	text := func(before, after show.Report) (list []string) {
		for _, c := range show.Changes(before, after) {
			list = append(list, c.String())
		}
		return append(list, "--")
	}
	s := newStage(t).eu()
	first, second := s.after(1, ""), s.after(41, "")
	silent := s.silence(0).after(10, "")
	s.StopHub()
	if same := text(second, second); len(same) > 1 {
		t.Errorf("nothing moved, and yet: %q", same)
	}
	told := slices.Concat(text(show.Report{}, first), text(first, second), text(second, silent), text(silent, s.after(1, "")), []string{""})
	golden.Equal(t, "testdata/changes.txt", strings.Join(told, "\n"))
}
