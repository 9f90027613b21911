// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"
)

// TemplateImage is a new value for an image field of machine templates.
type TemplateImage struct {
	// value is an integer, or a name of letters, digits, single spaces and "-._:/@+()[]%~".
	// It can contain ${version}, ${version.number}, ${minor}, ${pool} and ${values.NAME}.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Value string `json:"value"`
	// field is the path of an existing string or integer below spec.template.spec, such as image.checksum or volumes[0].image.
	// Default: the image field of the provider.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Field string `json:"field,omitempty"`
	// kind limits the entry to templates of one kind, such as Metal3MachineTemplate. Default: all kinds.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Kind string `json:"kind,omitempty"`
	// pool limits the entry to control-plane, or to one MachineDeployment. Its name may omit that of the cluster, as gpu does for
	// eu-1-gpu. Default: all node groups.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Pool string `json:"pool,omitempty"`
}

// ImageList returns the images of a target, which may be nil.
func (t *ClusterAPITarget) ImageList() []TemplateImage {
	if t == nil {
		return nil
	}
	return t.Images
}

// ChangesTemplates reports whether a target has a node image for clusters without a ClusterClass.
func (t *ClusterAPITarget) ChangesTemplates() bool {
	return t.Templates != MachineTemplates{} || len(t.ImageList()) > 0
}

// WhyNotCopied returns why the hub may not copy machine templates of some kinds, with the fix, or "" if it may.
func (mc *ManagementCluster) WhyNotCopied(kinds []string) string {
	needed := slices.Clip(mc.Spec.CopyTemplates)
	for _, kind := range kinds {
		if !slices.Contains(needed, kind) {
			needed = append(needed, kind)
		}
	}
	missing := needed[len(mc.Spec.CopyTemplates):]
	if len(missing) == 0 {
		return ""
	}
	return "spec.copyTemplates of its ManagementCluster lacks " + strings.Join(missing, ", ") + "; run windlass register " + mc.Name + " -n " +
		mc.Namespace + " --member-context=… --copy-templates=" + strings.Join(needed, ",") + " to allow a copy with the new image"
}
