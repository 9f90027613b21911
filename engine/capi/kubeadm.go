// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import "strings"

// kubeadmSpecs are the paths of the kubeadm configuration, by kind.
var kubeadmSpecs = map[string]string{
	"KubeadmControlPlane": "spec.kubeadmConfigSpec", "KubeadmConfigTemplate": "spec.template.spec", "KubeadmConfig": "spec",
}

// HasFlags reports whether a kind has a kubeadm configuration.
func HasFlags(kind string) bool { return kubeadmSpecs[kind] != "" }

// KubeadmSpec returns the path of the kubeadm configuration in a kind that has one.
func KubeadmSpec(kind string) []string { return strings.Split(kubeadmSpecs[kind], ".") }

// renewalFields make a control plane replace its machines before their certificates expire, in v1beta2 and in v1beta1.
var renewalFields = [...][]string{{"spec", "rollout", "before", "certificatesExpiryDays"}, {"spec", "rolloutBefore", "certificatesExpiryDays"}}
