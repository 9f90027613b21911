// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"
	"encoding/json"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/argocd"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/gitserver"
)

// cluster is a workload cluster. Its namespace, Application, ClusterRepository, catalog and policy have its name.
type cluster struct {
	capistack.ClusterSpec

	// git is set if Argo CD applies the cluster. Each has its own, so that a commit for one starts no sync of another.
	git *gitserver.Server
	// project is the AppProject of its Application, unless that is the default one.
	project string
}

const file = "cluster/cluster.yaml"

// newCluster gives a cluster one control plane machine, and the version before.
func newCluster(spec capistack.ClusterSpec) *cluster {
	spec.Namespace = spec.Name
	spec.Version = before
	spec.ControlPlane = 1
	return &cluster{ClusterSpec: spec}
}

func (c *cluster) path() string { return path.Join(member, c.Name, c.Name) }

// manifest returns the file that creates the cluster, with markers. With an image, the name of the machine template has that too.
func (c *cluster) manifest() string {
	GinkgoHelper()
	var documents []string
	for _, o := range must(c.Objects()) {
		if o.GetKind() == "Cluster" {
			o.SetLabels(map[string]string{"name": c.Name})
		}
		documents = append(documents, string(must(yaml.Marshal(o.Object))))
	}
	text := strings.ReplaceAll(strings.Join(documents, "---\n"), "version: "+before, "version: "+before+" # windlass: ${version}")
	if c.Image == "" {
		return text
	}
	templateName := regexp.MustCompile(`kind: DevMachineTemplate\n(metadata:\n)? +name: ` + c.Name)
	text = templateName.ReplaceAllString(text, "${0}-"+c.Image+" # windlass: "+c.Name+"-$${values.image}")
	return strings.ReplaceAll(text, "customImage: "+c.Image, "customImage: "+c.Image+" # windlass: ${values.image}")
}

func createNamespace(ctx context.Context, name string) {
	GinkgoHelper()
	Expect(stack.Client.Create(ctx, &corev1.Namespace{Name: name})).To(Succeed())
}

// createWithArgoCD pushes the manifest, and adds an Application with some settings.
func (c *cluster) createWithArgoCD(ctx context.Context, settings string) {
	GinkgoHelper()
	createNamespace(ctx, c.Name)
	c.git = gitserver.Start(GinkgoTB(), map[string]string{file: c.manifest()})
	Expect(argo.AddRepository(ctx, c.git.HTTPS)).To(Succeed())
	Expect(argo.AddApplication(ctx, argocd.Application{
		Name: c.Name, Project: c.project, RepoURL: c.git.HTTPS.URL, Path: path.Dir(file), Settings: settings,
	})).To(Succeed())
}

func (c *cluster) addRepository(ctx context.Context) {
	GinkgoHelper()
	Expect(hub.AddRepository(ctx, c.Name, c.git.HTTPS, file, map[string]string{"name": c.Name})).To(Succeed())
}

// commitLabel is an owner's commit that changes the Cluster, but no version.
func (c *cluster) commitLabel() {
	GinkgoHelper()
	c.git.Commit("Label the cluster", map[string]string{file: strings.Replace(c.git.Read(file), "  labels:\n", "  labels:\n    team: shop\n", 1)})
}

func (c *cluster) application(ctx context.Context) (argocd.Status, error) {
	return argo.Status(ctx, c.Name)
}

// awaitSync waits until the cluster is as the last commit declares it.
func (c *cluster) awaitSync(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, c.application).Should(And(HaveField("Sync.Status", "Synced"), HaveField("Sync.Revision", c.git.Head())), c.Name)
}

