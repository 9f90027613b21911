// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/build"
)

func TestProxyHasItsOwnClusterID(t *testing.T) {
	proxy, err := shared.Proxy(shared.current.Server, "east")
	if err != nil {
		t.Fatal(err)
	}
	config := rest.CopyConfig(proxy.Config)
	config.ContentType = "application/json"
	system, err := kubernetes.NewForConfigOrDie(config).CoreV1().Namespaces().Get(t.Context(), metav1.NamespaceSystem, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if system.UID != "uid-of-east" {
		t.Errorf("kube-system has the UID %s, want uid-of-east", system.UID)
	}
}

func TestWorkloadAccessShowsOnlyTheClustersVersionAndNodes(t *testing.T) {
	shared.current.WorkloadAccess = true
	t.Cleanup(func() { shared.current.WorkloadAccess = false })
	name := namespace("proxied")
	cluster(t, shared.current, build.Cluster(name, "other").ControlPlane(1))
	c := cluster(t, shared.current, build.Cluster(name, name).ControlPlane(1))
	setVersion(t, c, name+"-cp-0", "v1.33.9")

	var secret corev1.Secret
	if err := shared.current.Client.Get(t.Context(), client.ObjectKey{Namespace: name, Name: name + "-kubeconfig"}, &secret); err != nil {
		t.Fatal(err)
	}
	config, err := clientcmd.RESTConfigFromKubeConfig(secret.Data["value"])
	if err != nil {
		t.Fatal(err)
	}
	workload := kubernetes.NewForConfigOrDie(config)
	version, err := workload.ServerVersion()
	if err != nil {
		t.Fatal(err)
	}
	nodes, err := workload.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	got := []string{version.GitVersion}
	for _, n := range nodes.Items {
		got = append(got, n.Name)
	}
	if diff := cmp.Diff([]string{"v1.33.9", c.Node(name + "-cp-0")}, got); diff != "" {
		t.Errorf("version and Nodes (-want +got):\n%s", diff)
	}
}
