// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package compile_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/env/compile"
)

// acknowledger creates a file for each message, which is named as the message without its time.
type acknowledger struct{ dir string }

func (a acknowledger) Write(line []byte) (int, error) {
	return len(line), os.WriteFile(filepath.Join(a.dir, strings.Join(strings.Fields(string(line))[1:], " ")), nil, 0o600)
}

func TestProgressIsReportedWhileTheCompilerIsSilent(t *testing.T) {
	// This go command continues only when its progress has been reported.
	const script = `#!/bin/sh
await() { for _ in $(seq 600); do [ -e "$1" ] && return; sleep 0.1; done; echo "not reported: $1" >&2; exit 1; }
if [ "$1" = list ]; then
  echo "go: downloading example.com/a v1.0.0" >&2
  await "downloading modules: 1 so far"
  echo example.com/a; echo example.com/b
else
  echo example.com/a >&2
  await "1 of 2 packages"
fi`
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "go"), []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	if err := (compile.Build{Dir: dir, Interval: 10 * time.Millisecond}).Run(t.Context(), acknowledger{dir}); err != nil {
		t.Error(err)
	}
}
