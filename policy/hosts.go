// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

// A host is a cluster that runs Cluster API or the hub. Suppose that the controllers which upgrade eu-1 run in infra-1, and that both are
// in one wave. Upgrading infra-1 restarts those controllers, and a bad release could stop them while eu-1 is half upgraded. A host is
// therefore never upgraded at the same time as a cluster that it manages (invariant "Limits from the start").

func (s *slots) countHost(c *Cluster, n int) {
	for _, name := range c.Manages {
		if s.hosts == nil {
			s.hosts = map[string]int{}
		}
		s.hosts[name] += n
	}
}

// hostConflict returns a wait while the host of a cluster is in progress, or a cluster that it manages.
func (s *slots) hostConflict(c *Cluster) *Waiting {
	if s.hosts[c.Member]+s.fleet.Members[c.Member].HostsElsewhere > 0 {
		return wait(ReasonMaxConcurrency, "the cluster that runs the hub or management cluster %s is being upgraded", c.Member)
	}
	for _, name := range c.Manages {
		if s.inMember(name) > 0 {
			return wait(ReasonMaxConcurrency, "it runs controllers that are upgrading clusters of management cluster %s", name)
		}
	}
	return nil
}

// hasHosts reports whether hostConflict can apply.
func (f *Fleet) hasHosts() bool {
	for _, m := range f.Members {
		if m.HostsElsewhere > 0 {
			return true
		}
	}
	for i := range f.Clusters {
		if len(f.Clusters[i].Manages) > 0 {
			return true
		}
	}
	return false
}
