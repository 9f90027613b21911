// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// A misspelled marker would leave its value unchanged without notice. So an explicit marker must be valid, and anything else that
// looks like one gets a warning.

const (
	// maxIgnored limits the comments that are reported for one cluster.
	maxIgnored = 10
	// likeName matches the word windlass with common typos.
	likeName = `(?i:\bw[indly]{2,4}[- ]?[ldae]{1,3}s+\b)`
	// likePlaceholder also matches a placeholder with an escape, spaces or a missing brace.
	likePlaceholder = `\$+\{+[ \t]*(?:version\b|minor\b|values?\.)`
)

var (
	// explicit is certain to be meant as a marker, and so is explicitLone on a line of its own.
	explicit     = regexp.MustCompile(`#[ \t]*(?:windlass:|(?i:windlass)[ \t:=]*\$)`)
	explicitLone = regexp.MustCompile(`^#[ \t]*windlass:[ \t]*\S*\$\{\S*$`)
	// named has the name and a placeholder, after any sign for a comment.
	named = regexp.MustCompile(`(?:^|[^-\w/]|//)` + likeName + `[ \t]*:[ \t]*\S*` + likePlaceholder + `|#[ \t]*` + likeName + `[ \t:=]*[${]`)
	// partial is a YAML comment with only one of the two.
	partial = regexp.MustCompile(`#[ \t]*windlass:|(?:^|\s)#.*(?:` + likePlaceholder + `|` + likeName + `[ \t]*:[ \t]*\S*(?:$|[${]))`)
	// lone is a comment on a line of its own that is neither prose nor a commented-out line.
	lone     = regexp.MustCompile(`^#+[ \t]*(?:` + likeName + `[ \t:=]*\S*\$\{|\S*` + likePlaceholder + `\S*$)`)
	afterCR  = regexp.MustCompile(`\r.*` + explicit.String())
	yamlName = regexp.MustCompile(`(?i)\.ya?ml\b|^kustomization$`)
)

// mentionsMarker reports whether text may be meant to have a marker. Scripts and other files need a stronger sign than YAML does.
func mentionsMarker(text []byte, isYAML bool) bool {
	return bytes.ContainsAny(text, "#$") && (named.Match(text) || isYAML && partial.Match(text))
}

// isMarked reports whether a line has an explicit marker, which may be invalid or a part of a string.
func isMarked(line []byte, isYAML bool) bool {
	line = bytes.TrimSpace(line)
	if bytes.HasPrefix(line, []byte("#")) {
		return explicitLone.Match(line) && mentionsMarker(line, isYAML)
	}
	return explicit.Match(line) && mentionsMarker(line, isYAML)
}

// resemblesMarker reports whether a line has a comment that the hub ignores, although it may be meant as a marker.
func resemblesMarker(line []byte, isYAML bool) bool {
	line = bytes.TrimSpace(line)
	if len(line) > maxLineBytes || !mentionsMarker(line, isYAML) {
		return false
	}
	if bytes.HasPrefix(line, []byte("#")) {
		return lone.Match(line)
	}
	found := assignment.FindSubmatch(line)
	if found == nil { // A placeholder alone means nothing in a script.
		command := commandLine.FindSubmatch(line)
		isRead := command != nil && explicit.Match(command[2])
		return named.Match(line) && !isRead
	}
	comment := found[3]
	if at := markerComment.FindSubmatchIndex(comment); at != nil {
		comment = slices.Concat(comment[:at[0]], comment[at[3]:])
	}
	return mentionsMarker(comment, true)
}

// IgnoredMarkers returns a warning for each file and comment that Find skips, although it seems to have a marker.
func IgnoredMarkers(files []git.File) (all []string) {
	for _, f := range files {
		if documentation.MatchString(path.Base(f.Path)) {
			continue
		}
		if problem := encodingProblem(f); problem != "" {
			all = append(all, fmt.Sprintf("%s has a marker that is ignored, because the file %s", f.Path, problem))
		}
		if isBinary(f) {
			continue
		}
		number, isYAML := 0, yamlName.MatchString(path.Base(f.Path))
		for line := range bytes.Lines(bytes.TrimPrefix(f.Data, []byte("\ufeff"))) {
			number++
			if len(all) < maxIgnored && resemblesMarker(line, isYAML) {
				all = append(all, fmt.Sprintf(`%s:%d: a comment looks like a marker, but is ignored; a marker follows its value, and has the form %q`,
					f.Path, number, example))
			}
		}
	}
	return all
}

// encodingProblem returns why the markers of a file cannot be read line by line, or an empty string.
func encodingProblem(f git.File) string {
	switch narrow := bytes.ReplaceAll(f.Data, []byte{0}, nil); {
	case len(narrow) < len(f.Data):
		// Each ASCII character of UTF-16 has a NUL byte. A marker that needs no narrowing may be in an archive.
		if named.Match(narrow) && (yamlName.MatchString(path.Base(f.Path)) || !named.Match(f.Data)) {
			return "is not UTF-8 text; save it as UTF-8"
		}
	case hasLoneCR(f.Data) && afterCR.Match(f.Data):
		return "has CR line endings; save it with LF or CRLF"
	}
	return ""
}

func hasLoneCR(data []byte) bool {
	return bytes.Count(data, []byte("\r")) > bytes.Count(data, []byte("\r\n"))
}
