// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"

	"github.com/windlass-dev/windlass/policy/text"
)

// maxNamed is how many clusters a message names.
const maxNamed = 10

// JoinNames joins up to ten names, and adds the total if there are more.
func JoinNames(names []string) string {
	if len(names) <= maxNamed {
		return text.List(names)
	}
	return fmt.Sprintf("%s (%d in total)", text.Abbreviate(names, maxNamed), len(names))
}
