// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in marker*.go finds and replaces the YAML values that have a comment such as "# windlass: ${version}". It never encodes
// YAML, so all other bytes of a file stay as they are.

// Marker is a marked value.
type Marker struct {
	Path string
	Line int
	// Template is the text after "# windlass:", and Value the current value without its quotes.
	Template, Value string
	// Document is the YAML document with the line. It is zero in a file that is not YAML until it is rendered.
	Document Document
	// Field is the place of the value in its document, such as /pools/gpu/version. An item of a list is its name, or else a dash.
	Field string
	// Foreign is why the value may be that of another cluster. It prevents a new commit, but not the verification of an earlier one.
	Foreign string

	// offset is the position of Value in the file.
	offset int
	quote  string
	tag    string
	role   role
	// implied is the version that a catalog maps the value to. See Imply.
	implied string
	// inCommand means that Value is only the version within a longer command.
	inCommand bool
	// spreads means that kustomize may apply the value to other objects than its Document.
	spreads bool
}

// Version returns the Kubernetes version that the value is or implies, with a leading v, and otherwise an empty string.
func (m Marker) Version() string {
	if m.role.restricted() || !m.isVersion() { // A name or a label sets no version.
		return m.implied
	}
	return "v" + strings.TrimPrefix(m.Bare(), "v")
}

// setsVersion reports whether the marker may be on the version of a node group.
func (m Marker) setsVersion() bool { return m.Version() != "" && !m.inCommand }

// isVersion reports whether the template is the version and nothing else. After a key, the value must have the same form: it may also
// belong to a tool, as in KUBECTL=stable.
func (m Marker) isVersion() bool {
	switch m.bareTemplate() {
	case "${version}", "v${version.number}":
		return m.key() == "" || strings.HasPrefix(m.Bare(), "v1.")
	case "${version.number}":
		return m.key() == "" || strings.HasPrefix(m.Bare(), "1.")
	}
	return false
}

// leadingKey matches the start of an environment variable, a flag, or a literal of kustomize.
var leadingKey = regexp.MustCompile(`^[-\w.]+=`)

func (m Marker) key() string { return leadingKey.FindString(m.Template) }

// Bare returns the value without a leading KEY= of the template, and without the quotes after that.
func (m Marker) Bare() string { return strings.TrimPrefix(withoutShellQuotes(m.Value), m.key()) }

func (m Marker) bareTemplate() string {
	return strings.TrimPrefix(withoutShellQuotes(m.Template), m.key())
}

// UsesValues reports whether the template refers to a value of the release.
func (m Marker) UsesValues() bool { return strings.Contains(m.Template, "${values.") }

func (m Marker) locate(err error) error { return fmt.Errorf("%s:%d: %w", m.Path, m.Line, err) }

// CheckOwners refuses the first marker that is Foreign.
func CheckOwners(markers []Marker) error {
	for _, m := range markers {
		if m.Foreign != "" {
			return m.locate(errors.New(m.Foreign))
		}
	}
	return nil
}

// CompareVersions checks that the marked versions are those in the specs of the running cluster, that the target lowers none of them, and
// that no marker would destroy text.
func CompareVersions(markers []Marker, specs []string, target string) error {
	versions := slices.DeleteFunc(slices.Clone(markers), func(m Marker) bool { return m.Version() == "" })
	if len(versions) == 0 && len(markers) > 0 {
		return markers[0].locate(errNotImplied)
	}
	specs = slices.Compact(slices.Sorted(slices.Values(specs)))
	setters := slices.DeleteFunc(slices.Clone(versions), func(m Marker) bool { return !m.setsVersion() })
	hasOwnLine := slices.ContainsFunc(setters, func(m Marker) bool { return m.key() == "" })
	for _, m := range versions {
		if !slices.ContainsFunc(specs, m.declares) {
			if hasOwnLine && m.key() != "" && !m.UsesValues() { // It may be the version of a tool, as in KUBECTL=v1.33.0.
				continue
			}
			fix := "sync the cluster or correct the file"
			if len(specs) == 1 && version.Newer(specs[0], m.Version()) { // A sync would be a downgrade.
				fix = "commit " + specs[0] + " and the node image that the cluster has"
			}
			return m.locate(fmt.Errorf("the version in Git is %s, but the cluster has %s; %s", m.Version(), text.List(specs), fix))
		}
		if version.Downgrades(m.Version(), target) {
			return m.locate(fmt.Errorf("the target %s would downgrade %s; select a later target or remove the marker", target, m.Version()))
		}
	}
	for _, spec := range specs {
		if !version.SpecFits(spec, target) && !slices.ContainsFunc(setters, func(m Marker) bool { return m.declares(spec) }) {
			return fmt.Errorf("a node group has version %s, but no marked line does; add %q to the line that sets it", spec, example)
		}
	}
	return CheckClaims(markers, specs...)
}

func (m Marker) declares(spec string) bool {
	return version.SpecFits(spec, m.Version()) && version.SpecFits(m.Version(), spec)
}
