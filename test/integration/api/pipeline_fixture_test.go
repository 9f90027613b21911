// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/csaupgrade"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

const (
	pipelineUser      = "system:serviceaccount:fleet:images-pipeline"
	clientSideManager = "kubectl-client-side-apply"
)

// vSphereInventory has a cluster whose machine template names its image.
const vSphereInventory = `
apiVersion: fleet.windlass.dev/v1alpha1
kind: ManagementCluster
metadata: {name: mgmt, namespace: fleet}
spec: {kubeconfigSecretRef: {name: mgmt}, access: Upgrade, clusterAPI: true, copyTemplates: [VSphereMachineTemplate]}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: WorkloadCluster
metadata:
  name: mgmt-eu-1
  namespace: fleet
  labels: {fleet.windlass.dev/distribution: kubeadm, fleet.windlass.dev/infrastructure: vsphere, fleet.windlass.dev/kubelet-source: template}
spec: {managementCluster: mgmt, cluster: {namespace: shop, name: eu-1, uid: eu-1}}
status:
  observedTime: "2026-12-01T00:00:00Z"
  notInPlace: kubeadm
  conditions: [{type: Healthy, status: "True", reason: Healthy, message: "", lastTransitionTime: "2026-12-01T00:00:00Z"}]
  controlPlane:
    kind: KubeadmControlPlane
    name: eu-1
    version: v1.36.2
    replicas: 3
    ready: 3
    byKubelet: [{name: v1.36.2, count: 3}]
    machineTemplate: eu-1
    kubeletSource:
      type: Template
      templateKind: VSphereMachineTemplate
      object: VSphereMachineTemplate/eu-1
      field: spec.template.spec.template
      images: [{field: template, role: Image, value: ubuntu-2404-kube-v1.36.2}]
`

// pipelineDraft is the output of windlass policy new for vSphereInventory.
type pipelineDraft struct {
	binary, kubeconfig string
	// text has both streams.
	text string
}

func newPipelineDraft(ctx context.Context) *pipelineDraft {
	GinkgoHelper()
	binary, err := world.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	dir := GinkgoT().TempDir()
	d := &pipelineDraft{binary: binary, kubeconfig: filepath.Join(dir, "kubeconfig")}
	inventory := filepath.Join(dir, "fleet.yaml")
	Expect(os.WriteFile(d.kubeconfig, server.Kubeconfig(), 0o600)).To(Succeed())
	Expect(os.WriteFile(inventory, []byte(vSphereInventory), 0o600)).To(Succeed())
	d.text, err = d.windlass(ctx, "policy new --follow -f "+inventory)
	Expect(err).NotTo(HaveOccurred(), d.text)
	return d
}

func (d *pipelineDraft) windlass(ctx context.Context, line string) (string, error) {
	command := exec.CommandContext(ctx, d.binary, strings.Fields(line)...)
	command.Env = append(os.Environ(), "KUBECONFIG="+d.kubeconfig)
	out, err := command.CombinedOutput()
	return string(out), err
}

// createAccount has the effect of the guide's command.
func createAccount(ctx context.Context) {
	GinkgoHelper()
	guide := readPage("docs/platforms/node-images.md")
	command := submatches(guide, `kubectl get validatingadmissionpolicybinding (\S+) &&\s+kubectl apply -f account.yaml`)
	binding := &unstructured.Unstructured{Object: parsed("{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding}")}
	Expect(hub.Get(ctx, client.ObjectKey{Name: command[1]}, binding)).To(Succeed())
	objects, err := env.Documents([]byte(submatches(guide, "(?s)`account.yaml`:\n\n```yaml\n(.*?)```")[1]))
	Expect(err).NotTo(HaveOccurred())
	for _, o := range objects {
		create(ctx, o)
	}
}

