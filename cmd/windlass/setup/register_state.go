// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// stateAnnotation holds the address, agent settings and obsolete Secrets, since a registrar cannot read Secrets.
// +windlass:annotation=Windlass;ManagementCluster
const stateAnnotation = "fleet.windlass.dev/register-state"

// state is the value of stateAnnotation. It holds nothing secret.
type state struct {
	Endpoint endpoint `json:"endpoint,omitzero"`
	Agent    Agent    `json:"agent,omitzero"`
	// Account is the hub's ServiceAccount in the management cluster. Earlier releases did not record it.
	Account string `json:"account,omitempty"`
	// GitOpsNamespaces is the last value of --gitops-namespaces.
	GitOpsNamespaces []string `json:"gitOpsNamespaces,omitempty"`
	// Replaced are Secrets of earlier credentials. They are deleted once the hub has connected with the current one.
	Replaced []string `json:"replaced,omitempty"`
}

// stateOf is empty for a ManagementCluster without a readable annotation.
func stateOf(mc *fleetv1.ManagementCluster) state {
	var s state
	if json.Unmarshal([]byte(mc.Annotations[stateAnnotation]), &s) != nil {
		return state{}
	}
	return s
}

func (s state) writeTo(mc *fleetv1.ManagementCluster) {
	text, _ := json.Marshal(s) // these types always encode
	metav1.SetMetaDataAnnotation(&mc.ObjectMeta, stateAnnotation, string(text))
}
