// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// located is a cluster whose files are in the checkout.
type located struct {
	cluster     *fleetv1.WorkloadCluster
	url, branch string
	source      Source
}

// errElsewhere is the cause for a cluster of another repository.
var errElsewhere = errors.New("it is applied from another repository")

// chain asks each context that may be that of the management cluster. The UID of the Cluster shows which one is.
func (r ConnectRequest) chain(ctx context.Context, wc *fleetv1.WorkloadCluster) ([]Applier, error) {
	failure := errOtherCluster
	for _, reader := range r.Readers(wc.Spec.ManagementCluster) {
		chain, err := reader.Chain(ctx, wc)
		if err == nil {
			return chain, nil
		}
		if !errors.Is(err, errOtherCluster) {
			failure = err
		}
	}
	if errors.Is(failure, errOtherCluster) {
		return nil, fmt.Errorf("no context has this Cluster; name that of management cluster %s with --member-context", wc.Spec.ManagementCluster)
	}
	return nil, failure
}

// locate takes the last object of the chain that reads the checkout, since its output includes the values of the earlier ones.
func locate(checkout *Checkout, git clone, wc *fleetv1.WorkloadCluster, chain []Applier) (located, error) {
	var others []string
	for _, a := range slices.Backward(chain) {
		for _, origin := range a.Origins {
			remote := git.remoteFor(origin.URL)
			if remote == "" {
				others = append(others, cmp.Or(origin.URL, "one with an invalid URL"))
				continue
			}
			if origin.Pinned || git.hasTag(origin.Revision) {
				return located{}, fmt.Errorf("%s follows %q, which is not a branch, so no commit would reach it", a, origin.Revision)
			}
			l := located{cluster: wc, url: pushURL(origin.URL, remote), branch: cmp.Or(origin.Revision, git.defaultBranch, git.branch)}
			if l.url == "" {
				return l, fmt.Errorf("%s follows %s, but the hub needs an ssh or https URL; add a remote with one", a, origin.URL)
			}
			var err error
			l.source, err = sourceOf(checkout, wc, a, chain)
			return l, err
		}
	}
	switch {
	case len(others) > 0:
		return located{}, fmt.Errorf("%w, %s", errElsewhere, policy.JoinNames(slices.Compact(others)))
	case len(chain) == 0:
		return located{}, fmt.Errorf("%s is not in its management cluster; set it up by hand (%s)", wc.Status.GitOps.Object, referencePage)
	}
	return located{}, fmt.Errorf("%s does not get its values from a Git repository", chain[0])
}

// pushURL returns the first URL that a ClusterRepository accepts. A tool may use plain HTTP inside its cluster.
func pushURL(urls ...string) string {
	for _, url := range urls {
		if strings.HasPrefix(url, "ssh://") || strings.HasPrefix(url, "https://") {
			return url
		}
	}
	return ""
}

// sourceOf returns the source of an applier whose output has the Cluster. An Application can have several.
func sourceOf(checkout *Checkout, wc *fleetv1.WorkloadCluster, a Applier, chain []Applier) (Source, error) {
	sources, err := checkout.SourcesOf(a.Object)
	if len(sources) == 0 {
		return Source{}, cmp.Or(err, fmt.Errorf("%s has no source that can be rendered", a))
	}
	for i := range sources {
		sources[i].Known = append(sources[i].Known, a.Object)
		for _, other := range chain {
			sources[i].Known = append(sources[i].Known, other.Known...)
		}
	}
	for _, source := range sources {
		result, err := checkout.Render(source, nil)
		isCluster := func(o Object) bool { return o.GetKind() == "Cluster" && o.GetName() == wc.Spec.Cluster.Name }
		if err == nil && slices.ContainsFunc(result.Objects, isCluster) {
			return source, nil
		}
	}
	return sources[0], nil // Marking reports what is wrong with it.
}
