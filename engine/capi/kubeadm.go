// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Flag is a flag or a feature gate that a kubeadm configuration sets. Its value is not read, because it may be secret.
type Flag struct {
	// Component is the program, such as kube-apiserver, and Field the path of its arguments in the object.
	Component, Field string
	// Name is such as --cloud-provider, or that of a feature gate.
	Name string
}

// kubeadmSpecs are the paths of the kubeadm configuration, by kind.
var kubeadmSpecs = map[string]string{
	"KubeadmControlPlane": "spec.kubeadmConfigSpec", "KubeadmConfigTemplate": "spec.template.spec", "KubeadmConfig": "spec",
}

// kubeadmArguments are those of a machine that joins a cluster. Workers use only the first.
var kubeadmArguments = [...]Flag{
	{Component: "kubelet", Field: "joinConfiguration.nodeRegistration.kubeletExtraArgs"},
	{Component: "kube-apiserver", Field: "clusterConfiguration.apiServer.extraArgs"},
	{Component: "kube-controller-manager", Field: "clusterConfiguration.controllerManager.extraArgs"},
	{Component: "kube-scheduler", Field: "clusterConfiguration.scheduler.extraArgs"},
}

// flagsField holds the names of each component in a trimmed object, separated by spaces.
const flagsField = "flags"

// HasFlags reports whether a kind has a kubeadm configuration.
func HasFlags(kind string) bool { return kubeadmSpecs[kind] != "" }

// KubeadmSpec returns the path of the kubeadm configuration in a kind that has one.
func KubeadmSpec(kind string) []string { return strings.Split(kubeadmSpecs[kind], ".") }

// Flags returns the flags and feature gates that a control plane or a bootstrap config gives to new machines.
func Flags(u *unstructured.Unstructured) (all []Flag) {
	if !HasFlags(u.GetKind()) {
		return nil
	}
	o, components := object{u.Object}, kubeadmArguments[:]
	if u.GetKind() != "KubeadmControlPlane" {
		components = components[:1]
	}
	for _, f := range components {
		f.Field = kubeadmSpecs[u.GetKind()] + "." + f.Field
		for _, f.Name = range append(o.flagNames(strings.Split(f.Field, ".")), strings.Fields(o.text(flagsField, f.Component))...) {
			all = append(all, f)
		}
	}
	return all
}

// flagNames reads arguments, which are a map in v1beta1 and a list in v1beta2.
func (o object) flagNames(path []string) (names []string) {
	add := func(name, value string) {
		names = append(names, "--"+strings.ReplaceAll(name, "_", "-"))
		for gate := range strings.SplitSeq(value, ",") {
			if gate, _, found := strings.Cut(gate, "="); found && name == "feature-gates" {
				names = append(names, strings.TrimPrefix(strings.TrimSpace(gate), "kube:"))
			}
		}
	}
	byName, _, _ := unstructured.NestedStringMap(o.fields, path...)
	for name, value := range byName {
		add(name, value)
	}
	list, _ := sliceAt(o.fields, path...)
	for _, argument := range list {
		add(asObject(argument).text("name"), asObject(argument).text("value"))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func keepFlags(trimmed object, u *unstructured.Unstructured) {
	for _, f := range Flags(u) {
		setField(trimmed.fields, trimmed.text(flagsField, f.Component)+" "+f.Name, flagsField, f.Component)
	}
}

// renewalFields make a control plane replace its machines before their certificates expire, in v1beta2 and in v1beta1.
var renewalFields = [...][]string{{"spec", "rollout", "before", "certificatesExpiryDays"}, {"spec", "rolloutBefore", "certificatesExpiryDays"}}
