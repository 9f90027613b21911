// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/cli"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// onCall is a user who reads windlass status during a minor upgrade, and runs its commands.
type onCall struct{ *stagedFleet }

const onCallPolicy = "minor-1-34"

func withOnCall(t *testing.T, some []route, scenario func(onCall)) {
	t.Helper()
	onRoutes(t, some, func(f *stagedFleet) {
		f.editBoth(atOnce)
		if f.route != inPlace { // Its catalog needs a release of the present minor version.
			f.publish("v1.33.1")
		}
		scenario(onCall{f})
	})
}

// start applies a minor upgrade with the canary s1, an approved wave for production, and then s2.
func (u onCall) start(changes ...func(*fleetv1.RolloutPolicySpec)) {
	u.publish(nextMinor)
	u.Run(61 * time.Minute)
	target := `clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}, follow: {`
	if u.route == inPlace {
		target = `channel: "${minor}-classic/stable", snapsHeld: true, follow: {revisions: true, `
	}
	u.createLenient(fmt.Sprintf(`
metadata: {name: %s}
spec:
  patchedBy: [staging, production]
  target: {minorUpgrade: Allow, %scatalog: upstream, upTo: v1.34}}
  canaries: {names: [mgmt/shop/s1], soakDuration: 10m}
  waves:
  - {name: production, selector: {matchLabels: {tier: production}}, approval: {count: 1}}
  - {name: rest, rest: true}
  upgrade: {singleControlPlane: Allow, machine: {expected: 150s}}
  change: {requestedBy: author}
  catchUp: {behind: Upgrade}
  rollback: Never`, onCallPolicy, target))
	for _, change := range changes {
		u.edit(onCallPolicy, change)
	}
	u.User = "approver"
}

// withFixedVersion turns the policy into one without patchedBy, for images.
func withFixedVersion(s *fleetv1.RolloutPolicySpec) {
	s.PatchedBy = nil
	s.Target.Follow = nil
	s.Target.Version = nextMinor
	s.Target.ValuesFrom = catalogName
	s.Clusters.All = new(true)
	s.AnyTime = new(true)
}

// quietly runs a command without logging it. finished is false if it was still running at the limit.
func (u onCall) quietly(limit time.Duration, line string) (output []byte, finished bool) {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	var out bytes.Buffer
	cli.Dependencies{
		Connect: func(cfg *rest.Config) (client.WithWatch, error) { return clitest.ConnectTo(u.Env, cfg) }, Now: u.Clock.Now,
	}.Run(ctx, strings.Fields("windlass "+line), &out, &out)
	return out.Bytes(), ctx.Err() == nil
}

// idle is a cheaper Run for days. It skips most of each hour in which no cluster is being upgraded.
func (u onCall) idle(d time.Duration) {
	isActive := func(ro *fleetv1.Rollout) bool { return ro.Status.Active > 0 }
	for end := u.Clock.Now().Add(d); u.Clock.Now().Before(end); u.Run(time.Minute) {
		if !slices.ContainsFunc(virtual.List[*fleetv1.Rollout](u.Env), isActive) {
			u.Jump(u.Clock.Now().Add(min(time.Hour, end.Sub(u.Clock.Now()))))
		}
	}
}

func (u onCall) required() []advice.Item {
	var status struct{ Required []advice.Item }
	out, _ := u.quietly(time.Minute, "status -o json")
	u.require(json.Unmarshal(out, &status) == nil, string(out))
	return status.Required
}

// expect lets time pass, and compares all required actions, as "Reason: verb verb". It returns the first step with each verb.
func (u onCall) expect(after time.Duration, want ...string) map[string]advice.Step {
	u.t.Helper()
	u.Run(after)
	var got []string
	steps := map[string]advice.Step{}
	for _, item := range u.required() {
		words := []string{item.Reason + ":"}
		for _, step := range item.Steps {
			words = append(words, step.Verb)
			if _, found := steps[step.Verb]; !found {
				steps[step.Verb] = step
			}
		}
		got = append(got, strings.ReplaceAll(strings.Join(words, " "), " cleanup", "")) // Only some routes leave holds.
	}
	u.require(slices.Equal(got, want), fmt.Sprintf("required: %q, want %q", got, want))
	u.want("status", "!minorUpgrade")
	return steps
}

