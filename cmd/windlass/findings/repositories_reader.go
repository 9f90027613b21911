// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// The code in repositories*.go reads ClusterRepositories for the CLI, from their servers or from local checkouts. It never pushes.

const fetchTimeout = time.Minute

var serverOfURL = regexp.MustCompile(`^[^/]*//[^/]*`)

// RepositoryContent is the result of reading a repository. Exactly one of its strings is set.
type RepositoryContent struct {
	// Head is the commit that was fetched, and Checkout a local directory.
	Head, Checkout string
	// Refused is a problem that the hub would also have. Unread is one of this user or this machine.
	Refused, Unread string
	// Render is nil unless commits can be rendered, which needs a checkout.
	Render func(CommitPrediction) Rendering

	read func(path string) ([]git.File, error)
}

// HasFiles reports whether Scan may be called.
func (c RepositoryContent) HasFiles() bool { return c.read != nil }

// Scan reads the files at the path of a cluster.
func (c RepositoryContent) Scan(s commit.Scanner, wc *fleetv1.WorkloadCluster, path string) (commit.Content, error) {
	files, err := c.read(path)
	if err != nil {
		return commit.Content{}, err
	}
	return s.Scan(wc, path, files)
}

// OpenBranch is the RepositoryReader.Open of the CLI. It allows loopback addresses, because a workstation may reach the server through a tunnel.
func OpenBranch(url, branch string) git.Branch {
	return git.Open(url, branch, outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")}})
}

// RepositoryReader fetches each branch at most once.
type RepositoryReader struct {
	// Hub has the Secrets of Stored, which are the hub's own objects. It is nil without a hub.
	Hub    client.Reader
	Stored []*fleetv1.ClusterRepository
	// Open connects to Git servers. Without it nothing is fetched.
	Open func(url, branch string) git.Branch

	fetched map[source]RepositoryContent
	// unreachable servers are tried once, because a fleet may have a repository for each cluster.
	unreachable map[string]bool
}

type source struct {
	secret                  client.ObjectKey
	url, branch, pushBranch string
}

// Fetch reads a repository from its server. The object may come from an untrusted file, so a Secret is sent only to a URL
// for which the hub itself uses it.
func (r *RepositoryReader) Fetch(ctx context.Context, repo *fleetv1.ClusterRepository) RepositoryContent {
	if r.Hub == nil || r.Open == nil {
		return RepositoryContent{Unread: "a fetch needs the Secret on the hub, and this plan does not use the hub"}
	}
	i := slices.IndexFunc(r.Stored, func(stored *fleetv1.ClusterRepository) bool {
		return (repo.Namespace == "" || repo.Namespace == stored.Namespace) && repo.Spec.URL == stored.Spec.URL && repo.Spec.SecretRef == stored.Spec.SecretRef
	})
	if i < 0 {
		return RepositoryContent{Unread: fmt.Sprintf("Secret %s is not sent to %s, because no ClusterRepository of the hub uses it for that URL", repo.Spec.SecretRef.Name, repo.Spec.URL)}
	}
	key := source{client.ObjectKey{Namespace: r.Stored[i].Namespace, Name: repo.Spec.SecretRef.Name}, repo.Spec.URL, repo.Spec.Branch, repo.Spec.PushBranch}
	if r.fetched == nil {
		r.fetched, r.unreachable = map[source]RepositoryContent{}, map[string]bool{}
	}
	if _, found := r.fetched[key]; !found {
		r.fetched[key] = r.fetch(ctx, key)
	}
	return r.fetched[key]
}

func (r *RepositoryReader) fetch(ctx context.Context, from source) RepositoryContent {
	secret, server := &corev1.Secret{}, serverOfURL.FindString(from.url)
	switch err := r.Hub.Get(ctx, from.secret, secret); {
	case apierrors.IsNotFound(err):
		return RepositoryContent{Refused: fmt.Sprintf("spec.secretRef: there is no Secret %s in namespace %s", from.secret.Name, from.secret.Namespace)}
	case apierrors.IsForbidden(err):
		return RepositoryContent{Unread: "you may not read Secret " + from.secret.Name}
	case err != nil:
		return RepositoryContent{Unread: fmt.Sprintf("reading Secret %s: %v", from.secret.Name, err)}
	}
	credentials, err := commit.Credentials(secret, from.url)
	if err != nil {
		return RepositoryContent{Refused: err.Error()}
	}
	if r.unreachable[server] {
		return RepositoryContent{Unread: "an earlier fetch from " + server + " failed"}
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	branch := r.Open(from.url, from.branch)
	head, err := branch.Fetch(ctx, credentials)
	if err == nil {
		err = branch.CheckPush(ctx)
	}
	if err == nil && from.pushBranch != "" {
		err = branch.CheckPrefix(from.pushBranch)
	}
	if _, refused := errors.AsType[*git.RefusedError](err); refused {
		return RepositoryContent{Refused: err.Error()}
	}
	if err != nil {
		r.unreachable[server] = true
		return RepositoryContent{Unread: "the fetch from this machine failed: " + err.Error()}
	}
	return RepositoryContent{Head: head, read: branch.Read}
}

// MatchesAny reports whether a repository declares one of the clusters.
func MatchesAny(repo *fleetv1.ClusterRepository, clusters []*fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(clusters, func(wc *fleetv1.WorkloadCluster) bool {
		return model.RepositoryOf([]*fleetv1.ClusterRepository{repo}, wc) != nil
	})
}
