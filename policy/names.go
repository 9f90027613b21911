// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"strings"
)

// maxNamed is how many clusters a message names.
const maxNamed = 10

// JoinNames joins up to ten names, and adds the total if there are more.
func JoinNames(names []string) string {
	if len(names) <= maxNamed {
		return strings.Join(names, ", ")
	}
	first := strings.Join(names[:maxNamed], ", ")
	return fmt.Sprintf("%s and %d more (%d in total)", first, len(names)-maxNamed, len(names))
}
