// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// onRoute runs a scenario in a fleet that has no minAge and short soaks, once its catalog has the next minor version.
func onRoute(t *testing.T, r route, scenario func(*stagedFleet)) {
	t.Helper()
	onRoutesWithDefaults(t, []route{r}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.offer(nextMinor)
		scenario(f)
	})
}

// offer publishes releases, and waits until the hub has read them.
func (f *stagedFleet) offer(versions ...string) {
	for _, v := range versions {
		f.publish(v)
	}
	f.Run(61 * time.Minute)
}

// drafted returns the output of policy new --minor, with shorter soaks.
func (f *stagedFleet) drafted(args string, patterns ...string) *model.Snapshot {
	f.t.Helper()
	out := f.want("policy new --minor "+args, patterns...)
	all, err := input.Read(strings.NewReader(strings.ReplaceAll(out, "soakDuration: 24h", "soakDuration: 10m")), input.Stdin)
	f.require(err == nil, fmt.Sprint(err))
	return all
}

// startDraft applies a draft, and continues as another user.
func (f *stagedFleet) startDraft(args string, patterns ...string) {
	f.t.Helper()
	all := f.drafted(args, patterns...)
	for _, c := range all.Calendars {
		f.Create(c)
	}
	f.Create(all.Policies[0])
	f.User += "-colleague"
	f.Run(time.Minute)
}

// comment matches words of a comment, wherever its lines break.
func comment(words string) string { return strings.ReplaceAll(words, " ", "[ #]+") }

func TestTheDraftFollowsThePatchPoliciesAndNeedsOneApprove(t *testing.T) {
	t.Parallel()
	for r, target := range map[route]string{withImages: "values.image", inPlace: "revisions: true"} {
		onRoute(t, r, func(f *stagedFleet) {
			f.addClusters("unpatched", 1)
			f.weekly("production", f.Clock.Now().Add(3*time.Hour), 12*time.Hour)
			f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge = &metav1.Duration{Duration: time.Second} })
			f.Run(time.Minute)
			f.startDraft("v1.34", target, "minAge: 1s upTo: v1.34", "patchedBy: - staging - production", "approve minor-1-34 --all",
				"!catchUp|recovery|drain|all: true|anyTime|[cC]alendar|clusters:|Warning")
			f.wantOnly(time.Hour, nextMinor, "s1")
			f.want("approve minor-1-34 production-rest all --reason=ok", `no wave "all".*--all approves`, "!Approved")
			f.want("approve minor-1-34 --all --dry-run=server --reason=ok", `approve minor-1-34-\w+ production-canaries production-rest --digest=`)
			f.want("approve minor-1-34 production-canaries production-rest --digest=000000000000 --reason=ok", "has changed", "!Approved")
			f.want("approve minor-1-34 --all -o yaml --reason=ok", "wave: production-canaries --- .*wave: production-rest")
			f.want("approve minor-1-34 --all --reason=ok", "production-canaries: Approved.*production-rest: Approved", "!Wave (new|last)")
			f.wantOnly(time.Hour, nextMinor, "s1")
			f.want("approve minor-1-34 --all --reason=ok", "has no wave that needs an approval")
			f.wantOnly(3*time.Hour, nextMinor, "s1", "s2", "p1", "p2", "p3")
		})
	}
}

func TestEveryDraftedWaveOfProductionHasItsGates(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 2}
			s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: "AfterCluster", Waves: []string{"rest"}}}
		})
		f.drafted("v1.34", "name: new rest: true approval: count: 2", "AfterCluster waves: - production-rest - new")
		f.drafted("v1.34 --except tier=staging", "canaries: names: - mgmt/shop/p1 soakDuration: 24h approval: count: 1")
		f.drafted("v1.34 --except tier=staging --except team=p1", "canaries: names: - mgmt/shop/p. soakDuration: 24h approval: count: 2", "!AfterCluster waves")
	})
}

func TestRepeatedExceptionsAreUnited(t *testing.T) {
	t.Parallel()
	for _, v := range []string{"v1.34", nextMinor} {
		onRoute(t, withImages, func(f *stagedFleet) {
			f.want("policy new --minor "+v+" --except team=p1 --except team=shpo", `"team=shpo" must be a label selector that matches`)
			f.startDraft(v+" --except team=p1 --except team=p2,tier!=staging", comment("keeps 2 clusters behind: mgmt/shop/p1, mgmt/shop/p2"), "also leaves mgmt/shop/s2")
			f.want("approve minor-1-34 --all --reason=ok", "Approved")
			f.wantOnly(4*time.Hour, nextMinor, "s1", "p3")
		})
	}
}