func (u onCall) take(step advice.Step) {
	u.t.Helper()
	if step.Tool == "" {
		u.want(strings.Join(step.Words(), " ")+" --reason=advised", "!(?i)error|refused|unknown flag")
		return
	}
	last := step.Flags[len(step.Flags)-1]
	key, value, _ := strings.Cut(last, "=")
	meta := metav1.ObjectMeta{Namespace: step.Namespace, Name: step.Args[len(step.Args)-1]}
	var err error
	switch {
	case step.Tool == advice.MemberKubectl:
		u.Annotate(mgmt, "Cluster", strings.TrimPrefix(meta.Name, "clusters.cluster.x-k8s.io/"), map[string]string{key: value})
	case step.Verb == "annotate":
		virtual.Edit(u.Env, meta.Name, func(p *fleetv1.RolloutPolicy) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, key, value) })
	case step.Args[0] == "maintenancecalendar":
		err = u.Operator().Patch(context.Background(), &fleetv1.MaintenanceCalendar{ObjectMeta: meta}, client.RawPatch(types.JSONPatchType, []byte(last)))
	default:
		err = u.Operator().Patch(context.Background(), &fleetv1.RolloutPolicy{ObjectMeta: meta}, client.RawPatch(types.MergePatchType, []byte(last)))
	}
	u.require(err == nil, fmt.Sprint(err))
}

// applyDraft runs the step, and applies its policy with shorter soaks.
func (u onCall) applyDraft(step advice.Step, flags ...string) {
	u.User = "author"
	draft := u.windlass(strings.Join(append(step.Words(), flags...), " "))
	u.CreateFromYAML(&fleetv1.RolloutPolicy{}, strings.ReplaceAll(draft, "soakDuration: 24h", "soakDuration: 10m"))
	u.User = "approver"
}

func (u onCall) approve(after time.Duration) {
	u.t.Helper()
	u.take(u.expect(after, "AwaitingApproval: approve")["approve"])
}

func (u onCall) awaitStart(cluster string) {
	u.require(u.RunUntil(2*time.Hour, func() bool { return !u.started[[2]string{cluster, nextMinor}].IsZero() }), cluster+" has not started")
	if u.route == withReviews { // It has only been proposed.
		u.Run(2 * time.Minute)
	}
	u.Run(20 * time.Second)
}

func (u onCall) deletePolicy(name string) *fleetv1.RolloutPolicy {
	p := model.ByName(virtual.List[*fleetv1.RolloutPolicy](u.Env))[name]
	u.Delete(p)
	return &fleetv1.RolloutPolicy{Name: name, Spec: p.Spec}
}

func (u onCall) finish() {
	u.t.Helper()
	u.await(3*time.Hour, nextMinor, u.clusters...)
	u.expect(30 * time.Minute)
}

func (u onCall) wantWatchToWait() {
	u.t.Helper()
	out, finished := u.quietly(time.Second, "watch --until-done "+onCallPolicy)
	u.require(!finished, "watch has ended: "+string(out))
}

func TestMinorActionAfterACancellation(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	scenario := func(u onCall) {
		u.awaitStart("s1")
		u.want("cancel minor-1-34 --reason=doubt")
		u.expect(time.Hour, "MinorUpgradeUnfinished: restart annotate")
		u.want("explain s1", "gets no patch from policy staging, because policy minor-1-34 has not finished", "minor-upgrade=accepted")
		u.want("status staging", "^1 action required")
		u.want("doctor", "minor upgrade to v1.34.2 is unfinished")
		u.publish(urgentPatch)
		if u.route == inPlace { // Its patch lag is overdue.
			u.idle(9 * 24 * time.Hour)
		}
		u.take(u.expect(time.Hour, "MinorUpgradeUnfinished: restart annotate")["restart"])
		u.approve(time.Hour)
		u.finish()
	}
	withOnCall(t, routes, func(u onCall) {
		u.start()
		scenario(u)
	})
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.start(withFixedVersion)
		scenario(u)
	})
}

