// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const followsSnaps = "target: {follow: {catalog: k8s, revisions: true, minAge: %s}, channel: '${minor}-classic/stable', snapsHeld: true}"

// viewSituations are the states of a fleet in which views could disagree. Each returns a fleet whose transcript has them all.
var viewSituations = map[string]func(*testing.T) *views{
	"worker-not-ready": func(t *testing.T) *views {
		v := newSnapViews(t, "a", "b")
		v.addPolicy("prod", fmt.Sprintf(followsSnaps, "0s"), canaryAndRest, unattended)
		v.env.OnRefresh = func(node, _ string) {
			if node == "a-md-1" {
				v.env.After(time.Second, func() { v.env.EditNode(node, func(n *virtual.Node) { n.NotReady = true }) })
			}
		}
		v.env.PublishSnap("v1.33.5", virtual.AMD64)
		v.await("prod", "a", fleetv1.UpgradeFailed)
		v.env.Run(2 * time.Minute)
		v.look("a")
		return v
	},
	"check-between-machines": func(t *testing.T) *views {
		v := newSnapViews(t, "a", "b")
		v.addPolicy("prod", fmt.Sprintf(followsSnaps, "0s"), canaryAndRest, "checks: [{name: workloads, at: AfterMachine}], anyTime: true")
		v.env.OnRefresh = func(string, string) {
			v.env.After(time.Second, func() { v.env.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken) })
		}
		v.env.PublishSnap("v1.33.5", virtual.AMD64)
		v.await("prod", "a", fleetv1.UpgradeProgressing)
		v.env.Run(v.env.RefreshTime + 5*time.Minute)
		v.look("a")
		v.await("prod", "a", fleetv1.UpgradeFailed)
		v.env.Run(time.Minute)
		v.windlass("status")
		return v
	},
	"two-broken": func(t *testing.T) *views {
		v := newViews(t, "a", "b", "c")
		v.addPolicy("prod", followsReleases, canaryAndRest, checksWorkloads, unattended)
		v.publish("v1.33.5")
		v.await("prod", "c", fleetv1.UpgradeSucceeded)
		v.env.Run(5 * time.Minute)
		v.env.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken)
		v.env.SetWorkloads(mgmt, "b", virtual.WorkloadsBroken)
		v.env.Run(130 * time.Minute)
		v.look("b")
		return v
	},
	"young-revision": func(t *testing.T) *views {
		v := newSnapViews(t, "a", "b")
		v.addPolicy("prod", fmt.Sprintf(followsSnaps, "72h"), canaryAndRest, unattended)
		v.env.Run(time.Hour)
		v.env.PublishSnap(virtual.InitialVersion, virtual.AMD64)
		v.env.Run(3 * time.Hour)
		v.look("b")
		return v
	},
	"failed-in-staging": func(t *testing.T) *views {
		v := newViews(t, "a", "b")
		v.addPolicy("staging", followsReleases, checksWorkloads, unattended, "rollback: Patches",
			"clusters: {names: [mgmt/shop/a]}, canaries: {none: true}, waves: [{name: rest, rest: true}]")
		v.addPolicy("prod", "target: {follow: {catalog: k8s, after: staging}, clusterAPI: {}}", unattended,
			"clusters: {names: [mgmt/shop/b]}, canaries: {none: true}, waves: [{name: rest, rest: true}]")
		v.publish("v1.33.5")
		v.await("staging", "a", fleetv1.UpgradeProgressing)
		v.env.Run(2 * time.Minute)
		v.env.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken)
		v.env.Run(4 * time.Hour)
		v.look("b")
		return v
	},
	"patch-beside-minor": func(t *testing.T) *views {
		v := newViews(t, "a", "b")
		v.addPolicy("minor", "target: {version: v1.34.1, minorUpgrade: Allow, clusterAPI: {}}, clusters: {all: true}, canaries: {none: true}", "anyTime: true",
			"waves: [{name: first, names: [mgmt/shop/b], approval: {count: 1}}, {name: rest, rest: true, approval: {count: 1}}]")
		v.env.Run(time.Minute)
		v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
		v.publish("v1.33.5")
		v.await("prod", "a", fleetv1.UpgradeProgressing)
		v.env.Run(2 * time.Minute)
		v.look("a")
		v.windlass("explain b")
		return v
	},
	"channel-moved": func(t *testing.T) *views {
		v := newSnapViews(t, "a", "b")
		v.addPolicy("prod", "target: {follow: {catalog: k8s, minAge: 5h}, channel: '${minor}-classic/stable'}", canaryAndRest, unattended)
		v.env.PublishSnap("v1.33.5", virtual.AMD64)
		v.await("prod", "a", fleetv1.UpgradeSucceeded)
		v.env.PublishSnap("v1.33.6", virtual.AMD64)
		v.env.Run(2 * time.Hour)
		v.look("b")
		return v
	},
	"blocked": func(t *testing.T) *views {
		v := newViews(t, "a")
		v.addPolicy("prod", followsReleases, "clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}]", unattended)
		for _, version := range []string{"v1.33.5", "v1.33.6"} {
			v.publish(version)
			v.env.Run(time.Hour)
		}
		v.silently("catalog block k8s v1.33.6")
		v.env.Run(5 * time.Minute)
		v.look("a")
		return v
	},
	"catch-up": func(t *testing.T) *views {
		v := newViews(t, "a", "b")
		v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
		v.publish("v1.33.5")
		v.await("prod", "b", fleetv1.UpgradeSucceeded)
		v.addCluster("c")
		v.env.Run(30 * time.Minute)
		v.look("c")
		return v
	},
	"young-version": func(t *testing.T) *views {
		v := newViews(t, "a", "b")
		v.addPolicy("prod", "target: {follow: {catalog: k8s, minAge: 72h}, clusterAPI: {}}", canaryAndRest, unattended)
		v.publish("v1.33.5")
		v.env.Run(10 * time.Minute)
		v.look("b")
		v.windlass("plan prod")
		return v
	},
	"freezes": func(t *testing.T) *views {
		v := newViews(t, "a", "b")
		v.create(&fleetv1.Freeze{}, "{metadata: {name: past}, spec: {scope: {all: true}, until: '2027-01-11T09:01:00Z', reason: audit, by: kim}}")
		v.create(&fleetv1.Freeze{}, "{metadata: {name: sale}, spec: {scope: {all: true}, from: '2027-01-20T00:00:00Z', until: '2027-01-23T00:00:00Z', reason: sale, by: kim}}")
		v.create(&fleetv1.Freeze{}, "{metadata: {name: launch}, spec: {scope: {clusters: [mgmt/shop/b]}, until: '2027-01-17T00:00:00Z', reason: product launch, by: kim}}")
		v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
		v.publish("v1.33.5")
		v.await("prod", "a", fleetv1.UpgradeProgressing)
		v.env.Run(2 * time.Minute)
		v.look("b")
		v.windlass("plan prod")
		return v
	},
	"one-frozen": func(t *testing.T) *views {
		v := newViews(t, "a", "b", "c")
		v.create(&fleetv1.Freeze{}, "{metadata: {name: launch}, spec: {scope: {clusters: [mgmt/shop/a]}, until: '2027-01-17T00:00:00Z', reason: product launch, by: kim}}")
		v.env.Annotate(mgmt, "Cluster", "b", map[string]string{fleetv1.DeferUntilAnnotation: "2027-01-13T00:00:00Z; migration"})
		v.addPolicy("prod", followsReleases, "clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true, maxConcurrency: 2}]", unattended)
		v.publish("v1.33.5")
		v.await("prod", "c", fleetv1.UpgradeProgressing)
		v.env.Run(2 * time.Minute)
		v.look("a")
		v.await("prod", "c", fleetv1.UpgradeSucceeded)
		v.env.Run(20 * time.Minute)
		v.look("b")
		return v
	},
	"past-an-abort": func(t *testing.T) *views {
		s := patchSession(t, false, virtual.Image{NeverBoots: true}, repairsPatches, checksWorkloads)
		v := &views{session: s, dashboard: clitest.NewDashboard(s.env)}
		v.create(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads}}")
		v.env.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
		v.env.SetWorkloads(mgmt, "eu-2", virtual.WorkloadsAvailable)
		v.await("prod", "eu-1", fleetv1.UpgradeFailed)
		v.env.Run(3 * time.Hour)
		v.env.AddImage(mgmt, "node-c", virtual.Image{})
		v.silently("catalog add images v1.34.1 --value image=node-c")
		target := strings.Replace(templateTarget, "follow: {catalog: images}", "follow: {catalog: images, upTo: v1.34}, minorUpgrade: Allow", 1)
		v.addPolicy("minor", target, "clusters: {all: true}", oneWave)
		v.await("minor", "eu-2", fleetv1.UpgradeSucceeded)
		v.env.Run(10 * time.Minute)
		v.look("eu-1")
		return v
	},
	"caught-up": func(t *testing.T) *views {
		v := newViews(t, "a", "b", "c")
		v.env.Annotate(mgmt, "Cluster", "b", map[string]string{fleetv1.DeferUntilAnnotation: "2027-01-11T12:00:00Z; migration"})
		v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
		v.publish("v1.33.5")
		v.await("prod", "b", fleetv1.UpgradeSucceeded)
		v.env.Run(5 * time.Minute)
		v.look("b")
		return v
	},
}

