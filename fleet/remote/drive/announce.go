// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// AnnounceUpgrade sets the next upgrade of a Cluster, or removes it if value is empty. That changes no machine, and needs no claim.
func AnnounceUpgrade(ctx context.Context, m Member, seen capi.Cluster, value string) error {
	if value == "" {
		return m.patch(ctx, m.Kinds.Cluster, seen.Meta, remove(fleetv1.NextUpgradeAnnotation))
	}
	return m.patch(ctx, m.Kinds.Cluster, seen.Meta, set(fleetv1.NextUpgradeAnnotation, value))
}
