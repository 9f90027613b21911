// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/policy/version"
)

// Edit is a new value for a marker.
type Edit struct {
	Marker

	// To has no YAML quotes.
	To string
}

// Reach describes a commit for obstacle.Upgrade.Edits.
func Reach(edits []Edit) (all []obstacle.Edit) {
	for _, e := range edits {
		if e.spreads {
			e.Document = Document{}
		}
		all = append(all, obstacle.Edit{Kind: e.Document.Kind, Name: e.Document.Name, UsesValues: e.UsesValues()})
	}
	return all
}

var (
	safeValue = regexp.MustCompile(`^` + safePattern + `+( ` + safePattern + `+)*$`)
	// typedElsewhere matches scalars that are strings in Go only, for example because the number overflows.
	typedElsewhere = regexp.MustCompile(`^(=|[-+]?(0x[0-9a-fA-F_]+|[0-9][0-9_]*(\.[0-9_]*)?([eE][-+]?[0-9]+)?))$`)
	// exactTypes match the integers, decimals and booleans that survive a conversion to JSON unchanged.
	exactTypes = []*regexp.Regexp{
		regexp.MustCompile(`^(0|[1-9][0-9]{0,14})$`),
		regexp.MustCompile(`^[1-9][0-9]{0,5}\.[0-9]{0,5}[1-9]$`),
		regexp.MustCompile(`^(true|false)$`),
	}
)

// FillMarkers returns an edit for each marker whose value differs from that for the target version and its values.
func FillMarkers(markers []Marker, target string, values map[string]string) ([]Edit, error) {
	number := strings.TrimPrefix(target, "v")
	known := map[string]string{
		"${version}": "v" + number, "${version.number}": number, "${minor}": strings.TrimPrefix(version.MinorOf(target), "v"),
	}
	for name, value := range values {
		known["${values."+name+"}"] = value
	}
	var edits []Edit
	for _, m := range markers {
		for _, p := range placeholder.FindAllString(m.Template, -1) {
			if name, isValue := strings.CutPrefix(strings.Trim(p, "${}"), "values."); isValue && known[p] == "" {
				return nil, m.locate(fmt.Errorf("%s has no value; list %s in target.clusterAPI.values", p, name))
			} else if !isValue && number == "" {
				return nil, m.locate(fmt.Errorf("%s has no value; set a target version", p))
			}
		}
		e := Edit{m, placeholder.ReplaceAllStringFunc(m.Template, func(p string) string { return m.spell(p, known[p]) })}
		if e.To == m.Value {
			continue
		}
		if err := e.check(); err != nil {
			return nil, m.locate(err)
		}
		edits = append(edits, e)
	}
	return edits, nil
}

// Set returns the edit that gives a marker a value, whatever its template.
func (m Marker) Set(value string) (Edit, error) {
	e := Edit{m, value}
	if err := e.check(); err != nil {
		return e, m.locate(err)
	}
	return e, nil
}

// After returns the marker once the edit for a target version is committed.
func (e Edit) After(target string) Marker {
	if e.Value = e.To; e.implied != "" {
		e.implied = target
	}
	return e.Marker
}

func (e Edit) check() error {
	if strings.HasPrefix(e.Value, "ENC[") {
		return errEncrypted
	}
	unquoted := e.To
	if shellQuote(e.Template) != "" {
		unquoted = withoutShellQuotes(e.To)
	}
	if !safeValue.MatchString(unquoted) {
		return fmt.Errorf("the value %.100q cannot be written; use only letters, digits and -._:/@+=~, with single spaces between words", e.To)
	}
	if strings.HasPrefix(e.tag, "!!") && e.tag != "!!str" && !e.keepsType() {
		return fmt.Errorf("the value %q does not fit the tag %s; remove the tag", e.To, e.tag)
	}
	return nil
}

// keepsType reports whether a number or a boolean is replaced with another one, as the ID of a virtual machine template may be.
func (e Edit) keepsType() bool {
	return slices.ContainsFunc(exactTypes, func(t *regexp.Regexp) bool { return t.MatchString(e.Value) && t.MatchString(e.To) })
}

// replacement adds quotes where YAML would otherwise read another type or value, such as 1.3 for 1.30, and around several words,
// which a marker follows only in quotes.
func (e Edit) replacement() string {
	encoded, err := yaml.Marshal(e.To)
	isString := err == nil && string(encoded) == e.To+"\n" && !typedElsewhere.MatchString(e.To)
	isOneWord := !strings.Contains(e.To, " ") || shellQuote(e.To) != ""
	mayBePlain := isString && isOneWord
	if mayBePlain || e.inCommand || e.quote != "" || e.keepsType() {
		return e.To
	}
	quote := otherQuote(shellQuote(e.To))
	return quote + e.To + quote
}

// ApplyEdits returns edited copies of the files that change. The markers of the edits must have been scanned from the same content.
func ApplyEdits(files []git.File, edits []Edit) []git.File {
	byPath := map[string][]Edit{}
	for _, e := range edits {
		byPath[e.Path] = append(byPath[e.Path], e)
	}
	var changed []git.File
	for _, f := range files {
		own := byPath[f.Path]
		if len(own) == 0 {
			continue
		}
		slices.SortFunc(own, func(a, b Edit) int { return cmp.Compare(a.offset, b.offset) })
		data, copied := make([]byte, 0, len(f.Data)), 0
		for _, e := range own {
			data = append(append(data, f.Data[copied:e.offset]...), e.replacement()...)
			copied = e.offset + len(e.Value)
		}
		changed = append(changed, git.File{Path: f.Path, Data: append(data, f.Data[copied:]...)})
	}
	return changed
}
