// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// K8sdControllers is what is known about the controllers of k8sd on one node.
//
// +kubebuilder:validation:Enum=Stopped;LikelyStopped;Unknown
type K8sdControllers string

// These are the states.
const (
	// K8sdControllersStopped means that no node renews their Lease.
	K8sdControllersStopped K8sdControllers = "Stopped"
	// K8sdControllersLikelyStopped means that a finished Upgrade has the node's revision, and is older than the refresh.
	K8sdControllersLikelyStopped K8sdControllers = "LikelyStopped"
	// K8sdControllersUnknown means that the workload cluster was not read.
	K8sdControllersUnknown K8sdControllers = "Unknown"
)

// UndoneRefresh is a refresh of a control plane machine that snapd has undone after starting the new revision.
type UndoneRefresh struct {
	// machine is the name of the Machine.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Machine string `json:"machine"`
	// time is when the refresh was requested.
	// +required
	Time metav1.Time `json:"time"`
	// controllers is Stopped if no node renews k8sd's Lease, LikelyStopped if only an Upgrade suggests that, and Unknown if the
	// workload cluster was not read.
	// +required
	Controllers K8sdControllers `json:"controllers"`
	// upgrade is the finished Upgrade that has the revision of the node, if one was seen.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Upgrade string `json:"upgrade,omitempty"`
}
