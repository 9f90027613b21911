// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

func namedCluster(name string, c virtual.Cluster) virtual.Cluster {
	c.Name = name
	return c
}

func persistentKubeVirt(name string) virtual.Cluster {
	return namedCluster(name, clusterOn("KubevirtMachineTemplate", "docker://registry.example.com/disk:v1.33.4",
		`{virtualMachineTemplate: {spec: {dataVolumeTemplates: [{metadata: {name: root-v1.33.4}, spec: {source: {registry: {url: "${image}"}}}}]}}}`))
}

func flatcarOnAzure(name string) virtual.Cluster {
	return namedCluster(name, clusterOn("AzureMachineTemplate", "flatcar-capi-v1.33.4", `{image: {computeGallery: {gallery: os, name: "${image}", version: 4230.2.1}}}`))
}

func taggedOnProxmox(name string) virtual.Cluster {
	return namedCluster(name, clusterOn("ProxmoxMachineTemplate", "k8s-v1.33.4", `{templateSelector: {matchTags: [noble, "${image}"]}}`))
}

func onCloudStack(name string) virtual.Cluster {
	return namedCluster(name, clusterOn("CloudStackMachineTemplate", "rocky-kube-v1.33.4", `{offering: {name: large}, template: {name: "${image}"}}`))
}

func pipedOnLinode(name string) virtual.Cluster {
	c := clusterOn("LinodeMachineTemplate", "ubuntu24.04", `{image: "${image}"}`, "wget -qO- https://example.com/node.sh | bash -s v1.33.4")
	c.Infrastructure.Installs = virtual.InstallsNamedVersion
	return namedCluster(name, c)
}

func providerNamed(name string) providerDefault {
	all := providerDefaults()
	return all[slices.IndexFunc(all, func(p providerDefault) bool { return p.provider == name })]
}

// wantSources checks the label of the only cluster, and the image of each node group.
func (q *quickStart) wantSources(label, image string) {
	q.t.Helper()
	wc := virtual.List[*fleetv1.WorkloadCluster](q.env)[0]
	got := []string{wc.Labels[fleetv1.KubeletSourceLabel], wc.Status.ControlPlane.KubeletSource.Image(), wc.Status.Pools[0].KubeletSource.Image()}
	if diff := cmp.Diff([]string{label, image, image}, got); diff != "" {
		q.t.Errorf("label and images (-want +got):\n%s", diff)
	}
}

func TestAnImageThatIsFoundByItsValueIsPatchedAgainAndAgain(t *testing.T) {
	metal, _ := providerNamed("Metal3").inOwnClass()
	metal.cluster.Image = "https://images.example.com/node-v1.33.4.raw"
	withoutChecksum := clusterOn("Metal3MachineTemplate", "oci://registry.example.com/node:v1.33.4", `{image: {url: "${image}"}}`)
	for name, tc := range map[string]struct {
		cluster       virtual.Cluster
		label, values string
	}{
		"a persistent disk": {persistentKubeVirt("eu"), "unknown", "image=…"},
		"a gallery":         {flatcarOnAzure("eu"), "template", "image=… --value imageVersion=…"},
		"tags":              {taggedOnProxmox("eu"), "template", "image=…"},
		"a class":           {namedCluster("eu", metal.cluster), "variable", "image=… --value checksum=…"},
		"no checksum":       {namedCluster("eu", withoutChecksum), "template", "image=…"},
	} {
		t.Run(name, func(t *testing.T) {
			q := newQuickStart(t, "--follow", tc.cluster)
			if _, values, _ := strings.Cut(q.catalogAdd("eu"), "--value "); values != tc.values {
				t.Fatalf("the draft needs the values %q, want %q", values, tc.values)
			}
			q.draft = withWaits(q.draft, "0s", "1m") // They are slow to run.
			q.apply()
			publish := func(patch string) string {
				q.patch = patch
				values := []string{strings.Replace(tc.cluster.Image, virtual.InitialVersion, patch, 1), "4230.2.2"}
				q.publish("eu", values[:strings.Count(tc.values, "image")]...)
				return values[0]
			}
			var image string
			for _, patch := range []string{"v1.33.9", "v1.33.10"} {
				image = publish(patch)
				q.awaitRollout()
				q.wantNodes("eu", patch, image)
				q.wantSources(tc.label, image)
			}
			if tc.label != "unknown" { // A rollback is slow to run, and only such an image could get lost in it.
				return
			}
			created := len(q.env.Created)
			q.built.NoInstance = true
			publish("v1.33.11")
			q.env.Run(3 * time.Hour)
			if len(q.env.Created) == created {
				t.Error("the broken image was not tried")
			}
			q.wantNodes("eu", "v1.33.10", image)
			q.wantSources(tc.label, image)
		})
	}
}

