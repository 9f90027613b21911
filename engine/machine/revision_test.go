// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"errors"
	"testing"

	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestARevisionIsSentOnlyToANodeWithAnEarlierOne(t *testing.T) {
	type result struct {
		Action          machine.Action
		Attempts        int
		Error, Recorded string
	}
	for name, c := range map[string]struct {
		kubelet, node string
		err           error
		want          result
	}{
		"an earlier revision":    {"v1.33.9", "4000", nil, result{machine.Send, 1, "", ""}},
		"the same revision":      {"v1.33.9", "4002", nil, result{machine.Write, 0, "", "4002"}},
		"a later revision":       {"v1.33.9", "4004", nil, result{machine.Write, 0, "", "4004"}},
		"it has another version": {"v1.33.4", "4002", nil, result{machine.Write, 1, "the node runs v1.33.4 (revision 4002) instead of v1.33.9", ""}},
		"none is reported":       {"v1.33.9", "", nil, result{machine.Write, 0, "the snap revision of node n is not known", ""}},
		"the read fails":         {"v1.33.9", "", errors.New("timeout"), result{machine.Write, 0, "timeout", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			step := machine.Next(machine.Observation{
				Marks: protocol.Annotations{To: "revision=4002", HasTo: true}, Plan: protocol.Plan{ExpectedVersion: "v1.33.9", ByRevision: true},
				NodeName: "n", KubeletVersion: c.kubelet,
				Revision: machine.RevisionState{Minimum: "4002", Readable: true, Read: true, Node: c.node, Err: c.err},
			}, fakeapi.Start)
			text, _ := step.Patch[protocol.AttemptKey].(string)
			record, _ := step.Patch[protocol.InstalledKey].(string)
			attempt, err := protocol.ParseAttempt(text)
			if err != nil {
				t.Fatal(err)
			}
			same(t, "result", c.want, result{step.Action, attempt.Count, attempt.LastError, protocol.ParseInstalled(record).Revision})
		})
	}
}
