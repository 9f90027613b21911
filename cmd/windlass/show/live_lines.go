// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"io"
)

// linePrinter shows one line per change, for logs and pipes.
type linePrinter struct{ out io.Writer }

func (l linePrinter) line(c Change) error {
	_, err := fmt.Fprintln(l.out, c)
	return err
}

func (l linePrinter) draw(Report) {}

func (l linePrinter) close() {}
