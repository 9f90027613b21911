// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// These tests have the slips of users: a command that comes too early, the wrong one of several, and values as people type them.

func TestAnApprovalForAFinishedWaveWritesNothing(t *testing.T) {
	v := newViews(t, "a")
	v.addPolicy("prod", followsReleases, unattended, "change: {requestedBy: "+v.env.User+"}",
		"clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true, approval: {count: 1}}]")
	v.publish("v1.33.5")
	v.env.Run(5 * time.Minute)
	v.env.User = "approver@example.com"
	v.says("approve prod rest --reason=first", "1 of 1 approval")
	v.await("prod", "a", fleetv1.UpgradeProgressing)
	v.env.Run(time.Minute)
	v.says("approve prod rest --reason=again", "[exit code 0]")
	v.env.Run(time.Hour)
	v.says("approve prod rest --reason=early", "No cluster of wave rest", "nothing was approved", "[exit code 0]")
	if got := len(virtual.List[*fleetv1.Approval](v.env)); got != 2 {
		t.Errorf("there are %d Approvals, want 2", got)
	}
	v.says("report "+virtual.List[*fleetv1.Rollout](v.env)[0].Name, "wave rest: first", "!not valid")
}

func TestTheWrongCommandToContinueNamesTheRightOne(t *testing.T) {
	v := newSnapViews(t, "a", "b")
	v.env.EditNode("a-cp-1", func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })
	v.addPolicy("prod", "target: {channel: 1.33-classic/stable, version: v1.33.5}", canaryAndRest, "anyTime: true")
	v.env.PublishSnap("v1.33.5", virtual.AMD64)
	v.await("prod", "a", fleetv1.UpgradeFailed)
	v.env.Run(time.Minute)
	name := virtual.List[*fleetv1.Rollout](v.env)[0].Name
	retry, restart := "windlass retry "+name+" mgmt/shop/a -n fleet", "windlass restart "+name+" -n fleet"
	v.says("restart prod --reason=fixed --dry-run=server", "refused: ", retry, "[exit code 1]")
	v.says("thaw prod --reason=fixed", retry, "[exit code 1]")
	v.says("resume a --reason=fixed", retry, "[exit code 1]")
	v.says("retry b --reason=fixed", "no current rollout has anything to retry in cluster mgmt/shop/b", retry)
	v.says("retry a --reason=fixed --dry-run=server", "requests Retry of mgmt/shop/a in rollout "+name, "[exit code 0]")
	v.says("skip b --reason=unused", "requests Skip of mgmt/shop/b in rollout "+name, "Done: ")

	v.silently("cancel prod --reason=later")
	v.env.Run(5 * time.Minute)
	v.says("resume prod --reason=fixed --dry-run=server", "refused: ", restart, "[exit code 1]")
	v.says("resume prod --reason=fixed", "refused: ", restart, "[exit code 1]")
	v.says("restart prod --reason=fixed --dry-run=server", "Nothing was changed", "[exit code 0]")

	v.create(&fleetv1.Freeze{}, "{metadata: {name: sale}, spec: {scope: {all: true}, reason: sale, by: kim}}")
	v.says("resume sale --reason=over", "windlass thaw sale -n fleet", "[exit code 1]")
}

func TestTypedValuesAreNotDroppedSilently(t *testing.T) {
	v := newViews(t, "a")
	v.says("versions --below v1.32.2;1.33.9", "mgmt/shop/a v1.33.4")
	for _, limits := range []string{"v1.33.2,v1.33.9", "v1.33.9,v1.33.2", "v1.33,v1.33.9", "1.34.x"} {
		v.says("versions --below "+limits, "mgmt/shop/a v1.33.4")
	}
	v.says("versions --below v1.33.2,v1.33.4", "No cluster is below")
	v.says("policy new --minor 1.35.x.1", `--minor "1.35.x.1" is not a Kubernetes version`)
	v.says("preflight --to v1.34.1o", `--to "v1.34.1o" must be a Kubernetes version`)
	v.says("report --since 3m", "--since 3m means minutes")
	v.says("report --since 3d", "!means minutes")
	v.says("policy new --follow --window Sat_22:00-04:00 --zone Europe/Berlin --zone Asia/Tokyo", `--zone takes one value, so only "Asia/Tokyo" counts`, "--zone cluster")
	v.says("policy new --minor v1.34 --except team=a --except team=b", "!takes one value")
	v.says("clusters -l tier=a -l tier=b", `--selector takes one value, so only "tier=b" counts`)
	v.says("freeze --cluster a --cluster a --for 1h --for 1h --reason=test", "!takes one value")
	v.says("--help", "--context", "windlass options", "!--client-key")
	v.says("options", "--context", "--client-key")
}

