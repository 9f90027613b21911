// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package argocd runs the real Argo CD for an API server of a test environment. Its application controller, its repo server and Redis
// are child processes that end with the environment. They connect only to that API server and to the repositories that a test adds.
//
// They listen on loopback or on Unix sockets, except for the controller's metrics, whose address has no flag. Argo CD polls every five
// seconds, and its CRDs have no schema. Charts and ApplicationSets are not tested.
package argocd

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/env"
)

// Namespace has the Applications and the settings.
const Namespace = "argocd"

var groupVersion = schema.GroupVersion{Group: "argoproj.io", Version: "v1alpha1"}

// inclusions are the kinds that Applications may have. Argo CD watches each of them.
const inclusions = `
- apiGroups: [""]
  kinds: [ConfigMap]
- apiGroups: ["*cluster.x-k8s.io"]
  kinds: [Cluster, ClusterClass, MachineDeployment, KubeadmControlPlane, KubeadmControlPlaneTemplate, KubeadmConfigTemplate,
    DevCluster, DevClusterTemplate, DevMachineTemplate]
`

// ArgoCD is a running Argo CD. Its methods may be called concurrently.
type ArgoCD struct {
	server    *env.Server
	world     *env.World
	dir       string
	processes []*env.Program
}

// Start installs Argo CD in an API server, which is also the destination of its Applications. Its logs are in World.Dir.
func Start(ctx context.Context, w *env.World, server *env.Server, programs Programs) (*ArgoCD, error) {
	a := &ArgoCD{server: server, world: w, dir: filepath.Join(w.Dir(), "argocd")}
	if err := os.MkdirAll(a.path("tls"), 0o700); err != nil {
		return nil, err
	}
	if err := os.WriteFile(a.path("kubeconfig"), server.Kubeconfig(), 0o600); err != nil {
		return nil, err
	}
	if err := a.install(ctx); err != nil {
		return nil, fmt.Errorf("installing Argo CD: %w", err)
	}
	if err := a.startServers(ctx, programs); err != nil {
		return nil, fmt.Errorf("starting Argo CD: %w", err)
	}
	return a, nil
}

func (a *ArgoCD) path(name string) string { return filepath.Join(a.dir, name) }

// install creates what Argo CD's manifests would. Its package has no CRDs.
func (a *ArgoCD) install(ctx context.Context) error {
	if err := a.server.InstallSchemaless(ctx, groupVersion.WithKind("Application"), groupVersion.WithKind("AppProject")); err != nil {
		return err
	}
	ca, err := json.Marshal(a.server.Config.CAData)
	if err != nil {
		return err
	}
	settings := map[string]string{"app.kubernetes.io/part-of": "argocd"}
	for _, o := range []client.Object{
		&corev1.Namespace{Name: Namespace},
		&corev1.ConfigMap{
			Namespace: Namespace, Name: "argocd-cm", Labels: settings,
			Data: map[string]string{"resource.inclusions": inclusions, "cluster.inClusterEnabled": "false"},
		},
		&corev1.Secret{
			Namespace: Namespace, Name: "argocd-secret", Labels: settings,
			StringData: map[string]string{"server.secretkey": "unused"},
		},
		secret("cluster", map[string]string{
			"name": a.server.Name, "server": a.server.Config.Host,
			"config": fmt.Sprintf(`{"bearerToken": %q, "tlsClientConfig": {"caData": %s}}`, a.server.Config.BearerToken, ca),
		}),
	} {
		if err := a.server.Client.Create(ctx, o); err != nil {
			return err
		}
	}
	return a.SetProject(ctx, defaultProject, "")
}

// secret returns a Secret that declares a cluster or a repository.
func secret(kind string, data map[string]string) *corev1.Secret {
	labels := map[string]string{"argocd.argoproj.io/secret-type": kind}
	return &corev1.Secret{Namespace: Namespace, GenerateName: kind + "-", Labels: labels, StringData: data}
}

// startServers polls Git every few seconds instead of minutes. Everything listens on loopback or a Unix socket, except for the
// controller's metrics, whose address has no flag.
func (a *ArgoCD) startServers(ctx context.Context, programs Programs) error {
	ports, err := env.FreePorts(4)
	if err != nil {
		return err
	}
	repoPort, repoMetrics, controllerMetrics, unused := ports[0], ports[1], ports[2], ports[3]
	redis := a.path("redis.sock")
	if _, err := a.run("argocd-redis", programs.Redis, "--port", "0", "--unixsocket", redis, "--save", "", "--dir", a.dir); err != nil {
		return err
	}
	repoServer, err := a.run("argocd-repo-server", programs.ArgoCD, "--redis="+redis, "--logformat=text", "--loglevel=warn", "--disable-tls",
		"--address=127.0.0.1", fmt.Sprint("--port=", repoPort), "--metrics-address=127.0.0.1", fmt.Sprint("--metrics-port=", repoMetrics),
		"--revision-cache-expiration=3s")
	if err != nil {
		return err
	}
	if err := repoServer.WaitFor(ctx, fmt.Sprintf("http://127.0.0.1:%d/healthz", repoMetrics)); err != nil {
		return err
	}
	controller, err := a.run("argocd-application-controller", programs.ArgoCD, "--redis="+redis, "--logformat=text", "--loglevel=warn",
		"--kubeconfig="+a.path("kubeconfig"), "--namespace="+Namespace, fmt.Sprint("--metrics-port=", controllerMetrics),
		fmt.Sprint("--repo-server=127.0.0.1:", repoPort), "--repo-server-plaintext", fmt.Sprint("--commit-server=127.0.0.1:", unused),
		"--app-resync=5", "--app-resync-jitter=0")
	if err != nil {
		return err
	}
	return controller.WaitFor(ctx, fmt.Sprintf("http://127.0.0.1:%d/healthz", controllerMetrics))
}

// run starts a program with an environment of its own, so that it uses no proxy, cluster or file of the user. The name selects a server.
func (a *ArgoCD) run(name, program string, args ...string) (*env.Program, error) {
	environment := []string{
		"-i", "PATH=" + os.Getenv("PATH"), "HOME=" + a.dir, "TMPDIR=" + a.dir, "GOMAXPROCS=1",
		"ARGOCD_BINARY_NAME=" + name, "ARGOCD_GPG_ENABLED=false", "ARGOCD_TLS_DATA_PATH=" + a.path("tls"),
		"ARGOCD_ASK_PASS_SOCK=" + a.path("askpass.sock"), "ARGOCD_PLUGINSOCKFILEPATH=" + a.path("plugins"),
	}
	process, err := a.world.Run(name, "env", slices.Concat(environment, []string{program}, args)...)
	if err != nil {
		return nil, err
	}
	a.processes = append(a.processes, process)
	return process, nil
}

// Ended returns the error of the first process that has exited, or nil while all are running.
func (a *ArgoCD) Ended() error {
	for _, p := range a.processes {
		if err := p.Ended(); err != nil {
			return err
		}
	}
	return nil
}