func TestMinorActionRestartsWithTheReleaseAfterABlockedOne(t *testing.T) {
	t.Parallel()
	withOnCall(t, routes[:1], func(u onCall) {
		u.start()
		u.awaitStart("s1")
		u.want("cancel minor-1-34 --reason=doubt")
		u.want("catalog block upstream " + nextMinor)
		u.expect(time.Hour, "MinorUpgradeUnfinished: versions annotate")
		u.publish("v1.34.3")
		u.take(u.expect(2*time.Hour, "MinorUpgradeUnfinished: restart annotate")["restart"])
		u.await(time.Hour, "v1.34.3", "s1")
	})
}

func TestMinorActionAfterThePolicyIsDeleted(t *testing.T) {
	t.Parallel()
	for name, resolve := range map[string]func(onCall, map[string]advice.Step){
		"accepted": func(u onCall, steps map[string]advice.Step) {
			u.take(steps["annotate"])
			u.expect(5 * time.Minute)
			u.wantOnly(time.Hour, nextMinor, "s1")
		},
		"drafted with the same name": func(u onCall, _ map[string]advice.Step) {
			u.applyDraft(advice.Step{Verb: "policy new --minor v1.34"})
			u.take(u.expect(5*time.Minute, "MinorUpgradeUnfinished: restart annotate")["restart"])
			u.await(time.Hour, nextMinor, "s1")
		},
		"drafted": func(u onCall, steps map[string]advice.Step) {
			u.applyDraft(steps["policy new"])
			u.approve(time.Hour)
			u.finish()
		},
	} {
		t.Run(name, func(t *testing.T) {
			withOnCall(t, routes[:2], func(u onCall) {
				u.start()
				u.awaitStart("s1")
				u.deletePolicy(onCallPolicy)
				resolve(u, u.expect(time.Hour, "MinorUpgradeUnfinished: policy new annotate"))
			})
		})
	}
}

func TestMinorActionAfterASkip(t *testing.T) {
	t.Parallel()
	withOnCall(t, routes[:2], func(u onCall) {
		u.start()
		u.approve(time.Hour)
		u.awaitStart("p2")
		u.want("skip minor-1-34 p2 --reason=busy")
		u.take(u.expect(3*time.Hour, "MinorUpgradeUnfinished: restart annotate")["restart"])
		u.approve(10 * time.Minute)
		u.finish()
	})
}

func TestMinorActionAfterAFailureIsOne(t *testing.T) {
	t.Parallel()
	for _, cluster := range []string{"s1", "p1"} {
		t.Run(cluster, func(t *testing.T) {
			withOnCall(t, routes[:2], func(u onCall) {
				u.start(func(s *fleetv1.RolloutPolicySpec) {
					s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.AfterCluster}}
				})
				if cluster != "s1" {
					u.approve(time.Hour)
				}
				u.awaitStart(cluster)
				u.SetWorkloads(mgmt, cluster, virtual.WorkloadsBroken)
				u.Run(30 * time.Minute)
				u.idle(4 * time.Hour)
				u.want("status", "^1 action required")
				u.want("cancel minor-1-34 --reason=broken")
				u.Run(time.Hour)
				u.want("status", "^1 action required", "windlass restart", "minor-upgrade=accepted")
			})
		})
	}
}

func TestMinorActionAfterAFailedMachineIsOne(t *testing.T) {
	t.Parallel()
	withOnCall(t, routes[:2], func(u onCall) {
		u.start()
		if u.route == inPlace {
			u.BreakSnap(u.NewestSnap(nextMinor), virtual.NodeNeverReady)
		} else {
			u.publishImage(nextMinor, "ami-broken", virtual.Image{NeverBoots: true})
		}
		u.idle(6 * time.Hour)
		u.want("status", "^1 action required", "!minorUpgrade")
		u.deletePolicy(onCallPolicy)
		u.idle(3 * time.Hour)
		u.want("status", "^1 action required", "policy new minor-1-34-2 --minor v1.34", "minor-upgrade=accepted")
	})
}

