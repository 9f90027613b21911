// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package releases

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// WithEarliestStart returns a step whose NotBefore can be shown as its earliest start. While a release waits for staging, that field
// has the time of follow.afterTimeout. The release usually starts sooner, and the message has that time too.
func WithEarliestStart(step fleetv1.PolicyStep) fleetv1.PolicyStep {
	if step.Reason == policy.ReasonVersionNotVerified {
		step.NotBefore = nil
	}
	return step
}
