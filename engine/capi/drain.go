// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"time"
)

var (
	drainTimeoutField        = []string{"spec", "deletion", "nodeDrainTimeoutSeconds"}
	drainTimeoutFieldV1beta1 = []string{"spec", "nodeDrainTimeout"}
	drainStartField          = []string{"status", "deletion", "nodeDrainStartTime"}
)

func (o object) drainTimeout() time.Duration {
	if text := o.text(drainTimeoutFieldV1beta1...); text != "" {
		timeout, _ := time.ParseDuration(text) // An invalid one counts as none.
		return timeout
	}
	return time.Duration(orZero(o.count(drainTimeoutField...))) * time.Second
}

func (o object) drainingSince() time.Time {
	deleted := o.text("metadata", "deletionTimestamp")
	if deleted == "" {
		return time.Time{}
	}
	if status, reason := o.conditionAndReason(deleting); status != True || reason != "DrainingNode" {
		return time.Time{}
	}
	return parseTime(cmp.Or(o.text(drainStartField...), deleted))
}
