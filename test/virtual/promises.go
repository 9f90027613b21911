// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Promises compares what application teams read on their Clusters with the starts of their upgrades.
type Promises struct {
	// read has the annotations of each cluster since it last started an upgrade.
	read map[string][]promise
	// Broken describes each start before an announced notBefore.
	Broken []string
	// Punctual counts the starts in the window that was announced a day before.
	Writes, Starts, Punctual int
}

type promise struct {
	Release   string    `json:"release"`
	NotBefore time.Time `json:"notBefore"`
	Expected  string    `json:"expected"`
	at        time.Time
}

// NextUpgradeOf returns the announcement on a Cluster, and nothing for any other object.
func NextUpgradeOf(o client.Object) string {
	if u, is := o.(*unstructured.Unstructured); is && u != nil && u.GetKind() == "Cluster" {
		return u.GetAnnotations()[nextUpgradeKey]
	}
	return ""
}

// Observe is called after each write. window returns the start of the current window of a cluster as its team writes it, and may be nil.
func (p *Promises) Observe(before, after client.Object, now time.Time, window func(cluster string) string) {
	if text := NextUpgradeOf(after); after != nil && text != NextUpgradeOf(before) {
		seen := promise{at: now}
		if err := json.Unmarshal([]byte(cmp.Or(text, "{}")), &seen); err != nil {
			p.Broken = append(p.Broken, text+": "+err.Error())
		}
		if p.read == nil {
			p.read = map[string][]promise{}
		}
		p.read[after.GetName()] = append(p.read[after.GetName()], seen)
		p.Writes++
	}
	previous, existed := before.(*fleetv1.ClusterUpgrade)
	if current, exists := after.(*fleetv1.ClusterUpgrade); existed && exists && HasStarted(current) && !HasStarted(previous) {
		p.judgeStart(current, now, window)
	}
}

func (p *Promises) judgeStart(cu *fleetv1.ClusterUpgrade, now time.Time, window func(string) string) {
	name := cu.Spec.Cluster.Name
	defer delete(p.read, name)
	if cu.Spec.Repair || cu.Spec.Wave == "rollback" || cu.Spec.Retries > 0 {
		return
	}
	var dayBefore promise
	for _, seen := range p.read[name] {
		if now.Before(seen.NotBefore) {
			p.Broken = append(p.Broken, fmt.Sprintf("%s starts %s at %s, although it read %+v at %s", name, cu.Spec.Artifact, now, seen, seen.at))
		}
		if now.Sub(seen.at) >= 24*time.Hour {
			dayBefore = seen
		}
	}
	p.Starts++
	if window != nil && strings.HasPrefix(dayBefore.Expected, window(name)) {
		p.Punctual++
	}
}

// HasStarted reports whether the hub has written to any node group of an upgrade.
func HasStarted(cu *fleetv1.ClusterUpgrade) bool {
	return slices.ContainsFunc(cu.Status.Owners, func(o fleetv1.OwnerProgress) bool { return o.Write != nil })
}
