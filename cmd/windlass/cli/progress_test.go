// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	clocktesting "k8s.io/utils/clock/testing"
)

func TestProgressAppearsAfterTwoSecondsAndIsCleared(t *testing.T) {
	var out strings.Builder
	clock := clocktesting.NewFakeClock(time.Unix(0, 0))
	p := newProgress(&out, clock)
	var got []string
	for _, step := range []struct {
		text string
		then time.Duration
	}{{"a", time.Second}, {"", 0}, {"b", time.Second}, {"c", 0}, {"d", progressEvery}, {"e", 0}, {"", time.Second}} {
		p.set(step.text)
		clock.Step(step.then)
		got = append(got, strings.ReplaceAll(out.String(), "\r\x1b[K", "|"))
	}
	if diff := cmp.Diff([]string{"", "", "|b", "|b", "|b|d", "|b|d", "|b|d|"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