// viewFacts are what the transcript of each situation has to say, or with "!" must not say. Unlike the golden files, -update keeps them.
var viewFacts = map[string][]string{
	"worker-not-ready":       {"a is broken. Action is required from 12:01 UTC, unless it recovers.", "no action is required yet", "!Action required Cluster"},
	"check-between-machines": {"1 upgrading, 1 waiting", "machines upgraded to v1.33.5; check workloads fails", "1 broken, 1 behind"},
	"two-broken":             {"clusters mgmt/shop/a, mgmt/shop/b have broken", "{broken} 2"},
	"young-revision":         {"namespace fleet: 2 waiting", "Clusters that lack a patch 2 ", "Up to date 0", "Behind: 2 of 2", "has BEHIND 2", "{behind} 2"},
	"failed-in-staging":      {"!Next upgrade: v1.33.5", `!"release":"v1.33.5"`},
	"patch-beside-minor":     {"!has not started", "!Open,false,v1.34.1", "Next upgrade: v1.33.5"},
	"channel-moved":          {"Next upgrade: v1.33.6 at 21:36 UTC, by policy prod, not before 20:05 UTC", "!Next upgrade: v1.33.5"},
	"blocked":                {"1 cluster runs a blocked release (v1.33.6)", "v1.33.6, which is blocked", "!v1.33.5, published"},
	"catch-up":               {"Gets v1.33.5 at 11:10 UTC", "Waits to catch up", "!not planned"},
	"young-version":          {"Next upgrade: v1.33.5", `"release":"v1.33.5"`, "!v1.33.4 was first seen"},
	"freezes":                {"b Deferred Frozen until Sun 17 Jan: product launch", "Freeze sale will stop 2 clusters from Wed 20 Jan until Sat 23 Jan", "!Freeze past"},
	"one-frozen":             {"0 of 3 upgraded, 1 in progress CLUSTER", "1 upgrading, 2 deferred", "{delayed} 2", "!Frozen: mgmt/shop/a: frozen", "!minutes ago. "},
	"past-an-abort":          {"2 up to date", "!1 failed", "!{prod failed"},
	"caught-up":              {"{prod succeeded catch-up} 1", "!{prod deferred"},
}

