// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"strings"
	"time"
)

// Update describes how an extension of Cluster API updates a Machine in place. Its Node can be Ready throughout, so only the condition
// Updating shows whether that is slow or fails.
type Update struct {
	// Problem quotes that condition while it is True.
	Problem
	// Since is when the update started, or when it ended if the Machine does not show its new kubelet yet. Otherwise it is zero.
	Since time.Time
}

// updateField holds the condition Updating in a trimmed object, if it has an Update.
const updateField = "update"

func (o object) update() (u Update) {
	c := o.updateCondition()
	u.Since = parseTime(c.text("lastTransitionTime"))
	if c.text("status") == string(True) {
		u.Message = strings.TrimSuffix("its condition Updating is True, with "+c.text("reason")+": "+c.message(), ": ")
		u.Failure = c.text("reason") == "InPlaceUpdateFailed"
	}
	return u
}

// updateCondition returns the condition Updating. Its fields are nil unless the Machine has an Update.
func (o object) updateCondition() object {
	if kept := asObject(o.fields[updateField]); kept.fields != nil {
		return kept
	}
	c := o.findCondition("Updating")
	if c.text("status") == string(True) {
		return c
	}
	// A new Machine gets the condition before its infrastructure is ready, so a later transition is the end of an update.
	provisioned := parseTime(o.findCondition("InfrastructureReady").text("lastTransitionTime"))
	wasUpdated := !provisioned.IsZero() && parseTime(c.text("lastTransitionTime")).After(provisioned)
	if wasUpdated && o.text("spec", "version") != o.text("status", "nodeInfo", "kubeletVersion") {
		return c
	}
	return object{}
}

func (o object) keepUpdate(trimmed object) {
	if c := o.updateCondition(); c.fields != nil {
		for _, name := range [...]string{"status", "reason", "message", "lastTransitionTime"} {
			setField(trimmed.fields, shortened(c.text(name)), updateField, name)
		}
	}
}
