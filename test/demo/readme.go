// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// The README shows some lines of the demo in its only console block. Each run of the demo checks that it has printed them.

var (
	consoleBlock = regexp.MustCompile("(?s)```console\n(.*?)```")
	// rolloutName has a suffix that differs between runs.
	rolloutName = regexp.MustCompile(`patches-[0-9a-f]{5}\b`)
)

// verifyReadme returns an error unless the README agrees with the output so far.
func (d *demo) verifyReadme() error {
	readme, err := os.ReadFile(filepath.Join(d.sandbox.World.Root(), "README.md"))
	if err != nil {
		return err
	}
	return compareReadme(string(readme), d.transcript.String())
}

// compareReadme returns an error unless the output has each line of the README's console block, in that order and wherever its own
// lines break. An ellipsis marks an omission.
func compareReadme(readme, output string) error {
	block := consoleBlock.FindStringSubmatch(readme)
	if block == nil {
		return errors.New("README.md has no console block with the output of the demo")
	}
	rest := normalize(output)
	for line := range strings.Lines(block[1]) {
		for part := range strings.SplitSeq(line, "…") {
			var found bool
			if _, rest, found = strings.Cut(rest, normalize(part)); !found {
				return fmt.Errorf("README.md shows a line that the demo has not printed, or not in that order: %s", strings.TrimSpace(line))
			}
		}
	}
	return nil
}

func normalize(text string) string {
	return rolloutName.ReplaceAllString(strings.Join(strings.Fields(text), " "), "patches-*")
}
