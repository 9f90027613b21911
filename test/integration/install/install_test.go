// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package install_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/kube"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
)

var (
	hubImage = regexp.MustCompile(regexp.QuoteMeta(images) + `/windlass-hub@(\S+)`)
	// command matches a command and its output in a code block of the page.
	command = regexp.MustCompile("(?m)^\\$ (.*)\n((?:[^$`\n].*\n|\n)*)")
	// varies matches the text that differs in each run: times, durations that are rounded, and the version of the
	// API server.
	varies = regexp.MustCompile(`(Mon|Tue|Wed|Thu|Fri|Sat|Sun) |\d{4}-\d\d-\d\d|\d\d:\d\d|\d+h\d+m|Kubernetes v[\d.]+`)
)

// run runs a command of the page with the release, as an administrator of both clusters.
func run(ctx context.Context, dir, line string) string {
	GinkgoHelper()
	return shell{dir: dir, kubeconfig: kubeconfig, bin: filepath.Dir(program("windlass")), member: management}.run(ctx, line)
}

var _ = Describe("A hub", Ordered, func() {
	BeforeAll(startClusters, NodeTimeout(30*time.Minute)) // the binaries may have to be built

	It("is installed, and plans for a registered management cluster, with at most five commands of docs/start/install.md", func(ctx SpecContext) {
		page := filepath.Join(testEnv.Root(), "docs", "start", "install.md")
		text, err := os.ReadFile(page)
		Expect(err).NotTo(HaveOccurred())
		dir := GinkgoT().TempDir()
		commands := command.FindAllStringSubmatch(string(text), -1)
		Expect(len(commands)).To(BeNumerically("<=", 5))
		Expect(commands[len(commands)-1][1]).To(HavePrefix("windlass plan "))
		written := string(text)
		for _, c := range commands {
			out := run(ctx, dir, c[1])
			written = strings.Replace(written, c[0], "$ "+c[1]+"\n"+out, 1)
			if !*golden.Update {
				Expect(varies.ReplaceAllString(out, "?")).To(Equal(varies.ReplaceAllString(c[2], "?")), c[1])
			}
		}
		if *golden.Update {
			Expect(os.WriteFile(page, []byte(written), 0o644)).To(Succeed())
		}
	}, NodeTimeout(5*time.Minute))

	It("has admission policies without type-check warnings", func(ctx SpecContext) {
		// The controller manager skips kinds whose schemas it does not know yet, so first a misspelled field must be reported.
		acts := &admissionv1.ValidatingAdmissionPolicy{}
		Expect(hub.Client.Get(ctx, client.ObjectKey{Name: "windlass-acts"}, acts)).To(Succeed())
		acts.Spec.Validations = []admissionv1.Validation{{Expression: "object.spec.misspelled == 1"}}
		Eventually(ctx, typeWarnings).WithArguments(acts.Spec).ShouldNot(BeEmpty())

		var all admissionv1.ValidatingAdmissionPolicyList
		Expect(hub.Client.List(ctx, &all)).To(Succeed())
		for _, p := range all.Items {
			Expect(typeWarnings(ctx, p.Spec)).To(BeEmpty(), p.Name)
		}
	}, NodeTimeout(5*time.Minute))

	It("keeps its values and its approvals when it is upgraded, and updates its CRDs", func(ctx SpecContext) {
		before := guardChanged(ctx)
		kind := &apiextensionsv1.CustomResourceDefinition{}
		name := client.ObjectKey{Name: "freezes.fleet.windlass.dev"}
		Expect(hub.Client.Get(ctx, name, kind)).To(Succeed())
		kind.Spec.Versions[0].AdditionalPrinterColumns = nil // as an older version had it
		Expect(hub.Client.Update(ctx, kind)).To(Succeed())

		run(ctx, "", "windlass init --set replicas=3 --set hubID=eu")
		run(ctx, "", "windlass init")

		d := deployment(ctx)
		Expect(d.Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
		Expect(d.Spec.Template.Spec.Containers[0].Args).To(ContainElement("--hub-id=eu"))
		Expect(hub.Client.Get(ctx, name, kind)).To(Succeed())
		Expect(kind.Spec.Versions[0].AdditionalPrinterColumns).NotTo(BeEmpty())
		Expect(guardChanged(ctx)).To(Equal(before), "approvals from before an admission policy was changed do not count")
	}, NodeTimeout(5*time.Minute))

	It("leaves the fleet where it is when it is rolled back and removed, and finds it again", func(ctx SpecContext) {
		back := action.NewRollback(helm(kubeconfig))
		back.Version = 1
		back.WaitStrategy, back.Timeout = kube.StatusWatcherStrategy, time.Minute
		Expect(back.Run(config.Release)).To(Succeed())
		Expect(deployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))
		expectFleetExists(ctx)

		helmUninstall(kubeconfig)
		Expect(apierrors.IsNotFound(hub.Client.Get(ctx, client.ObjectKey{Namespace: config.Namespace, Name: "windlass-hub"}, &appsv1.Deployment{}))).
			To(BeTrue())
		expectFleetExists(ctx)

		run(ctx, "", "windlass init")
		expectFleetExists(ctx)
	}, NodeTimeout(5*time.Minute))
})