func TestAllViewsOfAFleet(t *testing.T) {
	virtual.RaiseBudget(t, 10_000) // It has many short cases.
	for name, arrange := range viewSituations {
		t.Run(name, func(t *testing.T) {
			transcript := arrange(t).transcript.String()
			golden.Equal(t, "testdata/views/"+name+".txt", transcript)
			wantScreensToFit(t, transcript)
			words := strings.Join(strings.Fields(transcript), " ")
			for _, fact := range viewFacts[name] {
				if text, isAbsent := strings.CutPrefix(fact, "!"); strings.Contains(words, text) == isAbsent {
					t.Errorf("the views do not match %q", fact)
				}
			}
		})
	}
}

func TestAClusterThatLacksAFailedReleaseIsBehindInTheVersions(t *testing.T) {
	v := viewSituations["worker-not-ready"](t)
	for view, tc := range map[string]struct{ got, want string }{
		"the command": {v.windlass("versions"), "v1.33.4 1 v1.33.4 yes"},
		"the page":    {v.dashboard.Text(t, "/versions"), "1 cluster behind"},
	} {
		if !strings.Contains(strings.Join(strings.Fields(tc.got), " "), tc.want) {
			t.Errorf("%s lacks %q:\n%s", view, tc.want, tc.got)
		}
	}
}

