// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// leftovers holds the fields that Windlass has left on one object.
type leftovers struct {
	// paths are JSON pointers of the fields to remove.
	paths []string
	// names describes the fields in paths, and warnings lists the remaining manual steps.
	names, warnings []string
}

// leftoversOf finds the leftovers on a Cluster, a Machine or a node group. It excludes the annotations of cluster owners,
// and those that record a machine's installed release and a cluster's failed artifacts.
func leftoversOf(o *unstructured.Unstructured) leftovers {
	l := holdsOf(o)
	annotations := o.GetAnnotations()
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		if path := drive.AnnotationPath(key); isOurs(key, annotations) && !slices.Contains(l.paths, path) {
			l.paths = append(l.paths, path)
			l.names = append(l.names, describe(key))
		}
	}
	slices.Sort(l.names)
	l.names = slices.Compact(l.names)
	if o.GetKind() == "Machine" && len(l.paths) > 0 {
		l.warnings = warnings(annotations)
	}
	if annotations[protocol.OwnPrefix+"pending-commit"] != "" {
		l.warnings = append(l.warnings, "Git may have a commit that is not applied yet; revert it, or all node groups are upgraded without holds when it is")
	}
	return l
}

// holdsOf finds only the holds on a Cluster or a MachineDeployment.
func holdsOf(o *unstructured.Unstructured) (l leftovers) {
	for _, h := range drive.HeldFields(o) {
		l.paths, l.names = append(l.paths, h.Path), append(l.names, strings.TrimSuffix("hold of "+h.Pool, " of "))
	}
	return l
}

// isOurs reports whether Windlass has written an annotation.
func isOurs(key string, annotations map[string]string) bool {
	_, protected := annotations[protocol.SkipRemediationKey]
	_, requested := annotations[protocol.RequestKey]
	switch theirs := protocol.Provider; key {
	case drive.ClaimKey:
		return true
	case fleetv1.FailedArtifactsAnnotation, fleetv1.MinorUpgradeAnnotation, fleetv1.VerifiedVersionAnnotation:
		return false // a restored hub and the guard need them
	case capi.SkipRemediationAnnotation:
		return protected && annotations[key] == "" // a user has set any other value
	case theirs.To, theirs.Status, theirs.ChangeID, theirs.LastFailed:
		return requested && !protocol.Foreign(annotations) || protocol.IsFormat1(annotations)
	}
	return strings.HasPrefix(key, protocol.OwnPrefix)
}

func describe(key string) string {
	switch key {
	case drive.ClaimKey:
		return "claim"
	case capi.SkipRemediationAnnotation:
		return "skip-remediation"
	}
	return "upgrade annotations"
}

// warnings describes the effects that removing a machine's annotations does not undo.
func warnings(annotations map[string]string) []string {
	var all []string
	attempt, _ := protocol.ParseAttempt(annotations[protocol.AttemptKey]) // an invalid value counts as no attempt
	if protocol.OnMachine.Read(annotations).InFlight(attempt) || protocol.Provider.Read(annotations).Busy() {
		all = append(all, "its refresh may still be running; check on the node with: snap changes k8s")
	}
	if drain, err := protocol.ParseNodeDrain(annotations[protocol.DrainKey]); err == nil && drain.Node != "" {
		all = append(all, "its node may still be cordoned; in the workload cluster run: kubectl --context=… uncordon "+drain.Node)
	}
	return all
}
