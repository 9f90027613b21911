// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "time"

const (
	// UnlimitedDeferral is the deferral.max with which the hub never overrules a cluster owner.
	UnlimitedDeferral = 365 * 24 * time.Hour
	// DeferralPatience is how long such a deferral lasts before it requires action.
	DeferralPatience = 14 * 24 * time.Hour
)

// LimitsDeferral reports whether the hub upgrades a cluster against the request of its owner once a deferral.max has passed.
func LimitsDeferral(deferralMax time.Duration) bool { return deferralMax < UnlimitedDeferral }
