// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import "k8s.io/apimachinery/pkg/api/meta"

// Fault returns what is wrong with a cluster whose upgrade has failed or is blocked, without the advice and the consequences that follow
// in Message. It is the message of the condition Ready. Earlier releases have stored the whole message there.
func (s *ClusterUpgradeStatus) Fault() string {
	if ready := meta.FindStatusCondition(s.Conditions, ReadyCondition); ready != nil && ready.Reason == s.Reason {
		return ready.Message
	}
	return s.Message
}
