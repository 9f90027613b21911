// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"strings"

	"github.com/hashicorp/go-multierror"
)

// Join combines errors into one with a single-line message. It ignores nil errors, and returns nil if there are no
// others.
func Join(errs ...error) error {
	all := multierror.Append(nil, errs...)
	all.ErrorFormat = func(errs []error) string {
		texts := make([]string, len(errs))
		for i, err := range errs {
			texts[i] = err.Error()
		}
		return strings.Join(texts, "; ")
	}
	return all.ErrorOrNil()
}
