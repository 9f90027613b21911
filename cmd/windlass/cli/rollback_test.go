// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	repairsPatches = "recovery: Automatic, rollback: Patches"
	canaryThenRest = "clusters: {all: true}, canaries: {names: [mgmt/shop/eu-1], soakDuration: 4h}, waves: [{name: rest, rest: true}], anyTime: true"
	variableTarget = `target: {follow: {catalog: images}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}}`
	templateTarget = `target: {follow: {catalog: images}, clusterAPI: {images: [{value: "${values.image}"}]}}`
)

// sessionForPatches has eu-1 and eu-2, with v1.33.4 and the image node-a. It also returns the target of a policy for them.
func sessionForPatches(t *testing.T, withClass bool, workers int) (*session, string) {
	t.Helper()
	clusters, target := []virtual.Cluster{onVSphere("eu-1"), onVSphere("eu-2")}, templateTarget
	clusters[0].Pools = []int{workers}
	if withClass {
		target = variableTarget
		for i := range clusters {
			clusters[i].Infrastructure = nil
			clusters[i].ImageVariable = "amiID"
		}
	}
	s := sessionWithClusters(t, clusters...)
	s.env.RegisterTemplates(mgmt, vSphere)
	s.env.RegisterVariables(mgmt, "amiID")
	s.env.RegisterRollbackPatches(mgmt, true)
	return s, target
}

// patchSession adds the policy prod, whose catalog has just got v1.33.9 with node-b.
func patchSession(t *testing.T, withClass bool, nodeB virtual.Image, spec ...string) *session {
	t.Helper()
	s, target := sessionForPatches(t, withClass, 1)
	s.env.AddImage(mgmt, "node-b", nodeB)
	s.addPolicy("prod", append(spec, target, canaryThenRest)...)
	s.env.Run(time.Hour)
	s.quietly("catalog add images v1.33.9 --value image=node-b")
	return s
}

// quietly runs a command outside the transcript.
func (s *session) quietly(line string) string {
	return (&session{t: s.t, env: s.env, dir: s.dir}).windlass(line)
}

func (s *session) show(title string, lines ...string) {
	fmt.Fprintf(&s.transcript, "# %s\n", title)
	for _, line := range lines {
		s.windlass(line)
	}
}

// paste runs the printed command that starts with a verb.
func (s *session) paste(out, verb string) string {
	s.t.Helper()
	command := regexp.MustCompile(`(?m)windlass (` + verb + ` .*--reason=)"…"$`).FindStringSubmatch(strings.ReplaceAll(out, "\\\n", ""))
	if command == nil {
		s.t.Fatalf("no command %s in:\n%s", verb, out)
	}
	return s.windlass(strings.Join(strings.Fields(command[1]), " ") + "INC4711")
}

// repair waits for the first Rollout with spec.rollback to have a phase.
func (s *session) repair(phase fleetv1.RolloutPhase) (name string) {
	s.t.Helper()
	s.env.RunUntil(6*time.Hour, func() bool {
		for _, ro := range virtual.List[*fleetv1.Rollout](s.env) {
			if ro.IsRollback() && ro.Status.Phase == phase {
				name = ro.Name
			}
		}
		return name != ""
	})
	if name == "" {
		s.t.Fatalf("no rollback is %s:\n%s%s", phase, s.transcript.String(), s.quietly("status prod"))
	}
	return name
}

