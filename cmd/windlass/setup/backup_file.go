// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/windlass-dev/windlass/policy/text"
)

// WriteFile stores an archive in a file that only its owner can read. The file is complete or unchanged, whenever the process ends.
// An existing one is replaced only if it is a backup of the same hub, and overwrite is set.
func (a *Archive) WriteFile(path string, overwrite bool) error {
	if err := a.mayWrite(path, overwrite); err != nil {
		return err
	}
	temporary, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*") // with mode 0600
	if err != nil {
		return fmt.Errorf("creating a file in %s: %w", filepath.Dir(path), errors.Unwrap(err))
	}
	err = errors.Join(a.Encode(temporary), temporary.Sync(), temporary.Close())
	if err == nil {
		err = os.Rename(temporary.Name(), path)
	}
	if err != nil {
		return fmt.Errorf("writing %s: %w", path, errors.Join(err, os.Remove(temporary.Name())))
	}
	return nil
}

func (a *Archive) mayWrite(path string, overwrite bool) error {
	info, err := os.Lstat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		return fmt.Errorf("%s is not a regular file; name a file, or - for standard output", path)
	case info.Size() == 0: // as from mktemp
		return nil
	}
	previous, err := ReadBackup(path)
	switch {
	case err != nil:
		return fmt.Errorf("%s exists, and is not replaced; choose another name (%w)", path, err)
	case previous.HubID != a.HubID:
		return fmt.Errorf("%s is a backup of the hub %q, and is not replaced; choose another name", path, previous.HubID)
	case !overwrite:
		return fmt.Errorf("%s is the backup of %s; choose another name, or replace it with --overwrite", path, text.Time(previous.TakenAt.UTC()))
	}
	return nil
}

// ReadBackup reads the archive in a file.
func ReadBackup(path string) (*Archive, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // Nothing was written.
	if info, err := file.Stat(); err == nil && info.Size() > maxBytes {
		return nil, fmt.Errorf("reading %s: %w", path, errTooLarge)
	}
	a, err := DecodeBackup(file)
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", path, err)
	}
	return a, nil
}
