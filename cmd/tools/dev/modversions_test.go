// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

func TestSharedModulesMustHaveTheSameVersion(t *testing.T) {
	const older = "b/go.mod has example.com/a v1.1.0, but go.mod has v1.2.0: require or replace it with that version"
	for name, c := range map[string]struct{ other, want string }{
		"the same version":      {"require example.com/a v1.2.0", "<nil>"},
		"a module of its own":   {"require example.com/b v1.0.0", "<nil>"},
		"another version":       {"require example.com/a v1.1.0", older},
		"replaced by the same":  {"require example.com/a v1.3.0\nreplace example.com/a => example.com/a v1.2.0", "<nil>"},
		"replaced by another":   {"require example.com/a v1.2.0\nreplace example.com/a => example.com/a v1.1.0", older},
		"an unused replacement": {"replace example.com/a => example.com/a v1.1.0", "<nil>"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := fstest.MapFS{"go.mod": {Data: []byte("require example.com/a v1.2.0")}, "b/go.mod": {Data: []byte(c.other)}}
			if diff := cmp.Diff(c.want, fmt.Sprint(checkVersions(dir, []string{"go.mod", "b/go.mod"}))); diff != "" {
				t.Errorf("the error (-want +got):\n%s", diff)
			}
		})
	}
}
