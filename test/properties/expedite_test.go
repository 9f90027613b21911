// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"cmp"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const expedite = "expedite " + urgentPatch + " --reason=CVE --timeout=1ms"

func (f *stagedFleet) closeWindows() {
	f.weekly("staging", f.Clock.Now().Add(96*time.Hour), 8*time.Hour)
	f.weekly("production", f.Clock.Now().Add(120*time.Hour), 8*time.Hour)
}

// stopOlderRollout leaves the clusters of production's second wave half upgraded, until their window opens again.
func (f *stagedFleet) stopOlderRollout() {
	f.editBoth(atOnce)
	f.publish(olderPatch)
	f.await(3*time.Hour, olderPatch, "p1")
	f.Run(150 * time.Second)
	f.closeWindows()
	f.editBoth(asUsual)
	f.Run(10 * time.Minute)
}

func TestAnExpeditedPatchOvertakesAnOlderRollout(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Announce = new(true) })
		f.stopOlderRollout()
		f.publish(urgentPatch)
		f.want(expedite+" --dry-run=server", "expires before these have it", "--bypass calendar ignores")
		f.want(expedite+" --bypass=calendar", "5 more clusters will have the fix by about Tue", "!will not get", "Done: policy production expedites")
		f.want("status", "^No action required", "In policy production and policy staging, v1.33.9 is expedited by oncall@example.com until Thu 3 Sep.*: CVE")
		f.want("explain p3", "Next upgrade: v1.33.9, by policy production. It waits for policy staging .* It is expedited by oncall")
		f.await(2*time.Hour, urgentPatch, f.clusters...)
		f.require(f.started[[2]string{"p3", olderPatch}].IsZero(), "the older rollout has started another cluster")
		events := strings.Join(f.Events["production"], "\n")
		f.require(regexp.MustCompile(`(?s)Expedited.*UpgradeAnnounced.*It is expedited by oncall`).MatchString(events), events)
		f.Run(5 * time.Minute)
		f.want("report "+virtual.List[*fleetv1.RolloutPolicy](f.Env)[0].Status.Rollout, "Expedite", "v1.33.9 is expedited by oncall@example.com until", "(?i)bypass")
		f.want("status", "^No action required")
	})
}

func TestTwoHundredClustersGetAnExpeditedPatchInTheTimeThatTheirGatesRequire(t *testing.T) {
	t.Parallel()
	sample.Long(t)
	f := newStagedFleet(t, withImages, 19, 181)
	f.editBoth(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = new(intstr.FromInt32(18)) })
	f.stopOlderRollout()
	f.publish(urgentPatch)
	start := f.Clock.Now()
	preview := f.want(expedite+" --bypass=calendar", "200 more clusters")

	// Two canaries, one batch in staging and ten in production, each of two machines; and the last machine of the older rollout.
	required := 2*shortSoak + (2*13+1)*(f.BootTime+f.DrainTime)
	f.await(required+required/10, urgentPatch, f.clusters...)
	t.Logf("it took %s, and its gates require %s", f.Clock.Since(start), required)
	promised, err := time.Parse("2006 2 Jan 15:04", start.Format("2006 ")+regexp.MustCompile(`about \w+ (\d+ \w+ \S+)`).FindStringSubmatch(preview)[1])
	f.require(err == nil && f.Clock.Since(promised).Abs() < required/10, "the preview was wrong")

	f.publish(laterPatch)
	f.wantOnly(time.Hour, laterPatch)
	f.want("status", "^No action required", "v1.33.10 Next, from Wed 2 Sep")
}

func TestARunningRolloutOfAFixedVersionIsExpeditedAndApprovedAgain(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.publish(urgentPatch)
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Target = fleetv1.Target{Version: urgentPatch, ValuesFrom: catalogName, ClusterAPI: s.Target.ClusterAPI}
			s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1}
		})
		f.wantOnly(time.Hour, urgentPatch, "p1")
		f.want("approve production rest --reason=ok")
		f.want(expedite+" --policy=production", "2 more clusters", "s2: --policy omits policy staging", "void that of oncall@example.com", "approve production rest")
		f.wantOnly(time.Hour, urgentPatch, "p1")
		f.want("approve production rest --reason=ok")
		f.wantOnly(15*time.Minute, urgentPatch, "p1", "p2", "p3")

		f.publish(laterPatch)
		f.want("expedite v1.33.10 --reason=CVE --dry-run=server", "3 clusters will not get it", "policy production has another fixed version")
	})
}

