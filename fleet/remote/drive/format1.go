// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// Storage format 1 differs from the current one in three ways. Where no provider ran, the engine used the providers' annotation
// keys. Plans did not name the hub whose engine carries them out. With engine: Provider there was no engine: the hub annotated each
// machine for the providers.

// Migration converts the annotations of one object from format 1.
type Migration struct {
	gvk     schema.GroupVersionKind
	object  capi.Meta
	changes changes
}

// Migrations returns the conversions that the objects of this holder need, node groups first. hub is the ID of the
// hub whose engine works in the management cluster, or empty for an agent. target is what the upgrade installs.
func (m Member) Migrations(w workload.ClusterState, hub, target string, now time.Time) []Migration {
	var all []Migration
	add := func(gvk schema.GroupVersionKind, object capi.Meta, c changes) {
		if c = c.withoutUnchanged(object.Annotations); len(c) > 0 {
			all = append(all, Migration{gvk, object, c})
		}
	}
	holder := m.Holder.String()
	for _, o := range w.Groups {
		if o.Annotations[protocol.HolderKey] == holder {
			add(o.GVK, o.Meta, migrateGroup(o.Annotations, hub))
		}
	}
	for _, machine := range w.Machines {
		if machine.Annotations[protocol.HolderKey] == holder {
			add(m.Kinds.Machine, machine.Meta, migrateMachine(machine, hub, target, now))
		}
	}
	return all
}

// Migrate writes conversions. Each is one patch, after which the object needs none, so it can be interrupted and repeated.
func (m Member) Migrate(ctx context.Context, all []Migration) error {
	for _, item := range all {
		if err := m.patch(ctx, item.gvk, item.object, item.changes); err != nil {
			return err
		}
	}
	return nil
}

func migrateGroup(annotations map[string]string, hub string) changes {
	c := addHubToPlan(annotations, hub)
	if own := protocol.Own.Read(annotations); !own.HasTo && own.Status == "" {
		c.move(annotations, groupKeys)
	}
	return c
}

func migrateMachine(m capi.Machine, hub, target string, now time.Time) changes {
	_, planned := m.Annotations[protocol.PlanKey]
	c, own := addHubToPlan(m.Annotations, hub), protocol.Own.Read(m.Annotations)
	switch format1 := protocol.IsFormat1(m.Annotations); {
	case format1 && planned:
		c.move(m.Annotations, machineKeys)
	case format1:
		return adoptRequest(m, hub, target, now)
	case len(c) > 0 && own.Status == protocol.StatusDone && own.Release != "":
		c[protocol.OnMachine.Release] = &own.Release // format 1 copied it only after the verification
	}
	return c
}

// adoptRequest turns a request that the hub made to the providers into one of the engine, which then follows the refresh.
func adoptRequest(m capi.Machine, hub, target string, now time.Time) changes {
	theirs := protocol.Provider.Read(m.Annotations)
	if !theirs.HasTo { // the request was removed while a refresh may be running; the next attempt follows it
		return set(protocol.RequestKey, protocol.Request{Target: target}.Format())
	}
	attempt := protocol.Attempt{Target: theirs.To, Count: 1, From: m.KubeletVersion, SentAt: now.UTC()}
	return changes{
		protocol.OnMachine.To:       &theirs.To,
		protocol.OnMachine.Status:   new(protocol.StatusInProgress),
		protocol.OnMachine.ChangeID: new(protocol.ChangeAsked),
		protocol.RequestKey:         new(protocol.Request{Target: theirs.To}.Format()),
		protocol.AttemptKey:         new(attempt.Format()),
		protocol.PlanKey:            new(protocol.Plan{Hub: hub}.Format()),
	}
}

// addHubToPlan adds the hub to a plan that names none.
func addHubToPlan(annotations map[string]string, hub string) changes {
	text, planned := annotations[protocol.PlanKey]
	if !planned || hub == "" {
		return changes{}
	}
	plan, err := protocol.ParsePlan(text)
	if err != nil || plan.Hub != "" {
		return changes{}
	}
	plan.Hub = hub
	return set(protocol.PlanKey, plan.Format())
}

// These map the annotation keys of format 1 to the current ones. The release of a machine has the same key in both
// formats.
var (
	groupKeys = map[string]string{
		protocol.Provider.To: protocol.Own.To, protocol.Provider.Status: protocol.Own.Status, protocol.Provider.Release: protocol.Own.Release,
	}
	machineKeys = map[string]string{
		protocol.Provider.To: protocol.Own.To, protocol.Provider.Status: protocol.Own.Status,
		protocol.Provider.ChangeID: protocol.Own.ChangeID, protocol.Provider.LastFailed: protocol.Own.LastFailed,
	}
)

// move adds the changes that rename annotations.
func (c changes) move(annotations, keys map[string]string) {
	for from, to := range keys {
		if value, found := annotations[from]; found {
			c[from], c[to] = nil, &value
		}
	}
}
