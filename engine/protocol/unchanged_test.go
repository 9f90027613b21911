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

func TestOnlyAFailureOfTheNewRevisionIsAnUndo(t *testing.T) {
	for lastError, want := range map[string]bool{
		`Run configure hook of "k8s" snap if present (run hook "configure": exit status 1)`:            true,
		`Run post-refresh hook of "k8s" snap if present (k8s-dqlite is not supported)`:                 true,
		`Setup snap "k8s" (4002) security profiles (busy); Start snap "k8s" (4002) services (timeout)`: true,
		`Run pre-refresh hook of "k8s" snap if present (exit status 1)`:                                false,
		`Download snap "k8s" (4002) from channel "stable" (unexpected EOF)`:                            false,
		protocol.NotStarted + ": Run configure hook":                                                   false,
		"": false,
	} {
		if got := (protocol.Attempt{LastError: lastError}).Undone(); got != want {
			t.Errorf("%q: got %t, want %t", lastError, got, want)
		}
	}
}

// The errors are spelled out, because earlier releases have stored them in annotations.
func TestStoredErrorsKeepTheirProgress(t *testing.T) {
	for lastError, want := range map[string]protocol.Progress{
		"drain: not finished after 10m: 1 pod remains":                                                  protocol.NotDrained,
		"drain: not finished after 10m: waiting for kube-controller-manager to taint the cordoned node": protocol.MayHaveInstalled,
		"the refresh did not start. Likely causes: the snap store is unreachable":                       protocol.NoChange,
	} {
		if got := (protocol.Attempt{LastError: lastError}).Progress(); got != want {
			t.Errorf("%q: got %d, want %d", lastError, got, want)
		}
	}
}