func TestAFixedDraftWidensNeitherClustersNorWindows(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		f.addClusters("unpatched", 1)
		f.weekly("production", f.Clock.Now().Add(3*time.Hour), 12*time.Hour)
		f.Run(time.Minute)
		f.drafted("1.34.2", "version: v1.34.2", "calendars: - production", "get the windows of policy production", "!anyTime")
		f.weekly("staging", f.Clock.Now(), 12*time.Hour)
		f.startDraft(nextMinor, "has the fixed version", "!patchedBy|follow:|anyTime|all: true")
		f.want("approve minor-1-34 --all --reason=ok", "Approved", "!Warning|Refused:")
		f.wantOnly(2*time.Hour, nextMinor, "s1")
		f.wantOnly(3*time.Hour, nextMinor, "s1", "s2", "p1", "p2", "p3")
	})
}

func TestExpediteNamesTheFixForAMinorUpgrade(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for _, r := range []route{withImages, inPlace} {
		onRoute(t, r, func(f *stagedFleet) {
			f.startDraft("v1.34")
			f.wantOnly(time.Hour, nextMinor, "s1")
			f.publish(urgentPatch)
			f.want(expedite+" --policy=minor-1-34", "never expedited; use --policy staging,production")
			f.want(expedite, "minor-1-34 pauses until you name a release of v1.34.* windlass expedite '?v1.34", "!Expedite in policy minor")
			f.want("approve minor-1-34 --all --reason=ok", "Approved")
			f.wantOnly(3*time.Hour, nextMinor, "s1")
			f.want("expedite v1.34.7 --reason=fix", "does not have v1.34.7", "nothing was expedited")
			f.want("expedite v1.34.2 --dry-run=server --reason=fix", "minor-1-34 continues", "Expedite in policy production", "!will not get it")
			f.publish("v1.34.3")
			f.want("expedite v1.34.3 --reason=fix", "minor-1-34 waits for v1.34.3", "!Expedite in policy minor")
			f.Run(2 * time.Hour)
			f.want("approve minor-1-34 --all --reason=ok", "v1.34.3.*Approved")
			f.wantOnly(3*time.Hour, "v1.34.3", f.clusters...)
		})
	}
}

func TestExpediteNamesTheFixBeforeAMinorPolicyExists(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		f.publish(urgentPatch)
		f.want(expedite, "!minor upgrade")
		f.drafted("v1.34", "v1.33.9 was expedited.* windlass expedite v1.34.2")
		f.Run(time.Minute)
		f.want("expedite v1.33.9,v1.34.2 --reason=fix", "v1.34.2 is recorded", "production expedites v1.33.9, v1.34.2")
		f.wantOnly(2*time.Hour, urgentPatch, f.clusters...)
		f.startDraft("v1.34", "!expedite")
		f.wantOnly(time.Hour, nextMinor, "s1")
	})
}

func TestCommandsNameAFixedMinorUpgradeThatIgnoresAFixOrABlock(t *testing.T) {
	t.Parallel()
	const cancel = `.* windlass cancel minor-1-34-\w+`
	onRoute(t, withImages, func(f *stagedFleet) {
		f.startDraft(nextMinor)
		f.Run(time.Hour)
		f.publish(urgentPatch)
		f.want(expedite, "will install v1.34.2, which may remove the fix of v1.33.9"+cancel)
		f.publish("v1.34.3")
		f.want("expedite v1.34.3 --reason=fix", "will install v1.34.2, which lacks the fix"+cancel)
		f.want("approve minor-1-34 --all --dry-run=server --reason=ok", "lacks the fix"+cancel)
		f.want("catalog block upstream v1.34.2", "!although") // It takes its values from that catalog.
		f.Run(time.Minute)
		f.want("status minor-1-34", "blocks v1.34.2")
	})
	onRoute(t, inPlace, func(f *stagedFleet) {
		f.startDraft(nextMinor)
		f.Run(time.Hour)
		f.offer("v1.34.3")
		f.want("catalog block upstream v1.34.2", "!Warning|Refused:")
		f.want("catalog block upstream v1.34.3", "will install v1.34.3, although VersionCatalog upstream blocks"+cancel)
		f.want("approve minor-1-34 --dry-run=server --reason=ok", "blocks v1.34.3"+cancel)
		f.want("cancel minor-1-34 --reason=blocked")
		f.want("catalog block upstream v1.34.3", "!Warning|Refused:")
	})
}

