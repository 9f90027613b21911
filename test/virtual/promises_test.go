// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// promises compares what application teams read on their Clusters with the starts of their upgrades.
type promises struct {
	// read has the annotations of each cluster since it last started an upgrade.
	read map[string][]promise
	// broken describes each start before an announced notBefore.
	broken []string
	// punctual counts the starts in the window that was announced a day before.
	writes, starts, punctual int
}

type promise struct {
	Release   string    `json:"release"`
	NotBefore time.Time `json:"notBefore"`
	Expected  string    `json:"expected"`
	at        time.Time
}

func nextUpgradeOf(o client.Object) string {
	if u, is := o.(*unstructured.Unstructured); is && u != nil && u.GetKind() == "Cluster" {
		return u.GetAnnotations()["windlass.dev/next-upgrade"]
	}
	return ""
}

// observe is called after each write. window returns the start of the current window of a cluster as its team writes it, and may be nil.
func (p *promises) observe(before, after client.Object, now time.Time, window func(cluster string) string) {
	if text := nextUpgradeOf(after); after != nil && text != nextUpgradeOf(before) {
		seen := promise{at: now}
		if err := json.Unmarshal([]byte(cmp.Or(text, "{}")), &seen); err != nil {
			p.broken = append(p.broken, text+": "+err.Error())
		}
		if p.read == nil {
			p.read = map[string][]promise{}
		}
		p.read[after.GetName()] = append(p.read[after.GetName()], seen)
		p.writes++
	}
	previous, existed := before.(*fleetv1.ClusterUpgrade)
	if current, exists := after.(*fleetv1.ClusterUpgrade); existed && exists && hasStarted(current) && !hasStarted(previous) {
		p.judgeStart(current, now, window)
	}
}

func (p *promises) judgeStart(cu *fleetv1.ClusterUpgrade, now time.Time, window func(string) string) {
	name := cu.Spec.Cluster.Name
	defer delete(p.read, name)
	if cu.Spec.Repair || cu.Spec.Wave == "rollback" || cu.Spec.Retries > 0 {
		return
	}
	var dayBefore promise
	for _, seen := range p.read[name] {
		if now.Before(seen.NotBefore) {
			p.broken = append(p.broken, fmt.Sprintf("%s starts %s at %s, although it read %+v at %s", name, cu.Spec.Artifact, now, seen, seen.at))
		}
		if now.Sub(seen.at) >= day {
			dayBefore = seen
		}
	}
	p.starts++
	if window != nil && strings.HasPrefix(dayBefore.Expected, window(name)) {
		p.punctual++
	}
}
