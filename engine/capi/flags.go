// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Flag is a flag, a feature gate or an admission plugin that a configuration sets.
type Flag struct {
	// Component is the program, such as kube-apiserver, and Field the path of its arguments in the object.
	Component, Field string
	// Name is such as --cloud-provider, that of a feature gate, or that of an admission plugin after PluginPrefix.
	Name string
	// Value is true or false for a feature gate. The values of flags are not read, because they may be secret.
	Value string
}

// PluginPrefix distinguishes an admission plugin from a feature gate of the same name.
const PluginPrefix = "plugin:"

const (
	kubelet           = "kubelet"
	apiServer         = "kube-apiserver"
	controllerManager = "kube-controller-manager"
	scheduler         = "kube-scheduler"
	kubeadm           = "kubeadm"
	etcd              = "etcd"

	joinArguments = "joinConfiguration.nodeRegistration.kubeletExtraArgs"
	// kamajiPlugins lists admission plugins instead of arguments.
	kamajiPlugins = "spec.admissionControllers"
	// kubeadmGates maps the feature gates of kubeadm itself to booleans.
	kubeadmGates = "spec.kubeadmConfigSpec.clusterConfiguration.featureGates"
	// kubeadmEtcd has either the settings of a local etcd, or the endpoints of an external one, which kubeadm does not run.
	kubeadmEtcd = "spec.kubeadmConfigSpec.clusterConfiguration.etcd"
)

// argumentFields has the arguments of a machine that joins a cluster, or of a hosted control plane, by kind.
var argumentFields = map[string][]struct{ component, path string }{
	"KubeadmConfig":         {{kubelet, "spec." + joinArguments}},
	"KubeadmConfigTemplate": {{kubelet, "spec.template.spec." + joinArguments}},
	"KubeadmControlPlane": {
		{kubelet, "spec.kubeadmConfigSpec." + joinArguments},
		{apiServer, "spec.kubeadmConfigSpec.clusterConfiguration.apiServer.extraArgs"},
		{controllerManager, "spec.kubeadmConfigSpec.clusterConfiguration.controllerManager.extraArgs"},
		{scheduler, "spec.kubeadmConfigSpec.clusterConfiguration.scheduler.extraArgs"},
		{kubeadm, kubeadmGates},
		{etcd, kubeadmEtcd + ".local.extraArgs"},
	},
	"RKE2ControlPlane": {
		{kubelet, "spec.agentConfig.kubelet.extraArgs"},
		{apiServer, "spec.serverConfig.kubeAPIServer.extraArgs"},
		{controllerManager, "spec.serverConfig.kubeControllerManager.extraArgs"},
		{scheduler, "spec.serverConfig.kubeScheduler.extraArgs"},
	},
	"KThreesControlPlane": {
		{kubelet, "spec.kthreesConfigSpec.agentConfig.kubeletArgs"},
		{apiServer, "spec.kthreesConfigSpec.serverConfig.kubeAPIServerArg"},
		{controllerManager, "spec.kthreesConfigSpec.serverConfig.kubeControllerManagerArgs"},
		{scheduler, "spec.kthreesConfigSpec.serverConfig.kubeSchedulerArgs"},
	},
	"KamajiControlPlane": {
		{apiServer, "spec.apiServer.extraArgs"},
		{apiServer, kamajiPlugins},
		{controllerManager, "spec.controllerManager.extraArgs"},
		{scheduler, "spec.scheduler.extraArgs"},
	},
	talosKind: {
		{kubelet, "machine.kubelet.extraArgs" + inTalosConfig},
		{kubelet, "machine.kubelet.extraConfig.featureGates" + inTalosConfig},
		{kubelet, "KubeletConfig.config.featureGates" + inTalosConfig},
		{apiServer, "cluster.apiServer.extraArgs" + inTalosConfig},
		{controllerManager, "cluster.controllerManager.extraArgs" + inTalosConfig},
		{scheduler, "cluster.scheduler.extraArgs" + inTalosConfig},
	},
	// The users of a managed service cannot set flags.
	"AWSManagedControlPlane": {}, "AzureManagedControlPlane": {}, "AzureASOManagedControlPlane": {}, "GCPManagedControlPlane": {},
}

