// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"cmp"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

const eventUnanswered = "InPlaceUpgradeUnanswered"

// unanswered remembers the requests that nothing works on, so that each gets one event. An annotation would not do: a write to a
// Machine can make Canonical's controllers send a refresh twice.
type unanswered struct {
	mu        sync.Mutex
	byCluster map[types.NamespacedName]map[request]sighting
}

type request struct {
	object types.UID
	target string
}

type sighting struct {
	since  time.Time
	warned bool
}

// isAnswered reports whether a request has a status. That of a Machine does not count while the Machine waits for its turn.
func (o object) isAnswered() bool {
	status := o.Annotations[theirs.Status]
	if status == protocol.StatusInProgress && o.gvk != o.group.gvk && o.Annotations[protocol.AdoptedKey] != "" {
		return isUpgrading(capi.Machine{Meta: o.Meta})
	}
	return status == protocol.StatusInProgress || status == protocol.StatusFailed
}

// explain returns the event for a request that is not answered. warning is empty if the engine is going to answer it.
func (o object) explain(c capi.Cluster, warning string) member.Event {
	current, _ := protocol.ReadAdoption(o.group.Annotations)
	switch {
	case warning != "":
		return member.Warning(eventUnanswered, "Nothing has answered "+theirs.To+". "+warning)
	case c.IsPaused(), o.Paused:
		return member.WaitingNotice(member.PausedNotice)
	case o.group.Paused:
		return member.WaitingNotice(o.group.Name + " is paused")
	case current.Machine == o.Name && o.group.waitsFor() != "":
		return member.WaitingNotice(o.group.waitsFor())
	}
	return member.WaitingNotice("another request in " + cmp.Or(o.group.Name, "the cluster") + " goes first")
}

// due returns the objects of a cluster whose event is due, once.
func (u *unanswered) due(cluster types.NamespacedName, objects []object, now time.Time) (due []object) {
	u.mu.Lock()
	defer u.mu.Unlock()
	current := map[request]sighting{}
	for _, o := range objects {
		marks := theirs.Read(o.Annotations)
		if !marks.HasTo || o.isAnswered() {
			continue
		}
		seen, known := u.byCluster[cluster][request{o.UID, marks.To}]
		if !known {
			seen.since = now
		}
		if !seen.warned && now.Sub(seen.since) >= recheckInterval {
			seen.warned = true
			due = append(due, o)
		}
		current[request{o.UID, marks.To}] = seen
	}
	if u.byCluster == nil {
		u.byCluster = map[types.NamespacedName]map[request]sighting{}
	}
	u.byCluster[cluster] = current
	return due
}

func (u *unanswered) forget(cluster types.NamespacedName) {
	u.mu.Lock()
	defer u.mu.Unlock()
	delete(u.byCluster, cluster)
}
