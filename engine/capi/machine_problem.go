// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"regexp"
	"strings"
)

// startConditions report the steps of a new Machine in their order, with the names of v1beta2 and v1beta1.
var startConditions = [...]string{
	"BootstrapConfigReady", "BootstrapReady", "InfrastructureReady", "APIServerPodHealthy", "ControllerManagerPodHealthy", "SchedulerPodHealthy",
	"AgentHealthy",
}

// failureReason tells a failure from a step that is still in progress. Providers choose their own reasons.
var failureReason = regexp.MustCompile(`Fail|Error|Exceeded|Invalid`)

// problemField holds Machine.Problem in a trimmed object, whose conditions have no messages.
const problemField = "problem"

// machineProblem returns the first failure of a Machine, or else the first step that explains why it waits.
func (o object) machineProblem() Problem {
	if message := o.text(problemField, "message"); message != "" {
		return Problem{Message: message, Failure: o.is(true, problemField, "failure")}
	}
	var waits Problem
	for _, kind := range startConditions {
		c := o.findCondition(kind)
		if c.text("status") != string(False) {
			continue
		}
		message := "its condition " + kind + " is False: " + strings.Join(strings.Fields(cmp.Or(c.message(), c.text("reason"))), " ")
		if failureReason.MatchString(c.text("reason")) {
			return Problem{Message: message, Failure: true}
		}
		if c.message() != "" {
			waits.Message = cmp.Or(waits.Message, message)
		}
	}
	if message := cmp.Or(o.text("status", "failureMessage"), o.text("status", "deprecated", "v1beta1", "failureMessage")); message != "" {
		return Problem{Message: "its failureMessage is: " + shortened(message), Failure: true}
	}
	return waits
}

func (o object) keepMachineProblem(trimmed object) {
	if p := o.machineProblem(); p.Message != "" {
		setField(trimmed.fields, p.Message, problemField, "message")
		setField(trimmed.fields, p.Failure, problemField, "failure")
	}
}

// earlyAddresses returns the path of the addresses of a Machine without a providerID, or nil. The cache keeps no others.
func (o object) earlyAddresses() []string {
	path := []string{"status", "addresses"}
	if addresses, _ := sliceAt(o.fields, path...); len(addresses) == 0 || o.text("spec", "providerID") != "" {
		return nil
	}
	return path
}
