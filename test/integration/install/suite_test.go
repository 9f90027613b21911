// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package install_test verifies that a new user gets from an empty cluster to a plan for a fleet with a release
// and the page docs/start/install.md, and that the installation can be upgraded, rolled back and removed without a loss.
// It also follows the README from a checkout to a finished rollout, and back to an empty cluster.
package install_test

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/windlass-dev/windlass/cmd/tools/release"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/kubelet"
	"github.com/windlass-dev/windlass/test/suite"
)

const (
	version = "v0.1.0"
	commit  = "0123456789012345678901234567890123456789"
	images  = "registry.example.com/windlass"
	member  = "mgmt-eu"
)

// These are set once: an empty cluster for the hub, a management cluster, and
// the kubeconfig of an administrator of both, in the context of the hub.
var (
	testEnv    *env.World
	hub        *env.Server
	management *env.Management
	kubeconfig string
)

var platform = v1.Platform{OS: "linux", Architecture: runtime.GOARCH}

func TestInstall(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Install")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(time.Minute)
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // the binaries may have to be built
	defer cancel()
	var err error
	testEnv, err = env.Start(ctx, env.Options{Log: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(testEnv.Close)
	Expect(env.DependOnSources(testEnv.Root())).To(Succeed())
})

// dist returns the directory of a release for this machine alone. The first spec that needs it makes it.
var dist = sync.OnceValue(func() string {
	r := release.Release{
		Version: version, Commit: commit, Time: time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC), Images: images,
		Root: testEnv.Root(), Dist: filepath.Join(testEnv.Dir(), "dist"), Log: GinkgoWriter,
	}
	Expect(r.Make(context.Background(), []v1.Platform{platform})).To(Succeed())
	return r.Dist
})

// startClusters starts the hub's cluster, which can run the image of the release, and the management cluster.
func startClusters(ctx SpecContext) {
	var parts errgroup.Group
	parts.Go(func() (err error) { hub, err = testEnv.APIServer(ctx, "hub", fleetv1.AddToScheme); return err })
	parts.Go(func() (err error) {
		if management, err = testEnv.Management(ctx, member); err != nil {
			return err
		}
		for _, name := range []string{"eu-1", "eu-2"} {
			if _, err = management.Cluster(ctx, build.Cluster("shop", name).ControlPlane(3).Pool("a", 1).At("v1.36.4")); err != nil {
				return err
			}
		}
		return nil
	})
	Expect(parts.Wait()).To(Succeed())

	DeferCleanup(hub.Stop)
	DeferCleanup(management.Stop)
	runControllerManager(ctx, hub)
	kubeconfig = kubeconfigOf(hub, management.Server)
	name, released := image(ctx)
	DeferCleanup(kubelet.Start(testEnv, hub, func(image, root string) (v1.Config, error) {
		if image != name {
			return v1.Config{}, fmt.Errorf("there is no image %s, but %s", image, name)
		}
		return kubelet.Extract(released, root)
	}))
}

func runControllerManager(ctx context.Context, s *env.Server, controllers ...string) {
	GinkgoHelper()
	manager, err := testEnv.RunControllerManager(ctx, s, controllers...)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(manager.Kill)
}

// kubeconfigOf writes the kubeconfig of an administrator of servers, with the first as its current context.
func kubeconfigOf(servers ...*env.Server) string {
	GinkgoHelper()
	all := clientcmdapi.NewConfig()
	for _, s := range servers {
		loaded, err := clientcmd.Load(s.Kubeconfig())
		Expect(err).NotTo(HaveOccurred())
		all.Clusters[s.Name], all.AuthInfos[s.Name], all.Contexts[s.Name] = loaded.Clusters[s.Name], loaded.AuthInfos[s.Name], loaded.Contexts[s.Name]
	}
	all.CurrentContext = servers[0].Name
	file := filepath.Join(testEnv.Dir(), all.CurrentContext+".kubeconfig")
	Expect(clientcmd.WriteToFile(*all, file)).To(Succeed())
	return file
}

// program returns the path of a binary of the release.
func program(name string) string {
	return filepath.Join(dist(), "bin", "linux_"+runtime.GOARCH, name)
}

// outputOf runs a binary of the release and returns its output.
func outputOf(ctx context.Context, name string, args ...string) string {
	GinkgoHelper()
	out, err := exec.CommandContext(ctx, program(name), args...).CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), string(out))
	return string(out)
}

// image returns the hub's image and its name, as the CLI of the release reports it.
func image(ctx context.Context) (string, v1.Image) {
	GinkgoHelper()
	name := hubImage.FindStringSubmatch(outputOf(ctx, "windlass", "version"))
	Expect(name).To(HaveLen(2))
	all, err := layout.ImageIndexFromPath(filepath.Join(dist(), "images"))
	Expect(err).NotTo(HaveOccurred())
	hash, err := v1.NewHash(name[1])
	Expect(err).NotTo(HaveOccurred())
	index, err := all.ImageIndex(hash)
	Expect(err).NotTo(HaveOccurred())
	manifest, err := index.IndexManifest()
	Expect(err).NotTo(HaveOccurred())
	Expect(manifest.Manifests).To(HaveLen(1))
	found, err := index.Image(manifest.Manifests[0].Digest)
	Expect(err).NotTo(HaveOccurred())
	return name[0], found
}
