// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"fmt"
	"io"
	"strings"

	"k8s.io/cli-runtime/pkg/printers"
)

// Escaped is a writer that escapes terminal control characters, as kubectl does. Text from other clusters is untrusted, and
// could otherwise clear the screen and forge output. Escaping does not change the meaning of JSON or YAML.
type Escaped struct{ io.Writer }

func (e Escaped) Write(p []byte) (int, error) {
	if err := printers.WriteEscaped(e.Writer, controls.Replace(string(p))); err != nil {
		return 0, err
	}
	return len(p), nil
}

// controls escapes the control characters that kubectl does not, except for line endings and tabs. Like ESC, the C1 controls
// start an escape sequence on many terminals.
var controls = func() *strings.Replacer {
	var pairs []string
	for r := range rune(0xa0) {
		if r < ' ' && !strings.ContainsRune("\t\n\r\x1b", r) || r >= 0x7f {
			pairs = append(pairs, string(r), fmt.Sprintf(`\u%04x`, r))
		}
	}
	return strings.NewReplacer(pairs...)
}()

// Line removes control characters, escapes invisible ones and collapses whitespace, so that untrusted text stays on one line.
func Line(words string) string { return strings.Join(strings.Fields(printable(words)), " ") }
