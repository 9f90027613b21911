// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"errors"
	"regexp"
	"strings"
)

// A bootstrap command often has the version among other words, as in "export RELEASE=$(printf v1.34.3 | cut -c2-)". Rewriting it to
// get a value that can be marked would replace the control plane. So a version marker after a command stands for the version in it.

var (
	// commandLine captures a scalar that may have several words, and the comment.
	commandLine = regexp.MustCompile(`^[ \t]*(?:` + itemPattern + `+|` + keyPattern + `)` +
		`("(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'#\[{&*!|>].*?)([ \t]+#.*)$`)
	// dottedNumber also matches an IP address as a whole, so that no part of one is taken for a version.
	dottedNumber     = regexp.MustCompile(`v?[0-9]+(?:\.[0-9]+)+(?:\+[0-9A-Za-z]+(?:\.[0-9A-Za-z]+)*)?`)
	kubernetesNumber = regexp.MustCompile(`^v?1\.[1-9][0-9]\.[0-9]+(?:$|\+)`)

	errCommandMarker = errors.New(`a marker after a command changes only the Kubernetes version in it; write "` + example +
		`", or ${version.number} if the version has no v`)
	errCommandVersion = errors.New(`the marked command must have exactly one version; move that to a command of its own, such as ` +
		`"- RELEASE=1.34.2 # windlass: RELEASE=${version.number}". That edit replaces the machines of a control plane at once`)
)

// parseCommand is parse for a command of several words. It reports false for any other line, and for a quoted command whose marker
// describes all of it.
func (m *Marker) parseCommand(line []byte) (bool, error) {
	at := commandLine.FindSubmatchIndex(line)
	if at == nil || !commandField.MatchString(m.Field) {
		return false, nil
	}
	scalar, comment := string(line[at[2]:at[3]]), string(line[at[4]:])
	if !strings.Contains(scalar, " ") || !explicit.MatchString(comment) {
		return false, nil
	}
	template := templateIn(comment)
	if template != "${version}" && template != "${version.number}" {
		if assignment.Match(line) && validTemplate.MatchString(withoutShellQuotes(template)) {
			return false, nil
		}
		return false, errCommandMarker
	}
	var versions [][]int
	for _, found := range dottedNumber.FindAllStringIndex(scalar, -1) {
		if kubernetesNumber.MatchString(scalar[found[0]:found[1]]) {
			versions = append(versions, found)
		}
	}
	if len(versions) != 1 {
		return false, errCommandVersion
	}
	start, end := versions[0][0], versions[0][1]
	if template == "${version.number}" && scalar[start] == 'v' {
		start++
	}
	m.Template = template
	m.Value = scalar[start:end]
	m.offset += at[2] + start
	m.inCommand = true
	return true, m.checkVersionForm()
}
