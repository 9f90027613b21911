// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"slices"
	"strconv"
	"strings"
)

// rejectsVersion reports whether the object that applies a Cluster fails because the webhook of Cluster API rejects a downgrade of its
// topology. Only the text shows that, and it may be about another cluster of the same object.
func (t Tool) rejectsVersion(cluster string) bool {
	if len(t.chain) == 0 || t.chain[0].Status.Sync.Status == "Synced" { // Argo CD keeps the result of its last operation.
		return false
	}
	o := t.chain[0]
	messages := []string{o.condition().Message, o.Status.OperationState.Message}
	return slices.ContainsFunc(messages, func(message string) bool {
		_, after, found := strings.Cut(message, "Cluster.cluster.x-k8s.io "+strconv.Quote(cluster)+" is invalid")
		own, _, _ := strings.Cut(after, " is invalid")
		return found && strings.Contains(own, "version cannot be decreased")
	})
}
