// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import "strings"

// ClusterAPITarget describes an upgrade in which Cluster API replaces the machines.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.images) || !has(self.templates)`,message="target.clusterAPI: images and templates are mutually exclusive; use images to let the hub copy the current templates, or templates to name existing ones"
type ClusterAPITarget struct {
	// clusterClass is the ClusterClass that is set together with the version, for example to change the node image. It must be in
	// the namespace of the current one. For clusters without a ClusterClass, use templates. Default: unchanged.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.replace('${version}', 'v1').replace('${version.number}', '1').replace('${minor}', '1').matches('^([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}])([-.]*([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}]))*$')`,message="target.clusterAPI.clusterClass: must be the name of a ClusterClass, for example quick-start-v2"
	ClusterClass string `json:"clusterClass,omitempty"`
	// templates names the machine templates that are set together with the version in clusters without a ClusterClass, for example
	// to change the node image. Default: unchanged.
	// +optional
	Templates MachineTemplates `json:"templates,omitempty,omitzero"`
	// variables are set together with the version in clusters with a ClusterClass, and so are their overrides. Each must be in
	// spec.variables of the ManagementCluster. Default: unchanged.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:XValidation:rule=`self.value.matches('^[A-Za-z0-9/$]') && !self.value.contains(': ') && self.value.matches('^([-A-Za-z0-9._:/@+]| (- )?[A-Za-z0-9]|( | - )?[$][{](version|version[.]number|minor|pool|values[.][A-Za-z][A-Za-z0-9]*)[}])+$')`,message="target.clusterAPI.variables[].value: must be a plain name, for example ami-0a1b2c3d",messageExpression=`'target.clusterAPI.variables[].value: "' + self.value + '" must be a plain name, for example ami-0a1b2c3d, "ubuntu-${version}" or "${values.image}", because a variable may reach a shell'`
	// +kubebuilder:validation:items:XValidation:rule=`self.name.matches('^[-A-Za-z0-9_]+$') && (!has(self.path) || self.path.matches('^[-A-Za-z0-9_]+([.][-A-Za-z0-9_]+){0,5}$'))`,message="target.clusterAPI.variables: name must be that of a variable, and path up to six keys inside it, for example {name: node, path: image.name}",messageExpression=`'target.clusterAPI.variables: name "' + self.name + '" must be that of a variable, and path' + (has(self.path) ? ' "' + self.path + '"' : '') + ' up to six keys inside it, for example {name: node, path: image.name}'`
	Variables []ClusterVariable `json:"variables,omitempty"`
	// images are set together with the version in clusters without a ClusterClass. The hub copies the machine template of each node
	// group, and changes only these fields. Its kind must be in spec.copyTemplates of the ManagementCluster. Default: unchanged.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:XValidation:rule=`self.value.matches('^[\\p{L}\\p{N}/(\\[_~%$]') && self.value.matches('^([-\\p{L}\\p{M}\\p{N}._:/@+()\\[\\]%~]| (- )?[\\p{L}\\p{N}/(\\[_~%]|( | - )?[$][{](version|version[.]number|minor|pool|values[.][A-Za-z][A-Za-z0-9]*)[}])+$')`,message="target.clusterAPI.images[].value: must be a name of letters, digits, single spaces and -._:/@+()[]%~, for example ami-0a1b2c3d",messageExpression=`'target.clusterAPI.images[].value: "' + self.value + '" must be a name of letters, digits, single spaces and -._:/@+()[]%~, for example ami-0a1b2c3d, "ubuntu-${version}" or "${values.image}"'`
	Images []TemplateImage `json:"images,omitempty"`
	// values names values of the release that markers in a ClusterRepository use, such as image, if no other field here refers to them.
	// Default: none.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=32
	// +kubebuilder:validation:items:Pattern=`^[A-Za-z][A-Za-z0-9]*$`
	Values []string `json:"values,omitempty"`
}

// MarkedValues returns the field values; nil for nil.
func (t *ClusterAPITarget) MarkedValues() []string {
	if t == nil {
		return nil
	}
	return t.Values
}

