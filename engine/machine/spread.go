// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"hash/fnv"
	"strconv"

	"k8s.io/apimachinery/pkg/types"
)

// spreadShare is the largest share that is added to the backoff between attempts, so that machines that failed together
// are not retried together.
const spreadShare = 0.1

// Spread returns a number in [0, 1) from a hash of machine and attempt. It is always the same for the same attempt,
// so every process computes the same time for the next attempt.
func Spread(machine types.UID, attempt int) float64 {
	h := fnv.New32a()
	_, _ = h.Write([]byte(string(machine) + "/" + strconv.Itoa(attempt))) // never fails
	return float64(h.Sum32()) / (1 << 32)
}
