// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"bytes"
	"slices"

	"sigs.k8s.io/kustomize/api/types"
)

// focus renders one cluster of a Source that has many. It hides each entry of a directory or of a kustomization that is only for other
// clusters, so that the time of a build does not grow with the fleet. The zero value hides nothing.
//
// It goes by names, so its result counts only after a comparison with that of the whole Source.
type focus struct {
	// id is the same for those that hide the same entries.
	id, cluster string
	// owners returns the clusters that an entry is for. It returns none for one that they share.
	owners func(entry string) []string
}

func (f focus) hides(entry string) bool {
	if f.owners == nil {
		return false
	}
	owners := f.owners(entry)
	return len(owners) > 0 && !slices.Contains(owners, f.cluster)
}

type parsedKustomization struct {
	data   []byte
	parsed types.Kustomization
	err    error
}

// kustomizationOf parses the content of a file, and omits the hidden entries. isPartial reports whether there were any.
func (v *view) kustomizationOf(name string, data []byte) (k types.Kustomization, isPartial bool, err error) {
	file, cached := v.kustomizations[name]
	if !cached || !bytes.Equal(file.data, data) {
		file = parsedKustomization{data: data}
		file.err = file.parsed.Unmarshal(data)
		v.kustomizations[name] = file
	}
	k = file.parsed
	k.Resources = slices.DeleteFunc(slices.Clone(k.Resources), v.focus.hides)
	k.Patches = slices.DeleteFunc(slices.Clone(k.Patches), func(p types.Patch) bool { return v.focus.hides(p.Path) })
	return k, len(k.Resources)+len(k.Patches) < len(file.parsed.Resources)+len(file.parsed.Patches), file.err
}