// flagsField holds the flags of each field in a trimmed object, as NAME=VALUE separated by spaces.
const flagsField = "flags"

// ReadsFlags reports whether Flags knows where a kind has its flags.
func ReadsFlags(kind string) bool { return argumentFields[kind] != nil }

// Flags returns the flags, feature gates and admission plugins that a control plane or a bootstrap config sets.
func Flags(u *unstructured.Unstructured) (all []Flag) {
	o := object{u.Object}
	var talos talosConfig
	if o.has(talosConfigField...) {
		talos = o.talosConfig()
	}
	for _, field := range argumentFields[u.GetKind()] {
		if field.component == etcd && o.has(strings.Split(kubeadmEtcd+".external.endpoints", ".")...) {
			continue
		}
		values := o.flagValues(field.path)
		if path, found := strings.CutSuffix(field.path, inTalosConfig); found {
			talos.addFlags(values, path)
		}
		for _, name := range slices.Sorted(maps.Keys(values)) {
			all = append(all, Flag{Component: field.component, Field: field.path, Name: name, Value: values[name]})
		}
	}
	return all
}

// flagValues has each Flag.Value by its Flag.Name.
type flagValues map[string]string

// flagValues reads arguments, which are a map, a list of names and values, or a list of strings, and the gates of kubeadm.
func (o object) flagValues(field string) flagValues {
	values := flagValues{}
	for kept := range strings.FieldsSeq(o.text(flagsField, field)) {
		name, value, _ := strings.Cut(kept, "=")
		values[name] = value
	}
	path := strings.Split(field, ".")
	if field == kubeadmGates {
		gates, _, _ := unstructured.NestedFieldNoCopy(o.fields, path...)
		for gate := range asObject(gates).fields {
			values.set(gate, strconv.FormatBool(asObject(gates).is(true, gate)))
		}
		return values
	}
	byName, _, _ := unstructured.NestedStringMap(o.fields, path...)
	for name, value := range byName {
		values.add(name, value)
	}
	list, _ := sliceAt(o.fields, path...)
	for _, argument := range list {
		switch text, isText := argument.(string); {
		case !isText:
			values.add(asObject(argument).text("name"), asObject(argument).text("value"))
		case field == kamajiPlugins:
			values.set(PluginPrefix+text, "")
		default:
			name, value, _ := strings.Cut(text, "=")
			values.add(name, value)
		}
	}
	return values
}

func (v flagValues) add(name, value string) {
	name = strings.Trim(strings.ReplaceAll(name, "_", "-"), "-+")
	v.set("--"+name, "")
	for item := range strings.SplitSeq(strings.Join(strings.Fields(value), ""), ",") {
		switch name {
		case "enable-admission-plugins", "disable-admission-plugins", "admission-control":
			v.set(PluginPrefix+item, "")
		case "feature-gates":
			gate, text, _ := strings.Cut(item, "=")
			if enabled, err := strconv.ParseBool(text); err == nil {
				v.set(strings.TrimPrefix(gate, "kube:"), strconv.FormatBool(enabled))
			}
		}
	}
}

// set ignores a name with the separators of flagsField, which no component has.
func (v flagValues) set(name, value string) {
	if !strings.ContainsAny(name, "= \t\r\n") {
		v[name] = value
	}
}

func keepFlags(trimmed object, u *unstructured.Unstructured) {
	for _, f := range Flags(u) {
		setField(trimmed.fields, trimmed.text(flagsField, f.Field)+" "+f.Name+"="+f.Value, flagsField, f.Field)
	}
}
