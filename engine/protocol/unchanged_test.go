// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol_test

import (
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/engine/protocol"
)

func TestTheCommandThatShowsTheCauseSurvivesTheRecord(t *testing.T) {
	node := strings.Repeat("n", 63)
	for target, want := range map[string]string{
		"channel=1.33-classic/stable": "sudo snap refresh k8s --amend --channel=1.33-classic/stable",
		"revision=4002":               "sudo snap refresh k8s --amend --revision=4002",
		"localPath=/opt/k8s.snap":     "sudo snap install /opt/k8s.snap --classic --dangerous --name k8s",
	} {
		stored, err := protocol.ParseAttempt(protocol.Attempt{LastError: protocol.SnapCommandFailed(target, node, strings.Repeat("x", 600))}.Format())
		if err != nil || !strings.Contains(stored.LastError, `"`+want+`" on node `+node) {
			t.Errorf("%s: got %q, %v; want the command %q", target, stored.LastError, err, want)
		}
	}
}
