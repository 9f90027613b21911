// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// incidentSession has the canary eu-1, whose application has just gone down during its soak with the image new, and eu-2.
func incidentSession(t *testing.T, rollback fleetv1.Rollback) *session {
	t.Helper()
	const variable = "amiID"
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{Variables: []string{variable}})
	for _, name := range []string{"eu-1", "eu-2"} {
		e.AddCluster(mgmt, virtual.Cluster{Name: name, Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, ImageVariable: variable})
		e.Owner(mgmt, name).SetVariable("", variable, "old")
		e.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	e.Run(time.Hour)
	e.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads}}")
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: images}, spec: {versions: [{version: "+guideVersion+", values: [{name: image, value: new}]}]}}")
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {
		target: {follow: {catalog: images}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}},
		clusters: {all: true}, canaries: {names: [mgmt/shop/eu-1], soakDuration: 1h}, waves: [{name: rest, rest: true}],
		checks: [{name: workloads, at: AfterCluster}, {name: workloads, at: Soak}], catchUp: {behind: Upgrade},
		recovery: Automatic, rollback: `+string(rollback)+`, anyTime: true}}`)
	e.Run(40 * time.Minute)
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
	return newSession(t, e)
}

// look runs the commands that show the state of the canary, and checks whether the JSON report has it as broken.
func (s *session) look(title string, broken bool, more ...string) string {
	s.t.Helper()
	fmt.Fprintf(&s.transcript, "# %s\n", title)
	out := s.windlass("status")
	for _, line := range append([]string{"explain eu-1", "versions"}, more...) {
		s.windlass(line)
	}
	var r show.Report
	quiet := &session{t: s.t, env: s.env}
	if err := json.Unmarshal([]byte(quiet.windlass("status -o json")), &r); err != nil {
		s.t.Fatal(err)
	}
	if got := len(r.Incidents) > 0 && r.Incidents[0].Broken; got != broken || broken && r.Totals["healthy"] != 1 {
		s.t.Errorf("%s: broken is %t, want %t; the fleet is %+v", title, got, broken, r.Totals)
	}
	return out
}

// declareUnrelated runs the kubectl annotate command of an output.
func (s *session) declareUnrelated(out string) {
	s.t.Helper()
	command := regexp.MustCompile(`kubectl annotate rolloutpolicy (\S+) [^\n]*(?:\\\n[^\n]*)*?'?(fleet\.windlass\.dev/[a-z-]+)=([^'\s]+)`).FindStringSubmatch(out)
	if command == nil {
		s.t.Fatalf("no step declares the fault unrelated:\n%s", out)
	}
	virtual.Edit(s.env, command[1], func(p *fleetv1.RolloutPolicy) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, command[2], command[3]) })
}

func (s *session) awaitRollback() {
	s.t.Helper()
	started := s.env.RunUntil(3*time.Hour, func() bool {
		incidents := virtual.List[*fleetv1.RolloutPolicy](s.env)[0].Status.Incidents
		return len(incidents) > 0 && incidents[0].Rollback != ""
	})
	if !started {
		s.t.Fatalf("there is no rollback:\n%s", s.windlass("status"))
	}
}

func TestTheCommandsFollowAnIncidentUntilItsArtifactFails(t *testing.T) {
	s := incidentSession(t, fleetv1.RollbackPatches)
	e := s.env
	e.Run(10 * time.Minute)
	s.look("the application has been down for ten minutes", true, "status --all")
	e.Run(30 * time.Minute)
	s.look("the image is suspended", true, "explain eu-2")
	s.windlass("freeze --all --for 3h --reason sale")
	e.Run(100 * time.Minute)
	s.look("a Freeze holds the rollback", true, "status prod")
	e.Run(83 * time.Minute)
	s.look("the rollback is in progress", true)
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
	e.Run(40 * time.Minute)
	s.look("the rollback has repaired the cluster", false)
	golden.Equal(t, "testdata/incident-healed.txt", s.transcript.String())
}

func TestTheCommandsFollowAFaultThatARollbackDoesNotHeal(t *testing.T) {
	s := incidentSession(t, fleetv1.RollbackPatches)
	e := s.env
	s.awaitRollback()
	e.Run(time.Hour)
	s.look("the rollback has not repaired the cluster", true)
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
	e.Run(5 * time.Minute)
	s.look("the cluster has recovered, and the release stays in doubt", false)
	s.windlass("cancel prod --reason unrelated")
	e.Run(time.Minute)
	s.windlass("restart prod --reason unrelated")
	e.Run(30 * time.Minute)
	s.look("it soaks again", false)
	golden.Equal(t, "testdata/incident-not-healed.txt", s.transcript.String())
}

func TestThePrintedStepDeclaresAFaultUnrelated(t *testing.T) {
	s := incidentSession(t, fleetv1.RollbackNever)
	e := s.env
	e.Run(time.Hour)
	s.look("no rollback will follow", true)
	e.Run(70 * time.Minute)
	s.declareUnrelated(s.look("the cluster requires action", true))
	e.Run(2 * time.Hour)
	s.look("the cluster has its own fault, and the release has continued", true)
	for _, node := range e.Nodes() {
		if image := e.Node(node).Image; strings.HasPrefix(node, "eu-2-") && image != "new" {
			t.Errorf("node %s has the image %s, want new", node, image)
		}
	}
	golden.Equal(t, "testdata/incident-unrelated.txt", s.transcript.String())
}

// failedBackupSession has a canary whose rollback waits, because the Job before it has failed.
func failedBackupSession(t *testing.T) (*session, map[string]advice.Step) {
	t.Helper()
	s := incidentSession(t, fleetv1.RollbackPatches)
	s.create(&fleetv1.Check{}, "{metadata: {name: backup}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
	virtual.Edit(s.env, "prod", func(p *fleetv1.RolloutPolicy) {
		p.Spec.Checks = append(p.Spec.Checks, fleetv1.PolicyCheck{Name: "backup", At: fleetv1.BeforeCluster})
	})
	s.awaitRollback()
	return s, s.expect(5*time.Minute, "CheckBlocked: get delete upgrade-now skip cancel")
}

func TestThePrintedStepBypassesTheJobBeforeARollback(t *testing.T) {
	s, steps := failedBackupSession(t)
	s.windlass("explain eu-1")
	s.env.Run(20 * time.Minute)
	s.look("the cluster is deferred", true)
	s.take(steps["upgrade-now"])
	s.env.Run(3 * time.Minute)
	s.env.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
	s.expect(time.Hour)
	golden.Equal(t, "testdata/incident-failed-job.txt", s.transcript.String())
}

func TestThePrintedStepRepeatsTheJobBeforeARollback(t *testing.T) {
	s, steps := failedBackupSession(t)
	e := s.env
	e.Delete(&fleetv1.CheckRun{Namespace: virtual.Namespace, Name: steps["delete"].Args[1]})
	e.Run(50 * time.Second)
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsUnreachable) // The Job passes, and the cluster does not recover.
	e.Run(15 * time.Second)
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
	s.expect(3 * time.Minute)
	if out := s.windlass("status"); !strings.Contains(strings.Join(strings.Fields(out), " "), ") is in progress") {
		t.Errorf("the rollback has not started:\n%s", out)
	}
}

func TestThePlanOfAPolicyThatForbidsAWaitingRollbackOmitsIt(t *testing.T) {
	s := incidentSession(t, fleetv1.RollbackPatches)
	s.windlass("freeze --all --for 5h --reason sale")
	s.awaitRollback()
	s.env.Run(time.Minute)
	s.env.StopHub()
	rollback := virtual.List[*fleetv1.RolloutPolicy](s.env)[0].Status.Incidents[0].Rollback
	for _, setting := range []fleetv1.Rollback{fleetv1.RollbackPatches, fleetv1.RollbackNever} {
		virtual.Edit(s.env, "prod", func(p *fleetv1.RolloutPolicy) { p.Spec.Rollback = setting })
		out := s.windlass("plan prod")
		if got, want := strings.Contains(out, rollback), setting != fleetv1.RollbackNever; got != want {
			t.Errorf("with rollback: %s, the plan has the rollback: %t, want %t\n%s", setting, got, want, out)
		}
	}
}

func TestExplainDescribesAHalfUpgradedClusterThroughItsRollback(t *testing.T) {
	s := incidentSession(t, fleetv1.RollbackImages)
	e := s.env
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
	e.Run(2 * time.Hour)
	e.NextBootTime = 999 * time.Hour
	s.windlass("catalog add images " + guideVersion + " --value image=bad")
	e.Run(40 * time.Minute)
	s.windlass("freeze --all --for 1h --reason sale")
	s.transcript.Reset()
	e.Run(30 * time.Minute)
	s.windlass("explain eu-1")
	e.Run(time.Hour)
	after := s.windlass("explain eu-1") + (&session{t: t, env: e}).windlass("status prod -o json")
	if strings.Contains(strings.Join(strings.Fields(after), " "), "continues to upgrade") || strings.Contains(s.transcript.String(), "has not started") {
		t.Errorf("the output is outdated:\n%s", s.transcript.String())
	}
	golden.Equal(t, "testdata/incident-half-upgraded.txt", s.transcript.String())
}

func TestExplainDoesNotSayThatAHalfUpgradedClusterHasNotStarted(t *testing.T) {
	s := incidentSession(t, fleetv1.RollbackNever)
	e := s.env
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
	e.Run(2 * time.Hour)
	e.NextBootTime = 999 * time.Hour
	s.windlass("catalog add images " + guideVersion + " --value image=bad")
	e.Run(40 * time.Minute)
	s.windlass("freeze --all --for 5h --reason sale")
	s.windlass("catalog add images " + guideVersion + " --value image=good")
	e.Run(time.Hour)
	if out := s.windlass("explain eu-1"); !strings.Contains(out, "after getting "+guideVersion+" with image=bad") || !strings.Contains(out, "It waits in wave canaries") {
		t.Errorf("the output does not mention the upgrade that has failed:\n%s", out)
	}
	if out := s.windlass("explain eu-2"); !strings.Contains(out, "It waits in wave rest") {
		t.Errorf("the output does not say that the cluster is unchanged:\n%s", out)
	}
}
