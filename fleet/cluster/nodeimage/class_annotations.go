// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
)

// A patch of a ClusterClass can copy the annotations of the Cluster into a machine template. Any new annotation then replaces the
// machines, outside their maintenance window.

// builtinPath matches a path into the builtin variables of Cluster API.
var builtinPath = regexp.MustCompile(`\bbuiltin(\.\w+)*`)

// readsClusterAnnotations returns Facts.ReadsAnnotations.
func readsClusterAnnotations(class *unstructured.Unstructured) *bool {
	isExternal := false
	for _, l := range capi.Leaves(class, "spec", "patches") {
		isComputed := slices.Contains(l.Keys, "enabledIf") || slices.Contains(l.Keys, "valueFrom")
		if isComputed && slices.ContainsFunc(builtinPath.FindAllString(l.Value, -1), includesAnnotations) {
			return new(true)
		}
		isExternal = isExternal || len(l.Keys) > 1 && l.Keys[1] == "external"
	}
	if isExternal { // A runtime extension gets all variables.
		return nil
	}
	return new(false)
}

// includesAnnotations reports whether a path leads to the annotations of the Cluster, to one of them, or to an object that contains them.
func includesAnnotations(path string) bool {
	const annotations = "builtin.cluster.metadata.annotations."
	path += "."
	return strings.HasPrefix(annotations, path) || strings.HasPrefix(path, annotations)
}
