// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	ics "github.com/arran4/golang-ical"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
)

// file is a parsed iCalendar file.
type file struct {
	events []entry
	// moved has the RECURRENCE-IDs by UID.
	moved map[string][]*ics.IANAProperty
	// others counts the components that are neither events nor time zones.
	others int
}

// entry is a VEVENT with the time zones of its VCALENDAR.
type entry struct {
	*ics.ComponentBase
	zones zones
}

func (f *file) add(calendar *ics.Calendar) {
	events, defined := calendar.Events(), zones{calendar.Timezones(), map[string]*zone{}}
	f.others += len(calendar.Components) - len(events) - len(defined.defined)
	for _, e := range events {
		// Some feeds write every property, and leave the unused ones empty.
		e.Properties = slices.DeleteFunc(e.Properties, func(p ics.IANAProperty) bool { return p.Value == "" })
		f.events = append(f.events, entry{&e.ComponentBase, defined})
		f.moved[e.Id()] = append(f.moved[e.Id()], e.GetProperties(ics.ComponentPropertyRecurrenceId)...)
	}
}

// movedFrom returns the occurrences of an event that other events replace.
func (f *file) movedFrom(e entry) []*ics.IANAProperty {
	if e.Id() == "" || e.HasProperty(ics.ComponentPropertyRecurrenceId) {
		return nil
	}
	return f.moved[e.Id()]
}

var (
	calendarStart = regexp.MustCompile(`(?m)^BEGIN:VCALENDAR`)
	// names matches the names of components and properties, which are case-insensitive.
	names = regexp.MustCompile(`(?mi)^(?:BEGIN:|END:)?[a-z-]+`)
	// trailingSpace is at the end of a line that is not continued.
	trailingSpace = regexp.MustCompile(`[ \t]+(\r?\n[^ \t])`)
)

func parse(data []byte) (*file, error) {
	if len(data) > maxBytes {
		return nil, fmt.Errorf("the file exceeds the limit of %d MiB", maxBytes>>20)
	}
	if !utf8.Valid(data) && !bytes.Contains(data, []byte{0}) { // a line may be folded inside a character
		data = []byte(strings.NewReplacer("\r\n ", "", "\r\n\t", "", "\n ", "", "\n\t", "").Replace(string(data)))
	}
	data, err := input.ToUTF8(data)
	if err != nil {
		return nil, err
	}
	data = names.ReplaceAllFunc(trailingSpace.ReplaceAll(data, []byte("$1")), bytes.ToUpper)
	starts := calendarStart.FindAllIndex(data, -1)
	if len(starts) == 0 {
		return nil, errors.New("it is not an iCalendar file: BEGIN:VCALENDAR is missing")
	}
	f := &file{moved: map[string][]*ics.IANAProperty{}}
	for i, start := range starts {
		end := len(data)
		if i+1 < len(starts) {
			end = starts[i+1][0]
		}
		part := bytes.TrimSpace(data[start[0]:end])
		if !bytes.HasSuffix(part, []byte("END:VCALENDAR")) {
			return nil, errors.New("the file is incomplete: it must end with END:VCALENDAR")
		}
		calendar, err := ics.ParseCalendar(bytes.NewReader(part))
		if err != nil {
			return nil, fmt.Errorf("parsing the iCalendar file: %w", err)
		}
		f.add(calendar)
	}
	if len(f.events) == 0 {
		return nil, errors.New("the file has no VEVENT")
	}
	return f, nil
}

func value(e *ics.ComponentBase, name ics.ComponentProperty) string {
	return cmp.Or(e.GetProperty(name), &ics.IANAProperty{}).Value
}
