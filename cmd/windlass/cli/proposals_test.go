// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newProposalSession has the sample with a protected branch. Its policy is not applied yet.
func newProposalSession(t *testing.T) *gitSession {
	t.Helper()
	s := newGitSession(t)
	s.env.Git.Protected = "changes must be made through a pull request"
	s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch = "windlass" })
	s.replace("hub/repository.yaml", "  branch: main", "  pushBranch: windlass\n  branch: main")
	return s
}

// proposal waits for the branch of a cluster, and until the hub has reported it.
func (s *gitSession) proposal(cluster string) virtual.GitBranch {
	s.t.Helper()
	s.env.RunUntil(4*time.Hour, func() bool {
		_, found := s.env.Git.ProposalOf(cluster)
		return found
	})
	s.env.Run(time.Minute)
	b, found := s.env.Git.ProposalOf(cluster)
	if !found {
		s.t.Fatalf("%s has no proposal:\n%s", cluster, s.windlass("status"))
	}
	return b
}

func (s *gitSession) merge(cluster string) {
	s.t.Helper()
	if err := s.env.MergeAndDelete(s.proposal(cluster).Name, virtual.Squash); err != nil {
		s.t.Fatal(err)
	}
}

// finish merges the proposals of some clusters, and expects the whole fleet at the target.
func (s *gitSession) finish(clusters ...string) {
	s.t.Helper()
	for _, cluster := range clusters {
		s.merge(cluster)
	}
	s.session.expect(time.Hour)
	s.expect("versions", "v1.36.7 3 ami-0b7")
}

func (s *gitSession) rollout() string { return virtual.List[*fleetv1.Rollout](s.env)[0].Name }

func (s *gitSession) mergesWanted() []string {
	return slices.DeleteFunc(slices.Clone(s.env.Events[s.rollout()]), func(e string) bool { return !strings.HasPrefix(e, "MergeWanted ") })
}

func (s *gitSession) expectHolding(reason string) {
	s.t.Helper()
	status := virtual.List[*fleetv1.Freeze](s.env)[0].Status
	if c := meta.FindStatusCondition(status.Conditions, fleetv1.HoldingCondition); c == nil || c.Reason != reason {
		s.t.Errorf("Holding is %v with %v, want the reason %s", c, status.NotHolding, reason)
	}
}

// deleteBranch follows a step with git.
func (s *gitSession) deleteBranch(step advice.Step) {
	words := strings.Fields(step.Command("", "--context=hub"))
	url := virtual.List[*fleetv1.ClusterRepository](s.env)[0].Spec.URL
	if diff := cmp.Diff([]string{"git", "push", url, "--delete"}, words[:len(words)-1]); diff != "" {
		s.t.Error(diff)
	}
	s.env.DeleteBranch(words[len(words)-1])
}

func TestCommandsFollowAnUpgradeByPullRequests(t *testing.T) {
	planned := newProposalSession(t)
	planned.serve()
	plan := planned.stable(planned.windlass(planSample))
	s := newProposalSession(t)
	s.windlass("simulate -f ./hub -f ./inventory.yaml --from 2026-09-01T12:00:00Z")
	s.applyPolicy()
	canary := s.proposal("eu-1")
	s.session.expect(0)
	s.windlass("explain eu-1")
	s.env.StopHub()
	s.env.StartHub()
	s.session.expect(3 * time.Hour)
	s.merge("eu-1")
	next := s.proposal("eu-2")
	s.windlass("explain eu-1")
	s.finish("eu-2", "eu-3")
	s.windlass("report " + s.rollout())
	s.windlass("report -o csv " + s.rollout())
	golden.Equal(t, "testdata/proposals.txt", plan+"\n"+s.transcript.String()+canary.Tip.Message+"\n"+next.Tip.Message+"\n"+strings.Join(s.mergesWanted(), "\n")+"\n")
	if got := s.mergesWanted(); len(got) != 3 {
		t.Errorf("want one event for each proposal, got %q", got)
	}
}

func TestStatusHasProposalsAsJSON(t *testing.T) {
	s := newProposalSession(t)
	s.applyPolicy()
	b := s.proposal("eu-1")
	s.expect("status -o json", `"proposals": [`, `"branch": "`+b.Name, `"commit": "`+b.Tip.Hash, `"proposed": 1`, `!"active": 1`, `!"required"`)
	s.expect("plan production --checkout ./", "eu-1: already proposed on branch "+b.Name, "Expected end", "!does not end")
}

