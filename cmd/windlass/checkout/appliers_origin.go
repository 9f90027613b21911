// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Origin is a revision of a Git repository that a tool follows.
type Origin struct {
	// URL has no credential.
	URL string
	// Revision is a branch, or for Argo CD also a tag or a commit. It is empty for the default branch.
	Revision string
	// Pinned means that Revision is known not to be a branch.
	Pinned bool
}

// scpAddress matches git@host:path.
var scpAddress = regexp.MustCompile(`^((?:[\w.-]+@)?[\w.-]+):([^@:]+)$`)

// cleanURL returns the address of a repository as a URL without a password, a token or a query. It is empty for an address that
// cannot be parsed, since any part of that may be a credential.
func cleanURL(address string) string {
	if parts := scpAddress.FindStringSubmatch(address); parts != nil && !strings.Contains(address, "://") {
		address = "ssh://" + parts[1] + "/" + strings.TrimPrefix(parts[2], "/")
	}
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || strings.Contains(u.Path+u.RawQuery+u.Fragment, "@") {
		return ""
	}
	clean := url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}
	if u.Scheme == "ssh" && u.User != nil {
		clean.User = url.User(u.User.Username())
	}
	return clean.String()
}

// sameRepository compares two results of cleanURL as the hub does. It ignores the host, because a server often has another name for SSH or
// inside a cluster, and the segments that Azure DevOps and Bitbucket add for one protocol.
func sameRepository(a, b string) bool {
	path := comparablePath(a)
	return path != "" && path == comparablePath(b)
}

func comparablePath(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	segments := slices.DeleteFunc(strings.Split(strings.ToLower(u.Path), "/"), func(s string) bool {
		return slices.Contains([]string{"", "v3", "_git", "scm"}, s)
	})
	return strings.TrimSuffix(strings.Join(segments, "/"), ".git")
}

// fluxOrigin returns what a GitRepository follows. The cases are in Flux's order of precedence.
func fluxOrigin(repository *unstructured.Unstructured) Origin {
	ref, _, _ := unstructured.NestedStringMap(repository.Object, "spec", "ref")
	o := Origin{URL: cleanURL(text(repository, "spec", "url"))}
	branch, isBranch := strings.CutPrefix(ref["name"], "refs/heads/")
	switch pinned := cmp.Or(ref["commit"], ref["name"], ref["semver"], ref["tag"]); {
	case ref["commit"] == "" && isBranch:
		o.Revision = branch
	case pinned != "":
		o.Revision = pinned
		o.Pinned = true
	default:
		o.Revision = cmp.Or(ref["branch"], "master")
	}
	return o
}

// commitOrTag matches a hash, a full name of a tag, and a range of versions.
var commitOrTag = regexp.MustCompile(`^[0-9a-f]{40}$|^refs/|[*^~<>= ]`)

func (s applicationSource) origin() Origin {
	revision := strings.TrimPrefix(s.TargetRevision, "refs/heads/")
	if revision == "HEAD" {
		revision = ""
	}
	return Origin{URL: cleanURL(s.RepoURL), Revision: revision, Pinned: commitOrTag.MatchString(revision)}
}
