// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"strings"

	"github.com/xuri/excelize/v2"
)

// wantWorkbook expects the workbook of a command to open, to have a row for each line of its CSV, and to contain a text.
func (f *stagedFleet) wantWorkbook(line, text string) {
	f.t.Helper()
	file, err := excelize.OpenReader(strings.NewReader(f.windlass(line + " -o xlsx")))
	if err != nil {
		f.t.Fatalf("opening the workbook: %v", err)
	}
	rows, err := file.GetRows(file.GetSheetName(0))
	if err != nil {
		f.t.Fatalf("reading the workbook: %v", err)
	}
	var lines []string
	for _, row := range rows {
		lines = append(lines, strings.Join(row, ","))
	}
	got, csv := strings.Join(lines, "\n"), f.windlass(line+" -o csv")
	if len(rows) != strings.Count(csv, "\n") || !strings.HasPrefix(csv, lines[0]+"\n") || !strings.Contains(got, text) {
		f.t.Fatalf("the workbook has\n%s\nwant %q and the rows of\n%s", got, text, csv)
	}
}
