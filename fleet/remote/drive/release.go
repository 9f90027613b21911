// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/version"
)

// Retire removes the annotations of a node group that a provider's controllers act on: its target, status and
// release. They are removed in one patch, not set to empty: an empty target has an effect, too.
func (m Member) Retire(ctx context.Context, seen capi.Cluster, o NodeGroup) error {
	return m.patchGroup(ctx, seen, o, remove(protocol.Provider.OnNodeGroup()...))
}

// ClearReleases removes the release from a node group, and then calls ForgetRefreshes.
func (m Member) ClearReleases(ctx context.Context, seen capi.Cluster, o NodeGroup, machines []capi.Machine) error {
	if err := m.patchGroup(ctx, seen, o, remove(protocol.Own.Release)); err != nil {
		return err
	}
	return m.ForgetRefreshes(ctx, seen, machines, o.Plan.ExpectedVersion)
}

// ForgetRefreshes removes the annotations that show the last refresh of machines, so that they are refreshed again. A machine that is
// newer than the expected version keeps its last target, without which the engine would refuse the refresh as a downgrade.
func (m Member) ForgetRefreshes(ctx context.Context, seen capi.Cluster, machines []capi.Machine, expected string) error {
	if len(machines) == 0 {
		return nil
	}
	if _, err := m.readClaimed(ctx, seen); err != nil {
		return err
	}
	for _, machine := range machines {
		write := remove(protocol.InstalledKey, protocol.OnMachine.Release)
		for _, status := range []string{protocol.Own.Status, protocol.Provider.Status} {
			if machine.Annotations[status] == protocol.StatusDone { // it would confirm a release that a template restores
				write[status] = nil
			}
		}
		release := protocol.ReadInstalled(machine.Annotations).Target
		if release != "" && expected != "" && !version.OnlyMinor(expected) && version.CompareReleases(machine.KubeletVersion, expected) > 0 {
			write[protocol.ClearedReleaseKey] = &release
		}
		if err := m.patch(ctx, m.Kinds.Machine, machine.Meta, write); err != nil {
			return err
		}
	}
	return nil
}

// ReturnRelease restores the release that Retire removed from a node group.
func (m Member) ReturnRelease(ctx context.Context, seen capi.Cluster, o NodeGroup, release string) error {
	return m.patchGroup(ctx, seen, o, set(protocol.Provider.Release, release))
}
