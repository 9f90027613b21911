// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// preflight is says for that command, without the checks of workload clusters: virtual ones have no metrics.
func (v *views) preflight(args string, phrases ...string) {
	v.t.Helper()
	v.says("preflight --timeout 1ms "+args, phrases...)
	for _, run := range virtual.List[*fleetv1.CheckRun](v.env) {
		if err := v.env.Operator().Delete(v.t.Context(), run); err != nil {
			v.t.Fatal(err)
		}
	}
}

func TestPreflightFitsOnOneScreen(t *testing.T) {
	var dump strings.Builder
	dump.WriteString("---\n{apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3, kind: Provider, metadata: {name: cluster-api, namespace: capi}, version: v1.14.2}")
	specs := []string{"rolloutStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0}}", "serverConfig: {kubeAPIServer: {extraArgs: [cloud-provider=external]}}", ""}
	for i := range 60 {
		dump.WriteString(dumpOf(fmt.Sprintf("site-%02d", i), virtual.RKE2, specs[i%3]))
	}
	s := sessionWithClusters(t)
	s.write("mgmt.yaml", dump.String())
	_, inventory, _ := windlass(t, "inventory", "-f", filepath.Join(s.dir, "mgmt.yaml"), "-o", "yaml")
	s.write("fleet.yaml", inventory)
	out := s.windlass("preflight -f ./fleet.yaml --to v1.33")
	golden.Equal(t, "testdata/preflight.txt", out)
	if lines := strings.Count(out, "\n"); lines > 24 {
		t.Errorf("it has %d lines, want at most 24", lines)
	}
	wantExcerpts(t, "docs/reference/obstacles.md", out)
}

func TestPreflightChecksThePublishedImage(t *testing.T) {
	v := &views{session: sessionWithClusters(t, withTemplate("eu", vSphere, `{template: "${image}"}`, "node-v1.33.4"))}
	v.addPolicy("prod", followsImages, "clusters: {all: true}, upgrade: {imageCheck: Wait}", oneWave)
	says := func(phrases ...string) {
		t.Helper()
		v.env.Run(time.Minute)
		for _, flags := range []string{"", "--to 1.34", "--to v1.34.2", "prod --to v1.34.2"} {
			v.preflight(flags, append(phrases, "!example-", "CoreDNS stays")...)
		}
	}
	says("!STOPS", "is not in VersionCatalog images yet", "-n fleet --value image=…")
	v.silently("catalog add images v1.34.2 --value image=node-v1.34.1")
	says("STOPS THE UPGRADE - the new image node-v1.34.1 names v1.34.1", "[exit code 2]")
	v.silently("catalog add images v1.34.2 --value image=node-v1.34.2")
	says("!STOPS", "!node image")
}

func TestPreflightRefusesWhatAPlanOmits(t *testing.T) {
	v := newViews(t, "a")
	v.preflight("--to v1.35.3", "cannot skip a minor version", "v1.34", "[exit code 2]")
	v.preflight("--to v1.32.3", "!STOPS", "!add-ons")
	v.env.AddCluster(mgmt, virtual.Cluster{Name: "b", Kind: virtual.Kubeadm, Version: "v1.34.1", ControlPlane: 1})
	v.env.Run(time.Minute)
	v.addPolicy("far", "target: {version: v1.35.3, minorUpgrade: Allow, clusterAPI: {}}, clusters: {all: true}", oneWave)
	v.preflight("far", "cannot skip a minor version", "v1.34", "[exit code 2]")
	v.says("plan far", "cannot skip a minor version")
	v.env.Run(time.Minute)
	v.says("explain a --all", "cannot skip a minor version")
}

func TestAMinorUpgradeWaitsForTheNetworkAddOnWhilePatchesContinue(t *testing.T) {
	v := newViews(t, "a", "b")
	install := func(cluster, tag string, updated int32) {
		workload, err := v.env.ConnectWorkload(mgmt, cluster)
		if err != nil {
			t.Fatal(err)
		}
		agent := &appsv1.DaemonSet{Namespace: metav1.NamespaceSystem, Name: "cilium"}
		agent.Spec.Template.Spec.Containers = []corev1.Container{{Image: "registry.example.com:5000/cilium:" + tag + "@sha256:12ab"}}
		err = errors.Join(client.IgnoreNotFound(workload.Delete(t.Context(), agent.DeepCopy())), workload.Create(t.Context(), agent))
		agent.Status = appsv1.DaemonSetStatus{DesiredNumberScheduled: 2, UpdatedNumberScheduled: updated, NumberAvailable: 2}
		if err := errors.Join(err, workload.Status().Update(t.Context(), agent)); err != nil {
			t.Fatal(err)
		}
	}
	install("a", "v1.20.0", 2)
	install("b", "v1.9.18", 2)
	example := codeBlocks(t, "docs/tasks/minor-upgrade.md", "yaml")
	v.create(&fleetv1.Check{}, example[0])
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	v.publish("v1.34.2")
	v.env.Run(time.Minute)
	_, rule, _ := strings.Cut(example[1], "- ")
	v.addPolicy("minor", "target: {follow: {catalog: k8s, upTo: v1.34}, minorUpgrade: Allow, clusterAPI: {}}, patchedBy: [prod]",
		canaryAndRest, "recovery: Automatic, catchUp: {behind: Upgrade}, checks: ["+rule+"]")
	v.awaitNodes("v1.34.2", "a")
	v.env.Run(3 * time.Hour)
	v.publish("v1.33.5")
	v.awaitNodes("v1.33.5", "b")

	install("b", "v1.19.2", 1)
	v.env.Run(4 * time.Hour)
	v.says("explain b --all", "runs v1.33.5", "CheckBlocked", "kube-system/cilium")
	install("b", "v1.19.2", 2)
	v.awaitNodes("v1.34.2", "b")
}

func TestOnlyAClusterWithAKubeletInItsImageIsAdvisedToGetImages(t *testing.T) {
	variable := virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "imageName"}
	v := &views{session: sessionWithClusters(t, variable, onVSphere("us"))}
	v.env.Run(time.Minute)
	v.write("policy.yaml", policyFile("prod", "target: {version: v1.33.5, clusterAPI: {}}, clusters: {names: [mgmt/shop/eu]}"))
	const advised, doubted = "looks like a node image", "mgmt/shop/us: each release needs a node image, unless its bootstrap commands install the kubelet"
	v.says("plan -f ./policy.yaml", advised)
	v.saveInventory()
	v.says("policy new --follow -f ./fleet.yaml", "!"+doubted)

	v.env.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.KubeletSourceAnnotation: "Download"})
	v.setSpec(virtual.Kubeadm, "us-cp", "kubeadmConfigSpec: {preKubeadmCommands: [/opt/prepare], files: [{path: /opt/prepare, contentFrom: {secret: {name: prepare}}}]}")
	v.env.Run(20 * time.Minute)
	v.says("plan -f ./policy.yaml", "!"+advised)
	v.saveInventory()
	v.says("policy new --follow -f ./fleet.yaml", doubted)
}
