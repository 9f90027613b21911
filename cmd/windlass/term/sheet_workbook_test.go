// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"bytes"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"
)

func TestAWorkbookKeepsTextAndHasRealNumbersAndTimes(t *testing.T) {
	type stored struct {
		Raw, Shown, Formula string
		IsText              bool
	}
	text := func(s string) stored { return stored{Raw: s, Shown: s, IsText: true} }
	for name, c := range map[string]struct {
		value  string
		column ColumnType
		want   stored
	}{
		"a version":             {value: "1.30", want: text("1.30")},
		"a version like a date": {value: "1.12.3", want: text("1.12.3")},
		"leading zeros":         {value: "007", want: text("007")},
		"non-ASCII text":        {value: "Prüfung – 東京 🚀", want: text("Prüfung – 東京 🚀")},
		"separators":            {value: `a;b,"c"`, want: text(`a;b,"c"`)},
		"a formula":             {value: "=1+1", want: text("=1+1")},
		"markup":                {value: "</t><f>1+1</f>&", want: text("</t><f>1+1</f>&")},
		"an escape of OOXML":    {value: "a_x0041_", want: text("a_x0041_")},
		"several lines":         {value: "a\r\n\tb", want: text("a b")},
		"an integer":            {value: "86400", column: IntegerColumn, want: stored{Raw: "86400", Shown: "86400"}},
		"a time":                {value: "2027-01-05 12:00:00", column: TimeColumn, want: stored{Raw: "46392.5", Shown: "2027-01-05 12:00:00 UTC"}},
		"no time":               {column: TimeColumn},
		"text among integers":   {value: "=1+1", column: IntegerColumn, want: text("=1+1")},
	} {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			if err := WriteWorkbook(&out, [][]string{{"cluster", "value"}, {"eu-1", c.value}}, map[string]ColumnType{"value": c.column}); err != nil {
				t.Fatal(err)
			}
			file, err := excelize.OpenReader(&out)
			if err != nil {
				t.Fatal(err)
			}
			raw, rawErr := file.GetCellValue("Sheet1", "B2", excelize.Options{RawCellValue: true})
			shown, shownErr := file.GetCellValue("Sheet1", "B2")
			formula, formulaErr := file.GetCellFormula("Sheet1", "B2")
			kind, kindErr := file.GetCellType("Sheet1", "B2")
			if err := errors.Join(rawErr, shownErr, formulaErr, kindErr, file.Close()); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, stored{raw, shown, formula, kind == excelize.CellTypeInlineString}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
