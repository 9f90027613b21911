// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text

import "strings"

// Unrepeated returns a detail to print beside a message, or nothing if the message already contains it.
func Unrepeated(message, detail string) string {
	if strings.Contains(message, detail) {
		return ""
	}
	return detail
}

// WithoutSubject returns a message to print after the name of its subject, which it then does not repeat.
func WithoutSubject(message, name string) string { return strings.TrimPrefix(message, name+": ") }
