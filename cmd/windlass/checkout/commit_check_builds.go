// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// appliedBuild is how the files of one cluster are rendered.
type appliedBuild struct {
	// name is the same for all clusters with these sources.
	name    string
	sources []Source
	// files is nil before filesOf.
	files []string
	// unread is why the sources are not those of the management cluster.
	unread error
}

// buildOf prefers the objects in the management cluster to what the checkout tells.
func (c *CommitChecker) buildOf(d findings.DeclaredCluster) *appliedBuild {
	if b := c.builds[d.Cluster.Name]; b != nil {
		return b
	}
	b := &appliedBuild{}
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
func (c *CommitChecker) sourcesIn(chain []Applier) ([]Source, error) {
	for _, a := range slices.Backward(chain) {
		if !slices.ContainsFunc(a.Origins, func(o Origin) bool { return sameRepository(o.URL, c.url) }) {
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
func (c *CommitChecker) filesOf(b *appliedBuild) []string {
	if b.files == nil {
		result, _ := c.render(b.sources, nil) // A build that fails is not compared.
		b.files = append([]string{}, result.Files...)
	}
	return b.files
}

func (c *CommitChecker) render(sources []Source, replaced map[string][]byte) (Rendering, error) {
	all := Rendering{charts: map[string]workload.ChartSpec{}}
	for _, source := range sources {
		result, err := c.checkout.Render(source, replaced)
		if err != nil {
			return Rendering{}, err
		}
		all.Objects = append(all.Objects, result.Objects...)
		maps.Copy(all.charts, result.charts)
		all.Files = append(all.Files, result.Files...)
		all.Failures = append(all.Failures, result.Failures...)
		all.Missing = append(all.Missing, result.Missing...)
	}
	return all, nil
}
