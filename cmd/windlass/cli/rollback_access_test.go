// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"
)

func TestCommandsWarnIfARegistrationLimitsRollbacks(t *testing.T) {
	const (
		command = "windlass register mgmt -n fleet --member-context=… --rollback-patches"
		warning = "its registration lacks --rollback-patches, so rollback: Patches cannot return mgmt/shop/eu-1, mgmt/shop/eu-2 to the previous patch"
	)
	q := newQuickStart(t, "--follow", awsClusters("eu-1", "eu-2")...)
	q.wantText(q.draft, "Allow rollbacks to the previous patch in mgmt: "+command)
	q.apply()
	lines := []string{"plan patches", "plan patches -o json", "doctor"}
	for _, line := range lines {
		if out := q.windlass(line); strings.Contains(out, "--rollback-patches") {
			t.Errorf("windlass %s warns although the registration has the flag", line)
		}
	}

	q.env.RegisterRollbackPatches(mgmt, false)
	q.env.Run(time.Minute)
	for _, line := range lines {
		out := q.windlass(line)
		q.wantText(out, warning)
		q.wantText(out, command)
	}
	q.wantText(q.windlass("status"), "No action required")
	q.awaitRollout()
	q.wantNodes("eu", quickStartPatch, "")
}
