// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"
)

func TestTheCauseOfAFailureIsTheMissingNodeOfADeletedMachine(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1")
	f.setImages("bad")
	f.await(time.Hour, "eu1", `^Progressing \w+ \[eu1-cp-\d+\]`)
	f.Run(29 * time.Minute)
	stuck := f.upgrade("eu1").Status.CurrentMachine
	f.Run(f.upgrade("eu1").Status.StartedAt.Add(30*time.Minute - 2*time.Second).Sub(f.Clock.Now()))
	if err := f.Client(mgmt).Delete(t.Context(), f.Object(mgmt, "Machine", stuck)); err != nil {
		t.Fatal(err)
	}
	f.await(10*time.Minute, "eu1", "^Failed")
	if got, want := f.state("eu1"), "machine "+stuck+" was deleted before it had a Node. There was no progress for 30m (machine.timeout). Check"; !strings.Contains(got, want) {
		t.Errorf("the upgrade is\n%s\nwant %s", got, want)
	}
}
