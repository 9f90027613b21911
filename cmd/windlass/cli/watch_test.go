// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// interrupter cancels a command when it prints something, as a user does with Ctrl-C.
type interrupter context.CancelFunc

func (interrupt interrupter) Write(p []byte) (int, error) {
	interrupt()
	return len(p), nil
}

func TestAWatchThatWaitsFailsIfItEndsEarly(t *testing.T) {
	for name, tc := range map[string]struct {
		flags       []string
		interrupted bool
		code        int
		says        string
	}{
		"interrupted":            {nil, true, exitOK, ""},
		"interrupted until done": {[]string{"--until-done"}, true, exitError, "interrupted before the rollouts had ended; they continue"},
		"out of time until done": {[]string{"--until-done", "--timeout=1ms"}, false, exitError, "have not ended within --timeout"},
		"a timeout below zero":   {[]string{"--timeout=-1h"}, false, exitError, "--timeout"},
		"two releases":           {[]string{"--release=1.33.8 1.33.9"}, false, exitError, "has 2 versions; name one"},
	} {
		t.Run(name, func(t *testing.T) {
			rollouts := newHub(t).lists[group+"/namespaces/fleet/rollouts"].(fleetv1.RolloutList)
			rollouts.Items[0].Status = fleetv1.RolloutStatus{Phase: fleetv1.RolloutProgressing, Total: 3}
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			out := interrupter(func() {})
			if tc.interrupted {
				out = interrupter(cancel)
			}
			var errs bytes.Buffer
			code := Run(ctx, append([]string{"windlass", "watch", "k8s-1-33"}, tc.flags...), out, &errs)
			if code != tc.code || !strings.Contains(errs.String(), tc.says) {
				t.Errorf("exit %d, want %d; said %q, want %q in it", code, tc.code, errs.String(), tc.says)
			}
		})
	}
}
