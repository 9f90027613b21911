// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// An exhausted quota and an image that the provider cannot find look alike: the new Machine exists, and never gets an instance. This file
// detects that, so that the failure of the cluster can name both causes.

// instanceDelay is how long a new machine may normally be without an instance.
const instanceDelay = 5 * time.Minute

const noInstanceAdvice = "A new machine has got no instance: the likely causes are an exhausted quota, and an image that the infrastructure " +
	"provider cannot find or start. Check its infrastructure machine"

// getsNoInstance reports whether the new machines that do not work yet are all without an instance. It keeps the stored result while
// they are too young to tell, since a MachineHealthCheck may rebuild them at any time.
func (s *clusterSnapshot) getsNoInstance() bool {
	overdue := false
	for _, o := range s.all {
		starting := func(m Machine) bool { return !m.Created.IsZero() && !m.Verified.Good() }
		if o.anyMachine(func(m Machine) bool { return starting(m) && !m.NoInstance }) {
			return false
		}
		overdue = overdue || o.anyMachine(func(m Machine) bool {
			return starting(m) && s.now.Sub(m.Created) >= min(instanceDelay, s.ProgressDeadline/2)
		})
	}
	return overdue || s.NoInstance
}

// noInstanceAfter is the value of Step.NoInstance.
func (s *clusterSnapshot) noInstanceAfter(step Step) bool {
	switch {
	case step.Phase == policy.Progressing, step.Phase == policy.Holding:
		return s.getsNoInstance()
	case step.Phase != policy.Failed, step.Reason != policy.ReasonProgressDeadlineExceeded:
		return false
	case s.Phase == policy.Failed:
		return s.NoInstance
	}
	return s.getsNoInstance()
}