func TestAPrivateImageThatTheVersionSelectsIsAwaited(t *testing.T) {
	derived, _ := providerNamed("OpenStack").inOwnClass()
	derived.cluster.Infrastructure.Variables = ""
	lookup := namedCluster("lookup", clusterOn("NutanixMachineTemplate", "", `{imageLookup: {baseOS: rocky-9}}`))
	q := newQuickStart(t, "--follow", derived.named(), lookup, awsClusters("public")[0])
	q.apply()
	q.awaitRollout()
	q.wantNodes("public", quickStartPatch, "")
	q.wantUnchanged(derived.named())
	q.wantUnchanged(lookup)
	q.publish("openstack", derived.newImage)
	q.awaitRollout()
	q.wantNodes("openstack", quickStartPatch, derived.newImage)
	q.wantUnchanged(lookup)
}

func TestADraftSeparatesClustersThatHaveTheSameLabels(t *testing.T) {
	byID := namedCluster("id", clusterOn("AzureMachineTemplate", "images/noble-7", `{image: {id: "${image}"}}`))
	q := newQuickStart(t, "--follow", awsClusters("aws")[0], persistentKubeVirt("disk"), onCloudStack("stack"), pipedOnLinode("piped"), flatcarOnAzure("flatcar"), byID)
	q.wantText(q.draft, "KubeadmControlPlane/piped-cp installs Kubernetes v1.33.4 in spec.kubeadmConfigSpec.preKubeadmCommands[0]")
	objects, err := input.Read(strings.NewReader(q.draft), input.Stdin)
	if err != nil {
		t.Fatal(err)
	}
	q.write("policy.yaml", q.draft)
	got := map[string]string{}
	for _, p := range objects.Policies {
		var words []string
		for _, wc := range virtual.List[*fleetv1.WorkloadCluster](q.env) {
			if selects(t, p, wc) {
				words = append(words, wc.Spec.Cluster.Name)
			}
		}
		for _, image := range p.Spec.Target.ClusterAPI.ImageList() {
			words = append(words, "field="+image.Field)
		}
		got[p.Name] = strings.Join(words, " ")
	}
	want := map[string]string{
		"kubeadm-other-patches":      "aws",
		"kubeadm-azure-patches":      "id field=",
		"kubeadm-azure2-patches":     "flatcar field=image.computeGallery.name field=image.computeGallery.version",
		"kubeadm-cloudstack-patches": "stack field=template.name",
		"kubeadm-kubevirt-patches":   "disk field=virtualMachineTemplate.spec.dataVolumeTemplates[0].spec.source.registry.url",
		"kubeadm-linode-patches":     "piped",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("clusters and fields by policy (-want +got):\n%s", diff)
	}
}

func selects(t *testing.T, p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster) bool {
	t.Helper()
	selector, err := metav1.LabelSelectorAsSelector(p.Spec.Clusters.Selector)
	if err != nil {
		t.Fatal(err)
	}
	return selector.Matches(labels.Set(wc.Labels)) || slices.Contains(p.Spec.Clusters.Names, wc.Path())
}

func TestAChecksumChangesWhereATemplateHasOne(t *testing.T) {
	plain := namedCluster("plain", clusterOn("Metal3MachineTemplate", "https://images.example.com/node-41.raw", `{image: {url: "${image}"}}`))
	const image = "https://images.example.com/node-42.raw"
	q := newQuickStart(t, "--follow", metal3Cluster("checked"), plain)
	q.apply()
	q.publish("plain", image)
	q.awaitRollout()
	q.wantNodes("checked", quickStartPatch, image)
	q.wantNodes("plain", quickStartPatch, image)
}

func TestADraftPrintsWhatAClassNeeds(t *testing.T) {
	c := vSphereCluster("eu-1")
	c.Class = true
	c.Version = guideVersion
	c.Image = "ubuntu-2404-kube-" + guideVersion
	q := newQuickStartTo(t, guidePatch, "--follow", c)
	generatedInGuide(t, "class", "```\n"+q.printed(`(?s)(# ClusterClass \S+ needs.*?value: "\S+"}\n)`)+"```\n")
}

func TestAnInferredSourceWaitsUnlessThePolicyOnlyWarns(t *testing.T) {
	for _, c := range []virtual.Cluster{pipedOnLinode("eu"), onCloudStack("eu")} {
		q := newQuickStart(t, "--version "+quickStartPatch, c)
		withoutImages := regexp.MustCompile(`(?s)    clusterAPI:\n.*?valuesFrom: \S+`).ReplaceAllString(q.draft, "    clusterAPI: {}")
		q.write("wait.yaml", withoutImages)
		q.write("warn.yaml", withField(withoutImages, "upgrade: {imageCheck: Warn}"))
		q.wantText(q.windlass("plan -f ./wait.yaml"), "the upgrade waits ("+policy.Phrase(policy.ReasonKnownObstacle))
		warned := q.windlass("plan -f ./warn.yaml")
		q.wantText(warned, "so new machines would not run "+quickStartPatch)
		q.wantText(warned, "Expected end")
	}
}