// applyCatalog has the effect of kubectl apply on the catalog of the draft.
func (d *pipelineDraft) applyCatalog(ctx context.Context) {
	GinkgoHelper()
	documents, err := env.Documents([]byte(d.text))
	Expect(err).NotTo(HaveOccurred())
	Expect(documents).To(HaveLen(2), "only the policy and its catalog")
	c := documents[1]
	c.SetAnnotations(map[string]string{corev1.LastAppliedConfigAnnotation: string(toJSON(c.Object))})
	live := c.DeepCopy()
	if hub.Get(ctx, client.ObjectKeyFromObject(c), live) != nil {
		Expect(strict.Create(ctx, c, client.FieldOwner(clientSideManager))).To(Succeed())
		DeferCleanup(func(ctx SpecContext) error { return hub.Delete(ctx, c) })
		return
	}
	lastApplied := []byte(live.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(lastApplied, toJSON(c.Object), toJSON(live.Object))
	Expect(err).NotTo(HaveOccurred())
	Expect(strict.Patch(ctx, c, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(clientSideManager))).To(Succeed())
}

// publishWithKubectl sends the requests of the guide's command. After its apply, kubectl tries to move the fields of a client-side
// apply to its own manager, and then applies again.
func publishWithKubectl(ctx context.Context, user, version, image string) error {
	GinkgoHelper()
	text := strings.NewReplacer("$VERSION", version, "$IMAGE", image).Replace(readPage("docs/platforms/node-images.md"))
	command := submatches(text, `(?s)kubectl apply --server-side --force-conflicts --field-manager="(\S+)" -f - <<EOF\n(.*?)EOF`)
	manager, pipeline := command[1], as(user)
	c := &unstructured.Unstructured{}
	Expect(yaml.UnmarshalStrict([]byte(command[2]), &c.Object)).To(Succeed())
	apply := func() error {
		return pipeline.Patch(ctx, c, client.RawPatch(types.ApplyPatchType, []byte(command[2])), client.FieldOwner(manager), client.ForceOwnership)
	}
	if err := apply(); err != nil {
		return err
	}
	migration, err := csaupgrade.UpgradeManagedFieldsPatch(c, sets.New(clientSideManager), manager)
	Expect(err).NotTo(HaveOccurred())
	if migration != nil && pipeline.Patch(ctx, c, client.RawPatch(types.JSONPatchType, migration), client.FieldOwner(manager)) == nil { // A refusal is only a warning.
		return apply()
	}
	return nil
}

func imagesCatalog() *fleetv1.VersionCatalog {
	c := &fleetv1.VersionCatalog{}
	c.Namespace = env.HubNamespace
	c.Name = "images"
	return c
}

func storedCatalog(ctx context.Context) *fleetv1.VersionCatalog {
	GinkgoHelper()
	c := imagesCatalog()
	Expect(hub.Get(ctx, client.ObjectKeyFromObject(c), c)).To(Succeed())
	return c
}

// listVersions replaces spec.versions as an administrator.
func listVersions(ctx context.Context, versions string) {
	GinkgoHelper()
	Expect(strict.Patch(ctx, imagesCatalog(), client.RawPatch(types.MergePatchType, asJSON("spec: {versions: "+versions+"}")))).To(Succeed())
}

// tryCatalogPatch makes a dry run of a JSON patch.
func tryCatalogPatch(ctx context.Context, user, operations string) error {
	return as(user).Patch(ctx, imagesCatalog(), client.RawPatch(types.JSONPatchType, asJSON("["+operations+"]")), client.DryRunAll)
}

func toJSON[T any](value T) []byte {
	GinkgoHelper()
	data, err := json.Marshal(value)
	Expect(err).NotTo(HaveOccurred())
	return data
}

func readPage(name string) string {
	GinkgoHelper()
	text, err := os.ReadFile("../../../" + name)
	Expect(err).NotTo(HaveOccurred())
	return string(text)
}

func submatches(text, pattern string) []string {
	GinkgoHelper()
	match := regexp.MustCompile(pattern).FindStringSubmatch(text)
	Expect(match).NotTo(BeEmpty(), "no match for %s", pattern)
	return match
}