// MachineTemplates names infrastructure machine templates in the cluster's namespace, of the same kind as its current ones.
// ${version} in a name is replaced by the version, ${version.number} by the same without its v, ${minor} by its minor version, such as 1.34, and ${values.NAME} by a value of the release; likewise in clusterClass. ${cluster} is replaced by the name of the Cluster. Hosted control planes and MachinePools have no machine template.
//
// +kubebuilder:validation:XValidation:rule=`has(self.controlPlane) || has(self.workers)`,message="target.clusterAPI.templates: must name a template for controlPlane, workers or both, for example {workers: 'ubuntu-${version}'}; omit it to keep the templates"
type MachineTemplates struct {
	// controlPlane is the template of control plane machines, such as ${cluster}-${version}. Default: unchanged.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.replace('${version}', 'v1').replace('${version.number}', '1').replace('${minor}', '1').replace('${cluster}', 'c').matches('^([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}])([-.]*([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}]))*$')`,message="target.clusterAPI.templates.controlPlane: must be the name of a machine template, for example ubuntu-v1.34.2 or 'ubuntu-${version}'"
	ControlPlane string `json:"controlPlane,omitempty"`
	// workers is the template of the machines of every MachineDeployment, such as ubuntu-${version}. ${pool} is replaced by the
	// name of the MachineDeployment. Default: unchanged.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.replace('${version}', 'v1').replace('${version.number}', '1').replace('${minor}', '1').replace('${cluster}', 'c').replace('${pool}', 'p').matches('^([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}])([-.]*([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}]))*$')`,message="target.clusterAPI.templates.workers: must be the name of a machine template, for example ubuntu-v1.34.2, 'ubuntu-${version}' or '${pool}-${version}'"
	Workers string `json:"workers,omitempty"`
	// mergePools allows MachineDeployments of a cluster that have different templates to get the same one. Otherwise such a
	// cluster is ineligible. Default: false.
	// +optional
	MergePools bool `json:"mergePools,omitempty"`
}

// ForPool returns the template of a MachineDeployment; empty if it keeps its own.
func (t MachineTemplates) ForPool(name string) string {
	return strings.ReplaceAll(t.Workers, "${pool}", name)
}

// ForCluster fills in the name of a Cluster.
func (t MachineTemplates) ForCluster(name string) MachineTemplates {
	t.ControlPlane = strings.ReplaceAll(t.ControlPlane, "${cluster}", name)
	t.Workers = strings.ReplaceAll(t.Workers, "${cluster}", name)
	return t
}

// SharedByPools reports whether all MachineDeployments get the same template.
func (t MachineTemplates) SharedByPools() bool { return t.Workers != "" && t.ForPool("") == t.Workers }

// ForVersion returns a copy with a version filled into the ClusterClass, the templates, the variables and the images; nil for nil.
func (t *ClusterAPITarget) ForVersion(version string) *ClusterAPITarget {
	if t == nil {
		return nil
	}
	t = t.DeepCopy()
	for _, name := range t.expandable() {
		*name = withVersion(*name, version)
	}
	return t
}

// expandable returns the fields that can refer to the version and to values.
func (t *ClusterAPITarget) expandable() []*string {
	if t == nil {
		return nil
	}
	all, variables := []*string{&t.ClusterClass, &t.Templates.ControlPlane, &t.Templates.Workers}, t.VariableList()
	for i := range variables {
		all = append(all, &variables[i].Value)
	}
	images := t.ImageList()
	for i := range images {
		all = append(all, &images[i].Value)
	}
	return all
}

// Text returns the target in the format of statuses and annotations, such as channel=1.33-classic/stable.
func (t Target) Text() string {
	switch {
	case t.Channel != nil:
		return "channel=" + *t.Channel
	case t.Revision != nil:
		return "revision=" + *t.Revision
	case t.LocalPath != nil:
		return "localPath=" + *t.LocalPath
	case t.ClusterAPI != nil:
		return strings.TrimSuffix("clusterAPI="+t.Version+"/"+t.ClusterAPI.ClusterClass, "/")
	}
	return ""
}