var twoHours = &metav1.Duration{Duration: 2 * time.Hour}

var proposalScenarios = map[string]func(*gitSession){
	"declined": func(s *gitSession) {
		s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.ReviewTimeout = twoHours })
		s.applyPolicy()
		s.merge("eu-1")
		s.proposal("eu-2")
		steps := s.session.expect(2*time.Hour, "ReviewTimedOut: explain push skip")
		s.take(steps["explain"])
		s.merge("eu-3")
		s.deleteBranch(steps["push"])
		s.take(s.session.expect(time.Hour, "ProposalDeleted: retry skip cancel")["retry"])
		s.finish("eu-2")
	},
	"late-canary": func(s *gitSession) {
		s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.ReviewTimeout = twoHours })
		s.applyPolicy()
		s.session.expect(3*time.Hour, "ReviewTimedOut: explain push cancel")
		s.finish("eu-1", "eu-2", "eu-3")
	},
	"freeze": func(s *gitSession) {
		s.applyPolicy()
		s.merge("eu-1")
		s.proposal("eu-2")
		s.windlass("freeze --all --reason=incident")
		s.session.expect(time.Minute, "Frozen: thaw")
		s.merge("eu-2")
		s.take(s.session.expect(time.Hour, "Frozen: thaw", "UnexpectedMerge: describe upgrade-now")["upgrade-now"])
		steps := s.session.expect(time.Hour, "Frozen: thaw")
		s.expect("explain eu-2", "It was upgraded")
		s.expectHolding(fleetv1.StoppedReason)
		s.take(steps["thaw"])
		s.finish("eu-3")
	},
	"restored": func(s *gitSession) {
		s.applyPolicy()
		s.merge("eu-1")
		branch := s.proposal("eu-2").Name
		s.env.DeleteBranch(branch)
		s.merge("eu-3")
		s.env.Run(time.Hour)
		s.env.RestoreBranch(branch)
		s.merge("eu-2")
		s.take(s.session.expect(time.Hour, "UnexpectedMerge: describe retry cancel")["retry"])
		s.finish()
	},
	"repair": func(s *gitSession) {
		s.applyPolicy()
		s.finish("eu-1", "eu-2", "eu-3")
		s.transcript.Reset()
		s.windlass("catalog add images v1.36.7 --value image=ami-0c9")
		s.merge("eu-1")
		s.env.Run(20 * time.Minute)
		s.windlass("rollback eu-1 --reason=volumes")
		message := s.proposal("eu-1").Tip.Message
		s.session.expect(time.Minute, "ReviewTimedOut: explain push skip cancel")
		s.merge("eu-1")
		s.env.Run(time.Hour)
		s.expect("status --all", "Rollback to ami-0b7; ended", "!AWAITING")
		s.transcript.WriteString(message)
	},
	"undeletable": func(s *gitSession) {
		s.applyPolicy()
		s.proposal("eu-1")
		s.env.Git.RejectsDeletions = "you may not delete this branch"
		virtual.Edit(s.env, "images", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[0].Blocked = true })
		s.deleteBranch(s.session.expect(10*time.Minute, "VersionBlocked: catalog unblock cancel", "ProposalWithdrawn: push apply")["push"])
		s.session.expect(5*time.Minute, "VersionBlocked: catalog unblock cancel")
	},
	"protected": func(s *gitSession) {
		s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch = "" })
		s.applyPolicy()
		patch := s.session.expect(5*time.Minute, "PushRejected: explain patch apply edit cancel")["patch"]
		s.editRepository(func(r *fleetv1.ClusterRepository) {
			if err := json.Unmarshal([]byte(patch.Flags[len(patch.Flags)-1]), r); err != nil {
				s.t.Fatal(err)
			}
		})
		s.finish("eu-1", "eu-2", "eu-3")
	},
	"pending-commit": func(s *gitSession) {
		s.env.Git.Protected = ""
		s.editRepository(func(r *fleetv1.ClusterRepository) {
			r.Spec.PushBranch = ""
			r.Spec.OnSyncTimeout = fleetv1.OnSyncTimeoutWait
		})
		s.env.SuspendSync(true)
		s.applyPolicy()
		s.env.Run(time.Minute)
		s.windlass("freeze --all --reason=incident --timeout=1ms")
		s.session.expect(time.Minute, "Frozen: thaw")
		s.expectHolding(fleetv1.StoppingReason)
		s.windlass("cancel production --reason=incident")
		s.windlass("skip production eu-1 --reason=incident")
		s.env.Run(time.Hour)
		s.expect("status", "!but what has started finishes")
		s.expectHolding(fleetv1.StoppingReason)
		s.env.SuspendSync(false)
		s.env.Run(time.Hour)
		s.expectHolding(fleetv1.StoppedReason)
	},
}

