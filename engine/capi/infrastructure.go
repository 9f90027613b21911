// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import "strings"

// Infrastructure describes where a kind of an infrastructure provider has its node image.
type Infrastructure struct {
	// Name identifies the provider. In lower case it is a valid label value.
	Name string
	// Kind has the form of TemplateKind.
	Kind string
	// Images are the fields that can name the node image, below spec.template.spec of a template or spec of a pool. The first one that is
	// set counts. [] stands for any index.
	Images []string
	// Checksum is a field that must change together with the image.
	Checksum string
	// Lookup means that the provider finds an image by the version if none is named.
	Lookup bool
	// LookupFields are the fields, beside the version, that decide which image it finds.
	LookupFields []string
	// PrivateLookup means that it searches only the user's own images. LookupOwner is a field that has the same effect.
	PrivateLookup bool
	LookupOwner   string
	// PublicImages is the prefix of the images that a project publishes for each version.
	PublicImages string
	// ByClass means that the provider's ClusterClass derives the image from the version.
	ByClass bool
	// PlainImages means that the provider's own images have no Kubernetes.
	PlainImages bool
	// LateProviderID means that the provider reports the providerID of an instance only after a successful bootstrap.
	LateProviderID bool
}

const kindImages = "kindest/node:"

var infrastructures = []Infrastructure{
	{Name: "AWS", Kind: "AWSMachineTemplate", Images: []string{"ami.id"}, Lookup: true, LookupFields: awsLookup(""), LookupOwner: "imageLookupOrg"},
	{
		Name: "AWS", Kind: "AWSMachinePool", Images: []string{"awsLaunchTemplate.ami.id"},
		Lookup: true, LookupFields: awsLookup("awsLaunchTemplate."), LookupOwner: "awsLaunchTemplate.imageLookupOrg",
	},
	{Name: "AWS", Kind: "AWSManagedMachinePool", Lookup: true, LookupFields: append(awsLookup("awsLaunchTemplate."), "amiType")},
	{Name: "Azure", Kind: "AzureMachineTemplate", Images: azureImages("image"), Lookup: true, LookupFields: []string{"osDisk.osType"}},
	{Name: "Azure", Kind: "AzureMachinePool", Images: azureImages("template.image"), Lookup: true, LookupFields: []string{"template.osDisk.osType"}},
	{Name: "Azure", Kind: "AzureManagedMachinePool", Lookup: true, LookupFields: []string{"osType"}},
	{Name: "Azure", Kind: "AzureASOManagedMachinePool", Lookup: true},
	{Name: "Docker", Kind: "DevMachineTemplate", Images: []string{"backend.docker.customImage"}, Lookup: true, ByClass: true, PublicImages: kindImages},
	{Name: "Docker", Kind: "DockerMachineTemplate", Images: []string{"customImage"}, Lookup: true, ByClass: true, PublicImages: kindImages},
	{Name: "Docker", Kind: "DockerMachinePool", Images: []string{"template.customImage"}, Lookup: true, ByClass: true, PublicImages: kindImages},
	{Name: "GCP", Kind: "GCPMachineTemplate", Images: []string{"image", "imageFamily"}, Lookup: true, PrivateLookup: true},
	{Name: "GCP", Kind: "GCPManagedMachinePool", Lookup: true, LookupFields: []string{"imageType"}},
	{Name: "Hetzner", Kind: "HCloudMachineTemplate", Images: []string{"imageName"}, PlainImages: true},
	{Name: "KubeVirt", Kind: "KubevirtMachineTemplate", Images: []string{"virtualMachineTemplate.spec.template.spec.volumes[].containerDisk.image"}, LateProviderID: true},
	{Name: "Metal3", Kind: "Metal3MachineTemplate", Images: []string{"image.url"}, Checksum: "image.checksum"},
	{
		Name: "Nutanix", Kind: "NutanixMachineTemplate", Images: []string{"image.name", "image.uuid"},
		Lookup: true, LookupFields: []string{"imageLookup.baseOS", "imageLookup.format"}, PrivateLookup: true,
	},
	{Name: "OpenStack", Kind: "OpenStackMachineTemplate", Images: []string{"image.filter.name", "image.id", "image.imageRef.name", "image"}},
	{Name: "Proxmox", Kind: "ProxmoxMachineTemplate", Images: []string{"templateID", "templateSelector.matchTags[]"}, LateProviderID: true},
	{Name: "vSphere", Kind: "VSphereMachineTemplate", Images: []string{"template"}},
	{Name: "vSphere", Kind: "VSphereMachineTemplate.vmware." + InfrastructureGroup, Images: []string{"imageName"}},
}

func awsLookup(prefix string) []string {
	return []string{prefix + "ami.eksLookupType", prefix + "imageLookupBaseOS", prefix + "imageLookupFormat", prefix + "imageLookupOrg"}
}

func azureImages(image string) []string {
	return []string{image + ".id", image + ".computeGallery.version", image + ".sharedGallery.version", image + ".marketplace.version"}
}

// Infrastructures returns the known kinds. They must not be modified.
func Infrastructures() []Infrastructure { return infrastructures }

// InfrastructureOf describes a kind in the form of TemplateKind. An unknown one has only a name.
func InfrastructureOf(kind string) Infrastructure {
	for i := range infrastructures {
		if infrastructures[i].Kind == kind {
			return infrastructures[i]
		}
	}
	name, _, _ := strings.Cut(kind, "Machine")
	return Infrastructure{Name: name}
}

// TemplateKind returns the kind of a reference, followed by a dot and its API group unless that is InfrastructureGroup.
func TemplateKind(ref Ref) string {
	if ref.Group == InfrastructureGroup || ref.Group == "" {
		return ref.Kind
	}
	return ref.Kind + "." + ref.Group
}