// wantNodes compares the images of the control plane and of the workers of eu-1.
func (s *session) wantNodes(want ...string) {
	s.t.Helper()
	var got []string
	for _, node := range s.env.Nodes() {
		if group, found := strings.CutPrefix(node, "eu-1-"); found {
			got = append(got, group[:2]+" "+s.env.Node(node).Image)
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff(want, slices.Compact(got)); diff != "" {
		s.t.Errorf("nodes (-want +got):\n%s", diff)
	}
}

func TestAUserRollsBackRunningWorkers(t *testing.T) {
	s := patchSession(t, false, virtual.Image{Kubelet: "v1.33.9"})
	e := s.env
	s.show("nothing is upgraded yet", "rollback eu-1 --reason=volumes")
	e.Run(2 * time.Hour)
	s.show("mistakes", "rollback --reason=volumes", "rollback prod eu-1 --reason=volumes", "rollback eu-1", "rollback eu-3 --reason=volumes",
		"rollback eu-2 --reason=volumes", "rollback eu-1 --digest=0123456789ab --reason=volumes")
	e.RegisterRollbackPatches(mgmt, false)
	s.show("the registration lacks the flag", "rollback eu-1 --reason=volumes")
	e.RegisterRollbackPatches(mgmt, true)
	s.quietly("freeze --all --reason=sale")
	s.show("the canary soaks with the new patch", "rollback eu-1 --reason=volumes -o yaml")
	preview := s.windlass("rollback eu-1 --dry-run=server --reason=preview")
	if actions := virtual.List[*fleetv1.RolloutAction](e); len(actions) > 0 {
		t.Fatalf("there is an action before the request: %s", actions[0].Name)
	}
	frozen := s.paste(preview, "rollback")
	s.show("a Freeze holds the rollback", "rollback eu-1 --reason=again", "status", "plan prod")
	s.paste(frozen, "upgrade-now")
	name := s.repair(fleetv1.RolloutSucceeded)
	s.wantNodes("cp node-b", "md node-a")
	e.Run(time.Hour)
	s.show("the workers have returned", "status", "status prod", "explain eu-1", "versions", "report "+name, "rollback eu-1 --reason=again")
	golden.Equal(t, "testdata/rollback-requested.txt", s.transcript.String())
	wantExcerpts(t, "docs/tasks/roll-back.md", s.transcript.String())
}

func TestTheCommandsShowAnAbort(t *testing.T) {
	s := patchSession(t, false, virtual.Image{NeverBoots: true}, repairsPatches)
	s.env.Run(40 * time.Minute)
	s.show("the first machine has not joined", "status", "rollback eu-1 --dry-run=server --reason=preview")
	s.quietly("freeze --all --for=1h --reason=sale")
	s.env.Run(40 * time.Minute)
	s.show("a Freeze holds the abort", "status", "plan prod")
	s.wantText(s.quietly("explain eu-1"), "its rollback to v1.33.4 with node-a in eu-1-cp", "!It is behind the target")
	name := s.repair(fleetv1.RolloutSucceeded)
	s.env.Run(time.Hour)
	s.wantNodes("cp node-a", "md node-a")
	s.show("the control plane has returned", "status prod", "explain eu-1", "versions", "report "+name)
	golden.Equal(t, "testdata/rollback-abort.txt", s.transcript.String())
}

func TestTheCommandsShowACorrection(t *testing.T) {
	s := patchSession(t, true, virtual.Image{NeverBoots: true}, repairsPatches)
	s.env.Run(3 * time.Hour)
	s.show("the cluster cannot go back", "status", "rollback eu-1 --reason=boot")
	s.quietly("freeze --all --for=1h --reason=sale")
	s.quietly("catalog add images v1.33.9 --value image=node-c")
	s.env.Run(10 * time.Minute)
	s.show("a Freeze holds the correction", "status", "plan prod")
	s.env.Run(52 * time.Minute)
	s.show("the correction is in progress", "status")
	name := s.repair(fleetv1.RolloutSucceeded)
	s.env.Run(10 * time.Minute)
	s.wantNodes("cp node-c", "md node-c")
	s.show("the cluster is corrected", "status prod", "explain eu-1", "report "+name)
	golden.Equal(t, "testdata/rollback-correction.txt", s.transcript.String())
}

func TestAUserCorrectsAClusterThatCannotGoBack(t *testing.T) {
	s := patchSession(t, true, virtual.Image{NeverBoots: true})
	s.env.Run(time.Hour)
	s.quietly("catalog add images v1.33.9 --value image=node-c")
	s.windlass("rollback eu-1 --reason=boot")
	s.repair(fleetv1.RolloutSucceeded)
	s.wantNodes("cp node-c", "md node-c")
	s.wantText(s.transcript.String(), "It cannot go back, so it is corrected to v1.33.9 with image=node-c. Machines that lack that are replaced")
	s.wantText(s.windlass("status prod"), "Correction to v1.33.9 with image=node-c; ended", "wave canaries, corrected to v1.33.9 with image=node-c")
	s.wantText(s.windlass("explain eu-1"), "correction to v1.33.9 with image=node-c, by rollout")
}

func (s *session) wantText(out string, texts ...string) {
	s.t.Helper()
	for _, want := range texts {
		text, absent := strings.CutPrefix(want, "!")
		if strings.Contains(strings.Join(strings.Fields(out), " "), text) == absent {
			s.t.Errorf("want %q in:\n%s", want, out)
		}
	}
}

func TestThePrintedCommandEndsTheWaitOfARollback(t *testing.T) {
	for name, c := range map[string]struct {
		change             func(*fleetv1.RolloutPolicySpec)
		want, verb, answer string
	}{
		"a closed window": {
			change: func(p *fleetv1.RolloutPolicySpec) { p.Calendars, p.AnyTime = []string{"nights"}, nil },
			want:   "has not started (waits for its maintenance window", verb: "upgrade-now", answer: "Done",
		},
		"an approval": {
			change: func(p *fleetv1.RolloutPolicySpec) {
				p.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1}
				p.Change = &fleetv1.Change{RequestedBy: "jane"}
			},
			want: "has not started (waits for approval", verb: "approve", answer: "1 cluster to be rolled back to v1.33.4 with node-a in eu-2-md",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := patchSession(t, false, virtual.Image{})
			s.env.Run(5 * time.Hour)
			s.create(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights}, spec: {windows: [{schedule: "0 12 * * *", duration: 3h}]}}`)
			virtual.Edit(s.env, "prod", func(p *fleetv1.RolloutPolicy) { c.change(&p.Spec) })
			out := s.windlass("rollback eu-2 --reason=volumes")
			s.wantText(out, c.want, "!Other clusters", "!no other cluster")
			s.wantText(s.quietly("status prod"), "0/1 machines, wave rollback", "!at the target now")
			s.env.User = "approver@example.com"
			s.wantText(s.paste(out, c.verb), c.answer)
			s.repair(fleetv1.RolloutSucceeded)
		})
	}
}

func TestARollbackStopsARunningUpgrade(t *testing.T) {
	s := patchSession(t, false, virtual.Image{NeverBoots: true})
	s.env.Run(10 * time.Minute)
	s.wantText(s.windlass("rollback eu-1 --reason=boot"), "is upgrading mgmt/shop/eu-1 to v1.33.9 with image=node-b. That upgrade stops.",
		"eu-1-cp returns from v1.33.9 to v1.33.4. No running Node is replaced.", "Done: ")
	s.repair(fleetv1.RolloutSucceeded)
	s.wantNodes("cp node-a", "md node-a")
}

func TestARollbackReturnsToThePreviousImage(t *testing.T) {
	s := patchSession(t, true, virtual.Image{})
	s.env.Run(6 * time.Hour)
	s.quietly("catalog add images v1.33.9 --value image=node-c")
	s.env.Run(4*time.Hour + 12*time.Minute)
	s.wantText(s.windlass("rollback eu-1 --reason=volumes"), "It returns to the image node-b, and keeps its version.",
		"Other clusters still get that release, unless you cancel rollout")
	s.repair(fleetv1.RolloutSucceeded)
	s.wantNodes("cp node-b", "md node-b")
}

func TestTheClusterOfARollbackIsCompletedAndUnique(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.env.AddManagementCluster("other", virtual.ManagementCluster{})
	s.env.AddCluster("other", onVSphere("eu-1"))
	s.env.Run(time.Minute)
	s.wantText(s.windlass("rollback eu-1 --reason=volumes"), "specify one of: mgmt/shop/eu-1, other/shop/eu-1")
	s.wantText(s.windlass("__complete rollback oth"), "other/shop/eu-1", "!mgmt/")
	s.wantText(s.windlass("__complete rollback eu"), "eu-1 :4", "!shop/")
}

func TestASimulationShowsTheRepairOfAPatch(t *testing.T) {
	const (
		aborted   = "(rollback) 1 of 1"
		corrected = "v1.33.9 good (correction) 1 of 1 Sun 6 Sep 00:00 02:30"
	)
	for name, c := range map[string]struct {
		withClass, withoutFlag bool
		// failsAt is a time of the day of the upgrade, whose five machines take half an hour each.
		failsAt string
		want    []string
	}{
		"the first machine":      {failsAt: "00:00", want: []string{"rollback to v1.33.4 with node-a in eu-1-cp.", aborted, "!correction"}},
		"the first worker":       {failsAt: "01:40", want: []string{"rollback to v1.33.4 with node-a in eu-1-md.", aborted, "!correction"}},
		"the second worker":      {failsAt: "02:10", want: []string{corrected, "!" + aborted, "!is rolled back"}},
		"without the flag":       {failsAt: "00:00", withoutFlag: true, want: []string{corrected, "!" + aborted}},
		"a cluster with a class": {failsAt: "00:00", withClass: true, want: []string{corrected, "!" + aborted}},
	} {
		t.Run(name, func(t *testing.T) {
			s, target := sessionForPatches(t, c.withClass, 2)
			s.env.RegisterRollbackPatches(mgmt, !c.withoutFlag)
			s.env.Run(time.Minute)
			writeInventory(t, s.env, filepath.Join(s.dir, "fleet.yaml"))
			s.write("policy.yaml", "{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: prod, namespace: fleet}, spec: {"+
				strings.Replace(target, "catalog: images", "catalog: images, minAge: 24h", 1)+", "+repairsPatches+", "+canaryThenRest+"}}\n"+
				strings.Replace(emptyCatalogFile, "source: Kubernetes", "versions: [{version: v1.33.4}]", 1))
			s.write("events.yaml", `
- {at: 2026-09-03, kind: ReleasePublished, version: v1.33.9, values: {image: bad}}
- {at: 2026-09-04T`+c.failsAt+`:00Z, kind: MachineFails, cluster: mgmt/shop/eu-1}
- {at: 2026-09-06, kind: ReleasePublished, version: v1.33.9, values: {image: good}}`)
			out := s.windlass("simulate --from 2026-09-02 --events ./events.yaml -f ./fleet.yaml -f ./policy.yaml")
			s.wantText(out, append(c.want, "v1.33.9 good 2 of 2", "at the end: v1.33.9 (2)")...)
		})
	}
}

func TestAClusterThatItsOwnerHasSetBackIsNotShownAsBroken(t *testing.T) {
	s := patchSession(t, false, virtual.Image{NeverBoots: true}, "recovery: Automatic")
	revert := s.env.Owner(mgmt, "eu-1").SaveManifest()
	s.env.Run(2 * time.Hour)
	if out := s.quietly("status"); !strings.Contains(out, "1 broken") {
		t.Fatalf("before the repair:\n%s", out)
	}
	if err := revert(); err != nil {
		t.Fatal(err)
	}
	s.env.Run(10 * time.Minute)
	if out := s.quietly("status"); strings.Contains(out, "unhealthy") || strings.Contains(out, "unknown") || strings.Contains(out, "broken") {
		t.Errorf("after the repair:\n%s", out)
	}
}

func TestAControlPlaneThatKeepsABlockedImageCountsAfterTheRollback(t *testing.T) {
	s := patchSession(t, false, virtual.Image{})
	s.env.Run(5 * time.Hour)
	s.quietly("catalog block images v1.33.9 --value image=node-b")
	s.windlass("rollback eu-2 --reason=volumes")
	s.repair(fleetv1.RolloutSucceeded)
	if got := strings.Count(s.quietly("clusters -o json"), `"blocked": "v1.33.9 with image=node-b"`); got != 2 {
		t.Errorf("%d clusters run the blocked image, want eu-1 and the control plane of eu-2:\n%s", got, s.quietly("clusters -o json"))
	}
}
