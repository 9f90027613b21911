// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// A marker describes its value if, with some version and values, its template gives the current text. Before the first rollout many do not.

// numberPattern matches a version. After a dash, only the build of a distribution or a pre-release is a part of it, and not a suffix such as -gpu.
const numberPattern = `([0-9]+\.[0-9]+(?:\.[0-9]+)?(?:-(?:k3s|k0s|rke2r|gke|eks|vmware|alpha|beta|rc)[.0-9]+?)*?(?:\+[-.0-9A-Za-z]+?)??)`

var (
	word = regexp.MustCompile(`[0-9A-Za-z]+`)
	// paddedBase64 only looks as if it had a leading key.
	paddedBase64 = regexp.MustCompile(`^(?:\w{4}){2,}\w\w[\w=]=$`)
)

// pattern returns an expression for the values that the template can give, with a gap around each literal and placeholder.
func (m Marker) pattern(gap string) *regexp.Regexp {
	shapes := map[string]string{"${version}": "v" + numberPattern, "${version.number}": numberPattern, "${minor}": `([0-9]+\.[0-9]+)`}
	names := placeholder.FindAllString(m.Template, -1)
	pattern := []string{"^"}
	for i, literal := range placeholder.Split(withoutShellQuotes(m.Template), -1) {
		pattern = append(pattern, regexp.QuoteMeta(literal))
		if i < len(names) {
			pattern = append(pattern, cmp.Or(shapes[names[i]], "(.*)"))
		}
	}
	return regexp.MustCompile(strings.Join(append(pattern, "$"), gap))
}

// parts returns the text that stands for each placeholder in the current value, with versions as numbers. It is nil if the marker does not
// describe the value.
func (m Marker) parts() map[string]string {
	found := m.pattern("").FindStringSubmatch(withoutShellQuotes(m.Value))
	if found == nil {
		return nil
	}
	parts := map[string]string{}
	for i, name := range placeholder.FindAllString(m.Template, -1) {
		parts[name] = found[i+1]
	}
	return parts
}

// describes reports whether the template gives the current value. The versions are those of the cluster, which may have any build.
func (m Marker) describes(versions []string) bool {
	plain := m
	for _, v := range versions {
		if number := strings.TrimPrefix(v, "v"); strings.ContainsAny(number, "+-") {
			plain.Value = strings.ReplaceAll(plain.Value, strings.ReplaceAll(number, "+", "-"), "1.0.0")
		}
	}
	return m.parts() != nil || plain.parts() != nil
}

// onlyAdds reports whether the template has each word of the value, as for a name that has no image or version in it yet.
func (m Marker) onlyAdds() bool {
	kept := word.FindAllString(placeholder.ReplaceAllString(m.Template, " "), -1)
	return !slices.ContainsFunc(word.FindAllString(m.Value, -1), func(w string) bool { return !slices.Contains(kept, w) })
}

// Extends reports whether the marker is on an object's name, and only adds a version or a value to an earlier name.
func (m Marker) Extends(name string) bool {
	m.Value = name
	return (m.role == ownName || m.role == otherName) && m.onlyAdds()
}

// renames reports whether the value is the name of an object that the same commit renames. Any new name is as good as the old one.
func (m Marker) renames(markers []Marker) bool {
	return slices.ContainsFunc(markers, func(o Marker) bool { return o.role == ownName && o.Value == m.Value && o.Template == m.Template })
}

// CheckClaims refuses a marker that would destroy text: its value has all parts of the template and more, or two objects would get one name.
func CheckClaims(markers []Marker, versions ...string) error {
	for _, m := range markers {
		if m.Version() != "" || m.describes(versions) {
			continue
		}
		if i := slices.IndexFunc(markers, m.collides); i >= 0 {
			return m.locate(fmt.Errorf("the marker %s would give %.100q and %.100q the same name; add the part that tells them apart to the marker",
				m.Template, m.Value, markers[i].Value))
		}
		if m.pattern(".*").MatchString(m.Value) && !m.onlyAdds() && !m.renames(markers) {
			return m.locate(m.mismatch())
		}
	}
	return nil
}

