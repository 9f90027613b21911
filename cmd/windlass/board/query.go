// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/policy/text"
)

// requestError is a client error with its HTTP status code.
type requestError struct {
	status  int
	message string
}

func (e *requestError) Error() string { return e.message }

// statusOf returns the HTTP status of an error. Any other than a requestError comes from the hub.
func statusOf(err error) int {
	if known, is := errors.AsType[*requestError](err); is {
		return known.status
	}
	return http.StatusBadGateway
}

func notFound(format string, args ...any) error {
	return &requestError{http.StatusNotFound, fmt.Sprintf(format, args...)}
}

func badParameter(name, value, accepted string) error {
	return &requestError{http.StatusBadRequest, fmt.Sprintf("The parameter %s is %q; use %s.", name, value, accepted)}
}

// oneOf returns a parameter that must be empty or one of some values.
func oneOf[T ~string](q url.Values, name string, accepted []T) (T, error) {
	value := T(q.Get(name))
	if value == "" || slices.Contains(accepted, value) {
		return value, nil
	}
	return "", badParameter(name, string(value), "one of "+text.List(accepted))
}

// link returns a path with a query, in which pairs of name and value are changed. Empty values and the secret are omitted.
func link(path string, q url.Values, pairs ...string) string {
	changed := url.Values{}
	maps.Copy(changed, q)
	for pair := range slices.Chunk(pairs, 2) {
		changed.Set(pair[0], pair[1])
	}
	maps.DeleteFunc(changed, func(name string, _ []string) bool { return name == "token" || changed.Get(name) == "" })
	return strings.TrimSuffix(path+"?"+changed.Encode(), "?")
}

// option is an entry of a select element.
type option struct {
	Value, Label string
	Selected     bool
}

func optionsOf[T ~string](values []T, label func(T) string) (all []option) {
	for _, value := range values {
		all = append(all, option{Value: string(value), Label: label(value)})
	}
	return all
}

func verbatim(value string) string { return value }

// withDefault returns the first options, after one for the empty value.
func withDefault(label string, options []option) []option {
	return append([]option{{Label: label}}, first(options, maxOptions).List...)
}

// field is a select element.
type field struct {
	Name, Label string
	Options     []option
}

// newField selects an option, and adds it if it is missing.
func newField(name, label, selected string, options []option) field {
	i := slices.IndexFunc(options, func(o option) bool { return o.Value == selected })
	if i < 0 {
		i, options = len(options), append(options, option{Value: selected, Label: selected})
	}
	options[i].Selected = true
	return field{name, label, options}
}

// truncatedList is the start of a list, and the number of its other entries.
type truncatedList[T any] struct {
	List []T
	More int
}

func first[T any](list []T, most int) truncatedList[T] {
	return truncatedList[T]{list[:min(most, len(list))], max(0, len(list)-most)}
}

// convert applies a function to the entries that a list shows.
func convert[T, U any](list truncatedList[T], to func(T) U) truncatedList[U] {
	converted := truncatedList[U]{More: list.More}
	for _, entry := range list.List {
		converted.List = append(converted.List, to(entry))
	}
	return converted
}

// foldedList is a list whose first entries are visible without opening it, so that the page itself stays in view.
type foldedList[T any] struct {
	Open   []T
	Folded truncatedList[T]
}

func fold[T any](list truncatedList[T], open int) foldedList[T] {
	open = min(open, len(list.List))
	return foldedList[T]{list.List[:open], truncatedList[T]{list.List[open:], list.More}}
}

// pager describes one page of a list.
type pager struct {
	// First and Last are the numbers of its entries, from 1.
	First, Last, Total int
	Number, Pages      int
	// Previous and Next are empty at the ends.
	Previous, Next string
}

// paged returns the requested page of a list, or the last page if the list has become shorter.
func paged[T any](r *http.Request, list []T, size int) ([]T, pager, error) {
	q := r.URL.Query()
	p := pager{Total: len(list), Number: 1, Pages: max(1, (len(list)+size-1)/size)}
	if text := q.Get("page"); text != "" {
		number, err := strconv.Atoi(text)
		if err != nil || number < 1 {
			return nil, p, badParameter("page", text, "a number from 1")
		}
		p.Number = min(number, p.Pages)
	}
	p.First, p.Last = (p.Number-1)*size+1, min(p.Number*size, len(list))
	if p.Number > 1 {
		p.Previous = link(r.URL.Path, q, "page", strconv.Itoa(p.Number-1))
	}
	if p.Number < p.Pages {
		p.Next = link(r.URL.Path, q, "page", strconv.Itoa(p.Number+1))
	}
	return list[p.First-1 : p.Last], p, nil
}
