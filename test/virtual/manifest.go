// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// CreateFromYAML decodes a manifest into an empty object, and creates it as Create does.
func (e *Env) CreateFromYAML(o client.Object, manifest string) {
	e.t.Helper()
	e.must(yaml.UnmarshalStrict([]byte(manifest), o))
	e.Create(o)
}
