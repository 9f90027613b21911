// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"context"
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

func started(t *testing.T, d time.Duration, fullDisks ...string) *situation {
	t.Helper()
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	for _, node := range fullDisks {
		s.fillDisk(node)
	}
	s.startRollout(d)
	return s
}

// expect runs a command line, checks its exit code and that it prints some phrases, and returns the output without line breaks.
func (s *situation) expect(line string, code int, phrases ...string) string {
	s.t.Helper()
	var out bytes.Buffer
	s.acts++
	got := Dependencies{
		Connect: func(*rest.Config) (client.WithWatch, error) { return s.hub, nil },
		Now:     s.Clock.Now, Suffix: func() string { return string(rune('a' + s.acts)) },
	}.Run(s.t.Context(), strings.Fields("windlass "+line), &out, &out)
	text := strings.Join(strings.Fields(strings.ReplaceAll(out.String(), "\\\n", "")), " ")
	for _, phrase := range append(phrases, "") {
		if got != code || !strings.Contains(text, phrase) {
			s.t.Fatalf("windlass %s: exit code %d, want %d and %q:\n%s", line, got, code, phrase, &out)
		}
	}
	return text
}

// exactCommand returns the command that a dry run offers.
func (s *situation) exactCommand(line string) string {
	s.t.Helper()
	_, command, _ := strings.Cut(s.expect(line+" --dry-run=server --reason=x", exitOK, "To apply exactly this change:"), "To apply exactly this change: windlass ")
	return command
}

func TestAnApprovalCoversThePlanThatWasShown(t *testing.T) {
	s := started(t, 150*time.Minute)
	listed := regexp.MustCompile(`Then approve it as a user other than \S+: windlass (.*?"…")`).FindStringSubmatch(s.expect("status", exitOK))[1]
	offered := s.exactCommand("approve k8s-1-33")
	virtual.Edit(s.Env, "k8s-1-33", func(p *fleetv1.RolloutPolicy) { p.Spec.Waves[1].MaxConcurrency = new(intstr.FromInt32(3)) })
	s.Run(time.Minute)
	for _, command := range []string{listed, offered} {
		s.expect(command, exitError, "3 at once", "has changed since you reviewed it")
	}
	s.expect("approve k8s-1-33 --digest=abc --reason=x", exitError, `--digest "abc" is too short`)
	if n := len(virtual.List[*fleetv1.Approval](s.Env)); n > 0 {
		t.Fatalf("%d approvals", n)
	}
	s.expect(s.exactCommand("approve k8s-1-33"), exitOK, "Approved by")
}

func TestARetryOrResumeCoversTheFailuresThatWereShown(t *testing.T) {
	s := started(t, 0, "eu-2-cp-1", "us-1-cp-3")
	s.RunUntil(5*time.Hour, func() bool { return virtual.List[*fleetv1.Rollout](s.Env)[0].Status.Phase == fleetv1.RolloutHalted })
	retry, resume := s.exactCommand("retry k8s-1-33 --failed"), s.exactCommand("resume k8s-1-33")
	s.expect("status", exitOK, "windlass "+retry)
	s.repair("eu-2-cp-1")
	s.Run(time.Second)
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](s.Env) {
		if cu.Spec.Cluster.Name == "us-1" { // it has stopped for the halt, and its last attempt fails
			virtual.Edit(s.Env, cu.Name, func(cu *fleetv1.ClusterUpgrade) { cu.Status.Phase = fleetv1.UpgradeFailed })
		}
	}
	s.Run(time.Minute)
	s.expect(resume, exitError, "Failed: mgmt-eu/shop/eu-2, mgmt-us/shop/us-1", "has changed since you reviewed it")
	if out := s.expect(retry, exitOK, "eu-2"); strings.Contains(out, "us-1") {
		t.Errorf("it retries another cluster: %s", out)
	}
}

func TestAWaveWithoutApprovalsCannotBeRejected(t *testing.T) {
	started(t, time.Minute).expect("reject k8s-1-33 early --reason=x", exitError, "would not stop it", "windlass freeze --policy k8s-1-33")
}

func TestFreezeFailsAndNamesTheClustersThatDoNotHold(t *testing.T) {
	s := started(t, 95*time.Minute)
	s.SetUnreachable("mgmt-us", "i/o timeout")
	s.expect("freeze --management-cluster=mgmt-eu --reason=x", exitOK, "covers 3 clusters")
	s.expect("freeze --all --reason=x --timeout=1ms", exitError, "may still start in 1 of 6 clusters", "mgmt-us/shop/us-1: ")
}

func TestStatusReportsAMissingLeaderFirstAndEveryFailOnFails(t *testing.T) {
	s := started(t, 5*time.Minute)
	s.expect("status --fail-on=halted,failed,skipped,stalled,unreachable", exitOK, "No action required")
	s.StopHub()
	for _, trouble := range []string{"halted", "failed", "skipped", "stalled", "unreachable"} {
		if out := s.expect("status --fail-on="+trouble, exitFinding, ": 6 unknown"); !strings.HasPrefix(out, "The hub is not running.") {
			t.Error(out)
		}
	}
	s.expect("status -o json", exitOK, `"running": "False"`, `"healthy": 0`)
}

func TestSkippedClustersAreReported(t *testing.T) {
	s := started(t, 150*time.Minute)
	s.expect("status --fail-on=skipped", exitOK)
	s.expect("skip k8s-1-33 us-3 --reason=x", exitOK)
	s.Run(time.Minute)
	s.expect("status --fail-on=skipped", exitFinding, "1 skipped", "skipped: cluster mgmt-us/shop/us-3")
	s.approve()
	s.Run(5 * time.Hour)
	s.expect("status --fail-on=skipped", exitFinding, "5 of 6 upgraded, 1 skipped; ended")
	s.expect("status -o json", exitOK, `"skipped": 1`)
	s.expect("report "+virtual.List[*fleetv1.Rollout](s.Env)[0].Name, exitOK, "5 of 6 clusters succeeded, 1 skipped (mgmt-us/shop/us-3)")
}

func TestPlanAndExplainContinueWithoutTheFreezesOfTheHub(t *testing.T) {
	s := started(t, time.Minute)
	s.hub = interceptor.NewClient(s.hub, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if (&client.ListOptions{}).ApplyOptions(opts).Namespace != virtual.Namespace {
				return apierrors.NewForbidden(schema.GroupResource{Resource: "freezes"}, "", errors.New("no role"))
			}
			return c.List(ctx, list, opts...)
		},
	})
	const warning = "you may not list Freezes in namespace windlass-system"
	s.expect("plan k8s-1-33", exitOK, "Note: "+warning, "mgmt-us/shop/us-3")
	s.expect("explain us-3", exitOK, "Warning: "+warning, "mgmt-us/shop/us-3")
}

func TestDoctorPointsToTheSnapHoldWhenMachinesChangeByThemselves(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	s.Run(time.Hour)
	s.SetKubelet("eu-2-cp-1", "v1.33.5")
	s.Run(time.Hour)
	if out := strings.Join(strings.Fields(s.windlass("doctor")), " "); !regexp.MustCompile(`mgmt-eu/shop/eu-2: .* snap refresh k8s --hold`).MatchString(out) {
		t.Error(out)
	}
}