func TestANewDraftAdoptsTheLastUnfinishedCluster(t *testing.T) {
	t.Parallel()
	for _, r := range []route{withImages, inPlace} {
		onRoute(t, r, func(f *stagedFleet) {
			f.startDraft("v1.34 --except team=s2 --except team=p2 --except team=p3")
			f.want("approve minor-1-34 --all --reason=ok", "Approved")
			f.RunUntil(2*time.Hour, func() bool { return !f.started[[2]string{"p1", nextMinor}].IsZero() })
			f.want("cancel minor-1-34 --reason=doubts", "Done")
			f.wantOnly(time.Hour, nextMinor, "s1")
			f.want("policy new --minor v1.35 --except team!=p1", "Start with --minor v1.34")
			f.Delete(&fleetv1.RolloutPolicy{Namespace: "fleet", Name: "minor-1-34"})
			f.Run(time.Hour)
			f.drafted("v1.34 --except team=p1", "p1 gets no patches")
			f.startDraft("v1.34 again --except team=s2 --except team=p2 --except team=p3", comment("has not finished the upgrade of mgmt/shop/p1"), "- mgmt/shop/p1 soakDuration: 24h approval:")
			f.wantOnly(time.Hour, nextMinor, "s1")
			f.want("approve again --all --reason=ok", "Wave canaries.*Approved")
			f.wantOnly(time.Hour, nextMinor, "s1", "p1")
		})
	}
}

func TestTheDraftNamesNoReleaseThatHasFailedAsAPatch(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		f.startDraft("v1.34 first --except team!=s1")
		f.wantOnly(time.Hour, nextMinor, "s1")
		f.publishImage("v1.34.3", "ami-v1.34.3-bad", virtual.Image{NeverBoots: true})
		f.Run(4 * time.Hour)
		f.drafted("v1.34", comment("v1.34.3 with image=ami-v1.34.3-bad has failed"), "preflight --to v1.34.2")
		f.drafted("v1.34.3", comment("Choose another release"), "version: v1.34.3")
		f.offer("v1.34.3")
		f.drafted("v1.34", "preflight --to v1.34.3", "!failed")
	})
}

// saved writes a file, and returns its path.
func saved(t *testing.T, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "input.yaml")
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// exported returns the flag for a file with the objects of the hub, after a change. A catalog without a source has no status.
func (f *stagedFleet) exported(t *testing.T, change func(*hubstate.State)) string {
	t.Helper()
	s, err := hubstate.Read(t.Context(), f.Operator(), hubstate.Scope{Namespace: "fleet"})
	f.require(err == nil, fmt.Sprint(err))
	s.ManagementClusters = deepCopies(s.ManagementClusters)
	s.WorkloadClusters = deepCopies(s.WorkloadClusters)
	s.Catalogs = deepCopies(s.Catalogs)
	s.Policies = deepCopies(s.Policies)
	s.Calendars = deepCopies(s.Calendars)
	if f.route != inPlace {
		s.Catalogs[0].Status = fleetv1.VersionCatalogStatus{}
	}
	change(s)
	return " -f " + saved(t, manifestsOf(f, "ManagementCluster", s.ManagementClusters)+manifestsOf(f, "WorkloadCluster", s.WorkloadClusters)+
		manifestsOf(f, "VersionCatalog", s.Catalogs)+manifestsOf(f, "RolloutPolicy", s.Policies)+manifestsOf(f, "MaintenanceCalendar", s.Calendars))
}

func deepCopies[T interface{ DeepCopy() T }](all []T) (copies []T) {
	for _, o := range all {
		copies = append(copies, o.DeepCopy())
	}
	return copies
}

func (f *stagedFleet) simulateMinor() string {
	return "simulate --approve --policy minor-1-34 --from " + f.Clock.Now().Format(time.RFC3339)
}

func manifestsOf[T client.Object](f *stagedFleet, kind string, all []T) string {
	var b strings.Builder
	for _, o := range all {
		o.GetObjectKind().SetGroupVersionKind(fleetv1.GroupVersion.WithKind(kind))
		data, err := yaml.Marshal(o)
		f.require(err == nil, fmt.Sprint(err))
		b.WriteString("---\n" + string(data))
	}
	return b.String()
}

