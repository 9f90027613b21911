// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"io"
	"strconv"
	"strings"
	"unicode"
)

// This file escapes the characters that a reader cannot see. A right-to-left override reverses the text after it, and a zero-width
// space makes two names look the same.

// Visible replaces each invisible character with its escape sequence, such as \u202e. Letters of right-to-left scripts stay as they are.
func Visible(text string) string {
	if !strings.ContainsFunc(text, isInvisible) {
		return text
	}
	var b strings.Builder
	for _, r := range text {
		if isInvisible(r) {
			b.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

func isInvisible(r rune) bool {
	return r > unicode.MaxASCII && unicode.In(r, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point)
}

// VisibleWriter applies Text to each write. It is not for YAML, in which that would change a value.
type VisibleWriter struct{ io.Writer }

func (w VisibleWriter) Write(p []byte) (int, error) {
	if _, err := io.WriteString(w.Writer, Visible(string(p))); err != nil {
		return 0, err
	}
	return len(p), nil
}
