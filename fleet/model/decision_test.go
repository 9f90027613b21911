// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestTheReasonOfARecoveryFitsItsField(t *testing.T) {
	// The reason of a repetition names a cluster and an artifact, and the latter alone may fill the field.
	reason := "mgmt/shop/eu-1 had a fault with " + strings.Repeat("a", fleetv1.MaxText)
	got := recoveryOf(&release.Succession{Reason: reason}).Reason
	if diff := cmp.Diff(reason[:fleetv1.MaxText/3]+" … "+strings.Repeat("a", fleetv1.MaxText-fleetv1.MaxText/3-3), got); diff != "" {
		t.Errorf("reason (-want +got):\n%s", diff)
	}
}