func TestTheAnnotationsOfAClusterOwnerAreReadAndPrintedAsTyped(t *testing.T) {
	v := newViews(t, "a", "b")
	v.env.Annotate(mgmt, "Cluster", "a", map[string]string{fleetv1.HoldAnnotation: "migration;=2+2"})
	until := v.env.Clock.Now().Add(5 * time.Hour).UTC()
	v.env.Annotate(mgmt, "Cluster", "b", map[string]string{fleetv1.DeferUntilAnnotation: until.Format("2006-01-02 15:04")})
	v.addPolicy("prod", "target: {version: v1.33.9, clusterAPI: {}}, clusters: {all: true}, canaries: {none: true}", "anyTime: true",
		"waves: [{name: rest, rest: true}]")
	v.env.Run(4 * time.Hour)
	v.says("clusters -o csv", "migration;'=2", "!;=")
	v.says("versions --below v1.33.9", "mgmt/shop/b v1.33.4")
	v.env.Run(4 * time.Hour)
	v.says("versions --below v1.33.9", "mgmt/shop/a v1.33.4", "!mgmt/shop/b")
}

func TestAManifestKeepsItsBytes(t *testing.T) {
	v := newViews(t, "a")
	v.addPolicy("prod", followsReleases, "clusters: {all: true}", oneWave)
	const original = "# Shop\r\nkind: KubeadmControlPlane\r\nmetadata: {name: a-cp}\r\nspec:\r\n  version: v1.33.4\r\n  machineTemplate:\r\n" +
		"    spec:\r\n      infrastructureRef: {name: initial}\r\n"
	v.publish("v1.33.5")
	v.env.Run(time.Hour)
	v.write("crlf.yaml", original)
	const warning = "Warning: MachineDeployment a-md is not in this file; update the one that has it too\n"
	if diff := cmp.Diff(warning+strings.ReplaceAll(original, "v1.33.4", "v1.33.5"), v.windlass("explain a --manifest ./crlf.yaml")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	v.write("list.yaml", "kind: List\nitems: [{kind: KubeadmControlPlane, metadata: {name: a-cp}}]\n")
	v.says("explain a --manifest ./list.yaml", "it is a List", "[exit code 1]")
	v.write("large.yaml", "")
	if err := os.Truncate(filepath.Join(v.dir, "large.yaml"), 129<<20); err != nil {
		t.Fatal(err)
	}
	v.says("explain a --manifest ./large.yaml", "exceeds the limit of 128 MiB", "[exit code 1]")
}

func TestAManifestWithOneKindIsUpdated(t *testing.T) {
	v := emptyViews(t, virtual.ManagementCluster{})
	v.env.AddCluster(mgmt, onVSphere("a"))
	v.env.AddCluster(mgmt, virtual.Cluster{Name: "b", Kind: virtual.RKE2, Version: "v1.33.4+rke2r1", ControlPlane: 3})
	v.env.RegisterTemplates(mgmt, vSphere)
	v.env.PublishImage("node-b", virtual.Image{Kubelet: "v1.33.5"})
	v.env.Run(time.Minute)
	v.addPolicy("images", "target: {version: v1.33.5, clusterAPI: {images: [{value: node-b}]}}, clusters: {names: [mgmt/shop/a]}", oneWave)
	v.addPolicy("servers", "target: {version: v1.33.5+rke2r1, clusterAPI: {}}, clusters: {names: [mgmt/shop/b]}", oneWave)
	v.env.Run(2 * time.Hour)

	v.write("template.yaml", "kind: "+vSphere+"\nmetadata: {name: a-cp}\nspec: {template: {spec: {template: node-a}}}\n")
	v.says("explain a --manifest ./template.yaml", "{name: a-cp-wl-", "{template: node-b}", "[exit code 0]")
	v.write("servers.yaml", "kind: RKE2ControlPlane\nmetadata: {name: b-cp}\nspec: {version: v1.33.4+rke2r1, infrastructureRef: {name: initial}}\n")
	v.says("explain b --manifest ./servers.yaml", "{version: v1.33.5+rke2r1, infrastructureRef: {name: initial}}", "[exit code 0]")
}
