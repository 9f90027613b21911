// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"strings"
)

// part is a piece of a file.
type part struct {
	text []byte
	// line is the number of its first line in the file.
	line int
	json bool
}

// slice returns the part between two offsets.
func (p part) slice(from, to int) part {
	return part{p.text[from:to], p.line + bytes.Count(p.text[:from], []byte("\n")), p.json}
}

// file is one file while it is read.
type file struct {
	*ManifestReader
	visit func(Document) error
	// empty is true until a document has more than comments.
	empty bool
}

// readFile reports whether reading continues.
func (r *ManifestReader) readFile(name string, visit func(Document) error) bool {
	data, err := r.Bytes(name)
	if err == nil {
		data, err = ToUTF8(data)
	}
	if name == Stdin {
		name = "standard input"
	}
	if err != nil {
		return r.record(fmt.Errorf("%s: %w", name, err))
	}
	f, number := &file{r, visit, true}, 0
	for p, err := range documents(data) {
		number++
		place := fmt.Sprintf("%s, document %d", name, number)
		if err != nil {
			return r.record(fmt.Errorf("%s: %w", place, err))
		}
		if !f.read(place, p) {
			return false
		}
	}
	return !f.empty || r.record(fmt.Errorf("%s: the file is empty; it must contain objects as kubectl get -o yaml prints them", name))
}

// documents splits a file at its YAML separators, and between consecutive JSON values. The YAMLReader of apimachinery does
// not report where a document starts, so errors would have the line of the document instead of the file.
func documents(data []byte) iter.Seq2[part, error] {
	return func(yield func(part, error) bool) {
		start, startLine, offset, number := 0, 1, 0, 0
		for line := range bytes.Lines(data) {
			number++
			if rest, is := bytes.CutPrefix(line, []byte("---")); is {
				if rest = bytes.TrimSpace(rest); len(rest) > 0 && rest[0] != '#' {
					yield(part{}, fmt.Errorf("line %d: only a comment may follow --- on the same line", number))
					return
				}
				if offset > start && !values(part{text: data[start:offset], line: startLine}, yield) {
					return
				}
				start, startLine = offset+len(line), number+1
			}
			offset += len(line)
		}
		values(part{text: data[start:], line: startLine}, yield)
	}
}

// values yields each value of a JSON stream, or else the part itself as YAML.
func values(p part, yield func(part, error) bool) bool {
	if text := bytes.TrimSpace(p.text); len(text) == 0 || text[0] != '{' && text[0] != '[' {
		return yield(p, nil)
	}
	decoder, rest, read := json.NewDecoder(bytes.NewReader(p.text)), p, 0
	for {
		var value skipped
		err := decoder.Decode(&value)
		switch {
		case errors.Is(err, io.EOF):
			return true
		case err != nil && read == 0:
			return yield(p, nil)
		case err != nil: // kubectl continues with YAML, too
			return yield(rest, nil)
		}
		end := int(decoder.InputOffset()) - read
		item := rest.slice(end-int(value), end)
		item.json = true
		if !yield(item, nil) {
			return false
		}
		rest, read = rest.slice(end, len(rest.text)), read+end
	}
}

// skipped is the length of a JSON value.
type skipped int

func (s *skipped) UnmarshalJSON(data []byte) error {
	*s = skipped(len(data))
	return nil
}

// read visits a document or its items, and reports whether reading continues.
func (f *file) read(place string, p part) bool {
	if len(p.text) > MaxObjectBytes {
		return f.readLargeList(place, p)
	}
	value, err := parse(p)
	if err == nil && value == nil {
		return f.count(place)
	}
	f.empty = false
	if err != nil {
		return f.record(fmt.Errorf("%s: %w", place, err))
	}
	return f.each(Document{Place: place, Value: value, source: p.text})
}

func (f *file) each(d Document) bool {
	if !f.count(d.Place) {
		return false
	}
	object, _ := d.Value.(map[string]any)
	items, hasItems := object["items"].([]any)
	if kind, _ := object["kind"].(string); !strings.HasSuffix(kind, "List") || !hasItems && kind != "List" || !hasItems && object["items"] != nil {
		return f.record(f.visit(d))
	}
	if _, has := object["items"]; !has {
		return f.record(fmt.Errorf("%s: the List has no items", d.Place))
	}
	for i, item := range items {
		path := fmt.Sprintf("items[%d]", i)
		if !f.each(Document{Place: d.Place + ", " + path, Value: item, source: d.source, path: d.path + path + "."}) {
			return false
		}
	}
	return true
}

