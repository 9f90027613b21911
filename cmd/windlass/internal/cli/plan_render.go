// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/appliers"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/commitcheck"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/inventory"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/repositories"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// checkoutRenderer renders the commits of a plan.
type checkoutRenderer struct {
	plan *planOptions
	// checkers are by directory, and readers by the name of the ManagementCluster.
	checkers map[string]*commitcheck.Checker
	readers  map[string]*appliers.Reader
}

func newCheckoutRenderer(p *planOptions) *checkoutRenderer {
	return &checkoutRenderer{plan: p, checkers: map[string]*commitcheck.Checker{}, readers: map[string]*appliers.Reader{}}
}

// read is Checkouts.Read, with a Content that renders.
func (r *checkoutRenderer) read(ctx context.Context, checkouts *repositories.Checkouts, repo *fleetv1.ClusterRepository) (repositories.Content, error) {
	content, err := checkouts.Read(repo)
	if err != nil || content.Checkout == "" {
		return content, err
	}
	checker := r.checkers[content.Checkout]
	if checker == nil {
		if checker, err = commitcheck.Open(content.Checkout, repo.Spec.URL); err != nil {
			return content, err
		}
		checker.Now = time.Now
		checker.Chain = func(wc *fleetv1.WorkloadCluster) ([]appliers.Applier, error) { return r.chain(ctx, wc) }
		r.checkers[content.Checkout] = checker
	}
	content.Render = checker.Check
	return content, nil
}

// chain reads the objects of the GitOps tool through --member-context. It returns nothing without that flag.
func (r *checkoutRenderer) chain(ctx context.Context, wc *fleetv1.WorkloadCluster) ([]appliers.Applier, error) {
	p, name := r.plan, wc.Spec.ManagementCluster
	sources := p.contextSources(p.contexts, p.kubeconfig, p.namespaces)
	i := slices.Index(inventory.Names(sources), name)
	if i < 0 {
		return nil, nil
	}
	if r.readers[name] == nil {
		c, err := p.connectTo(memberFlags{context: sources[i].Name, kubeconfig: p.kubeconfig})()
		if err != nil {
			return nil, err
		}
		r.readers[name] = &appliers.Reader{Client: c}
	}
	return r.readers[name].Chain(ctx, wc)
}

func (r *checkoutRenderer) close() {
	for _, checker := range r.checkers {
		_ = checker.Close() // It has only read.
	}
}
