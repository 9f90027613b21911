// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sandbox

import (
	"slices"
	"strings"
	"time"
)

// Refreshes returns when the machines of a cluster have received a request to refresh, from a time on. The oldest comes first.
func (s *Sandbox) Refreshes(cluster string, since time.Time) (times []time.Time) {
	for _, request := range s.World.Sim().Log() {
		if strings.HasPrefix(request.Node, cluster+"-") && !request.Time.Before(since) {
			times = append(times, request.Time)
		}
	}
	return times
}

// Running returns the clusters whose machines all run a version. It reads the machines, and not the hub.
func (s *Sandbox) Running(version string) (clusters []string) {
	for _, r := range regions {
		for _, c := range r.member().Clusters {
			var installed []string
			for _, machine := range c.Machines() {
				node, _ := s.Node(PathOf(c.Name()), machine.Name) // An unknown node has no version.
				installed = append(installed, s.World.Sim().Version(node))
			}
			if slices.Equal(slices.Compact(installed), []string{version}) {
				clusters = append(clusters, c.Name())
			}
		}
	}
	return clusters
}
