// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"time"

	"k8s.io/apimachinery/pkg/util/duration"
)

// Ago describes a past time by its age, such as "3m ago". A time that clock skew puts into the future is "just now" too.
func Ago(t, now time.Time) string {
	if now.Sub(t) < time.Second {
		return "just now"
	}
	return duration.ShortHumanDuration(now.Sub(t)) + " ago"
}