func TestADraftFromFiles(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		f.weekly("production", f.Clock.Now().Add(72*time.Hour), 12*time.Hour)
		f.offer("v1.35.3")
		fleet := f.exported(t, func(*hubstate.State) {})
		f.want("policy new --minor v1.35.3"+fleet, "^Error.*Start with --minor v1.34$")
		draft := " -f " + saved(t, f.want("policy new --minor 1.34"+fleet, "preflight --to v1.34.2"))
		for _, command := range []string{"plan" + draft, "plan minor-1-34" + draft + fleet, f.simulateMinor() + draft + fleet} {
			f.want(command, "5 of 5 Tue 1 Sep .* Fri 11 Sep \\S+ Succeeded", "Calendar production applies to 3 clusters,", "!Error|WAITING AT|both select|drained")
		}
		f.want("preflight minor-1-34"+draft+fleet, "mgmt/shop/p3|5 clusters", "!Error")
		f.want("plan minor-1-34"+draft+f.exported(t, func(s *hubstate.State) { s.Policies = nil }), "RolloutPolicy staging does not exist")
	})
}

func TestADraftWithExceptionsFor600Clusters(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		fleet := f.exported(t, func(s *hubstate.State) {
			i := slices.IndexFunc(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Labels["team"] == "p3" })
			for n := range 595 {
				wc := s.WorkloadClusters[i].DeepCopy()
				wc.Name = fmt.Sprint("copy-", n)
				wc.UID = types.UID(wc.Name)
				wc.Spec.Cluster.Name = wc.Name
				s.WorkloadClusters = append(s.WorkloadClusters, wc)
			}
		})
		const except = "except: selectors: - matchLabels: team: p1 - matchLabels: team: p2 names: - mgmt/shop/s2"
		f.drafted(nextMinor+" --except team=p1 --except team=p2"+fleet, except, "key: tier operator: In values: - production - staging")
		f.want("policy new --minor 1.34.x"+fleet, "upTo: v1.34 minorUpgrade: Allow")
		draft := saved(t, f.want("policy new --minor v1.34 --except team=p1 --except team=p2"+fleet, except, "name: production-rest-2"))
		f.want("plan minor-1-34 -f "+draft+fleet, "597 of 597 .* Succeeded")
	})
}

func TestTheDraftNamesTheRegistrationThatMayNotDrain(t *testing.T) {
	t.Parallel()
	onRoute(t, inPlace, func(f *stagedFleet) {
		f.want("plan -f "+saved(t, f.want("policy new --minor v1.34", "!drain")), "5 of 5", "!may not finish", "refreshed by channel", "!refreshed by revision")
		fleet := f.exported(t, func(s *hubstate.State) { s.ManagementClusters[0].Status.Engine.Drain = false })
		f.want("policy new --minor v1.34"+fleet, "windlass register mgmt -n fleet --member-context=… --drain --namespaces=shop", "!drain: ")
	})
}

func TestOnePatchPolicyRelaxesNothingForTheOthersInADraft(t *testing.T) {
	t.Parallel()
	onRoute(t, inPlace, func(f *stagedFleet) {
		f.drafted("v1.34", "singleControlPlane: Allow", "!annotate")
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneRefuse
			s.CheckWorkloads = new(false)
		})
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.CheckWorkloads = nil })
		f.drafted("v1.34", "except: names: - mgmt/shop/p1 - mgmt/shop/p2 - mgmt/shop/p3", "annotate clusters.cluster.x-k8s.io/s1",
			comment("checks the workloads of all clusters"), "!kind: RolloutPolicy.*(singleControlPlane|checkWorkloads)")
	})
}

func TestAFixedDraftStaysWithinTheLimitOfProduction(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MaxVersions = []string{"v1.34.1"} })
		f.want("policy new --minor v1.34.2", "^Error.*maxVersions")
		f.drafted("v1.34.1", "version: v1.34.1")
	})
}

func TestADraftHasTheDefaultWaveOfEachPatchPolicy(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		f.editBoth(func(s *fleetv1.RolloutPolicySpec) { s.Waves = nil })
		f.drafted("v1.34", "name: production-rest names: - mgmt/shop/p2 - mgmt/shop/p3 maxConcurrency: 1", "name: new rest: true maxConcurrency: 1")
	})
}

