// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

const progressInterval = 30 * time.Second

// reportProgress prints a line at each progressInterval until done is closed.
func (s *summary) reportProgress(done <-chan struct{}) {
	start, ticks := time.Now(), time.Tick(progressInterval)
	for {
		select {
		case <-done:
			return
		case <-ticks:
			s.printProgress(time.Since(start))
		}
	}
}

func (s *summary) printProgress(elapsed time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	finished := s.all.tests
	var running []string
	for _, name := range slices.Sorted(maps.Keys(s.packages)) {
		finished += s.packages[name].tests
		running = append(running, strings.TrimPrefix(name, modulePrefix))
	}
	_, _ = fmt.Fprintf(s.out, "...    after %s: %s finished; running %s\n", elapsed.Round(time.Second), text.Count(finished, "test"),
		cmp.Or(strings.Join(running, ", "), "the compiler"))
}
