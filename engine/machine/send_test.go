// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
)

func TestOnlyARequestThatMayHaveStartedAChangeEmptiesTheRecord(t *testing.T) {
	earlier := protocol.Installed{Target: "channel=1.33-classic/edge"}.Format()
	before := []string{"", "{}", earlier}
	failure := func(class k8sd.Class) error { return &k8sd.Error{Class: class, Err: errors.New("an error")} }
	for name, c := range map[string]struct {
		err  error
		want []string
	}{
		"started":       {nil, []string{"{}", "{}", "{}"}},
		"response lost": {failure(k8sd.Unknown), []string{"{}", "{}", "{}"}},
		"not sent":      {failure(k8sd.NotSent), before},
		"rejected":      {failure(k8sd.Rejected), before},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, record := range before {
				annotations := map[string]string{}
				o := observed(func(o *machine.Observation) {
					if record != "" {
						annotations[protocol.InstalledKey], o.Installed = record, new(protocol.ParseInstalled(record))
					}
				})
				send := machine.Next(o, start)
				if send.Action != machine.Send {
					t.Fatalf("no request with the record %q: %+v", record, send)
				}
				apply(annotations, send)
				o.Attempt = send.Attempt
				apply(annotations, machine.Sent(o, "7", c.err, start))
				got = append(got, annotations[protocol.InstalledKey])
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("records that were %q (-want +got):\n%s", before, diff)
			}
		})
	}
}