// follow creates a policy, and a catalog with one release. The cluster is its canary, even if Argo CD would undo its upgrade.
func (c *cluster) follow(ctx context.Context, release fleetv1.ListedVersion, furtherPaths ...string) {
	GinkgoHelper()
	target := &fleetv1.ClusterAPITarget{}
	if c.Image != "" {
		target.Values = []string{"image"}
	}
	meta := metav1.ObjectMeta{Namespace: env.HubNamespace, Name: c.Name}
	Expect(hub.Hub.Create(ctx, &fleetv1.VersionCatalog{ObjectMeta: meta, Spec: fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{release}}})).To(Succeed())
	Expect(hub.Hub.Create(ctx, &fleetv1.RolloutPolicy{ObjectMeta: meta, Spec: fleetv1.RolloutPolicySpec{
		Target:   fleetv1.Target{Follow: &fleetv1.Follow{Catalog: c.Name}, ClusterAPI: target},
		Clusters: fleetv1.ClusterSelection{Names: append(furtherPaths, c.path()), ContinuouslyApplied: fleetv1.ContinuouslyAppliedInclude},
		Canaries: fleetv1.Canaries{Names: []string{c.path()}, SoakDuration: &metav1.Duration{}},
		AnyTime:  new(true), Rollback: fleetv1.RollbackNever,
	}})).To(Succeed())
}

// patch upgrades the cluster to the version after, and returns its machines.
func (c *cluster) patch(ctx context.Context) map[string]string {
	GinkgoHelper()
	c.follow(ctx, fleetv1.ListedVersion{Version: after})
	return c.awaitSuccess(ctx, after)
}

// upgrades returns the phase, the reason and the message of each ClusterUpgrade.
func (c *cluster) upgrades(ctx context.Context) (all []string, err error) {
	var list fleetv1.ClusterUpgradeList
	err = hub.Hub.List(ctx, &list)
	for _, cu := range list.Items {
		if cu.Spec.Cluster.Name == c.Name {
			all = append(all, fmt.Sprintf("%s %s: %s", cu.Status.Phase, cu.Status.Reason, cu.Status.Message))
		}
	}
	return all, err
}

// awaitSuccess requires that the success is true and leaves nothing to do. It returns the machines.
func (c *cluster) awaitSuccess(ctx context.Context, version string) map[string]string {
	GinkgoHelper()
	Eventually(ctx, c.upgrades).Should(HaveEach(HavePrefix("Succeeded Proven")), c.Name)
	kubelets := must(c.kubelets(ctx))
	Expect(kubelets).To(And(HaveLen(int(c.ControlPlane+c.Workers+c.MoreWorkers)), HaveEach(version)))
	Eventually(ctx, c.pausedPools).WithTimeout(time.Minute).Should(BeEmpty())
	Expect(c.required(ctx)).To(BeEmpty())
	return kubelets
}

// kubelets returns the version of each machine by its name. It is empty for one that is not available.
func (c *cluster) kubelets(ctx context.Context) (map[string]string, error) {
	return stack.Kubelets(ctx, c.Name)
}

func (c *cluster) pausedPools(ctx context.Context) (names []string, err error) {
	var list clusterv1.MachineDeploymentList
	err = stack.Client.List(ctx, &list, client.InNamespace(c.Name))
	for _, pool := range list.Items {
		if _, paused := pool.Annotations[clusterv1.PausedAnnotation]; paused {
			names = append(names, pool.Name)
		}
	}
	return names, err
}

// required returns the actions of windlass status that mention the cluster, as JSON.
func (c *cluster) required(ctx context.Context) ([]string, error) {
	items, err := requiredActions(ctx)
	var all []string
	for _, item := range items {
		all = append(all, string(must(json.Marshal(item))))
	}
	return slices.DeleteFunc(all, func(item string) bool { return !strings.Contains(item, c.Name) }), err
}

func requiredActions(ctx context.Context) ([]advice.Item, error) {
	out, err := windlassCommand(ctx, "status", "--output=json").Output()
	if err != nil {
		return nil, err
	}
	var status show.Report
	err = json.Unmarshal(out, &status)
	return status.Required, err
}

// awaitAction waits until windlass status has exactly one action for the cluster.
func (c *cluster) awaitAction(ctx context.Context, action types.GomegaMatcher) {
	GinkgoHelper()
	Eventually(ctx, c.required).WithPolling(5*time.Second).Should(ConsistOf(action), c.Name)
	windlass(ctx, "status", c.Name)
}
