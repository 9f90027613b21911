// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/Masterminds/semver/v3"

	"github.com/windlass-dev/windlass/test/env/cache"
)

// This file has the three sources of Kubernetes binaries: setup-envtest, conda-forge and the compiler.

// setupEnvtest is controller-runtime's tool for downloading prebuilt test binaries.
const setupEnvtest = "sigs.k8s.io/controller-runtime/tools/setup-envtest@v0.25.3"

// fetchTimeout allows for compiling setup-envtest and for a download over a slow line.
// Without a network, the connection fails and nothing waits for this timeout.
const fetchTimeout = 15 * time.Minute

// fetchBinaries downloads the newest patch release of a minor version into setup-envtest's store.
func fetchBinaries(ctx context.Context, minor string) error {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "go", "run", setupEnvtest, "use", minor+".x", "-p", "path")
	cmd.Env = cache.Environment()
	if out, err := cmd.CombinedOutput(); err != nil {
		lines := strings.Split(strings.TrimSpace(string(out)), "\n")
		return fmt.Errorf("setup-envtest: %w: %s", err, lines[max(0, len(lines)-2)]) // the last line repeats the exit code
	}
	return nil
}

// condaServersPrefix is the start of the name of each entry of condaServers.
const condaServersPrefix = "apiserver-conda-"

// condaServers has etcd, kube-apiserver and kube-controller-manager of conda-forge.
func condaServers(want versions) cache.Entry {
	servers := fmt.Sprintf("kubernetes-server>=%s,<%s", want.oldest, semver.MustParse(want.newest).IncMinor())
	return cache.Conda(condaServersPrefix+want.String(), []string{servers, "etcd"}, controllerManager, "etcd", "kube-apiserver")
}

// builtServers has etcd and kube-apiserver.
func builtServers(root string) cache.Entry {
	etcd := cache.Recipe{Name: "etcd", Package: "./etcd", Usual: "1 minute"}
	return builtKubernetes(root, "apiserver", etcd, kubernetesRecipe("kube-apiserver", "5 minutes"))
}

func builtKubernetes(root, name string, recipes ...cache.Recipe) cache.Entry {
	return cache.Built(name+"-"+KubernetesVersion, filepath.Join(root, "test", "binaries"), recipes...)
}

// kubernetesRecipe builds a Kubernetes component. It sets the version, which Cluster API reads and which defaults to v0.0.0-master.
func kubernetesRecipe(name, usual string) cache.Recipe {
	const version = "-X k8s.io/component-base/version.git"
	minor := strings.Split(strings.TrimPrefix(KubernetesVersion, "v"), ".")
	return cache.Recipe{
		Name: name, Package: "k8s.io/kubernetes/cmd/" + name, Usual: usual,
		LinkerFlags: fmt.Sprintf("%[1]sVersion=%[2]s %[1]sMajor=%[3]s %[1]sMinor=%[4]s", version, KubernetesVersion, minor[0], minor[1]),
	}
}
