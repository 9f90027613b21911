// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// KubeletSourceType is where new machines get their kubelet.
// +kubebuilder:validation:Enum=Download;Lookup;Variable;Template;Script;Unknown
type KubeletSourceType string

// Values of kubeletSource.type.
const (
	// KubeletDownload means that the node downloads the version of its Machine.
	KubeletDownload KubeletSourceType = "Download"
	// KubeletLookup means that the provider or the ClusterClass finds a node image for the version.
	KubeletLookup KubeletSourceType = "Lookup"
	// KubeletVariable means that a variable of the Cluster names the node image.
	KubeletVariable KubeletSourceType = "Variable"
	// KubeletTemplate means that the machine template names the node image.
	KubeletTemplate KubeletSourceType = "Template"
	// KubeletScript means that the bootstrap commands install a fixed version.
	KubeletScript KubeletSourceType = "Script"
	// KubeletUnknown means that the provider is not known, or that its template was not read.
	KubeletUnknown KubeletSourceType = "Unknown"
)

const (
	// KubeletSourceAnnotation holds the source of the kubelet where the hub is wrong: Download, Lookup, Variable, Template or Script.
	// +windlass:annotation=users;Cluster, node group
	KubeletSourceAnnotation = "fleet.windlass.dev/kubelet-source"
	// KubeletSourceLabel of a WorkloadCluster is the first of script, variable, template, unknown, lookup and download that one of its
	// node groups has. An inferred source counts as unknown.
	KubeletSourceLabel = KubeletSourceAnnotation
	// InfrastructureLabel of a WorkloadCluster is the provider of its first machine template in lower case, such as vsphere.
	InfrastructureLabel = "fleet.windlass.dev/infrastructure"
)

// MaxImageFields is the longest list of images of a KubeletSource.
const MaxImageFields = 16

// KubeletSource describes where the new machines of a node group get their kubelet.
type KubeletSource struct {
	// type is Download, Lookup, Variable, Template, Script or Unknown.
	// +required
	Type KubeletSourceType `json:"type"`
	// inferred is true if only the Kubernetes version in a value shows the type. The label of the cluster counts it as unknown.
	// +optional
	Inferred bool `json:"inferred,omitempty"`
	// privateLookup is true if the version selects the node image, and no project publishes such images.
	// +optional
	PrivateLookup bool `json:"privateLookup,omitempty"`
	// lookupFields has FIELD=VALUE for the fields of the machine template by which its provider looks up an image, separated by commas.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	LookupFields string `json:"lookupFields,omitempty"`
	// object has the image or the script, as <kind>/<name>.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Object string `json:"object,omitempty"`
	// field of that object, such as spec.template.spec.ami.id.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Field string `json:"field,omitempty"`
	// variable of the Cluster that names the image, for the type Variable.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Variable string `json:"variable,omitempty"`
	// unless describes how new machines might get another version although the image or the script stays. It is absent if they cannot.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Unless string `json:"unless,omitempty"`
	// followedVersion is true if the node group has been upgraded without a change of its machine template.
	// +optional
	FollowedVersion bool `json:"followedVersion,omitempty"`
	// verifiedVersion is the last version that all its machines have run with the current machine template.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	VerifiedVersion string `json:"verifiedVersion,omitempty"`
	// invalidAnnotation is a value of the annotation fleet.windlass.dev/kubelet-source that is ignored.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	InvalidAnnotation string `json:"invalidAnnotation,omitempty"`
	// templateKind is the kind of the machine template, in the form of spec.copyTemplates of a ManagementCluster.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	TemplateKind string `json:"templateKind,omitempty"`
	// templateAPIVersion is the API version with which the ClusterClass refers to that kind. It is set if the class fixes the image.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	TemplateAPIVersion string `json:"templateAPIVersion,omitempty"`
	// templateUnread is true if the machine template does not exist or could not be read.
	// +optional
	TemplateUnread bool `json:"templateUnread,omitempty"`
	// images are the image fields of the machine template: those of its provider, the inferred ones, and those that a policy names.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Images []ImageField `json:"images,omitempty"`
	// previousVersion is the version that the node group had when the hub copied its machine template.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	PreviousVersion string `json:"previousVersion,omitempty"`
	// settings has FIELD=HASH for the other fields of the machine template, separated by commas. It is absent with a ClusterClass.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Settings string `json:"settings,omitempty"`
}

// Image returns the value of the first inferred field, or else that of the provider's image field; empty if there is none.
func (s *KubeletSource) Image() string {
	if s == nil {
		return ""
	}
	for _, f := range s.Images {
		if f.Inferred {
			return f.Value
		}
	}
	for _, f := range s.Images {
		if f.Role == ImageRoleImage {
			return f.Value
		}
	}
	return ""
}

// Companions returns the fields that change together with Image: other inferred ones, the checksum, and the provider's only image field
// if that is not Image, unless it is latest.
func (s *KubeletSource) Companions() (all []ImageField) {
	if s.Image() == "" {
		return nil
	}
	images := 0
	for _, f := range s.Images {
		if f.Role == ImageRoleImage {
			images++
		}
	}
	for _, f := range s.Images {
		completesImage := f.Role == ImageRoleImage && images == 1 && f.Value != "latest"
		if f.Value != s.Image() && (f.Inferred || f.Role == ImageRoleChecksum || completesImage) {
			all = append(all, f)
		}
	}
	return all
}

// ImageRole is what a field of a machine template means to its provider.
// +kubebuilder:validation:Enum=Image;Checksum
type ImageRole string

// Values of role.
const (
	// ImageRoleImage is the field that names the node image.
	ImageRoleImage ImageRole = "Image"
	// ImageRoleChecksum must change together with that field.
	ImageRoleChecksum ImageRole = "Checksum"
)

// ImageField is a string or an integer in a machine template.
type ImageField struct {
	// field is its path below spec.template.spec, such as ami.id or volumes[0].image.
	// +required
	// +kubebuilder:validation:MaxLength=128
	Field string `json:"field"`
	// value is the current one. If it looks like a credential or cannot be printed, it is replaced by a hash and that reason.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Value string `json:"value,omitempty"`
	// integer is true if the field is an integer.
	// +optional
	Integer bool `json:"integer,omitempty"`
	// role is Image or Checksum for the fields of a known provider.
	// +optional
	Role ImageRole `json:"role,omitempty"`
	// inferred is true if the field selects the kubelet, as the Kubernetes version in its value shows. A policy has to name such a field.
	// +optional
	Inferred bool `json:"inferred,omitempty"`
	// previous is the value in the template from which the hub has copied this one, if it was another one.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Previous string `json:"previous,omitempty"`
	// earlier are values that the node group shared with the others before the hub copied its template.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=253
	Earlier []string `json:"earlier,omitempty"`
}
