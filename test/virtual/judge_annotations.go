// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// changedAnnotations returns the keys that a write sets or changes, and those that it removes.
func (w judgedWrite) changedAnnotations() (set, removed []string) {
	before, after := w.before.GetAnnotations(), w.after.GetAnnotations()
	for _, key := range slices.Sorted(maps.Keys(after)) {
		if previous, found := before[key]; !found || previous != after[key] {
			set = append(set, key)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(before)) {
		if _, found := after[key]; !found {
			removed = append(removed, key)
		}
	}
	return set, removed
}

// isOwn reports whether Windlass may write an annotation of an object that has these.
func isOwn(key string, annotations map[string]string) bool {
	value, found := annotations[key]
	switch key {
	case pausedKey:
		return !found || value == byWindlass
	case skipRemediationKey:
		return !found || annotations["windlass.dev/skip-remediation"] != ""
	}
	return key == claimKey || strings.HasPrefix(key, "windlass.dev/") || strings.HasPrefix(key, "v1beta2.k8sd.io/in-place-upgrade-")
}

func (w judgedWrite) changesForeignAnnotation() string {
	set, removed := w.changedAnnotations()
	for _, key := range append(set, removed...) {
		if !isOwn(key, w.before.GetAnnotations()) {
			return "it changes the annotation " + key + " of another client"
		}
	}
	after := deferrals(w.after)
	for pool, previous := range deferrals(w.before) {
		if previous != nil && *previous != byWindlass && !reflect.DeepEqual(previous, after[pool]) {
			return "it changes a deferral of another client"
		}
	}
	return ""
}

// additions describes what a write does besides removing annotations and holds; empty if nothing.
func (w judgedWrite) additions() string {
	before := deferrals(w.before)
	for pool, is := range deferrals(w.after) {
		if is != nil && before[pool] == nil {
			return "defers a pool"
		}
	}
	switch set, _ := w.changedAnnotations(); {
	case deleting(w.after) && !deleting(w.before):
		return "deletes it"
	case !reflect.DeepEqual(specWithoutHolds(w.before), specWithoutHolds(w.after)), flag(w.after, "spec", "paused") && !flag(w.before, "spec", "paused"):
		return "changes the spec"
	case len(set) > 0:
		return "sets " + strings.Join(set, ", ")
	}
	return ""
}

func specWithoutHolds(o *unstructured.Unstructured) fields {
	spec, _, _ := unstructured.NestedMap(o.Object, "spec")
	unstructured.RemoveNestedField(spec, "topology", "workers")
	if o.GetKind() == "Cluster" {
		spec["variables"] = variablesOf(o) // including the overrides of workers
	} else {
		delete(spec, "paused")
	}
	return spec
}

func (w judgedWrite) disturbsPausedCluster() string {
	if w.was.paused() && w.additions() != "" && !w.onlyStopsOrRecords() {
		return "it " + w.additions() + " while the Cluster is paused"
	}
	return ""
}

// onlyStopsOrRecords reports whether a write adds nothing but a hold, the end of the permission, or the result of a call to k8sd.
func (w judgedWrite) onlyStopsOrRecords() bool {
	set, _ := w.changedAnnotations()
	e := w.is.env
	other := func(key string) bool {
		switch key {
		case pausedKey, "windlass.dev/held":
			return w.after.GetKind() != "MachineDeployment"
		case "windlass.dev/start-before":
			until, err := time.Parse(time.RFC3339, w.after.GetAnnotations()[key])
			return err != nil || until.After(e.Clock.Now())
		case "windlass.dev/attempt", "windlass.dev/in-place-upgrade-change-id", "windlass.dev/in-place-upgrade-status":
			calls := e.nodes[w.after.GetName()].Requests
			return len(calls) == 0 || e.Clock.Since(calls[len(calls)-1].At) > k8sdTimeout
		}
		return true
	}
	return deleting(w.after) == deleting(w.before) && reflect.DeepEqual(specWithoutHolds(w.before), specWithoutHolds(w.after)) &&
		!slices.ContainsFunc(set, other)
}

func (w judgedWrite) takesClaim() string {
	previous, claimed := w.was.claim()
	if current, stays := w.is.claim(); claimed && previous.String() != current.String() && (stays || previous.Hub != HubID) {
		return "it takes over the claim of " + previous.String()
	}
	return ""
}

func (w judgedWrite) lacksClaim() string {
	holder, claimed := w.is.claim()
	if (!claimed || holder.Hub != HubID) && w.additions() != "" && !w.followsRevokedRequest() && !w.onlyInforms() {
		return "it " + w.additions() + " without a claim"
	}
	set, _ := w.changedAnnotations()
	for _, key := range []string{"windlass.dev/holder", "windlass.dev/replacing", "windlass.dev/held"} {
		if writer := w.after.GetAnnotations()[key]; slices.Contains(set, key) && writer != holder.String() {
			return fmt.Sprintf("it sets %s for %s while %s has the claim", key, writer, holder)
		}
	}
	return ""
}

// followsRevokedRequest reports whether a write only follows a refresh that was requested earlier, and records its result.
func (w judgedWrite) followsRevokedRequest() bool {
	const request, to, release = "windlass.dev/provider-request", "v1beta2.k8sd.io/in-place-upgrade-to", "v1beta2.k8sd.io/in-place-upgrade-release"
	set, _ := w.changedAnnotations()
	other := func(key string) bool {
		return key != request && key != release && (key != to || w.after.GetAnnotations()[to] != "windlass-poll-only")
	}
	return strings.Contains(w.before.GetAnnotations()[request], `"repeatUntil"`) && !slices.ContainsFunc(set, other)
}

// running returns the target of the refresh that a node is carrying out; empty if there is none.
func (c clusterView) running(node string) string {
	if changes := c.env.nodes[node].changes; c.env.NodeState(node).Refreshing {
		return changes[len(changes)-1].target
	}
	return ""
}

// changesRunningRefresh finds a write that gives a refreshing node another target, or takes its protection away.
func (w judgedWrite) changesRunningRefresh() string {
	set, removed := w.changedAnnotations()
	_, claimed := w.was.claim()
	for _, node := range w.was.nodes() {
		running, own := w.was.running(node), node == w.after.GetName()
		switch {
		case running == "":
		case own && slices.Contains(removed, skipRemediationKey):
			return "it removes skip-remediation while the node refreshes"
		case claimed && slices.Contains(removed, claimKey):
			return "it releases the claim while " + node + " refreshes"
		case own && w.otherTarget(set, running) != "":
			return "it requests " + w.otherTarget(set, running) + " while the node refreshes to " + running
		}
	}
	return ""
}

func (w judgedWrite) otherTarget(set []string, running string) string {
	for _, key := range []string{requestKey, providerRequestKey} {
		if target := w.after.GetAnnotations()[key]; slices.Contains(set, key) && target != running && w.is.env.Releases[target] != "" {
			return target
		}
	}
	return ""
}

func (c clusterView) refreshIsUnsafe(node, target string) string {
	if running := c.running(node); running != "" && running != target {
		return "it is still refreshing to " + running
	}
	if m := c.machine(node); m != nil {
		if _, protected := m.GetAnnotations()[skipRemediationKey]; !protected {
			return "its Machine has no skip-remediation"
		}
	}
	return ""
}
