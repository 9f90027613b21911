// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package upgrade_test upgrades each release of Windlass to this version in the middle of its rollouts. The files in testdata were
// recorded with the binaries of those releases (package released).
//
// If a correction makes a hub start or stop a rollout that waits, add it to exceptions in waits_test.go, and to the changelog.
package upgrade_test

import (
	"context"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/kube"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/test/kubelet"
	"github.com/windlass-dev/windlass/test/released"
	"github.com/windlass-dev/windlass/test/suite"
)

func TestUpgrade(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Upgrade")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(2 * time.Minute)
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
})

// installation is a fleet of a release, with the programs of this version.
type installation struct {
	*released.Fleet

	kubeconfig string
	programs   map[string]string
	// hasGuard is set if released.Provider is registered with --guard-versions.
	hasGuard bool
}

func start(ctx context.Context, release string) installation {
	GinkgoHelper()
	f, err := released.Start(ctx, GinkgoTB(), filepath.Join("testdata", release), GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(f.Close)
	in := installation{Fleet: f, kubeconfig: filepath.Join(f.World.Dir(), "admin.kubeconfig"), programs: map[string]string{}}
	Expect(os.WriteFile(in.kubeconfig, f.Hub.Kubeconfig(), 0o600)).To(Succeed())
	for _, name := range []string{"windlass", "windlass-hub", "windlass-engine"} {
		in.programs[name], err = f.World.Build(ctx, name)
		Expect(err).NotTo(HaveOccurred())
	}
	return in
}

// withKubectl installs the manifests of the release as plain objects.
func (in installation) withKubectl(ctx context.Context) {
	GinkgoHelper()
	Expect(in.Create(ctx, in.Hub, "install.yaml")).To(Succeed())
}

// hubNamespace is the line of install.yaml that is not part of the Helm release.
var hubNamespace = regexp.MustCompile(`(?m)^.*"kind":"Namespace","metadata":\{"name":"` + config.Namespace + `".*$`)

// withHelm installs the manifests as a Helm release, as windlass init did.
func (in installation) withHelm(ctx context.Context) {
	GinkgoHelper()
	manifests, err := os.ReadFile(filepath.Join(in.Dir, "install.yaml"))
	Expect(err).NotTo(HaveOccurred())
	i := action.NewInstall(in.helm())
	i.ReleaseName, i.Namespace, i.CreateNamespace, i.WaitStrategy = config.Release, config.Namespace, true, kube.HookOnlyStrategy
	_, err = i.RunWithContext(ctx, &chart.Chart{
		Metadata:  &chart.Metadata{APIVersion: chart.APIVersionV2, Name: "windlass", Version: "0.0.0"},
		Files:     []*common.File{{Name: "install.yaml", Data: hubNamespace.ReplaceAll(manifests, nil)}},
		Templates: []*common.File{{Name: "templates/all.yaml", Data: []byte(`{{ .Files.Get "install.yaml" }}`)}},
	}, map[string]any{"hubID": released.HubID})
	Expect(err).NotTo(HaveOccurred())
}

// helmUpgrade upgrades to the chart of this version with the image tag "helm", as the command in docs/start/install.md does.
func (in installation) helmUpgrade(ctx context.Context) {
	GinkgoHelper()
	current, err := loader.Load(filepath.Join(in.World.Root(), "config", "chart"))
	Expect(err).NotTo(HaveOccurred())
	values, err := common.ReadValues([]byte("image: {tag: helm}"))
	Expect(err).NotTo(HaveOccurred())
	u := action.NewUpgrade(in.helm())
	u.Namespace, u.ResetThenReuseValues, u.WaitStrategy = config.Namespace, true, kube.HookOnlyStrategy
	Expect(u.RunWithContext(ctx, config.Release, current, values)).Error().NotTo(HaveOccurred())
}

func (in installation) helm() *action.Configuration {
	GinkgoHelper()
	kube.ManagedFieldsManager = "helm"
	helm := action.NewConfiguration(action.ConfigurationSetLogger(slog.DiscardHandler))
	flags := genericclioptions.NewConfigFlags(false)
	flags.KubeConfig = &in.kubeconfig
	Expect(helm.Init(flags, config.Namespace, "")).To(Succeed())
	return helm
}

// runKubelet runs the hub of this version for every image: before windlass init that is an upgrade of the image alone.
func (in installation) runKubelet() {
	DeferCleanup(kubelet.Start(in.World, in.Hub, func(_, root string) (v1.Config, error) {
		program, err := os.ReadFile(in.programs["windlass-hub"])
		if err != nil {
			return v1.Config{}, err
		}
		return v1.Config{User: "65532:65532", Entrypoint: []string{"/hub"}}, os.WriteFile(filepath.Join(root, "hub"), program, 0o755)
	}))
}

// windlass runs the CLI as an administrator of the hub.
func (in installation) windlass(ctx context.Context, args ...string) (string, error) {
	out, err := in.command(ctx, args...).CombinedOutput()
	GinkgoWriter.Printf("$ windlass %q\n%s", args, out)
	return string(out), err
}

func (in installation) command(ctx context.Context, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, in.programs["windlass"], append(args, "--kubeconfig="+in.kubeconfig, "-n", config.FleetNamespace)...)
}