func TestClustersHasSelectorsAndFormats(t *testing.T) {
	v := newViews(t, "a")
	v.env.AddCluster(mgmt, virtual.Cluster{Name: "b", Kind: virtual.Kubeadm, ControlPlane: 1, Labels: map[string]string{"tier": "test"}})
	v.create(&fleetv1.Freeze{}, "{metadata: {name: sale}, spec: {scope: {all: true}, reason: '=1+1', by: kim}}")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	v.publish("v1.33.5")
	v.env.Run(time.Hour)
	for _, flags := range []string{
		"-l tier=test", "-l tier!=test -o yaml", "-o csv", "-A", "-l tier=none", "-l tier==,",
		"-L tier -o wide", "-L tier -o csv", "--sort-by {.metadata.labels.tier}", "--sort-by age",
	} {
		v.windlass("clusters " + flags)
	}
	golden.Equal(t, "testdata/views/formats.txt", v.transcript.String())
}

// wantScreensToFit requires that status and explain fit a terminal with its prompt, and that the lines of clusters do.
func wantScreensToFit(t *testing.T, transcript string) {
	t.Helper()
	for _, m := range regexp.MustCompile(`(?ms)^\$ windlass (status|clusters|explain \S+)\n(.*?)^\[exit code`).FindAllStringSubmatch(transcript, -1) {
		golden.Fits(t, 80, m[2])
		if lines := strings.Count(m[2], "\n"); lines > 24 {
			t.Errorf("%s has %d lines:\n%s", m[1], lines, m[2])
		}
	}
}

func TestClustersAreSortedByAColumnOrALabel(t *testing.T) {
	v := newViews(t, "a", "c")
	v.env.AddCluster(mgmt, virtual.Cluster{Name: "b", Kind: virtual.Kubeadm, ControlPlane: 1, Labels: map[string]string{"tier": "test"}})
	v.create(&fleetv1.Freeze{}, "{metadata: {name: sale}, spec: {scope: {clusters: [mgmt/shop/c]}, until: '2027-01-17T00:00:00Z', reason: sale, by: kim}}")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.Run(5 * time.Minute)
	for sortBy, want := range map[string]string{
		"cluster": "abc", "version": "bca", "STATE": "cba", "lag": "bca", "{.behindSince}": "bca", "next": "bca", ".labels.tier": "acb",
	} {
		var names []string
		for _, line := range strings.Split(strings.TrimSpace(v.silently("clusters --sort-by "+sortBy)), "\n")[1:] {
			names = append(names, line[:1])
		}
		if got := strings.Join(names, ""); got != want {
			t.Errorf("--sort-by %s lists %q, want %q", sortBy, got, want)
		}
	}
}

func TestExplainNamesTheContactAndSaysThatTheHubIsDown(t *testing.T) {
	s := started(t, 5*time.Minute)
	s.Annotate("mgmt-eu", "Cluster", "eu-1", map[string]string{fleetv1.ContactAnnotation: "#team-shop"})
	s.Run(time.Minute)
	s.expect("explain eu-1", exitOK, "#team-shop")
	s.StopHub()
	s.expect("explain eu-1", exitOK, "Unknown. The hub is not running.", "Action required")
}

