// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"strings"
)

const (
	maxLineBytes = 2048

	keyPattern         = `(?:"[^"]*"|'[^']*'|[^\s"'#\[{](?:[^\s]*[^\s:])?(?: +[^\s#:]+)*)[ \t]*:[ \t]+`
	itemPattern        = `(?:-[ \t]+)`
	propertiesPattern  = `(?:&\S+[ \t]+)?(?:(!\S*)[ \t]+)?(?:&\S+[ \t]+)?`
	scalarPattern      = `("[^"\\]*"|'[^']*'|` + quotedAssignmentPattern + `|[^\s"'#,\[\]{}&*!|>%@][^\s,\[\]{}]*)`
	placeholderPattern = `\$\{(?:version|version\.number|minor|values\.[A-Za-z][A-Za-z0-9]*)\}`
	// safePattern matches the characters that need no escape in any style of scalar.
	safePattern = `[-A-Za-z0-9._:/@+=~]`
)

var (
	// assignment captures the tag, the scalar and the comment.
	assignment = regexp.MustCompile(`^[ \t]*(?:` + itemPattern + `*` + keyPattern + `|` + itemPattern + `+)` + propertiesPattern +
		scalarPattern + `((?:[ \t]+#.*)?)$`)
	markerComment = regexp.MustCompile(`#[ \t]*windlass:[ \t]*(\S+)(?:[ \t]+#.*)?$`)
	placeholder   = regexp.MustCompile(placeholderPattern)
	validTemplate = regexp.MustCompile(`^` + safePattern + `*(?:` + placeholderPattern + safePattern + `*)+$`)

	errAmbiguous = errors.New(`the marker must follow a single value on the same line, in block style and quoted if it has spaces; ` +
		`write for example "version: v1.34.2 ` + example + `"`)
	errCR        = errors.New("the file has CR line endings; save it with LF or CRLF")
	errEncrypted = errors.New("the file is encrypted with SOPS, and an edit would invalidate its MAC; move the marked values to another file, or use mac_only_encrypted")
)

// parse completes a marker that has the position of a line with a mention, and reports whether that line is marked.
func (m *Marker) parse(line []byte) (bool, error) {
	if bytes.ContainsRune(line, '\r') {
		return false, errCR
	}
	if len(line) > maxLineBytes {
		return false, errAmbiguous
	}
	if isCommand, err := m.parseCommand(line); isCommand || err != nil {
		return isCommand, err
	}
	at := assignment.FindSubmatchIndex(line)
	if at == nil {
		return false, errAmbiguous
	}
	scalar, comment := string(line[at[4]:at[5]]), string(line[at[6]:])
	if !explicit.MatchString(comment) { // It is part of a string.
		return false, nil
	}
	if scalar == "-" || strings.HasSuffix(scalar, ":") { // These start a nested list or mapping.
		return false, errAmbiguous
	}
	if at[2] >= 0 {
		m.tag = string(line[at[2]:at[3]])
	}
	m.Value, m.offset = scalar, m.offset+at[4]
	if scalar[0] == '"' || scalar[0] == '\'' {
		m.quote = scalar[:1]
		m.Value, m.offset = scalar[1:len(scalar)-1], m.offset+1
	}
	return true, m.parseTemplate(comment)
}

// templateIn returns an empty string unless a comment has exactly one marker of one word.
func templateIn(comment string) string {
	found := markerComment.FindStringSubmatch(comment)
	if found == nil || len(explicit.FindAllString(comment, 2)) != 1 {
		return ""
	}
	return strings.ReplaceAll(found[1], "$${", "${") // the escape of Flux's variable substitution
}

func (m *Marker) parseTemplate(comment string) error {
	m.Template = templateIn(comment)
	if !validTemplate.MatchString(withoutShellQuotes(m.Template)) {
		return fmt.Errorf(`the marker %.100q is not valid; write "# windlass: " and one word that contains ${version}, ${version.number}, `+
			"${minor} or ${values.NAME}", strings.TrimSpace(comment))
	}
	if quote := shellQuote(m.Value); quote != "" && m.key() != "" {
		m.Template = m.quotedTemplate(quote)
	}
	if m.quote != "" && m.quote == shellQuote(m.Template) {
		return fmt.Errorf("the marker %s has the same quotes as the YAML value; write %s", m.Template, m.quotedTemplate(otherQuote(m.quote)))
	}
	return m.checkVersionForm()
}

func (m *Marker) checkVersionForm() error {
	// A chart that adds the v itself would otherwise render two, or the reverse.
	switch hasV, writesV := strings.HasPrefix(m.Bare(), "v"), m.bareTemplate() != "${version.number}"; {
	case m.Version() != "" && leadingKey.FindString(m.Value) != m.key():
		return m.mismatch()
	case m.Version() == "" || hasV == writesV:
		return nil
	case hasV:
		return fmt.Errorf("the value %.100q has a leading v, which %s would remove; use ${version}", m.Value, m.Template)
	}
	return fmt.Errorf("the value %.100q has no leading v, which %s would add; use ${version.number}", m.Value, m.Template)
}
