// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import "time"

// NodeLease is the Lease that the kubelet of a node renews. It is zero for a node without one.
type NodeLease struct {
	// Renewal is its renewTime, by the clock of the kubelet. It is only compared with that of another read.
	Renewal string
	// Duration is its leaseDurationSeconds. The kubelet renews it four times in that period.
	Duration time.Duration
}
