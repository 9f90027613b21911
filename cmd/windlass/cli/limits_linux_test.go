// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestLimitsHoldUnderAMemoryCap runs the CLI in a shell with 4 GB of address space.
func TestLimitsHoldUnderAMemoryCap(t *testing.T) {
	if args := os.Getenv("WINDLASS_TEST_ARGS"); args != "" {
		os.Exit(Run(t.Context(), strings.Fields(args), os.Stdout, os.Stderr))
	}
	const simulate = "windlass simulate -f -"
	large := filepath.Join(t.TempDir(), "large.yaml")
	for name, tc := range map[string]struct{ input, args, want string }{
		"endless input": {"yes |", simulate, "standard input: the input exceeds the limit of 128 MiB"},
		"a large file":  {"truncate -s 200M " + large + ";", "windlass plan -f " + large, "large.yaml: the input exceeds the limit of 128 MiB"},
		"a large value": {"(echo 'a: ['; yes 0, | head -c 30000000; echo ']') |", simulate, "the object exceeds the limit of 4 MiB"},
		"many items": {
			`(echo '{"kind": "List", "items": ['; yes 0, | head -n 9000000; echo '0]}') |`, simulate, "the input exceeds the limit of 200000 objects",
		},
		"many documents": {"yes 'a: b\n---' | head -n 1000000 |", simulate, "stopped after 20 errors"},
		"many replicas": {
			"sed 's/replicas: 3/replicas: 2000000000/' ../forecast/testdata/fleet.yaml |", simulate, "exceeds the limit of 10000 per cluster",
		},
	} {
		t.Run(name, func(t *testing.T) {
			shell := exec.CommandContext(t.Context(), "sh", "-c", "ulimit -v 4000000; "+tc.input+` "$0" -test.run=TestLimitsHoldUnderAMemoryCap`, os.Args[0])
			shell.Env = append(os.Environ(), "WINDLASS_TEST_ARGS="+tc.args, "GOGC=100")
			out, _ := shell.CombinedOutput()
			if code := shell.ProcessState.ExitCode(); code != exitError || !strings.Contains(string(out), tc.want) {
				t.Errorf("exit code %d: %.1000s", code, out)
			}
		})
	}
}
