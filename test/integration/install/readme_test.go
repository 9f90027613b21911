// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package install_test

import (
	"context"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/kubelet"
	"github.com/windlass-dev/windlass/test/provider"
)

// checkout starts an empty cluster with a controller manager, and a management cluster with providers and two workload clusters.
func checkout(ctx context.Context, member string) shell {
	GinkgoHelper()
	s := shell{dir: GinkgoT().TempDir(), bin: filepath.Join(testEnv.Dir(), "gobin")}
	var err error
	s.hub, err = testEnv.APIServer(ctx, "hub-of-"+member, fleetv1.AddToScheme)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(s.hub.Stop)
	runControllerManager(ctx, s.hub)
	s.member, err = testEnv.Management(ctx, member)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(s.member.Stop)
	s.member.WorkloadAccess = true
	for _, name := range []string{"eu-1", "eu-2"} {
		Expect(s.member.Cluster(ctx, build.Cluster("shop", name).ControlPlane(3).Pool("a", 1).At("v1.36.4"))).Error().NotTo(HaveOccurred())
	}
	testEnv.Sim().Default(k8sd.Done(100 * time.Millisecond))
	testEnv.Sim().Release("channel=1.36-classic/stable", "v1.36.9")
	running, stop := context.WithCancel(context.Background())
	DeferCleanup(stop)
	go func() {
		_ = provider.New(s.member.Config, provider.Options{Requeue: 200 * time.Millisecond}).Run(running)
	}()
	s.kubeconfig = kubeconfigOf(s.hub, s.member.Server)
	return s
}

// pull is the kubelet's side of a registry.
func pull(image, root string) (v1.Config, error) {
	reference, err := name.ParseReference(image)
	if err != nil {
		return v1.Config{}, err
	}
	pulled, err := remote.Image(reference, remote.WithPlatform(platform))
	if err != nil {
		return v1.Config{}, err
	}
	return kubelet.Extract(pulled, root)
}

var codeBlock = regexp.MustCompile("(?s)```\n(.*?)\n```")

// quickStart returns the commands of that section of the README, and of the upgrade and the removal that it links to.
func quickStart() []string {
	GinkgoHelper()
	readme, err := os.ReadFile(filepath.Join(testEnv.Root(), "README.md"))
	Expect(string(readme), err).To(ContainSubstring("\nmake install "))
	guide, err := os.ReadFile(filepath.Join(testEnv.Root(), "docs", "start", "install.md"))
	Expect(err).NotTo(HaveOccurred())
	commands := slices.Concat(sectionCommands(readme, "Quick start"),
		sectionCommands(guide, "Try an upgrade now"), sectionCommands(guide, "Uninstalling"))
	Expect(commands).To(ContainElements(HavePrefix("make deploy "), "windlass watch k8s-1-36 --until-done", "windlass uninstall"))
	return commands
}

// sectionCommands returns the commands between a heading and the next one, without their comments.
func sectionCommands(page []byte, heading string) []string {
	_, section, _ := strings.Cut(string(page), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n##")
	var commands []string
	for _, block := range codeBlock.FindAllStringSubmatch(section, -1) {
		for line := range strings.Lines(block[1]) {
			line, _, _ = strings.Cut(line, "#")
			commands = append(commands, strings.TrimSpace(line))
		}
	}
	return commands
}

var _ = It("The README leads from a checkout to a finished rollout, and back to empty clusters", func(ctx SpecContext) {
	s := checkout(ctx, "mgmt-a")
	memory := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
	DeferCleanup(memory.Close)
	DeferCleanup(kubelet.Start(testEnv, s.hub, pull))

	s.run(ctx, "make install")
	out, err := s.try(ctx, "windlass init")
	Expect(err).To(HaveOccurred())
	Expect(strings.Join(strings.Fields(out), " ")).To(MatchRegexp(
		`^Error: this build of windlass has no embedded hub image: run make deploy .* make run .* image.tag=<tag>$`))

	Expect(s.try(ctx, "make push IMAGES="+memory.Listener.Addr().String()+"/windlass")).To(ContainSubstring("/windlass/windlass-engine@sha256:"))
	for _, line := range quickStart() {
		if strings.HasPrefix(line, "windlass promote ") {
			Eventually(ctx, s.rollouts).Should(ConsistOf(HaveField("Status.Waiting.Reason", "Soaking")))
			Eventually(ctx, s.try).WithArguments("windlass status").Should(MatchRegexp(`patches +v1.36.10 `))
		}
		if line == "kubectl apply -f policy.yaml" { // The test must not depend on the Snap Store.
			file := filepath.Join(s.dir, "policy.yaml")
			draft, err := os.ReadFile(file)
			const source, follow = "source: Snap", "follow: {catalog: snap"
			Expect(string(draft), err).To(And(ContainSubstring(source), ContainSubstring(follow)))
			// Only the releases of a source wait by default.
			offline := strings.NewReplacer(source, "versions: [{version: v1.36.10}]", follow, follow+", minAge: 72h")
			Expect(os.WriteFile(file, []byte(offline.Replace(string(draft))), 0o600)).To(Succeed())
		}
		s.run(ctx, strings.Replace(line, "registry.example.com", memory.Listener.Addr().String(), 1))
		if strings.HasPrefix(line, "windlass watch ") {
			Expect(s.rollouts(ctx)).To(ConsistOf(HaveField("Status", And(
				HaveField("Phase", fleetv1.RolloutSucceeded),
				HaveField("Waves", HaveExactElements(HaveField("Succeeded", int32(1)), HaveField("Succeeded", int32(1))))))))
		}
	}

	for _, cluster := range []string{"eu-1", "eu-2"} {
		for _, machine := range []string{"cp-0", "cp-1", "cp-2", "a-0"} {
			Expect(testEnv.Sim().Version(cluster + "-" + machine + ".shop.mgmt-a")).To(Equal("v1.36.9"))
		}
	}
	Expect(clusterScoped(ctx, s.hub)).NotTo(ContainElement(ContainSubstring("windlass")))
	Expect(clusterScoped(ctx, s.member.Server)).NotTo(ContainElement(ContainSubstring("windlass")))
}, SpecTimeout(10*time.Minute))

func (s shell) rollouts(ctx context.Context) ([]fleetv1.Rollout, error) {
	var all fleetv1.RolloutList
	err := s.hub.Client.List(ctx, &all)
	return all.Items, err
}

// clusterScoped returns the names of the cluster-scoped objects of the kinds that Windlass installs.
func clusterScoped(ctx context.Context, s *env.Server) []string {
	GinkgoHelper()
	var names []string
	for _, list := range []client.ObjectList{
		&apiextensionsv1.CustomResourceDefinitionList{}, &rbacv1.ClusterRoleList{}, &rbacv1.ClusterRoleBindingList{},
		&admissionv1.ValidatingAdmissionPolicyList{}, &admissionv1.ValidatingAdmissionPolicyBindingList{},
	} {
		Expect(s.Client.List(ctx, list)).To(Succeed())
		Expect(meta.EachListItem(list, func(o runtime.Object) error {
			names = append(names, o.(client.Object).GetName())
			return nil
		})).To(Succeed())
	}
	return names
}