func TestThePrintedStepRepairsABrokenCanaryWithANewerRelease(t *testing.T) {
	v := viewSituations["worker-not-ready"](t)
	v.env.Run(2 * time.Hour)
	v.says("status", "wait for the next one", "!catalog add")

	// Without a source, a user has to add the release.
	v.publish("v1.33.5")
	withoutSource := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"source": null}}`))
	if err := v.env.Operator().Patch(t.Context(), virtual.List[*fleetv1.VersionCatalog](v.env)[0], withoutSource); err != nil {
		t.Fatal(err)
	}
	v.env.Run(time.Minute)
	v.says("status", "windlass catalog add k8s v1.33.… -n fleet")
	v.publishRepair()
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
}

func (v *views) publishRepair() {
	v.env.OnRefresh = func(node, _ string) { v.env.EditNode(node, func(n *virtual.Node) { n.NotReady = false }) }
	v.env.PublishSnap("v1.33.6", virtual.AMD64)
	v.publish("v1.33.6")
}

func TestANewerReleaseNeitherStartsNorInterruptsTheRequiredActionOfABrokenCanary(t *testing.T) {
	for name, tc := range map[string]struct {
		after        time.Duration
		wantRequired bool
	}{
		"the hub still waits for it": {0, false},
		"action is required":         {2 * time.Hour, true},
	} {
		t.Run(name, func(t *testing.T) {
			v := viewSituations["worker-not-ready"](t)
			v.env.Run(tc.after)
			v.publishRepair()
			isRepairing := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase == fleetv1.UpgradeProgressing }
			hasStarted := v.env.RunUntil(2*time.Hour, func() bool {
				if slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](v.env), isRepairing) {
					return true
				}
				if got := len(v.statusReport().Required) > 0; got != tc.wantRequired {
					t.Fatalf("action is required: %t, want %t:\n%s", got, tc.wantRequired, v.windlass("status"))
				}
				return false
			})
			if !hasStarted {
				t.Errorf("the repair has not started:\n%s", v.windlass("status"))
			}
		})
	}
}

// The timeout of the check is ten minutes, and the patience for an outage is fifteen.
func TestABriefOutageDuringASoakRequiresNoAction(t *testing.T) {
	v := newViews(t, "a", "b")
	v.create(&fleetv1.Check{}, "{metadata: {name: apps}, spec: {builtin: Workloads, timeout: 10m}}")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended, "checks: [{name: apps, at: Soak}]")
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.Run(5 * time.Minute)
	v.env.SetUnreachable(mgmt, "i/o timeout")
	v.env.Run(14 * time.Minute)
	v.says("status prod", "No action required", "!, action required)")
	v.env.Run(5 * time.Minute)
	v.says("status", "1 action required", "in the runbook: Unreachable)", "which the outage has paused", "windlass promote prod-")

	// Once the outage is over, a check without a result requires action by itself.
	v.env.SetUnreachable(mgmt, "")
	v.env.SetWorkloads(mgmt, "a", virtual.WorkloadsUnreachable)
	v.env.Run(20 * time.Minute)
	v.says("status", "in the runbook: SoakWaitsForCheck)")
}

func TestABrokenCanaryNamesTheVersionThatItsChannelHasInstalled(t *testing.T) {
	v := newSnapViews(t, "a", "b")
	v.env.PublishSnap("v1.33.5", virtual.AMD64)
	v.env.BreakSnap(v.env.PublishSnap("v1.33.6", virtual.AMD64), virtual.NodeNeverReady)
	v.addPolicy("prod", "target: {version: v1.33.5, channel: 1.33-classic/stable, snapsHeld: true}", canaryAndRest, "anyTime: true")
	v.await("prod", "a", fleetv1.UpgradeProgressing)
	v.env.Run(15 * time.Minute)
	v.says("clusters -o wide", "upgraded to v1.33.6")
	v.await("prod", "a", fleetv1.UpgradeFailed)
	v.env.Run(time.Minute)
	v.says("clusters -o wide", "Since v1.33.6", "!Since v1.33.5")
}

func TestAFaultAfterAnUpgradeNamesTheVersionThatItsChannelHasInstalled(t *testing.T) {
	v := newSnapViews(t, "a", "b")
	v.env.PublishSnap("v1.33.5", virtual.AMD64)
	v.env.PublishSnap("v1.33.6", virtual.AMD64)
	v.create(&fleetv1.Check{}, "{metadata: {name: apps}, spec: {builtin: Workloads, timeout: 10m}}")
	v.addPolicy("prod", "target: {version: v1.33.5, channel: 1.33-classic/stable, snapsHeld: true}", canaryAndRest, unattended,
		"checks: [{name: apps, at: Soak}]")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken)
	v.env.Run(20 * time.Minute)
	v.says("clusters -o wide", "Since v1.33.6", "!Since v1.33.5")
}
