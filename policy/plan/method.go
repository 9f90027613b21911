// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"strings"

	"github.com/windlass-dev/windlass/policy"
)

// Traits returns the traits of the target's upgrade method.
func (t Target) Traits() policy.MethodTraits { return policy.MethodOf(t.Replaces).Traits() }

// IsChannel reports whether the target is a snap channel, which may install a later patch than Version.
func (t Target) IsChannel() bool { return strings.HasPrefix(t.Text, "channel=") }
