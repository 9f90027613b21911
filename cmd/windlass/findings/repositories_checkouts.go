// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// Checkouts are local directories by the name of their ClusterRepository. The empty name stands for the other repositories.
type Checkouts struct {
	dirs map[string]string
	used map[string]bool
	// unnamed is the first repository that was read from the directory without a name.
	unnamed *fleetv1.ClusterRepository
}

// ParseCheckouts parses the values of --checkout, each DIR or NAME=DIR.
func ParseCheckouts(values []string) (*Checkouts, error) {
	c := &Checkouts{dirs: map[string]string{}, used: map[string]bool{}}
	for _, value := range values {
		name, dir, found := strings.Cut(value, "=")
		if !found || len(validation.IsDNS1123Subdomain(name)) > 0 {
			name, dir = "", value
		}
		if info, err := os.Stat(dir); err != nil || !info.IsDir() {
			return nil, fmt.Errorf("--checkout: %q is not a directory; specify the root of a clone as DIR, or as NAME=DIR for one ClusterRepository", dir)
		}
		if c.dirs[name] != "" {
			return nil, fmt.Errorf("--checkout: %q and %q are for the same repository; write NAME=DIR once for each ClusterRepository", c.dirs[name], dir)
		}
		c.dirs[name] = dir
	}
	return c, nil
}

// Read returns the checkout of a repository. It fails if one directory would stand for different branches.
func (c *Checkouts) Read(repo *fleetv1.ClusterRepository) (RepositoryContent, error) {
	name := repo.Name
	switch {
	case c.dirs[name] != "":
	case c.dirs[""] == "":
		return RepositoryContent{Unread: "no checkout is specified for it"}, nil
	default:
		name, c.unnamed = "", cmp.Or(c.unnamed, repo)
		if first := c.unnamed; first.Spec.URL != repo.Spec.URL || first.Spec.Branch != repo.Spec.Branch {
			return RepositoryContent{}, fmt.Errorf("--checkout %s is ambiguous, because the plan has several repositories or branches; write --checkout %s=DIR --checkout %s=DIR",
				c.dirs[""], first.Name, repo.Name)
		}
	}
	c.used[name] = true
	return RepositoryContent{Checkout: c.dirs[name], read: func(path string) ([]git.File, error) { return git.ReadCheckout(c.dirs[name], path) }}, nil
}

// Unused returns a note for each checkout that was not read.
func (c *Checkouts) Unused() (notes []string) {
	for _, name := range slices.Sorted(maps.Keys(c.dirs)) {
		switch {
		case c.used[name]:
		case name != "":
			notes = append(notes, fmt.Sprintf("--checkout %s=%s has no effect: the plan has no commit to a ClusterRepository of that name", name, c.dirs[name]))
		default:
			notes = append(notes, fmt.Sprintf("--checkout %s has no effect: it needs a policy with target.clusterAPI, and a ClusterRepository for a planned cluster", c.dirs[name]))
		}
	}
	return notes
}
