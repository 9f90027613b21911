// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package marker

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"

	"github.com/windlass-dev/windlass/fleet/internal/git"
)

const (
	example = "# windlass: ${version}"
	// maxFileBytes limits a file with markers, because the YAML parser needs up to a hundred times as much memory.
	maxFileBytes = 2 << 20
	maxMarkers   = 1000
)

var (
	documentation = regexp.MustCompile(`(?i)^readme$|\.(md|mdx|markdown|rst|adoc|txt|html)$`)
	sopsMAC       = regexp.MustCompile(`(?m)^\s+mac: ["']?ENC\[`)
)

// Scan returns the markers in the files at a cluster's path, of which one must be a version. It skips documentation and binary files.
func Scan(clusterPath string, files []git.File) ([]Marker, error) {
	var all []Marker
	for _, f := range files {
		if documentation.MatchString(path.Base(f.Path)) || bytes.IndexByte(f.Data, 0) >= 0 || !mention.Match(f.Data) {
			continue
		}
		found, err := scanFile(f)
		if err != nil {
			return nil, err
		}
		if all = append(all, found...); len(all) > maxMarkers {
			return nil, fmt.Errorf("%s has more than %d markers; set spec.path to the files of one cluster", clusterPath, maxMarkers)
		}
	}
	if !slices.ContainsFunc(all, func(m Marker) bool { return m.Version() != "" }) {
		return nil, fmt.Errorf("%s has no version marker; add %q to each line that sets the Kubernetes version", clusterPath, example)
	}
	return all, nil
}

func scanFile(f git.File) ([]Marker, error) {
	var found []Marker
	content := bytes.TrimPrefix(f.Data, []byte("\ufeff"))
	next, encrypted := Marker{Path: f.Path, Line: 1, offset: len(f.Data) - len(content)}, sopsMAC.Match(content)
	for line := range bytes.Lines(content) {
		m := next
		next.Line, next.offset = m.Line+1, m.offset+len(line)
		switch marked, err := m.parse(bytes.TrimRight(line, " \t\r\n")); {
		case err != nil:
			return nil, m.locate(err)
		case !marked:
			continue
		case encrypted:
			return nil, m.locate(errEncrypted)
		case len(f.Data) > maxFileBytes:
			return nil, m.locate(fmt.Errorf("the file exceeds %d MiB; move the marked values to a smaller file", maxFileBytes>>20))
		}
		found = append(found, m)
	}
	return found, checkStructure(content, found)
}
