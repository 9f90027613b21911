// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// The code in backup*.go saves the objects of a hub in one file, and restores them on another hub.
//
// Rollouts are not restored, because their names and their claims depend on UIDs. Each policy is planned again from its clusters,
// and each stop that only its Rollout knew becomes a Freeze. A restore reads the hub (backup_hub.go), decides (backup_plan.go, backup_stops.go), writes
// (backup_apply.go, backup_owners.go) and reports (backup_print.go).

const (
	archiveKind = "WindlassBackup"
	// archiveFormat must grow if an earlier release would restore an archive wrongly.
	archiveFormat = 1
	// maxBytes bounds the memory of a restore. It is above the limit of other input, since a hub keeps its records for over a year.
	maxBytes = 512 << 20
)

// header is the part of an archive that no format may change.
type header struct {
	Kind   string `json:"kind"`
	Format int    `json:"format"`
}

// Archive is the content of a backup file.
type Archive struct {
	header

	HubID   string    `json:"hubID"`
	TakenAt time.Time `json:"takenAt"`
	// Items are as the API server has returned them, so that a backup loses no field of a newer hub.
	Items []*unstructured.Unstructured `json:"items"`
	// RoleBindings are named by a restore, and not created. They are nil if the release of the backup saved neither them nor managedFields.
	RoleBindings []roleBinding `json:"roleBindings"`
}

var (
	errForeign  = errors.New("it is not a backup of a Windlass hub")
	errTooLarge = fmt.Errorf("it exceeds the limit of %d MiB", maxBytes>>20)
)

// DecodeBackup reads an archive. It is one JSON document, so that a truncated one is invalid.
func DecodeBackup(r io.Reader) (*Archive, error) { return decode(r, maxBytes) }

func decode(r io.Reader, limit int64) (*Archive, error) {
	var document json.RawMessage
	limited := &io.LimitedReader{R: r, N: limit + 1}
	decoder := json.NewDecoder(limited)
	err := decoder.Decode(&document)
	_, isSyntax := errors.AsType[*json.SyntaxError](err)
	switch {
	case limited.N == 0:
		return nil, errTooLarge
	case errors.Is(err, io.EOF):
		return nil, errors.New("it is empty")
	case errors.Is(err, io.ErrUnexpectedEOF):
		return nil, errors.New("it is truncated; use another copy, or an earlier backup")
	case isSyntax: // The error would quote a part of a file that may have credentials.
		return nil, fmt.Errorf("%w, or is damaged, compressed or encrypted", errForeign)
	case err != nil:
		return nil, err
	case decoder.More():
		return nil, errors.New("it continues after the end of the backup; keep each backup in a file of its own")
	}
	return parse(document)
}

func parse(document json.RawMessage) (*Archive, error) {
	a := &Archive{}
	if json.Unmarshal(document, &a.header) != nil || a.Kind != archiveKind {
		return nil, errForeign
	}
	if a.Format > archiveFormat {
		return nil, fmt.Errorf("it has format %d, and this windlass reads format %d; use a newer release", a.Format, archiveFormat)
	}
	if err := json.Unmarshal(document, a); err != nil || a.HubID == "" || a.TakenAt.IsZero() || slices.Contains(a.Items, nil) {
		return nil, errors.New("it is damaged: hubID, takenAt or an entry of items is missing or invalid")
	}
	return a, nil
}

// Encode writes an archive.
func (a *Archive) Encode(w io.Writer) error {
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", " ")
	return encoder.Encode(a)
}

// sizeWarnings reports an archive that is too large to restore. It is still written, since a user can remove records from it.
func (a *Archive) sizeWarnings(limit int) ([]string, error) {
	var size byteCounter
	if err := a.Encode(&size); err != nil || int(size) <= limit {
		return nil, err
	}
	return []string{fmt.Sprintf("the backup has %d MiB, and a restore reads at most %d MiB; delete old RolloutRecords, "+
		"or lower historyLimit in the policies", size>>20, limit>>20)}, nil
}

type byteCounter int

// Write implements io.Writer.
func (c *byteCounter) Write(data []byte) (int, error) {
	*c += byteCounter(len(data))
	return len(data), nil
}

// id identifies the backup in annotations, and in the names of Freezes.
func (a *Archive) id() string { return a.TakenAt.UTC().Format("20060102-150405") }
