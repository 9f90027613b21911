// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// The code in manifest*.go reads YAML and JSON files as kubectl does, within limits. Where kubectl would silently ignore a part of a
// file, it returns an error or a note instead.

// Limits of the input of one command (docs/reference/cli.md).
const (
	MaxBytes       = 128 << 20
	MaxObjectBytes = 4 << 20
	MaxObjects     = 200_000
	// maxErrors is how many errors are listed before reading stops.
	maxErrors = 20
)

// Stdin is the path that means standard input.
const Stdin = "-"

// limitError reports input that exceeds a limit. Reading stops at the first.
type limitError struct{ Message string }

func (e *limitError) Error() string { return e.Message }

// ManifestReader reads the files of one command. The zero value is ready for use.
type ManifestReader struct {
	Stdin io.Reader
	// Notes name the files of a directory that look like manifests and were skipped.
	Notes []string

	bytes, objects int
	errs           []error
}

// Read calls visit for each document of the files and directories, or for each of its items if it is a list of objects. The
// error lists the documents that are invalid, or that visit rejected.
func (r *ManifestReader) Read(visit func(Document) error, paths ...string) error {
	r.errs = nil
	for _, path := range paths {
		names, err := r.expand(path)
		if !r.record(err) {
			break
		}
		for _, name := range names {
			if !r.readFile(name, visit) {
				return errors.Join(r.errs...)
			}
		}
	}
	return errors.Join(r.errs...)
}

// record keeps an error, and reports whether reading continues.
func (r *ManifestReader) record(err error) bool {
	if err == nil {
		return true
	}
	if len(r.errs) == maxErrors {
		err = &limitError{fmt.Sprintf("stopped after %d errors", maxErrors)}
	}
	r.errs = append(r.errs, err)
	limit := (*limitError)(nil)
	return !errors.As(err, &limit)
}

// expand returns a file itself, or the manifests of a directory in the order of their names.
func (r *ManifestReader) expand(path string) ([]string, error) {
	if path == Stdin {
		return []string{path}, nil
	}
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.IsDir() {
		return []string{path}, nil
	}
	var names []string
	root := path + string(filepath.Separator) // the separator follows a symbolic link
	err = filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		hidden := err == nil && name != root && strings.HasPrefix(entry.Name(), ".")
		switch {
		case hidden && entry.IsDir():
			return filepath.SkipDir
		case err == nil && !hidden && !entry.IsDir() && r.isManifest(name):
			names = append(names, name)
		}
		return err
	})
	if err == nil && len(names) == 0 {
		err = fmt.Errorf("%s: contains no .yaml, .yml or .json file", path)
	}
	return names, err
}

// isManifest reports whether an entry of a directory is read. The files of kustomize are not.
func (r *ManifestReader) isManifest(name string) bool {
	extensions, base := []string{".yaml", ".yml", ".json"}, filepath.Base(name)
	switch info, err := os.Stat(name); {
	case err == nil && info.IsDir():
		r.Notes = append(r.Notes, name+" was skipped, because it is a link to a directory; add it with -f")
	case slices.Contains(extensions, filepath.Ext(base)):
		return strings.TrimSuffix(base, filepath.Ext(base)) != "kustomization"
	case slices.ContainsFunc(extensions, func(e string) bool { return strings.Contains(strings.ToLower(base), e) }):
		r.Notes = append(r.Notes, name+" was skipped, as kubectl skips it: its name must end in .yaml, .yml or .json, in lowercase")
	}
	return false
}

// Bytes returns the content of a file or of standard input.
func (r *ManifestReader) Bytes(name string) ([]byte, error) {
	in, tooLarge := r.Stdin, &limitError{fmt.Sprintf("the input exceeds the limit of %d MiB", MaxBytes>>20)}
	if name != Stdin {
		file, err := os.Open(name)
		if err != nil {
			return nil, errors.Unwrap(err) // the caller names the file
		}
		defer func() { _ = file.Close() }()
		if info, err := file.Stat(); err == nil && info.Size() > MaxBytes {
			return nil, tooLarge
		}
		in = file
	}
	data, err := io.ReadAll(io.LimitReader(in, int64(MaxBytes-r.bytes+1)))
	if r.bytes += len(data); r.bytes > MaxBytes {
		return nil, tooLarge
	}
	return data, err
}

var byteOrderMark = []byte("\ufeff")

// ToUTF8 decodes UTF-16 that has a byte order mark, and removes the marks, including those of concatenated files. It checks each line
// itself, since neither encoding.UTF8Validator nor a parser would name the line and the cause.
func ToUTF8(data []byte) ([]byte, error) {
	data, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), data)
	if err != nil {
		return nil, err
	}
	if inner := append([]byte("\n"), byteOrderMark...); bytes.Contains(data, inner) {
		data = bytes.ReplaceAll(data, inner, []byte("\n"))
	}
	number := 0
	for line := range bytes.Lines(data) {
		number++
		if !utf8.Valid(line) || bytes.IndexByte(line, 0) >= 0 {
			return nil, fmt.Errorf("line %d has an unsupported encoding; save the file as UTF-8", number)
		}
		if bytes.IndexByte(bytes.TrimRight(line, "\r\n"), '\r') >= 0 {
			return nil, fmt.Errorf("line %d ends with CR alone; save the file with LF or CRLF line endings", number)
		}
	}
	return data, nil
}