func TestACorrectedImageRepairsTheCanaryOfAMinorUpgrade(t *testing.T) {
	t.Parallel()
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.start(func(s *fleetv1.RolloutPolicySpec) {
			s.Recovery = fleetv1.RecoveryAutomatic
			s.Rollback = fleetv1.RollbackPatches
		})
		u.publishImage(nextMinor, "ami-broken", virtual.Image{NeverBoots: true})
		u.idle(6 * time.Hour)
		u.publishImage(nextMinor, "ami-corrected", virtual.Image{})
		u.Run(30 * time.Minute)
		hasStarted := func(ro *fleetv1.Rollout) bool { return ro.IsRollback() && ro.Status.StartedAt != nil }
		u.require(slices.ContainsFunc(virtual.List[*fleetv1.Rollout](u.Env), hasStarted), "no correction has started")
		u.await(2*time.Hour, nextMinor, "s1")
		u.approve(2 * time.Hour)
		u.finish()
	})
}

func TestMinorActionAsksForTheFixAndThenForANewApproval(t *testing.T) {
	t.Parallel()
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.start()
		u.expect(time.Hour, "AwaitingApproval: approve")
		u.want("status", "--all --digest", "!new approval")
		u.publish(urgentPatch)
		u.Run(time.Minute)
		u.want(expedite)
		u.Run(3 * time.Hour)
		u.want("status", "^1 action required", "windlass expedite v1.34.… ", "windlass expedite v1.34.2 ")
		u.publish("v1.34.3")
		u.wantWatchToWait()
		u.take(u.expect(time.Minute, "FixNotNamed: expedite expedite cancel")["expedite"]) //nolint:dupword // either release
		u.Run(2 * time.Hour)
		u.want("status", "waits for a new approval, because .*expedited release")
		u.approve(0)
		u.await(2*time.Hour, "v1.34.3", u.clusters...)
	})
}

func TestMinorActionForAPausedPatchPolicy(t *testing.T) {
	t.Parallel()
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
		u.start(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = nil })
		unpause := u.expect(time.Hour, "PatchPolicyPaused: patch")["patch"]
		u.publish(urgentPatch)
		u.expect(time.Hour, "Paused: patch")
		u.want("status minor-1-34", "^1 action required")
		u.take(unpause)
		u.finish()
	})
}

func TestMinorActionNamesAMissingPatchPolicy(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"staging", "production"} {
		t.Run(name, func(t *testing.T) {
			withOnCall(t, []route{withImages}, func(u onCall) {
				u.start()
				u.Run(time.Hour)
				deleted := u.deletePolicy(name)
				u.Run(time.Hour)
				for _, command := range []string{"status", "status minor-1-34"} {
					u.want(command, "^1 action required", "Apply the manifest of RolloutPolicy "+name)
				}
				u.Create(deleted)
				u.approve(10 * time.Minute)
				u.finish()
				u.deletePolicy(name)
				u.Run(5 * time.Minute)
				u.wantWatchToWait()
			})
		})
	}
}

func TestMinorActionForAReleaseThatStagingCannotTry(t *testing.T) {
	t.Parallel()
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.start(func(s *fleetv1.RolloutPolicySpec) {
			s.Clusters.Except = &fleetv1.ClusterExceptions{Names: []string{"mgmt/shop/s1", "mgmt/shop/s2"}}
			s.Canaries.Names = []string{"mgmt/shop/p1"}
		})
		u.take(u.expect(time.Hour, "NotPassedInStaging: annotate")["annotate"])
		u.approve(time.Hour)
		u.await(time.Hour, nextMinor, "p1", "p2", "p3")
	})
}

