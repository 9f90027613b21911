// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"encoding/json"
	"strconv"
	"strings"
)

// nodeVersionKey is the annotation in which k8sd reports the snap of a Node.
const nodeVersionKey = "k8sd.io/version"

// NodeRevision returns the snap revision in the annotations of a Node. It is empty if k8sd reports none.
func NodeRevision(annotations map[string]string) string {
	var reported struct {
		Revision string `json:"revision"`
	}
	if json.Unmarshal([]byte(annotations[nodeVersionKey]), &reported) != nil {
		return ""
	}
	return reported.Revision
}

// RevisionOf returns the revision of a target such as revision=640. It is empty for any other target.
func RevisionOf(target string) string {
	if revision, found := strings.CutPrefix(target, string(Revision)+"="); found {
		return revision
	}
	return ""
}

// RevisionAtLeast reports whether a revision of the store is the same as another one, or later. It is false if one of them is unknown,
// or that of a local file, such as x1.
func RevisionAtLeast(revision, least string) bool {
	have, haveErr := strconv.Atoi(revision)
	want, wantErr := strconv.Atoi(least)
	return haveErr == nil && wantErr == nil && have >= want
}
