// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// exemptions are the means by which a user keeps one cluster from being upgraded for ten days.
var exemptions = map[string]func(v *views, cluster string){
	"freeze": func(v *views, cluster string) {
		v.silently("freeze --cluster " + cluster + " --for 10d --reason launch")
	},
	"hold": func(v *views, cluster string) {
		v.env.Annotate(mgmt, "Cluster", cluster, map[string]string{fleetv1.HoldAnnotation: "launch"})
	},
	"defer-until": func(v *views, cluster string) {
		v.env.Annotate(mgmt, "Cluster", cluster, map[string]string{fleetv1.DeferUntilAnnotation: "2027-01-21"})
	},
	"pause": func(v *views, cluster string) { v.env.SetField(mgmt, "Cluster", cluster, true, "spec", "paused") },
}

// says runs a command, and expects its output and exit code to have each phrase, or with "!" to lack it.
func (v *views) says(line string, phrases ...string) {
	v.t.Helper()
	start := v.transcript.Len()
	v.windlass(line)
	_, out, _ := strings.Cut(v.transcript.String()[start:], "\n")
	words := strings.Join(strings.Fields(strings.NewReplacer("\\\n", "", "\n#   ", " ").Replace(out)), " ")
	for _, phrase := range phrases {
		if text, isAbsent := strings.CutPrefix(phrase, "!"); strings.Contains(words, text) == isAbsent {
			v.t.Errorf("windlass %s does not match %q:\n%s", line, phrase, out)
		}
	}
}

func (v *views) runs(version string, clusters ...string) bool {
	return !slices.ContainsFunc(clusters, func(name string) bool {
		oldest, newest := v.env.VersionRange(mgmt, name)
		return oldest != version || newest != version
	})
}

// awaitNodes allows for the soaks, the pause before a catch-up and the machines, but not for any exemption.
func (v *views) awaitNodes(version string, clusters ...string) {
	v.t.Helper()
	if !v.env.RunUntil(6*time.Hour, func() bool { return v.runs(version, clusters...) }) {
		v.t.Fatalf("not all of %s have %s after 6h:\n%s%s", clusters, version, v.windlass("status"), v.windlass("clusters"))
	}
}

// randomWaves puts a canary first, and deals the other clusters to up to three waves.
func randomWaves(random *rand.Rand, others []string) string {
	var waves []string
	for i := 0; len(others) > 1 && i < 2; i++ {
		size := 1 + random.IntN(len(others)-1)
		paths := "mgmt/shop/" + strings.Join(others[:size], ", mgmt/shop/")
		soak := []string{"", ", soakDuration: 10m", ", soakDuration: 20m"}[random.IntN(3)]
		waves = append(waves, fmt.Sprintf("{name: w%d, names: [%s]%s}", i, paths, soak))
		others = others[size:]
	}
	return "clusters: {all: true}, canaries: {names: [mgmt/shop/a], soakDuration: 20m}, waves: [" + strings.Join(append(waves, "{name: rest, rest: true}"), ", ") + "]"
}

func TestNoClusterWaitsForOneThatIsExempt(t *testing.T) {
	sample.Long(t)
	for means, exempt := range exemptions {
		for _, seed := range sample.Below(t, 10) {
			t.Run(fmt.Sprint(means, "/", seed), func(t *testing.T) {
				random, others := rand.New(rand.NewPCG(uint64(seed), uint64(len(means)))), []string{"b", "c", "d"}
				v := newViews(t, "a", "b", "c", "d")
				recovers := seed%3 != 2
				settings := unattended
				if !recovers {
					settings = strings.Replace(unattended, "Automatic", "Manual", 1)
				}
				v.addPolicy("prod", followsReleases, randomWaves(random, others), settings)
				exempted := others[random.IntN(len(others))]
				exempt(v, exempted)
				free := slices.DeleteFunc([]string{"a", "b", "c", "d"}, func(name string) bool { return name == exempted })

				v.publish("v1.33.5")
				v.awaitNodes("v1.33.5", free...)
				v.addCluster("new")
				v.awaitNodes("v1.33.5", "new")
				if recovers { // Otherwise each release waits for the end of the previous rollout, as documented.
					v.publish("v1.33.6")
					v.awaitNodes("v1.33.6", append(free, "new")...)
				}
				if !v.runs(virtual.InitialVersion, exempted) {
					t.Errorf("%s was upgraded:\n%s", exempted, v.windlass("clusters"))
				}
			})
		}
	}
}

