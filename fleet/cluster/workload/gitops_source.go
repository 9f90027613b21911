// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy/text"
)

// source is what a GitRepository or an Application follows.
type source struct {
	// repository is the result of repositoryPath.
	repository string
	// field selects the revision, and has the value.
	field, value string
	// onBranch means that the value stands for the branch of the ClusterRepository.
	onBranch bool
}

func (o object) sources(branch string) (all []source) {
	full := "refs/heads/" + branch
	for _, s := range o.Spec.Sources {
		// HEAD is the default branch, which the hub does not know.
		onBranch := slices.Contains([]string{"", "HEAD", branch, full}, s.TargetRevision)
		all = append(all, source{repositoryPath(s.RepoURL), "targetRevision", s.TargetRevision, onBranch})
	}
	if o.Spec.URL == "" {
		return all
	}
	path, ref := repositoryPath(o.Spec.URL), o.Spec.Ref
	named := cmp.Or(ref.Branch, "master")
	byPrecedence := []source{
		{path, "spec.ref.commit", ref.Commit, false},
		{path, "spec.ref.name", ref.Name, ref.Name == full},
		{path, "spec.ref.semver", ref.SemVer, false},
		{path, "spec.ref.tag", ref.Tag, false},
		{path, "spec.ref.branch", named, named == branch},
	}
	return slices.DeleteFunc(byPrecedence, func(s source) bool { return s.value == "" })[:1]
}

// repositoryPath identifies a repository regardless of the protocol. It omits the host, because a server often has another name for SSH
// or inside a cluster, and the segments that Azure DevOps and Bitbucket add for one protocol.
func repositoryPath(address string) string {
	u, err := parseAddress(address)
	if err != nil {
		return ""
	}
	segments := slices.DeleteFunc(strings.Split(strings.ToLower(u.Path), "/"), func(s string) bool {
		return slices.Contains([]string{"", "v3", "_git", "scm"}, s)
	})
	return strings.TrimSuffix(strings.Join(segments, "/"), ".git")
}

// parseAddress also accepts the form git@host:path.
func parseAddress(address string) (*url.URL, error) {
	if !strings.Contains(address, "://") {
		address = "ssh://" + strings.Replace(address, ":", "/", 1)
	}
	return url.Parse(address)
}

// ownSources returns the sources of an object that are the repository of the hub.
func (t Tool) ownSources(o object) []source {
	return slices.DeleteFunc(o.sources(t.repository.Branch), func(s source) bool { return s.repository != repositoryPath(t.repository.URL) })
}

func (t Tool) followsBranch(o object) bool {
	return slices.ContainsFunc(t.ownSources(o), func(s source) bool { return s.onBranch })
}

func (t Tool) reachesBranch() bool { return slices.ContainsFunc(t.chain, t.followsBranch) }

// overridesSource reports whether a Kustomization or an Application adds values of its own.
func (o object) overridesSource() bool {
	renders := func(s applicationSource) bool { return s.Helm != nil || s.Kustomize != nil || s.Plugin != nil }
	return o.Spec.PostBuild != nil || len(o.Spec.Patches) > 0 || slices.ContainsFunc(o.Spec.Sources, renders)
}

func (o object) verifiesCommits() bool { return o.Spec.Verify != nil && o.Spec.Verify.Mode != "Tag" }

// otherRevision is never certain, because a pipeline may promote each commit to that revision.
func otherRevision(t Tool, o object) difference {
	own := t.ownSources(o)
	if len(own) == 0 || t.followsBranch(o) {
		return difference{}
	}
	return difference{delays: true, text: fmt.Sprintf("follows %.100q (%s), so a commit to branch %s upgrades the control plane whenever it is "+
		"promoted, even outside a window; promote it within syncTimeout (%s), or use the same branch in both places",
		own[0].value, own[0].field, t.repository.Branch, text.Duration(t.syncTimeout()))}
}

// otherRepository is never certain, because that may be a mirror.
func otherRepository(t Tool, o object) difference {
	all := o.sources(t.repository.Branch)
	if len(all) == 0 || len(t.ownSources(o)) > 0 || t.reachesBranch() {
		return difference{}
	}
	return difference{text: fmt.Sprintf("follows the repository %.100q, but the hub pushes to %.100q; check spec.url of the ClusterRepository",
		all[0].repository, repositoryPath(t.repository.URL))}
}

func unsignedCommits(t Tool, o object) difference {
	if !o.verifiesCommits() || !t.unsigned || !t.followsBranch(o) {
		return difference{}
	}
	if t.repository.PushBranch != "" { // The forge may sign the merge.
		return difference{text: "has spec.verify, and the hub's commits are unsigned; check that merging one gives a commit with a signature that it trusts"}
	}
	return difference{certain: true, text: "has spec.verify, so an unsigned commit would stop it for all its users; add a signingKey that it trusts " +
		"to the hub's Secret " + t.repository.SecretRef.Name}
}

// slowSource is never certain, because a webhook may trigger it.
func slowSource(t Tool, o object) difference {
	late := t.exceedsTimeout(o.Spec.Interval.Duration)
	if late == "" || !t.followsBranch(o) {
		return difference{}
	}
	return difference{text: "fetches every " + late + "; shorten its spec.interval, unless a webhook triggers it"}
}
