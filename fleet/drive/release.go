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
func (m Member) Retire(ctx context.Context, seen capi.Cluster, o Owner) error {
	return m.patchOwner(ctx, seen, o, remove(protocol.Provider.OnOwner()...))
}

// ClearReleases removes the release from a node group and then from its machines, so that they are refreshed
// again. A machine that is newer than the plan's version keeps a record of it, without which the engine would
// refuse the refresh as a downgrade.
func (m Member) ClearReleases(ctx context.Context, seen capi.Cluster, o Owner, machines []capi.Machine) error {
	if err := m.patchOwner(ctx, seen, o, remove(protocol.Own.Release)); err != nil {
		return err
	}
	for _, machine := range machines {
		write, expected := remove(protocol.OnMachine.Release), o.Plan.ExpectedVersion
		release := protocol.OnMachine.Read(machine.Annotations).Release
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
func (m Member) ReturnRelease(ctx context.Context, seen capi.Cluster, o Owner, release string) error {
	return m.patchOwner(ctx, seen, o, set(protocol.Provider.Release, release))
}
