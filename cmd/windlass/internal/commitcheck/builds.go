// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commitcheck

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/appliers"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/render"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/repositories"
)

// build is how the files of one cluster are rendered.
type build struct {
	// name is the same for all clusters with these sources.
	name    string
	sources []render.Source
	// files is nil before filesOf.
	files []string
	// unread is why the sources are not those of the management cluster.
	unread error
}

// buildOf prefers the objects in the management cluster to what the checkout tells.
func (c *Checker) buildOf(d repositories.Declared) *build {
	if b := c.builds[d.Cluster.Name]; b != nil {
		return b
	}
	b := &build{}
	chain, err := c.Chain(d.Cluster)
	if err == nil {
		b.sources, err = c.sourcesIn(chain)
	}
	b.unread = err
	if len(b.sources) == 0 {
		b.sources = c.checkout.Infer(d.Path)
	}
	for _, source := range b.sources {
		b.name += cmp.Or(source.Name, source.Path) + "\n"
	}
	c.builds[d.Cluster.Name] = b
	return b
}

// sourcesIn takes the last object of a chain that reads the repository, since its output includes the earlier ones.
func (c *Checker) sourcesIn(chain []appliers.Applier) ([]render.Source, error) {
	for _, a := range slices.Backward(chain) {
		if !slices.ContainsFunc(a.Origins, func(o appliers.Origin) bool { return appliers.SameRepository(o.URL, c.url) }) {
			continue
		}
		sources, err := c.checkout.SourcesOf(a.Object)
		for i := range sources {
			for _, other := range chain {
				sources[i].Known = append(sources[i].Known, other.Known...)
			}
		}
		return sources, err
	}
	return nil, nil
}

// filesOf returns the files that a build reads in the checkout.
func (c *Checker) filesOf(b *build) []string {
	if b.files == nil {
		result, _ := c.render(b.sources, nil) // A build that fails is not compared.
		b.files = append([]string{}, result.Files...)
	}
	return b.files
}

func (c *Checker) render(sources []render.Source, replaced map[string][]byte) (render.Result, error) {
	var all render.Result
	for _, source := range sources {
		result, err := c.checkout.Render(source, replaced)
		if err != nil {
			return render.Result{}, err
		}
		all.Objects = append(all.Objects, result.Objects...)
		all.Files = append(all.Files, result.Files...)
		all.Failures = append(all.Failures, result.Failures...)
		all.Missing = append(all.Missing, result.Missing...)
	}
	return all, nil
}
