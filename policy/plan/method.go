// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import "github.com/windlass-dev/windlass/policy"

// Traits returns the traits of the target's upgrade method.
func (t Target) Traits() policy.MethodTraits { return policy.MethodOf(t.Replaces).Traits() }
