// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"io"
	"os"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"
	"golang.org/x/term"

	"github.com/windlass-dev/windlass/fleet/view/status"
)

// This file adapts text to the terminal on the standard output: its width, and symbols and colors for states. A pipe or a file gets
// plain text of 80 columns, and so does a program that never calls Use.

const (
	plainWidth = 80
	// Below minWidth, tables have no room for their last column. Above maxWidth, sentences are hard to read.
	minWidth, maxWidth = 60, 160
)

// Screen is what the standard output can show.
type Screen struct {
	Width           int
	Symbols, Colors bool
}

// current is a property of the process, like its standard output.
var current = Screen{Width: plainWidth}

// UseScreen sets the screen, and returns the previous one. It must be called before anything is printed.
func UseScreen(s Screen) (previous Screen) {
	previous = current
	current = s
	return previous
}

// ScreenOf returns the screen of a file.
func ScreenOf(file *os.File) Screen {
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil {
		return Screen{Width: plainWidth}
	}
	return ofTerminal(width, os.Getenv)
}

func ofTerminal(width int, getenv func(string) string) Screen {
	if width == 0 { // A serial console, or a container without a size.
		width = plainWidth
	}
	s := Screen{Width: min(max(width, minWidth), maxWidth), Symbols: getenv("TERM") != "dumb"}
	s.Colors = s.Symbols && getenv("NO_COLOR") == ""
	return s
}

// Width returns the number of columns that a line may have.
func Width() int { return current.Width }

// looks has the symbol of each state, which must be unique. Red is for harm.
var looks = map[status.State]struct {
	symbol string
	color  text.Color
}{
	status.StateBroken:      {"✘", text.FgRed},
	status.StateNeedsAction: {"▲", text.FgYellow},
	status.StateUnhealthy:   {"✚", text.FgRed},
	status.StateUnknown:     {"◌", text.FgYellow},
	status.StateBehind:      {"▼", text.FgYellow},
	status.StateUpgrading:   {"►", text.FgBlue},
	status.StateExempt:      {"■", text.FgCyan},
	status.StateWaiting:     {"○", text.FgBlue},
	status.StateUpToDate:    {"✔", text.FgGreen},
	status.StateNotManaged:  {"◇", text.Faint},
}

// StateSymbol returns the symbol of a state and a space, or an empty string for plain text.
func StateSymbol(state status.State) string {
	if !current.Symbols {
		return ""
	}
	return looks[state].symbol + " "
}

// StateLabel returns a state in words, after its symbol.
func StateLabel(state status.State) string { return StateSymbol(state) + state.Label() }

// Colored returns a writer that colors each symbol, and the label that follows it. Colors are added last, to text in which all
// escape sequences are already escaped, so that no text from a cluster can reach the terminal as one.
func Colored(out io.Writer) io.Writer {
	if !current.Colors {
		return out
	}
	var pairs []string
	for state, look := range looks {
		for _, plain := range []string{StateLabel(state), look.symbol} { // The longer one has to come first.
			pairs = append(pairs, plain, text.Escape(plain, look.color.EscapeSeq()))
		}
	}
	return colored{out, strings.NewReplacer(pairs...)}
}

type colored struct {
	out    io.Writer
	colors *strings.Replacer
}

func (c colored) Write(p []byte) (int, error) {
	if _, err := c.colors.WriteString(c.out, string(p)); err != nil {
		return 0, err
	}
	return len(p), nil
}
