// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// This file reads objects of the hub from YAML or JSON files. In kinds that users write, an unknown field or a
// value that the API server would reject is an error. In kinds that the hub writes, unknown fields are ignored, so that the
// inventory of a newer hub can be read.

// skippedKinds are accepted in files, but not read, because a forecast does not depend on them.
const skippedKinds = model.KindAction | model.KindRecord | model.KindCheckRun

// Read reads files, standard input, and the .yaml, .yml and .json files of directories in the order of their names. The
// error lists the documents that the hub would reject, with their file and position.
func Read(stdin io.Reader, paths ...string) (*model.Snapshot, error) {
	all := &collector{Snapshot: &model.Snapshot{Unread: skippedKinds}, seen: map[string]string{}, foreign: map[string][]string{}}
	reader := ManifestReader{Stdin: stdin}
	err := reader.Read(all.add, paths...)
	all.Notes = reader.Notes
	for _, kind := range slices.Sorted(maps.Keys(all.foreign)) {
		note := fmt.Sprintf("skipped %s, which is not a Windlass kind: %s", kind, policy.JoinNames(all.foreign[kind]))
		if strings.HasPrefix(kind, "Cluster ("+capi.Group+"/") {
			note += "; convert Cluster API objects with windlass inventory -f"
		}
		all.Notes = append(all.Notes, note)
	}
	return all.Snapshot, err
}

// collector collects the objects while files are read.
type collector struct {
	*model.Snapshot
	// seen is the file and document of each object, by kind, namespace and name.
	seen map[string]string
	// foreign are the names of the objects of other API groups, by kind.
	foreign map[string][]string
}