func TestMinorActionForARolloutWithoutItsStagingCluster(t *testing.T) {
	t.Parallel()
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.want("freeze --cluster=s1 --for=2h --reason=busy")
		u.start(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = nil })
		u.Run(time.Minute)
		u.RemoveCluster(mgmt, "s1")
		u.clusters = u.clusters[1:]
		u.take(u.expect(time.Hour, "CanaryRemoved: cancel")["cancel"])
		u.want("restart minor-1-34 --reason=advised")
		u.finish()
	})
}

func TestMinorActionAtTheEndOfLife(t *testing.T) {
	t.Parallel()
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.publish(nextMinor)
		u.publish("v1.35.1")
		virtual.Edit(u.Env, catalogName, func(c *fleetv1.VersionCatalog) {
			const minors = `[{"minor": "v1.33", "endOfLife": "2020-01-01"}, {"minor": "v1.34", "endOfLife": "2020-06-01"}]`
			u.require(json.Unmarshal([]byte(minors), &c.Spec.Minors) == nil, "invalid dates")
		})
		draft := u.expect(time.Minute, "EndOfLife: policy new edit")["policy new"]
		for _, command := range []string{"status staging", "status production", "doctor", "explain s1", "explain p1"} {
			u.want(command, "windlass policy new --minor v1.34 ", "!minorUpgrade")
		}
		u.applyDraft(draft, "--except=team=p3")
		u.expect(time.Minute, "EndOfLife: edit edit") //nolint:dupword // the policy and the catalog
		for _, command := range []string{"status", "doctor", "explain p1"} {
			u.want(command, `Warning: mgmt/shop/p1[^:]*: v1.33 has been unsupported [^;]*; rollout minor-1-34-\w+ of policy minor-1-34 upgrades it`)
		}
		u.want("explain p1", "!Action required")
		u.want("explain p3", "Action required: .* end of life")
		u.want("approve minor-1-34 --all --reason=ok")
		u.Run(3 * time.Hour)
		u.want("status", "^1 action required", "policy new minor-1-34-2 --minor v1.34 ", "policy new --minor v1.35 ")
		u.applyDraft(u.required()[0].Steps[0])
		u.Run(time.Minute)
		u.want("approve minor-1-34-2 --all --reason=ok")
		u.await(2*time.Hour, nextMinor, u.clusters...)
		u.applyDraft(u.expect(time.Hour, "EndOfLife: policy new edit")["policy new"])
		u.approve(time.Hour)
		u.await(2*time.Hour, "v1.35.1", u.clusters...)
		u.expect(time.Hour)
		u.want("status", "^No action required", "5 up to date", "!([Pp]olicy|rollout) minor-1-3")
		u.want("doctor", "!minor-1-3")
	})
}

func TestMinorActionRepeatsNoneOfThePatchPolicies(t *testing.T) {
	t.Parallel()
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.Access = fleetv1.AccessReadOnly })
		u.publish(urgentPatch)
		u.start()
		u.Run(time.Hour)
		u.want("status", "^1 action required", "--access=Upgrade")
		u.want("status minor-1-34", "^1 action required")
	})
}

func TestMinorActionViewsCountANewCluster(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, changes := range map[string][]func(*fleetv1.RolloutPolicySpec){"patchedBy": nil, "fixed": {withFixedVersion}} {
		t.Run(name, func(t *testing.T) {
			withOnCall(t, []route{withImages}, func(u onCall) {
				u.start(changes...)
				u.approve(time.Hour)
				u.AddCluster(mgmt, virtual.Cluster{
					Name: "p4", Kind: virtual.Kubeadm, Version: virtual.InitialVersion, ControlPlane: 1, ImageVariable: "amiID", Labels: map[string]string{"tier": "production"},
				})
				u.await(time.Hour, nextMinor, u.clusters...)
				u.expect(10 * time.Minute)
				u.want("status minor-1-34", "^No action required", "5 of 6 upgraded", "has yet to upgrade mgmt/shop/p4")
				u.wantWatchToWait()
				u.Run(time.Hour)
				u.want("status", "new approval, because it has clusters that are new")
				u.approve(0)
				u.await(time.Hour, nextMinor, "p4")
				u.expect(time.Hour)
				u.publish("v1.34.3")
				u.expect(3 * time.Hour)
				u.want("status", `minor-1-34 v1.34.2 1 of 1 upgraded[^;]*; ended`, "!ACTION REQUIRED", "![Pp]olicy minor-1-34", "!rollout minor-1-34")
				for _, command := range []string{"doctor", "explain p4"} {
					u.want(command, "!minor-1-34")
				}
				out, finished := u.quietly(time.Minute, "watch minor-1-34 --until-done")
				u.require(finished && !bytes.Contains(out, []byte("Warning")), string(out))
			})
		})
	}
}

