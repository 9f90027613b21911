// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"errors"
	"io"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
)

// ColumnType is the type of the cells in a column of a workbook.
type ColumnType int

const (
	// TextColumn is never read as a number, a date or a formula.
	TextColumn ColumnType = iota
	// IntegerColumn is a decimal number.
	IntegerColumn
	// TimeColumn has the layout time.DateTime, in UTC. Its cells show that zone.
	TimeColumn
)

const (
	// textFormat is the built-in number format "@", with which a cell stays text even after it is edited.
	textFormat     = 49
	maxColumnWidth = 80
)

// WriteWorkbook writes the rows as an .xlsx file, which opens the same way with any list separator and encoding. The first row is the
// header. types has the columns that are not Text, by their header.
func WriteWorkbook(w io.Writer, rows [][]string, types map[string]ColumnType) error {
	file := excelize.NewFile()
	err := fill(file, rows, types)
	if err == nil {
		err = file.Write(w)
	}
	return errors.Join(err, file.Close())
}

func fill(file *excelize.File, rows [][]string, types map[string]ColumnType) error {
	var s styles
	var err error
	if s.text, err = file.NewStyle(&excelize.Style{NumFmt: textFormat}); err != nil {
		return err
	}
	if s.time, err = file.NewStyle(&excelize.Style{CustomNumFmt: new(`yyyy-mm-dd hh:mm:ss "UTC"`)}); err != nil {
		return err
	}
	stream, err := file.NewStreamWriter(file.GetSheetName(0))
	if err != nil {
		return err
	}
	header := rows[0]
	for column := range header {
		if err := stream.SetColWidth(column+1, column+1, columnWidth(rows, column)); err != nil {
			return err
		}
	}
	for i, row := range rows {
		cells := make([]any, len(row))
		for column, value := range row {
			cells[column] = s.cell(value, types[header[column]])
		}
		if err := stream.SetRow("A"+strconv.Itoa(i+1), cells); err != nil {
			return err
		}
	}
	return stream.Flush()
}

// columnWidth fits the longest value, because Excel shows a date in a narrow column as ####.
func columnWidth(rows [][]string, column int) float64 {
	longest := 0
	for _, row := range rows {
		longest = max(longest, utf8.RuneCountInString(row[column]))
	}
	return float64(min(longest+len(" UTC")+2, maxColumnWidth))
}

// styles are the IDs of a workbook's cell styles.
type styles struct{ text, time int }

// cell converts a value to the type of its column. One that does not have that type, such as the header, is text.
func (s styles) cell(value string, t ColumnType) excelize.Cell {
	if value == "" {
		return excelize.Cell{}
	}
	switch t {
	case IntegerColumn:
		if n, err := strconv.ParseInt(value, 10, 64); err == nil {
			return excelize.Cell{Value: n}
		}
	case TimeColumn:
		if at, err := time.Parse(time.DateTime, value); err == nil {
			return excelize.Cell{Value: at, StyleID: s.time}
		}
	case TextColumn:
	}
	return excelize.Cell{Value: Line(value), StyleID: s.text}
}
