// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/view/status"
)

func TestATerminalGetsItsWidthSymbolsAndColors(t *testing.T) {
	for name, tc := range map[string]struct {
		width int
		env   map[string]string
		want  Screen
	}{
		"usual":          {120, map[string]string{"TERM": "xterm"}, Screen{Width: 120, Symbols: true, Colors: true}},
		"NO_COLOR":       {120, map[string]string{"NO_COLOR": "1"}, Screen{Width: 120, Symbols: true}},
		"dumb":           {100, map[string]string{"TERM": "dumb"}, Screen{Width: 100}},
		"without a size": {0, nil, Screen{Width: 80, Symbols: true, Colors: true}},
		"too narrow":     {10, nil, Screen{Width: 60, Symbols: true, Colors: true}},
		"very wide":      {400, nil, Screen{Width: 160, Symbols: true, Colors: true}},
	} {
		if diff := cmp.Diff(tc.want, ofTerminal(tc.width, func(key string) string { return tc.env[key] })); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAFileGetsPlainText(t *testing.T) {
	file, err := os.Create(filepath.Join(t.TempDir(), "out"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = file.Close() })
	if diff := cmp.Diff(Screen{Width: 80}, ScreenOf(file)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestStatesAreColoredOnlyOnAScreenWithColors(t *testing.T) {
	for want, s := range map[string]Screen{
		"Broken, Up to date":                                   {},
		"✘ Broken, ✔ Up to date":                               {Symbols: true},
		"\x1b[31m✘ Broken\x1b[0m, \x1b[32m✔ Up to date\x1b[0m": {Symbols: true, Colors: true},
	} {
		previous := UseScreen(s)
		var got strings.Builder
		_, err := io.WriteString(Colored(&got), StateLabel(status.StateBroken)+", "+StateLabel(status.StateUpToDate))
		UseScreen(previous)
		if diff := cmp.Diff(want, got.String()); diff != "" || err != nil {
			t.Errorf("%+v: %v (-want +got):\n%s", s, err, diff)
		}
	}
}

func TestEachStateHasItsOwnSymbol(t *testing.T) {
	seen := map[string]bool{"": true}
	for _, state := range status.States {
		if seen[looks[state].symbol] {
			t.Errorf("%s has the symbol %q, which is empty or taken", state, looks[state].symbol)
		}
		seen[looks[state].symbol] = true
	}
}