func (m Marker) collides(o Marker) bool {
	sameScope := m.Document.Kind == o.Document.Kind && m.Document.Namespace == o.Document.Namespace
	isObject := m.role == ownName && m.Value == m.Document.Name // The kind of an inline patch is unknown.
	return sameScope && isObject && o.role == ownName && m.Template == o.Template && m.Value != o.Value
}

// MarkerDoubts returns a warning for each marker that is accepted, although it replaces its value with one of another form.
func MarkerDoubts(markers []Marker, versions ...string) (all []string) {
	for _, m := range markers {
		if m.Version() == "" && !m.describes(versions) && !m.onlyAdds() && !m.renames(markers) && !m.pattern(".*").MatchString(m.Value) {
			all = append(all, fmt.Sprintf("%s:%d: the marker %s replaces all of %.100q, which has another form; check the new value",
				m.Path, m.Line, m.Template, m.Value))
		}
	}
	return all
}

func (m Marker) mismatch() error {
	advice := "write the whole value in the marker, with a placeholder for each part that changes"
	if key := leadingKey.FindString(m.Value); key != m.key() {
		advice = fmt.Sprintf("write %q", "# windlass: "+key+strings.TrimPrefix(m.Template, m.key()))
	}
	return fmt.Errorf("the marker %s does not describe the value %.100q; %s", m.Template, m.Value, advice)
}

// CheckEdits refuses an edit that would destroy a part of its value, or that is certain to fail in an API server or a shell.
func CheckEdits(edits []Edit) error {
	names := slices.DeleteFunc(slices.Clone(edits), func(e Edit) bool { return e.role != ownName })
	for _, e := range append(names, edits...) { // An invalid name is reported at its object, rather than at a reference.
		if err := cmp.Or(e.checkLoss(), e.checkRole()); err != nil {
			return e.locate(err)
		}
	}
	return nil
}

// checkLoss finds a placeholder for a value that also covers a key, a registry or a folder.
func (e Edit) checkLoss() error {
	switch {
	case !strings.HasPrefix(e.To, leadingKey.FindString(e.Value)) && !paddedBase64.MatchString(e.Value):
		return e.mismatch()
	case strings.ContainsAny(e.Value, "/:") && !strings.ContainsAny(e.To, "/:"):
		return fmt.Errorf("%q would replace all of %.100q; add the part that stays to the marker, or to the value in the catalog", e.To, e.Value)
	}
	return nil
}

func (e Edit) checkRole() error {
	const advice = "use another value of the release for this line"
	// A current value that breaks the rule shows that the field only looks like a name or a label.
	becomesInvalid := func(validate func(string) []string) bool {
		return len(validate(e.To)) > 0 && (e.Value == "" || len(validate(e.Value)) == 0)
	}
	switch {
	case e.role == labelValue && becomesInvalid(validation.IsValidLabelValue):
		return fmt.Errorf("%q is not a valid label value, which has up to 63 letters, digits and -._; %s", e.To, advice)
	case (e.role == ownName || e.role == otherName) && becomesInvalid(validation.IsDNS1123Subdomain):
		return fmt.Errorf("%q is not a valid object name, which has only lowercase letters, digits, - and .; %s", e.To, advice)
	case e.breaksAssignment():
		return errors.New(e.splitProblem())
	}
	return nil
}

// spell writes the + of a version as - where Kubernetes requires that, or where the current value does so.
func (m Marker) spell(placeholder, text string) string {
	if !strings.HasPrefix(placeholder, "${version") || !strings.Contains(text, "+") {
		return text
	}
	previous := m.parts()[placeholder]
	if dashed := m.Version() == "" && strings.Contains(previous, "-") && !strings.Contains(previous, "+"); dashed || m.role.restricted() {
		return strings.ReplaceAll(text, "+", "-")
	}
	return text
}
