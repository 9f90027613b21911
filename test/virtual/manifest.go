// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// CreateFromYAML decodes a manifest into an empty object, and creates it as Create does.
func (e *Env) CreateFromYAML(o client.Object, manifest string) {
	e.t.Helper()
	e.must(yaml.UnmarshalStrict([]byte(manifest), o))
	e.Create(o)
}

// Manifest returns the objects of Cluster API and of its providers in a management cluster, as YAML.
func (e *Env) Manifest(managementCluster string) string {
	var documents []string
	e.objects.each(func(k key, o client.Object) {
		ofClusterAPI := strings.HasSuffix(o.GetObjectKind().GroupVersionKind().Group, Kinds.Cluster.Group)
		if k.server == managementCluster && ofClusterAPI && k.kind != instanceKind {
			document, err := yaml.Marshal(o)
			e.must(err)
			documents = append(documents, string(document))
		}
	})
	return strings.Join(documents, "---\n")
}