// typeWarnings has the controller manager type-check an admission policy.
func typeWarnings(ctx context.Context, spec admissionv1.ValidatingAdmissionPolicySpec) []admissionv1.ExpressionWarning {
	GinkgoHelper()
	p := &admissionv1.ValidatingAdmissionPolicy{GenerateName: "unbound-", Spec: spec}
	Expect(hub.Client.Create(ctx, p)).To(Succeed())
	Eventually(ctx, func() (*admissionv1.TypeChecking, error) {
		err := hub.Client.Get(ctx, client.ObjectKeyFromObject(p), p)
		return p.Status.TypeChecking, err
	}).ShouldNot(BeNil())
	Expect(hub.Client.Delete(ctx, p)).To(Succeed())
	return p.Status.TypeChecking.ExpressionWarnings
}

func deployment(ctx context.Context) *appsv1.Deployment {
	GinkgoHelper()
	d := &appsv1.Deployment{}
	Expect(hub.Client.Get(ctx, client.ObjectKey{Namespace: config.Namespace, Name: "windlass-hub"}, d)).To(Succeed())
	return d
}

// guardChanged is when the admission policy that verifies authors was last changed.
func guardChanged(ctx context.Context) []time.Time {
	GinkgoHelper()
	p := &admissionv1.ValidatingAdmissionPolicy{}
	Expect(hub.Client.Get(ctx, client.ObjectKey{Name: "windlass-acts"}, p)).To(Succeed())
	var all []time.Time
	for _, f := range p.ManagedFields {
		if f.Subresource == "" {
			all = append(all, f.Time.Time)
		}
	}
	return all
}

// expectFleetExists expects the fleet namespace and the registration that the first commands created in it.
func expectFleetExists(ctx context.Context) {
	GinkgoHelper()
	Expect(hub.Client.Get(ctx, client.ObjectKey{Name: config.FleetNamespace}, &corev1.Namespace{})).To(Succeed())
	Expect(hub.Client.Get(ctx, client.ObjectKey{Namespace: config.FleetNamespace, Name: member}, &fleetv1.ManagementCluster{})).To(Succeed())
}

var _ = It("Chart, install.yaml and the CLI install the same", func(ctx SpecContext) {
	objects, err := os.ReadFile(filepath.Join(dist(), "install.yaml"))
	Expect(err).NotTo(HaveOccurred())
	Expect(string(objects)).To(MatchRegexp("image: " + hubImage.String()))
	chart, err := loader.LoadFile(filepath.Join(dist(), "windlass-0.1.0.tgz"))
	Expect(err).NotTo(HaveOccurred())
	Expect(config.Manifests(chart, nil)).To(Equal(objects))
	written := filepath.Join(GinkgoT().TempDir(), "hub.yaml")
	outputOf(ctx, "windlass", "init", "--out", written)
	Expect(os.ReadFile(written)).To(Equal(objects))
})

var _ = DescribeTable("A release binary prints its release with --version", func(ctx SpecContext, name string) {
	Expect(outputOf(ctx, name, "--version")).To(Equal(name + " version " + version + " commit " + commit + "\n"))
},
	Entry(nil, "windlass"),
	Entry(nil, "windlass-hub"),
	Entry(nil, "windlass-engine"),
)
