// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Only the text of an error shows why a sync was rejected, and it may be about another cluster of the same object.

// syncErrors returns the messages of the object that applies a cluster, unless that is in sync.
func (t Tool) syncErrors() []string {
	if len(t.chain) == 0 || t.chain[0].Status.Sync.Status == "Synced" { // Argo CD keeps the result of its last operation.
		return nil
	}
	o := t.chain[0]
	return []string{o.condition().Message, o.Status.OperationState.Message}
}

// rejectsVersion reports whether the sync of a Cluster fails because the webhook of Cluster API rejects a downgrade of its topology.
func (t Tool) rejectsVersion(cluster string) bool {
	return slices.ContainsFunc(t.syncErrors(), func(message string) bool {
		_, after, found := strings.Cut(message, "Cluster.cluster.x-k8s.io "+strconv.Quote(cluster)+" is invalid")
		own, _, _ := strings.Cut(after, " is invalid")
		return found && strings.Contains(own, "version cannot be decreased")
	})
}

// guardRefusal matches the command that ends each message of config/member/guard.yaml, also in earlier releases. Its groups are the kind,
// the name and the namespace of the refused object, and the version in the write.
var guardRefusal = regexp.MustCompile(` annotate ([a-z0-9.-]+) (\S+) -n (\S+) --overwrite ` +
	regexp.QuoteMeta(fleetv1.AllowVersionAnnotation) + `=([-+.\w]{0,127}\w)?`)

// AddGuardRefusal records in a status whether the sync fails because the guard refuses an object with one of the written fields.
func (t Tool) AddGuardRefusal(s *fleetv1.GitOpsStatus, namespace string, written []ToolField) {
	for _, match := range guardRefusal.FindAllStringSubmatch(strings.Join(t.syncErrors(), "\n"), -1) {
		kind, name := strings.TrimSuffix(match[1], "s.cluster.x-k8s.io"), match[2]
		isRefused := func(f ToolField) bool { return strings.EqualFold(f.Kind, kind) && f.Name == name }
		if match[3] == namespace && slices.ContainsFunc(written, isRefused) {
			s.RefusedByGuard = true
			s.RefusedVersion = match[4]
			return
		}
	}
}