func TestTheStepsForProposalsWork(t *testing.T) {
	sample.Long(t)
	for name, run := range proposalScenarios {
		t.Run(name, func(t *testing.T) {
			s := newProposalSession(t)
			run(s)
			golden.Equal(t, "testdata/proposals-"+name+".txt", s.transcript.String())
		})
	}
}

// The control plane starts at noon, outside the window, and the pool in the next night.
func TestTheForecastOfProposalsMatchesTheHub(t *testing.T) {
	s := newProposalSession(t)
	s.create(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights}, spec: {timeZone: Europe/Berlin, windows: [{schedule: "0 1 * * *", duration: 4h}]}}`)
	s.replace("hub/policy.yaml", "anyTime: true", "calendars: [nights]")
	var plan forecast.Preview
	if err := json.Unmarshal([]byte(s.windlass(planSample+" --checkout ./ -o json")), &plan); err != nil {
		t.Fatal(err)
	}
	want, start := plan.Waves[0].Clusters[0], s.env.Clock.Now()
	s.applyPolicy()
	b := s.proposal("eu-1")
	golden.Equal(t, "testdata/proposals-windows.txt", b.Tip.Message)
	s.merge("eu-1")
	s.env.Run(13 * time.Hour)
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](s.env) {
		if end := fleetv1.Instant(cu.Status.EndedAt); cu.Path() == want.Path && (!want.Start.Equal(start) || end.Sub(want.End).Abs() > time.Hour) {
			t.Errorf("forecast from %s to %s, hub from %s to %s", want.Start, want.End, start, end)
		}
	}
}

func TestSimulateTakesAReviewTime(t *testing.T) {
	const simulate = "simulate -f ./hub -f ./inventory.yaml --from 2026-09-01T00:00:00Z "
	s := newProposalSession(t)
	s.write("events.yaml", "[{at: 2026-09-01T00:00:00Z, kind: ReviewTakes, cluster: mgmt/shop/eu-1, takes: 100h}]")
	end := func(flags string) time.Time {
		var o forecast.Summary
		if out := s.windlass(simulate + "-o json " + flags); json.Unmarshal([]byte(out), &o) != nil {
			t.Fatal(out)
		}
		return o.EndedAt
	}
	atOnce := end("--review-time 0")
	for flags, want := range map[string]time.Duration{
		"": 72 * time.Hour, "--review-time 2h": 6 * time.Hour, "--review-time 2h --events ./events.yaml": 104 * time.Hour,
	} {
		if got := end(flags).Sub(atOnce); got != want {
			t.Errorf("%q adds %s, want %s", flags, got, want)
		}
	}
	s.expect(simulate+"--events ./events.yaml --log", "was not merged into main within 3d")
	s.expect(simulate+"--review-time 100h --must-succeed", "mgmt/shop/eu-2: branch windlass/mgmt/shop/eu-2/… of ClusterRepository clusters was not merged", "3 of 3 clusters succeeded")
	s.write("freeze.yaml", "[{at: 2026-09-01T01:00:00Z, kind: Frozen, name: incident, until: 2026-09-03T00:00:00Z}]")
	s.expect(simulate+"--events ./freeze.yaml --log", "Thu 3 Sep 2026 00:00 UTC mgmt/shop/eu-1 has its proposal merged", "3 of 3 clusters succeeded")
	s.expect(simulate+"--review-time -1h", "--review-time -1h0m0s is negative")
	s.replace("hub/repository.yaml")
	s.expect(simulate, "!--review-time")
	s.expect(simulate+"--events ./events.yaml", "needs a ClusterRepository with pushBranch")
}
