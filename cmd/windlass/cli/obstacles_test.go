// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/test/golden"
)

func TestObstaclesAreFoundWithoutAHub(t *testing.T) {
	dir := t.TempDir()
	save := func(name string, args ...string) string {
		code, out, errs := windlass(t, args...)
		if err := os.WriteFile(filepath.Join(dir, name), []byte(out), 0o600); err != nil || code != exitOK {
			t.Fatalf("%v, exit code %d: %s", err, code, errs)
		}
		return out
	}
	save("inventory.yaml", "inventory", "-f", "testdata/obstacles.yaml", "-o", "yaml")
	if draft := save("policy.yaml", "policy", "new", "-f", dir); !strings.Contains(draft, "canaries: {names: [obstacles/shop/eu]}") {
		t.Errorf("the canary is not the first ordinary cluster:\n%s", draft)
	}
	var all strings.Builder
	for _, command := range []string{"inventory -f testdata/obstacles.yaml", "plan -f DIR --from 2050-12-01", "preflight -f DIR", "preflight -f DIR --cluster admin --to v1.34.8"} {
		code, out, errs := windlass(t, strings.Fields(strings.ReplaceAll(command, "DIR", dir))...)
		fmt.Fprintf(&all, "$ windlass %s\n%s%sexit code %d\n\n", command, out, errs, code)
	}
	golden.Equal(t, "testdata/obstacles.txt", all.String())
}

// dumpOf returns a cluster at v1.32.8 without Machines. spec has further fields of its control plane.
func dumpOf(name, kind, spec string) string {
	return fmt.Sprintf(`
---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: %[1]s, namespace: shop},
 spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: %[2]s, name: %[1]s}}}
---
{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: %[2]s, metadata: {name: %[1]s, namespace: shop}, spec: {version: v1.32.8, %[3]s}}`, name, kind, spec)
}

func dumpOfWorkers(cluster, kind, bootstrap string) string {
	return fmt.Sprintf(`
---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: %[2]s, metadata: {name: %[1]s, namespace: shop, labels: {cluster.x-k8s.io/cluster-name: %[1]s}},
 spec: {clusterName: %[1]s, template: {spec: {version: v1.32.8, bootstrap: {configRef: {kind: %[3]s, name: %[1]s}}}}}}`, cluster, kind, bootstrap)
}

func TestPreflightPassesOnlyWhatItHasRead(t *testing.T) {
	dump := `---
{apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3, kind: Provider, metadata: {name: cluster-api, namespace: capi}, version: v1.11.2}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: capi-controller-manager, namespace: capi}, spec: {template: {spec: {containers: [{image: "capi:v1.14.2"}]}}}}
---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: partial, namespace: shop},
 spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: partial}}}
---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, spec: {version: v1.32.8}, status: {nodeInfo: {kubeletVersion: v1.32.8, osImage: Talos (v1.9.2)}},
 metadata: {name: talos, namespace: shop, labels: {cluster.x-k8s.io/cluster-name: talos, cluster.x-k8s.io/control-plane: ""}}}` +
		dumpOf("kubeadm", "KubeadmControlPlane", "") + dumpOf("talos", "TalosControlPlane", "") +
		dumpOf("rke2", "RKE2ControlPlane", "serverConfig: {kubeScheduler: {extraArgs: [feature-gates=SidecarContainers=false]}}") +
		dumpOf("k3s", "KThreesControlPlane", "") + dumpOfWorkers("k3s", "MachineDeployment", "KThreesConfigTemplate") +
		dumpOf("eks", "AWSManagedControlPlane", "") + dumpOfWorkers("eks", "MachinePool", "EKSConfig") +
		dumpOf("kamaji", "KamajiControlPlane", "") + dumpOfWorkers("kamaji", "MachinePool", "KubeadmConfig")
	s := sessionWithClusters(t)
	s.write("mgmt.yaml", dump)
	_, inventory, errs := windlass(t, "inventory", "-f", filepath.Join(s.dir, "mgmt.yaml"), "-o", "yaml")
	t.Log(errs)
	s.write("fleet.yaml", inventory)
	var all strings.Builder
	for _, flags := range []string{"--to v1.33.12", "--to v1.33.12 --cluster k3s", "--to v1.32.9 --cluster k3s"} {
		code, out, errs := windlass(t, append([]string{"preflight", "-f", filepath.Join(s.dir, "fleet.yaml")}, strings.Fields(flags)...)...)
		fmt.Fprintf(&all, "$ windlass preflight -f fleet.yaml %s\n%s%sexit code %d\n\n", flags, out, errs, code)
	}
	golden.Equal(t, "testdata/obstacles-unread.txt", all.String())
}

func TestPreflightWarnsOfTheRemovedGatesOfKubeadm(t *testing.T) {
	dump := `---
{apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3, kind: Provider, metadata: {name: cluster-api, namespace: capi}, version: v1.11.11}` +
		dumpOf("eu", "KubeadmControlPlane", "kubeadmConfigSpec: {clusterConfiguration: {featureGates: {EtcdLearnerMode: true, RootlessControlPlane: true}}}") +
		strings.ReplaceAll(dumpOf("us", "KubeadmControlPlane", ""), "v1.32.8", "v1.35.4")
	s := sessionWithClusters(t)
	s.write("mgmt.yaml", dump)
	_, inventory, _ := windlass(t, "inventory", "-f", filepath.Join(s.dir, "mgmt.yaml"), "-o", "yaml")
	s.write("fleet.yaml", inventory)
	var all strings.Builder
	for _, flags := range []string{"--cluster eu --to v1.33.4", "--cluster us --to v1.36.2"} {
		code, out, errs := windlass(t, append([]string{"preflight", "-f", filepath.Join(s.dir, "fleet.yaml")}, strings.Fields(flags)...)...)
		fmt.Fprintf(&all, "$ windlass preflight -f fleet.yaml %s\n%s%sexit code %d\n\n", flags, out, errs, code)
	}
	golden.Equal(t, "testdata/obstacles-kubeadm.txt", all.String())
}