func TestMinorActionNamesTheWindowThatOutrunsWeeklyRevisions(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	const day = 24 * time.Hour
	for name, firstRevision := range map[string]int{"midweek": 4, "just before the window": 7} {
		t.Run(name, func(t *testing.T) {
			withOnCall(t, []route{inPlace}, func(u onCall) {
				u.editBoth(asUsual)
				u.publish(nextMinor)
				u.idle(day + 2*time.Hour)
				u.weekly("staging", u.Clock.Now().Add(3*time.Hour), 4*time.Hour)
				u.edit("production", func(s *fleetv1.RolloutPolicySpec) {
					s.AnyTime = nil
					s.Calendars = []string{"staging"}
				})
				u.CreateFromYAML(&fleetv1.RolloutPolicy{}, u.windlass("policy new --minor v1.34"))
				u.User = "approver"
				calls := map[string]int{}
				for i := 0; len(u.running(nextMinor)) < len(u.clusters); i++ {
					u.require(i < 70, fmt.Sprint("unfinished after ten weeks, with the calls ", calls))
					if i > 0 && i%7 == firstRevision%7 {
						u.publish(nextMinor)
					}
					u.idle(day)
					for _, item := range u.required() {
						u.windlass("status")
						u.require(item.Reason == "AwaitingApproval" || item.Reason == "MinorUpgradeStalled", "unexpected: "+item.What)
						calls[item.Reason]++
						for _, step := range item.Steps {
							u.take(step)
						}
					}
				}
				u.require(calls["MinorUpgradeStalled"] == 1, fmt.Sprint("calls: ", calls))
				u.idle(2 * day)
				u.expect(0)
			})
		})
	}
}

func TestMinorActionAfterTwoSuccessorsWithoutProgress(t *testing.T) {
	t.Parallel()
	withOnCall(t, []route{withImages}, func(u onCall) {
		u.weekly("staging", u.Clock.Now().Add(10*time.Hour), 4*time.Hour)
		u.start()
		for patch := 2; patch < 5; patch++ {
			u.expect(2 * time.Hour)
			u.publish(fmt.Sprint("v1.34.", patch+1))
			u.want(fmt.Sprint("catalog block upstream v1.34.", patch))
		}
		u.expect(2*time.Hour, "MinorUpgradeStalled: explain versions cancel")
		u.await(2*time.Hour, "v1.34.5", "s1")
		u.expect(time.Minute)
	})
}

func TestADeferralToADateRequiresNoActionAndEndsAtItsLimit(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	withOnCall(t, []route{withImages}, func(u onCall) {
		deferFor := func(d time.Duration) {
			u.Annotate(mgmt, "Cluster", "p3", map[string]string{fleetv1.DeferUntilAnnotation: u.Clock.Now().Add(d).Format(time.RFC3339) + "; sale"})
		}
		u.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Deferral = &fleetv1.Deferral{Max: &metav1.Duration{Duration: 14 * day}}
		})
		deferFor(10 * day)
		u.publish(urgentPatch)
		u.idle(8 * day)
		u.expect(0)
		deferFor(18 * day) // A renewal ends with deferral.max, which the next release does not start again.
		u.expect(time.Minute)
		u.idle(4 * day)
		u.publish("v1.33.10")
		u.idle(day)
		u.expect(0)
		u.want("explain p3", "deferred it")
		u.idle(3 * day)
		u.expect(0)
		u.want("clusters -o json", "!behindSince")
	})
}