func (f *file) count(place string) bool {
	f.objects++
	return f.objects <= MaxObjects || f.record(&limitError{fmt.Sprintf("%s: the input exceeds the limit of %d objects", place, MaxObjects)})
}

// readLargeList parses one item at a time, since parsing takes about 40 times the size of the text in memory.
func (f *file) readLargeList(place string, p part) bool {
	f.empty = false
	tooLarge := func(place string) bool {
		return f.record(&limitError{fmt.Sprintf("%s: the object exceeds the limit of %d MiB", place, MaxObjectBytes>>20)})
	}
	split := yamlItems
	if p.json {
		split = jsonItems
	}
	items, rest := split(p)
	if len(items) > MaxObjects {
		f.objects = MaxObjects
		return f.count(place)
	}
	if len(items) == 0 || len(rest) > MaxObjectBytes {
		return tooLarge(place)
	}
	value, err := parse(part{rest, p.line, p.json})
	if err != nil {
		return f.record(fmt.Errorf("%s, without its items: %w", place, err))
	}
	if list, _ := value.(map[string]any); !strings.HasSuffix(fmt.Sprint(list["kind"]), "List") {
		return tooLarge(place)
	}
	for i, item := range items {
		place := fmt.Sprintf("%s, items[%d]", place, i)
		if len(item.text) > MaxObjectBytes {
			return tooLarge(place)
		}
		if !f.read(place, item) {
			return false
		}
	}
	return true
}

// yamlItems returns the entries of the top-level block sequence items, at most one more than the limit, and the remaining text.
// It replaces the dash of each entry with a space.
func yamlItems(p part) (items []part, rest []byte) {
	var dash []byte
	inside, start, offset, number := false, 0, 0, p.line
	for line := range bytes.Lines(p.text) {
		blank := isBlank(line)
		if inside && dash == nil && !blank {
			dash = append(bytes.Repeat([]byte(" "), len(line)-len(bytes.TrimLeft(line, " "))), '-')
		}
		switch {
		case inside && dash != nil && bytes.HasPrefix(line, dash):
			line[len(dash)-1], start = ' ', offset
			if items = append(items, part{text: line, line: number}); len(items) > MaxObjects {
				return items, nil
			}
		case inside && len(items) > 0 && isInsideItem(line):
			items[len(items)-1].text = p.text[start : offset+len(line)]
		default:
			inside = inside && blank || startsItems(line, dash)
			rest = append(rest, line...)
		}
		offset, number = offset+len(line), number+1
	}
	return items, rest
}

func isBlank(line []byte) bool {
	content := bytes.TrimSpace(line)
	return len(content) == 0 || content[0] == '#'
}

func isInsideItem(line []byte) bool { return isBlank(line) || line[0] == ' ' }

// startsItems reports whether a line is the first key items. A second one remains in the text, and is an error there.
func startsItems(line, dash []byte) bool {
	return dash == nil && string(bytes.TrimRight(line, " \r\n")) == "items:"
}

// jsonItems is yamlItems for valid JSON.
func jsonItems(p part) (items []part, rest []byte) {
	decoder, value := json.NewDecoder(bytes.NewReader(p.text)), skipped(0)
	if first, _ := decoder.Token(); first != json.Delim('{') {
		return nil, nil
	}
	for key, err := decoder.Token(); key != "items"; key, err = decoder.Token() {
		if err != nil || decoder.Decode(&value) != nil {
			return nil, nil
		}
	}
	if first, _ := decoder.Token(); first != json.Delim('[') {
		return nil, nil
	}
	start := int(decoder.InputOffset())
	after, read := p.slice(start, len(p.text)), start
	for len(items) <= MaxObjects && decoder.More() && decoder.Decode(&value) == nil {
		end := int(decoder.InputOffset()) - read
		items = append(items, after.slice(end-int(value), end))
		after, read = after.slice(end, len(after.text)), read+end
	}
	return items, append(bytes.Clone(p.text[:start]), after.text...)
}
