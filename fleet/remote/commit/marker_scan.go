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

// The directory of a cluster has a marker on the version of its control plane, one on that of its workers in a file that SOPS has
// encrypted, and a README that shows a marker as an example. Editing every match would rewrite the README, and would invalidate the MAC
// of the encrypted file. Skipping that file instead would commit an upgrade of the control plane without its workers.
//
// This file therefore ignores documentation and binary files, and treats any other marker that cannot be edited safely as an error for
// the whole path. The error names the file and the line.

const (
	example = "# windlass: ${version}"
	// maxFileBytes limits a file with markers, because the YAML parser needs up to a hundred times as much memory.
	maxFileBytes = 2 << 20
	maxMarkers   = 1000
)

var (
	documentation = regexp.MustCompile(`(?i)^readme$|\.(md|mdx|markdown|rst|adoc|txt|html)$`)
	sopsMAC       = regexp.MustCompile(`(?m)^\s+mac: ["']?ENC\[`)
	// sopsPartial means that the MAC covers only the encrypted values.
	sopsPartial = regexp.MustCompile(`(?m)^\s+mac_only_encrypted: true\b`)
)

// FindMarkers returns the markers in the files at a cluster's path. It skips documentation and binary files.
func FindMarkers(clusterPath string, files []git.File) ([]Marker, error) {
	var all []Marker
	for _, f := range files {
		if documentation.MatchString(path.Base(f.Path)) {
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
	return all, nil
}

// HasVersion reports whether one of the markers is or implies a version.
func HasVersion(markers []Marker) bool {
	return slices.ContainsFunc(markers, Marker.setsVersion)
}

// MissingVersion returns the error for files without a version marker.
func MissingVersion(clusterPath string, files []git.File) error {
	if i := slices.IndexFunc(files, func(f git.File) bool { return path.Ext(f.Path) == ".json" }); i >= 0 {
		return fmt.Errorf("%s has no version marker, and %s cannot have one, because JSON has no comments; set the Kubernetes version in a "+
			"YAML file, and add %q to that line", clusterPath, files[i].Path, example)
	}
	return fmt.Errorf("%s has no version marker; add %q to each line that sets the Kubernetes version", clusterPath, example)
}

func isBinary(f git.File) bool { return bytes.IndexByte(f.Data, 0) >= 0 }

func scanFile(f git.File) ([]Marker, error) {
	if isBinary(f) || !explicit.Match(f.Data) {
		return nil, nil
	}
	var found []Marker
	var keys outline
	content, isYAML := bytes.TrimPrefix(f.Data, []byte("\ufeff")), yamlName.MatchString(path.Base(f.Path))
	// Offsets refer to the file as it is stored, so they include a byte order mark.
	next := Marker{Path: f.Path, Line: 1, offset: len(f.Data) - len(content)}
	for line := range bytes.Lines(content) {
		m := next
		keys = keys.next(string(bytes.TrimRight(line, " \t\r\n")))
		if next.Line, next.offset = m.Line+1, m.offset+len(line); !isMarked(line, isYAML) || len(found) > maxMarkers {
			continue
		}
		m.Field = keys.String()
		if marked, err := m.parse(bytes.TrimRight(line, " \t\r\n")); err != nil {
			return nil, m.locate(err)
		} else if marked {
			found = append(found, m)
		}
	}
	switch {
	// The limits below apply only to files with markers, since the hub edits no other.
	case len(found) == 0:
		return nil, nil
	case sopsMAC.Match(content) && !sopsPartial.Match(content):
		return nil, found[0].locate(errEncrypted)
	case len(f.Data) > maxFileBytes:
		return nil, found[0].locate(fmt.Errorf("the file exceeds %d MiB; move the marked values to a smaller file", maxFileBytes>>20))
	}
	err := addStructure(f.Data, found)
	if err != nil && hasLoneCR(content) { // YAML counts other lines then.
		return nil, found[0].locate(errCR)
	}
	return found, err
}