func TestThePlanOfADraftWarnsIfItsWindowsDoNotFitBetweenRevisions(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	onRoute(t, inPlace, func(f *stagedFleet) {
		f.editBoth(asUsual)
		f.weekly("staging", f.Clock.Now().Add(48*time.Hour), 4*time.Hour)
		f.weekly("production", f.Clock.Now().Add(48*time.Hour), 4*time.Hour)
		plan := "plan minor-1-34 -f " + saved(t, f.want("policy new --minor v1.34"))
		f.want(plan, "may not finish.*too little history")
		for i := range 3 {
			f.Run(7*24*time.Hour - time.Hour)
			f.offer(fmt.Sprint("v1.34.", i+3))
		}
		f.want(plan, "may not finish.*take up to 9d.*v1.34 has had one about every 7d")
		virtual.Edit(f.Env, "production", func(c *fleetv1.MaintenanceCalendar) { c.Spec.Windows[0].Schedule = new(fleetv1.Schedule("0 12 * * 6")) })
		f.want(plan, "5 of 5", "!may not finish")
	})
}

func TestTheForecastOfADraftAgreesWithTheHub(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		route              route
		published, reached string
	}{
		"a patch shares its window": {withImages, urgentPatch, nextMinor},
		"a newer image":             {withImages, "v1.34.3", nextMinor},
		"its channel moves":         {inPlace, "v1.34.3", "v1.34.3"},
	} {
		t.Run(name, func(t *testing.T) {
			onRoute(t, c.route, func(f *stagedFleet) {
				f.editBoth(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration.Duration = time.Hour })
				f.weekly("production", f.Clock.Now().Add(5*time.Hour), 6*time.Hour)
				fleet := f.exported(t, func(*hubstate.State) {})
				draft := saved(t, manifestsOf(f, "RolloutPolicy", f.drafted("v1.34").Policies))
				events := saved(t, fmt.Sprintf("- {at: %s, kind: ReleasePublished, version: %s, values: {image: ami-%[2]s}}", f.Clock.Now().Add(time.Hour).Format(time.RFC3339), c.published))
				ends := []time.Time{f.endOfMinor(f.simulateMinor() + " --events " + events + " -f " + draft + fleet)}
				f.startDraft("v1.34")
				f.Run(time.Hour)
				f.offer(c.published)
				ends = append(ends, f.endOfMinor("plan minor-1-34"))
				f.Run(2 * time.Hour)
				ends = append(ends, f.endOfMinor("plan minor-1-34"))
				f.want("approve minor-1-34 --all --reason=ok", "Approved")
				f.await(6*time.Hour, c.reached, "s2")
				for _, end := range ends {
					f.require(end.Sub(f.Clock.Now()).Abs() < 15*time.Minute, fmt.Sprint("the forecasts were ", ends))
				}
				f.Run(time.Hour)
				f.want("plan minor-1-34", "no cluster is left", "!Error")
			})
		})
	}
}

// endOfMinor returns when the last rollout of the minor upgrade succeeds in a forecast.
func (f *stagedFleet) endOfMinor(command string) time.Time {
	f.t.Helper()
	row := regexp.MustCompile(`(?m)^\d+ +minor-1-34 .* (\d+ \w+) (?:[\d:]+ +)?([\d:]+) +Succeeded$`).FindStringSubmatch(f.windlass(command))
	f.require(row != nil, "it does not succeed")
	end, err := time.Parse("2006 2 Jan 15:04", f.Clock.Now().Format("2006 ")+row[1]+" "+row[2]) // END omits the day of START.
	f.require(err == nil, fmt.Sprint(err))
	return end
}

func TestAfterARestartThePlanAndPreflightOfADraftHaveTheRemainingClusters(t *testing.T) {
	t.Parallel()
	onRoute(t, withImages, func(f *stagedFleet) {
		f.startDraft("v1.34 --except team=s2")
		f.wantOnly(time.Hour, nextMinor, "s1")
		f.want("cancel minor-1-34 --reason=doubts", "Done")
		f.Run(time.Minute)
		f.want("plan minor-1-34", `rollout minor-1-34-\S+ was cancelled`)
		f.want("restart minor-1-34 --reason=ok", "Done")
		f.Run(time.Minute)
		f.want("plan minor-1-34", "3 of 3 .* Succeeded")
		f.want("preflight minor-1-34"+f.exported(t, func(*hubstate.State) {}), "mgmt/shop/p3|3 clusters", "!shop/s[12]|[45] clusters")
	})
}
