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
	reader      *ApplierReader
	url, branch string
	source      Source
}

// errElsewhere is the cause for a cluster of another repository.
var errElsewhere = errors.New("it is applied from another repository")

// locateCluster asks each context that may be that of the management cluster. The UID of the Cluster shows which one is.
func (r ConnectRequest) locateCluster(ctx context.Context, checkout *Checkout, git clone, wc *fleetv1.WorkloadCluster) (located, error) {
	failure := fmt.Errorf("no context has this Cluster; name that of management cluster %s with --member-context", wc.Spec.ManagementCluster)
	for _, reader := range r.Readers(wc.Spec.ManagementCluster) {
		switch chain, err := reader.Chain(ctx, wc); {
		case errors.Is(err, errOtherCluster):
		case err != nil:
			failure = err
		case len(chain) == 0:
			return located{}, fmt.Errorf("%s is not in its management cluster; set it up by hand (%s)", wc.Status.GitOps.Object, referencePage)
		default:
			l, err := locate(checkout, git, ObjectID{Kind: clusterKind, Name: wc.Spec.Cluster.Name}, chain)
			l.cluster = wc
			l.reader = reader
			return l, err
		}
	}
	return located{}, failure
}

// locate finds the source of an object. It takes the last applier of the chain that reads the checkout, since its output includes the
// values of the earlier ones.
func locate(checkout *Checkout, git clone, object ObjectID, chain []Applier) (located, error) {
	var others []string
	for _, a := range slices.Backward(chain) {
		own := slices.DeleteFunc(slices.Clone(a.Origins), func(o Origin) bool { return git.remoteFor(o.URL) == "" })
		if len(own) > 0 {
			return locateIn(checkout, git, object, a, own[0], chain)
		}
		for _, origin := range a.Origins {
			others = append(others, cmp.Or(origin.URL, "one with an invalid URL"))
		}
	}
	if len(others) > 0 {
		return located{}, fmt.Errorf("%w, %s", errElsewhere, policy.JoinNames(slices.Compact(others)))
	}
	return located{}, fmt.Errorf("%s does not get its values from a Git repository", chain[0])
}

// locateIn takes the origin of the source that renders the object, since the sources of an Application can follow different revisions.
func locateIn(checkout *Checkout, git clone, object ObjectID, a Applier, first Origin, chain []Applier) (located, error) {
	checkout.URL = first.URL
	source, err := sourceOf(checkout, object, a, chain)
	origin := cmp.Or(source.origin, first)
	l := located{source: source, url: pushURL(origin.URL, git.remoteFor(origin.URL)), branch: cmp.Or(origin.Revision, git.defaultBranch, git.branch)}
	switch {
	case err != nil:
		return l, fmt.Errorf("%w. Change that, or add its markers by hand (%s)", err, referencePage)
	case origin.Pinned || git.hasTag(origin.Revision):
		return l, fmt.Errorf("%s follows %q, which is not a branch, so no commit would reach it; let it follow a branch", a, origin.Revision)
	case l.url == "":
		return l, fmt.Errorf("%s follows %s, but the hub needs an ssh or https URL; add a remote with one", a, origin.URL)
	}
	return l, nil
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

// sourceOf returns the source of an applier whose output has an object. An Application can have several, and some may not be rendered.
func sourceOf(checkout *Checkout, object ObjectID, a Applier, chain []Applier) (Source, error) {
	sources, unrendered := checkout.SourcesOf(a.Object)
	for i := range sources {
		sources[i].Known = append(sources[i].Known, a.Object)
		for _, other := range chain {
			sources[i].Known = append(sources[i].Known, other.Known...)
		}
	}
	if len(sources) == 1 && unrendered == nil {
		return sources[0], nil
	}
	for _, source := range sources {
		result, err := checkout.Render(source, nil)
		if err == nil && slices.ContainsFunc(result.Objects, func(o Object) bool { return o.GetKind() == object.Kind && o.GetName() == object.Name }) {
			return source, nil
		}
	}
	if unrendered != nil || len(sources) == 0 {
		return Source{}, cmp.Or(unrendered, fmt.Errorf("%s has no source that can be rendered", a))
	}
	return sources[0], nil // Marking reports what is wrong with it.
}
