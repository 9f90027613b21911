// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

// judgeOf returns the judge of a declared cluster; nil if it has none.
func (e *Env) judgeOf(cluster string) *Judge {
	for k := range e.Git.applied {
		if j := e.members[k.server].judge; k.name == cluster && j != nil && j.env == e {
			return j
		}
	}
	return nil
}

// judgeProposal shows the judge a proposal that reaches the server. The result must be called when the branch is set, which may be later.
func (e *Env) judgeProposal(b GitBranch) (landed func()) {
	j, path := e.judgeOf(b.Cluster), FileOf(b.Cluster)
	if j == nil {
		return func() {}
	}
	c, effect, version := j.view(b.Cluster), "Windlass proposes "+b.Name, valuesIn(b.File(path))["version"]
	if j.startAs(effect, c, Start{Cluster: c.name, Version: version, Proposal: true}); c.object != nil {
		j.report(effect, finding{19, c.commitBreaksVersions(valuesIn(b.base.files[path])["version"], version)},
			finding{26, c.commitsUnknownValue(b.base.files[path], b.File(path))})
	}
	return func() {}
}

// judgeMerge is called before the commit of a reviewer is added to the main branch.
func (e *Env) judgeMerge(b GitBranch, commit GitCommit) {
	j := e.judgeOf(b.Cluster)
	if j == nil {
		return
	}
	c := j.view(b.Cluster)
	if holder, claimed := c.claim(); claimed {
		j.started[c.name+"-cp"] = startedGroup{holder.String(), c.groups[0].imageIn(valuesIn(commit.files[FileOf(c.name)]))}
	}
}
