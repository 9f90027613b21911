// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"
	"fmt"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// TemplateReleaseKey holds the release that the hub has last written to the machine template. It stays after the upgrade.
// +windlass:annotation=Windlass;MachineDeployment
const TemplateReleaseKey = "windlass.dev/template-release"

// SetTemplateRelease sets the release annotation in the machine template of a MachineDeployment, or removes it if release is empty.
// Neither replaces a machine. The same patch records that the hub has written it.
func (m Member) SetTemplateRelease(ctx context.Context, seen capi.Cluster, o NodeGroup, release string) error {
	if err := m.CheckClaim(ctx, seen); err != nil {
		return err
	}
	var value *string
	if release != "" {
		value = &release
	}
	spec := object{"template": object{"metadata": object{"annotations": changes{protocol.Provider.Release: value}}}}
	err := m.merge(ctx, o.GVK, o.Meta, changes{TemplateReleaseKey: value}, spec)
	if isStale(err) {
		err = ErrStale
	}
	if err != nil {
		return fmt.Errorf("patching the machine template of %s %s: %w", o.GVK.Kind, o.Key(), err)
	}
	return nil
}

// CheckClaim returns an error unless this hub is the leader, and this upgrade holds the claim on a cluster.
func (m Member) CheckClaim(ctx context.Context, seen capi.Cluster) error {
	if _, err := m.readClaimed(ctx, seen); err != nil {
		return err
	}
	return m.MayWrite()
}