func TestAFaultStopsAnExpeditedPatch(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		broken, after string
		want          []string
	}{
		"in the soak of staging":    {"s1", "s1", []string{"s1"}},
		"later in staging":          {"s1", "p1", []string{"s1", "s2", "p1"}},
		"later in the other canary": {"p1", "p2", []string{"s1", "s2", "p1", "p2"}},
	} {
		for recovery, edit := range map[string]func(*fleetv1.RolloutPolicySpec){"automatic": asUsual, "manual": manually} {
			t.Run(name+", "+recovery, func(t *testing.T) {
				onRoutes(t, routes[:1], func(f *stagedFleet) {
					f.editBoth(edit)
					f.editBoth(func(s *fleetv1.RolloutPolicySpec) {
						s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.Soak}}
					})
					f.want("freeze --cluster=p3 --for=100m --reason=busy")
					f.publish(urgentPatch)
					f.want(expedite, "Freeze freeze-.* windlass thaw")
					f.await(2*time.Hour, urgentPatch, c.after)
					f.Run(time.Minute)
					f.SetWorkloads(mgmt, c.broken, virtual.WorkloadsBroken)
					f.wantOnly(150*time.Minute, urgentPatch, c.want...)
					f.want("status", "^[12] actions? required")
				})
			})
		}
	}
}

func TestWhatABypassHasBrokenIsRepairedAfterItsExpiry(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.closeWindows()
		f.publishImage(virtual.InitialVersion, "bad", virtual.Image{NeverBoots: true})
		f.want("expedite v1.33.4 --reason=CVE --bypass=calendar --for=10m")
		f.Run(4 * time.Hour)
		f.want("status", "^No action required", "Rollback to [^;]*; ended", "!expedited")
	})
}

func TestExpediteNamesWhatItCannotDo(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.want("expedite 1.33 --reason=CVE", `"v1.33" is not a patch release`)
		f.want(expedite+" v1.33.10", "have the same minor version")
		f.want(expedite+" --for=73h", "is more than 72h from now")
		f.want(expedite+" --soak=0", "--soak 0s must be from 1s")
		f.want(expedite+" --bypass=freeze", "only calendar")
		f.want(expedite+" --policy=prod", "available: production, staging")
		f.want(expedite, "5 clusters will not get it", "does not have v1.33.9", "windlass catalog add upstream v1.33.9", "nothing was expedited")

		f.publish(urgentPatch)
		f.require(cmp.Or(f.Owner(mgmt, "s1").Upgrade(nextMinor), f.Owner(mgmt, "s2").Upgrade(nextMinor)) == nil, "staging keeps its version")
		f.Run(20 * time.Minute)
		f.want("upgrade-now production p1 --reason=CVE", "has no rollout yet.* windlass expedite v1.33.9 -n fleet")
		f.CreateFromYAML(&fleetv1.RolloutAction{}, `{metadata: {name: plain}, spec: {verb: Expedite, policy: production, releases: [v1.33.9],
			soak: 1m, until: "2026-09-02T00:00:00Z", by: oncall, reason: CVE}}`)
		f.Run(time.Minute)
		refusal := virtual.List[*fleetv1.RolloutAction](f.Env)[0].Status.Message
		f.require(strings.Contains(refusal, "its current one is v1.33.9@"), refusal)

		out := f.want(expedite, "s2: you have named no release of v1.34", "p3: policy production does not start it: .*policy staging has not verified")
		value := regexp.MustCompile(`accept-unverified=([^\s']+)`).FindStringSubmatch(strings.ReplaceAll(out, "\\\n", ""))[1]
		accept := func(value string) {
			virtual.Edit(f.Env, "production", func(p *fleetv1.RolloutPolicy) {
				p.Annotations = map[string]string{fleetv1.AcceptUnverifiedAnnotation: value}
			})
		}
		accept(urgentPatch)
		f.want("status", `"v1.33.9" in the annotation .* matches no release.* write `+value)
		accept(value)
		f.wantOnly(time.Hour, urgentPatch, "p1", "p2", "p3")
		f.want("status", "!matches no release")
	})
}