func TestANewClusterGetsAnExpeditedFixWhileAnotherIsFrozen(t *testing.T) {
	v := newViews(t, "a", "b", "c")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	exemptions["freeze"](v, "c")
	v.says("explain c", "Frozen until Thu 21 Jan 09:00 UTC: launch.")
	v.publish("v1.33.5")
	v.awaitNodes("v1.33.5", "a", "b")
	v.publish("v1.33.6")
	v.env.Run(time.Minute)
	v.silently("expedite v1.33.6 --reason=fix")
	v.awaitNodes("v1.33.6", "a")
	v.addCluster("new")
	for range 12 { // That includes the pause between the rollout and its catch-up.
		v.expect(15 * time.Minute)
	}
	if !v.runs("v1.33.6", "b", "new") || !v.runs(virtual.InitialVersion, "c") {
		t.Errorf("all clusters but c should have the fix:\n%s", v.windlass("clusters"))
	}
	v.silently("thaw " + virtual.List[*fleetv1.Freeze](v.env)[0].Name + " --reason=launched")
	v.awaitNodes("v1.33.6", "c")
}

func TestAFreezeThatHoldsLaterWavesSaysSo(t *testing.T) {
	v := newViews(t, "a", "b", "c")
	v.addPolicy("prod", followsReleases, unattended, "clusters: {all: true}, canaries: {names: [mgmt/shop/a, mgmt/shop/b]}, waves: [{name: rest, rest: true}]")
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeProgressing)
	v.says("freeze --cluster c --for 1h --reason launch", "!Warning")
	v.says("freeze --cluster b --for 10d --reason launch", "Warning: it also holds the later waves of prod-")
	v.env.Run(5 * time.Hour)
	v.says("status", "also holds the later waves of prod-")
	if !v.runs(virtual.InitialVersion, "b", "c") {
		t.Errorf("the rollout has continued without its frozen canary:\n%s", v.windlass("clusters"))
	}
}

func TestFinishInWindowReportsThatItSkipsUsableWindows(t *testing.T) {
	v := newViews(t)
	v.env.AddCluster(mgmt, virtual.Cluster{Name: "a", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{6}})
	v.create(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: hours}, spec: {windows: [{schedule: "0 2 * * *", duration: 2h}, {schedule: "0 10 1 */3 *", duration: 8h}]}}`)
	v.addPolicy("prod", followsReleases, "clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}]",
		"calendars: [hours], upgrade: {finishInWindow: true}")
	v.publish("v1.33.5")
	v.env.Run(10 * time.Minute)
	v.says("plan prod", "it skips all shorter windows until Thu 1 Apr 2027")
	step := v.expect(0, "WindowTooShort: edit patch cancel")["patch"]
	if err := v.env.Operator().Patch(t.Context(), virtual.List[*fleetv1.RolloutPolicy](v.env)[0], mergePatchOf(step)); err != nil {
		t.Fatal(err)
	}
	v.windlass("cancel prod --reason=edited")
	v.env.Run(time.Minute)
	v.windlass("restart prod --reason=edited")
	v.expect(20 * time.Hour)
	if v.runs(virtual.InitialVersion, "a") {
		t.Errorf("the printed edit has not started the cluster:\n%s", v.windlass("status"))
	}
}

func mergePatchOf(step advice.Step) client.Patch {
	return client.RawPatch(types.MergePatchType, []byte(step.Flags[len(step.Flags)-1]))
}

func TestABlockInStagingOnlyDelaysTheOlderRolloutOfProduction(t *testing.T) {
	v := newSnapViews(t, "a", "b")
	v.addPolicy("prod", "target: {follow: {catalog: k8s, minAge: 2h}, channel: '${minor}-classic/stable'}", canaryAndRest, unattended)
	v.env.PublishSnap("v1.33.5", virtual.AMD64)
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.PublishSnap("v1.33.6", virtual.AMD64)
	v.env.Run(20 * time.Minute)
	v.silently("catalog block k8s v1.33.6")
	v.env.Run(2 * time.Hour)
	v.says("status --all", "No action required", "ChannelMoved", "!VersionBlocked:")
	v.env.PublishSnap("v1.33.7", virtual.AMD64)
	v.await("prod", "b", fleetv1.UpgradeSucceeded)
	if !v.runs("v1.33.7", "a", "b") {
		t.Errorf("the next release has not continued:\n%s", v.windlass("clusters"))
	}
}

func TestAReleaseThatReturnsAfterItsRollbackRequiresAction(t *testing.T) {
	v := newViews(t, "a")
	v.addPolicy("prod", followsReleases, "clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}]", unattended)
	v.publish("v1.33.5")
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
	v.env.Run(5 * time.Minute)
	applyUpdatedFile := v.env.Owner(mgmt, "a").SaveManifest()
	v.says("rollback a --reason=volumes", "update the cluster's file with: windlass explain mgmt/shop/a -n fleet --manifest=…")
	v.expect(time.Hour)
	if err := applyUpdatedFile(); err != nil {
		t.Fatal(err)
	}
	v.expect(time.Hour, "WriteReverted: get")
	v.says("status", "has got v1.33.5 again, which was rolled back")
	v.publish("v1.33.6")
	v.expect(2 * time.Hour)
}
