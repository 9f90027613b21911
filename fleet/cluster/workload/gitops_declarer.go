// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import "github.com/windlass-dev/windlass/engine/capi"

// declarerOf returns the tool that the labels and annotations of an object name; zero if they name none.
func declarerOf(object capi.Meta) capi.Declarer {
	switch ref := ToolRefOf(object.Labels, object.Annotations); ref.Kind {
	case helmRelease, kustomization:
		return capi.Declarer{Name: ref.Kind + "/" + ref.Name, Tool: "Flux", Continuous: true}
	case application:
		return capi.Declarer{Name: ref.Kind + "/" + ref.Name, Tool: "Argo CD", Continuous: true}
	case plainHelm:
		return capi.Declarer{Name: "helm", Tool: "Helm"}
	}
	return capi.Declarer{}
}