// TestAnExpediteAppliesUntilItsEndWhateverHappensToTheHub has closed windows, so each start outside the action's time is a violation.
func TestAnExpediteAppliesUntilItsEndWhateverHappensToTheHub(t *testing.T) {
	t.Parallel()
	checkProperty(t, "expedite", 2)
}

func checkExpeditedFleet(t *testCase) {
	draws := &randomFleet{t: t}
	f := newStagedFleet(t, oneOf(draws, "route", inPlace, withImages), 2, 3)
	draws.Env = f.Env
	t.drawOrder(f.Env)
	f.editBoth(oneOf(draws, "recovery", asUsual, manually))
	oneOf(draws, "older rollout", f.closeWindows, f.stopOlderRollout)()
	f.publish(urgentPatch)
	lasts := oneOf(draws, "for", 3*time.Minute, 38*time.Minute, 80*time.Minute, 48*time.Hour, 48*time.Hour)
	end := f.Clock.Now().Add(lasts)
	f.want(expedite+" --bypass=calendar --for="+lasts.String(), "Done: policy production")
	restored := false
	for range oneOf(draws, "events", 1, 2, 3) {
		f.Run(oneOf(draws, "wait", 0, 2*time.Minute, 15*time.Minute, 41*time.Minute))
		switch oneOf(draws, "event", "crash", "crash", "outage", "deletion", "restore") {
		case "crash":
			draws.crashSoon()
			f.noteLostRefreshes()
		case "deletion":
			f.StopHub()
			lose[*fleetv1.RolloutAction](f.Env)
			end = policy.Earlier(end, f.Clock.Now())
			f.StartHub()
		case "outage":
			f.StopHub()
			f.Run(20 * time.Minute)
			f.StartHub()
		case "restore":
			f.restore()
			restored = true
		}
	}
	f.Run(2 * time.Hour)
	f.checkExpedite(end, restored)
}

// noteLostRefreshes starts a cluster when the hub sends its first refresh, even if a crash loses that request. The next hub cannot tell
// it from one that k8sd has received, so it must finish the cluster.
func (f *stagedFleet) noteLostRefreshes() {
	crash := f.AtPoint
	f.AtPoint = func(p virtual.Point) {
		machine, isRefresh := strings.CutPrefix(p.Text, "before it refreshes ")
		cluster, _, _ := strings.Cut(machine, "-")
		if isRefresh && f.started[[2]string{cluster, olderPatch}].IsZero() {
			f.noteStart(virtual.Start{Cluster: cluster, Version: urgentPatch})
		}
		crash(p)
	}
}

func (f *stagedFleet) checkExpedite(end time.Time, restored bool) {
	for _, name := range f.clusters {
		started := f.started[[2]string{name, urgentPatch}]
		f.require(started.Before(end.Add(noticeTime)), name+" has started after the end")
		f.require(started.IsZero() || f.runs(name, urgentPatch) || restored, name+" has not finished")
	}
	if f.Clock.Now().After(end) {
		f.want("status", "!is expedited")
		return
	}
	if restored { // The evidence of staging may be lost, so production may need a user.
		f.want("status", "In policy production and policy staging, v1.33.9 is expedited")
		return
	}
	f.wantOnly(0, urgentPatch, f.clusters...)
	f.publish(laterPatch)
	f.wantOnly(90*time.Minute, laterPatch)
}

// restore replaces the objects of the hub with a backup of their specs.
func (f *stagedFleet) restore() {
	var backup []client.Object
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		backup = append(backup, &fleetv1.RolloutPolicy{Name: p.Name, Spec: p.Spec})
	}
	for _, a := range virtual.List[*fleetv1.RolloutAction](f.Env) {
		backup = append(backup, &fleetv1.RolloutAction{Name: a.Name, Spec: a.Spec})
	}
	f.StopHub()
	for _, kind := range []func(*virtual.Env){
		lose[*fleetv1.RolloutPolicy], lose[*fleetv1.RolloutAction], lose[*fleetv1.Rollout], lose[*fleetv1.ClusterUpgrade], lose[*fleetv1.RolloutRecord],
	} {
		kind(f.Env)
	}
	f.Create(backup...)
	f.StartHub()
}

func lose[P client.Object](e *virtual.Env) {
	for _, o := range virtual.List[P](e) {
		virtual.Edit(e, o.GetName(), func(o P) { o.SetFinalizers(nil) })
		e.Delete(o)
	}
}
