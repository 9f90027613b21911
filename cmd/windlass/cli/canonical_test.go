// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const canonicalGuide = "docs/platforms/canonical-kubernetes.md"

// snapSituation has clusters with workload access, whose nodes run the snap.
func snapSituation(t *testing.T, clusters ...virtual.Cluster) *situation {
	t.Helper()
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	e := virtual.NewFleet(t, time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC), "mgmt-eu", virtual.ManagementCluster{}, clusters...)
	e.Settle()
	for _, c := range clusters {
		e.SetWorkloads("mgmt-eu", c.Name, virtual.WorkloadsAvailable)
	}
	e.Run(10 * time.Minute)
	return &situation{t: t, Env: e, hub: e.Operator(), files: t.TempDir()}
}

func snapCluster(name string, controlPlane int, snap virtual.Snap) virtual.Cluster {
	return virtual.Cluster{Name: name, Version: guideVersion, ControlPlane: controlPlane, Pools: []int{1}, Snap: &snap}
}

// allowDowntime runs the command that a draft prints for a cluster with a single control plane machine.
func (s *situation) allowDowntime(clusters ...string) {
	for _, name := range clusters {
		s.Annotate("mgmt-eu", "Cluster", name, map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"})
	}
	s.Run(time.Minute)
}

// saveDraft writes a draft to a file, and returns its name.
func (s *situation) saveDraft(text string) string {
	s.t.Helper()
	file := filepath.Join(s.files, "policy.yaml")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
	return file
}

// applySnapDraft creates the objects of a draft, with the simulated store as the source.
func (s *situation) applySnapDraft(file string) {
	s.t.Helper()
	objects, err := input.Read(nil, file)
	if err != nil {
		s.t.Fatal(err)
	}
	for _, c := range objects.Catalogs {
		c.Spec.URL = s.ServeSnapStore(s.t)
		s.Create(c)
	}
	for _, p := range objects.Policies {
		s.Create(p)
	}
	s.Run(time.Minute)
}

func TestCanonicalDraftInstallsARevisionOnASingleControlPlane(t *testing.T) {
	s := snapSituation(t, snapCluster("eu-1", 1, virtual.Snap{Held: true}))
	const mark = "annotate clusters.cluster.x-k8s.io/eu-1 -n shop --overwrite " + fleetv1.AllowSingleControlPlaneAnnotation + "=true"
	s.prints("policy new --version v1.36.9", mark, "!singleControlPlane")
	draft := s.prints("policy new --follow", mark, "!singleControlPlane", "!do not hold")
	s.allowDowntime("eu-1")
	s.prints("policy new --follow", "!annotate")
	s.applySnapDraft(s.saveDraft(draft))
	s.prints("plan patches", "by channel, because target.snapsHeld is not set")
	want := s.PublishSnap(guideVersion).Revisions["amd64"]
	s.Run(4 * 24 * time.Hour)
	for _, node := range s.Nodes() {
		if got := s.NodeState(node).Revision; got != want {
			t.Errorf("%s has revision %s, want %s", node, got, want)
		}
	}
	s.prints("status", "No action required", "!Warning")
	s.prints("doctor", "!would install")
}

func TestCanonicalUnheldSnapsAreReported(t *testing.T) {
	s := snapSituation(t, snapCluster("eu-1", 3, virtual.Snap{Held: true}), snapCluster("eu-2", 1, virtual.Snap{}), snapCluster("eu-3", 3, virtual.Snap{}))
	s.record("policy new --follow")
	s.allowDowntime("eu-2")
	file := s.saveDraft(strings.Replace(s.prints("policy new --follow"), "# snapsHeld", "snapsHeld", 1))
	s.PublishSnap("v1.36.9")
	s.applySnapDraft(file)
	s.record("plan patches")
	s.Run(8 * time.Hour)
	s.record("status")
	s.prints("status patches", "mgmt-eu/shop/eu-2: machines were refreshed outside a rollout")
	s.prints("status -o json", `"refreshedOutside": [ "eu-2-md-1" ]`, `!"refreshedOutside": [ "eu-1`)
	s.prints("doctor", "mgmt-eu/shop/eu-1: a replacement control plane machine would install v1.36.9", "were refreshed outside", "!changed their version")
	golden.Equal(t, "testdata/canonical-unheld.txt", s.recorded.String())
}

func TestCanonicalNewMachinesAfterAMinorUpgrade(t *testing.T) {
	const controlPlane = "a replacement control plane machine would install channel=1.36-classic/stable, although the cluster runs v1.37"
	const workers = "new workers would install channel=1.36-classic/stable"
	for absent, granted := range map[string]bool{"": false, "!": true} {
		s := snapSituation(t, snapCluster("eu-1", 3, virtual.Snap{Held: true}))
		s.Register("mgmt-eu", func(spec *fleetv1.ManagementClusterSpec) {
			spec.SetWorkerRelease = granted
			spec.CompleteK8sdUpgrades = granted
		})
		s.PublishSnap("v1.37.2")
		s.Run(time.Minute)
		s.prints("doctor", "!would install")
		file := s.saveDraft(s.prints("policy new --version v1.37.2", absent+"--set-worker-release", "!singleControlPlane"))
		s.prints("plan -f "+file, controlPlane, absent+workers)
		s.applySnapDraft(file)
		s.Run(4 * time.Hour)
		s.prints("doctor", controlPlane, absent+workers)
	}
}

func TestCanonicalOpenUpgradeHasACommand(t *testing.T) {
	s := snapSituation(t, snapCluster("eu-1", 3, virtual.Snap{Held: true, Architectures: map[string]string{"md": virtual.ARM64}}))
	s.PublishSnap("v1.36.9")
	s.applySnapDraft(s.saveDraft(s.prints("policy new --version v1.36.9")))
	s.Run(3 * time.Hour)
	s.record("status")
	golden.Equal(t, "testdata/canonical-open-upgrade.txt", s.recorded.String())
	s.Register("mgmt-eu", func(spec *fleetv1.ManagementClusterSpec) { spec.CompleteK8sdUpgrades = true })
	s.Run(2 * time.Hour)
	s.prints("status", "No action required")
	s.prints("doctor", "!k8sd's Upgrade")

	s.PublishSnap("v1.36.9")
	for _, node := range s.Nodes() {
		s.RefreshByHand(node, "channel=1.36-classic/stable")
	}
	s.Run(2 * time.Hour)
	s.prints("doctor", "kubectl --context=… patch upgrades.k8sd.io", s.OpenK8sdUpgrade("mgmt-eu", "eu-1").Name+" --subresource=status")
}

func TestTheCanonicalGuideShowsRealOutput(t *testing.T) {
	s := snapSituation(t, snapCluster("eu-1", 3, virtual.Snap{Held: true}), snapCluster("eu-2", 3, virtual.Snap{Held: true}))
	draft := strings.Replace(s.prints("policy new --follow"), "# snapsHeld", "snapsHeld", 1)
	wantDraft(t, canonicalGuide, draft)
	s.PublishSnap(guidePatch)
	s.applySnapDraft(s.saveDraft(draft))
	s.record("status")
	s.Run(80 * time.Hour)
	s.record("versions")
	golden.Equal(t, "testdata/canonical-patched.txt", s.recorded.String())

	s = snapSituation(t, snapCluster("eu-1", 3, virtual.Snap{Held: true}))
	s.PublishSnap("v1.37.2")
	s.applySnapDraft(s.saveDraft(s.prints("policy new --version v1.37.2")))
	s.Run(4 * time.Hour)
	wantExcerpts(t, canonicalGuide, s.prints("doctor")+goldenOutput(t, "canonical-patched.txt", "canonical-unheld.txt", "canonical-open-upgrade.txt"))
}

func TestCanonicalClustersWithAClusterClassAreLedToTheGuide(t *testing.T) {
	const warning = "(docs/platforms/canonical-kubernetes.md#clusterclasses)"
	inClass := snapCluster("eu-1", 3, virtual.Snap{Held: true})
	inClass.Class = true
	snapSituation(t, inClass, snapCluster("eu-2", 3, virtual.Snap{Held: true})).prints("policy new --follow", warning, "kind: RolloutPolicy")

	s := snapSituation(t, inClass)
	s.prints("policy new --follow", warning, "!kind: RolloutPolicy")
	s.PublishSnap(guidePatch)
	s.applySnapDraft(s.saveDraft(withField(withWaits(codeBlocks(t, canonicalGuide, "yaml")[0], "1h", "4h"), "upgrade: {managedTopology: Allow}")))
	s.Run(4 * time.Hour)
	s.prints("status patches", "No action required.", "1 of 1 upgraded")
}

func TestCanonicalWithdrawnRevisionIsBlockedWithoutItsVersion(t *testing.T) {
	s := snapSituation(t, snapCluster("eu-1", 1, virtual.Snap{Held: true}), snapCluster("eu-2", 1, virtual.Snap{Held: true}))
	s.allowDowntime("eu-1", "eu-2")
	s.applySnapDraft(s.saveDraft(withField(withWaits(s.prints("policy new --follow"), "1h", "4h"), "recovery: Manual")))
	previous := s.NewestSnap(guideVersion)
	withdrawn := s.PublishSnap(guideVersion).Revisions["amd64"]
	s.RunUntil(6*time.Hour, func() bool { return s.NodeState("eu-1-md-1").Revision == withdrawn })
	s.OfferSnap("1.36-classic/stable", previous)
	s.Run(2 * time.Hour)
	block := "catalog block snap v1.36.4 -n fleet --value revisionAmd64=" + withdrawn
	s.prints("status", block)
	s.prints(block)
	s.prints("status --all", "VersionBlocked", "!VersionWithdrawn")
}

func TestCanonicalStepsUpgradeAControlPlaneThatHasRefusedAMachine(t *testing.T) {
	s := snapSituation(t, snapCluster("eu-1", 3, virtual.Snap{Held: true}))
	s.PublishSnap("v1.36.9")
	s.RemoveObject("mgmt-eu", "Machine", "eu-1-cp-3")
	s.Run(time.Hour)
	s.applySnapDraft(s.saveDraft(withField(s.prints("policy new --version v1.36.9"), "upgrade: {singleControlPlane: Refuse}")))
	s.Run(2 * time.Hour)
	rollout := virtual.List[*fleetv1.Rollout](s.Env)[0].Name
	s.prints("status", "remove any upgrade.singleControlPlane: Refuse from the policy", "restart in place of cancel: windlass cancel "+rollout, "!Or cancel")
	virtual.Edit(s.Env, "k8s-1-36", func(p *fleetv1.RolloutPolicy) { p.Spec.Upgrade = nil })
	s.prints("cancel "+rollout+" --reason=setting", "!Error")
	s.prints("restart "+rollout+" --reason=setting", "!Error")
	s.Run(time.Hour)
	s.prints("status", "annotate clusters.cluster.x-k8s.io/eu-1")
	s.allowDowntime("eu-1")
	s.Run(2 * time.Hour)
	if got, want := s.NodeState("eu-1-cp-1").Revision, s.NewestSnap("v1.36.9").Revisions["amd64"]; got != want {
		t.Errorf("revision %s, want %s:\n%s", got, want, s.prints("status"))
	}
}

func TestCanonicalDraftLeadsThroughARefusedControlPlaneMachine(t *testing.T) {
	s := snapSituation(t, snapCluster("eu-1", 3, virtual.Snap{Held: true}), snapCluster("eu-2", 3, virtual.Snap{Held: true}))
	s.PublishSnap("v1.36.9")
	s.RemoveObject("mgmt-eu", "Machine", "eu-2-cp-1")
	s.Run(time.Hour)
	s.applySnapDraft(s.saveDraft(withWaits(s.prints("policy new --follow"), "1h", "4h")))
	s.prints("plan patches", "Note: mgmt-eu/shop/eu-2: a control plane machine has no Node")
	s.Run(8 * time.Hour)
	s.prints("status", "1 action required", "annotate clusters.cluster.x-k8s.io/eu-2", "allow-single-control-plane=true", "!delete machines")
	s.Annotate("mgmt-eu", "Cluster", "eu-2", map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"})
	s.Run(3 * time.Hour)
	s.prints("status", "1 action required", "eu-2-cp-4 has not joined", "delete machines.cluster.x-k8s.io/")
	s.RemoveObject("mgmt-eu", "Machine", "eu-2-cp-4")
	s.Run(2 * time.Hour)
	s.prints("status patches", "No action required.", "2 of 2 upgraded")
}
