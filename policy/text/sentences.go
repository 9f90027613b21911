// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text

import "regexp"

var sentenceEnd = regexp.MustCompile(`\. [A-Z]`)

// FirstSentence splits a message into its first sentence, without the period, and the rest. The message of an upgrade starts with
// its result or its fault, and continues with details, so a summary quotes only that sentence.
func FirstSentence(message string) (first, rest string) {
	at := sentenceEnd.FindStringIndex(message)
	if at == nil {
		return message, ""
	}
	return message[:at[0]], message[at[1]-1:]
}
