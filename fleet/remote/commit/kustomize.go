// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"path"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// maxKustomizationBytes limits the memory of the YAML parser.
const maxKustomizationBytes = 256 << 10

// kustomizePatches returns the paths of the files that are patches. A patch has the name from its base, and declares no object itself.
func kustomizePatches(files []git.File) map[string]bool {
	patches := map[string]bool{}
	for _, f := range files {
		dir := path.Dir(f.Path)
		if !isKustomization(f) || len(f.Data) > maxKustomizationBytes {
			continue
		}
		var kustomization struct {
			Patches        []struct{ Path string }
			StrategicMerge []string `yaml:"patchesStrategicMerge"`
		}
		_ = yaml.Unmarshal(f.Data, &kustomization) // A patch that is missed only causes a warning.
		for _, patch := range kustomization.Patches {
			patches[path.Join(dir, patch.Path)] = true
		}
		for _, file := range kustomization.StrategicMerge {
			patches[path.Join(dir, file)] = true
		}
	}
	return patches
}

func isKustomization(f git.File) bool {
	return slices.Contains([]string{"kustomization.yaml", "kustomization.yml", "Kustomization"}, path.Base(f.Path))
}
