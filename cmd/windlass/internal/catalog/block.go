// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/minor"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
)

// maxReason is the limit of blockReason.
const maxReason = 256

// Block returns the Edit that blocks values of the form NAME=VALUE, or without any the whole version. The reason may be empty.
func Block(pairs []string, reason string) (Edit, error) {
	reason = strings.TrimSpace(reason)
	if n := utf8.RuneCountInString(reason); n > maxReason {
		return Edit{}, fmt.Errorf("--reason has %d characters; shorten it to %d", n, maxReason)
	}
	for _, pair := range pairs {
		if _, err := SetValues([]string{pair}, ""); err != nil {
			return Edit{}, err
		}
	}
	return Edit{Block: len(pairs) == 0, blockedValues: pairs, reason: reason}, nil
}

// unknownValues warns about blocked values that the catalog does not have. A running rollout may still have them.
func (r Release) unknownValues(c *fleetv1.VersionCatalog, pairs []string) (warnings []string) {
	for _, pair := range pairs {
		if !slices.Contains(images.KnownValues(c, r.Version), pair) {
			warnings = append(warnings, fmt.Sprintf("%s is neither a current nor a retained value of %s; check the spelling.", pair, r.Version))
		}
	}
	return warnings
}

// unstopped warns of the minor upgrades that continue despite a block.
func unstopped(ctx context.Context, hub client.Client, edited *fleetv1.VersionCatalog, edit Edit) []minor.Notice {
	if !edit.Block && len(edit.blockedValues) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, countTimeout)
	defer cancel()
	// The edit has succeeded, and a pipeline may have access only to the catalog.
	rollouts, _ := objects.List[fleetv1.Rollout](ctx, hub, client.InNamespace(edited.Namespace))
	return minor.ReadRisks(ctx, hub, rollouts, edited)
}
