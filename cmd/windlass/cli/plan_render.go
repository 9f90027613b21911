// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/checkout"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// checkoutRenderer renders the commits of a plan.
type checkoutRenderer struct {
	plan *planOptions
	// checkers are by directory, and readers by the name of the ManagementCluster.
	checkers map[string]*checkout.CommitChecker
	readers  map[string]*checkout.ApplierReader
}

func newCheckoutRenderer(p *planOptions) *checkoutRenderer {
	return &checkoutRenderer{plan: p, checkers: map[string]*checkout.CommitChecker{}, readers: map[string]*checkout.ApplierReader{}}
}

// read is Checkouts.Read, with a Content that renders.
func (r *checkoutRenderer) read(ctx context.Context, checkouts *findings.Checkouts, repo *fleetv1.ClusterRepository) (findings.RepositoryContent, error) {
	content, err := checkouts.Read(repo)
	if err != nil || content.Checkout == "" {
		return content, err
	}
	checker := r.checkers[content.Checkout]
	if checker == nil {
		if checker, err = checkout.NewCommitChecker(content.Checkout, repo.Spec.URL); err != nil {
			return content, err
		}
		checker.Now = time.Now
		checker.Chain = func(wc *fleetv1.WorkloadCluster) ([]checkout.Applier, error) { return r.chain(ctx, wc) }
		r.checkers[content.Checkout] = checker
	}
	content.Render = checker.Check
	return content, nil
}

// chain reads the objects of the GitOps tool through --member-context. It returns nothing without that flag.
func (r *checkoutRenderer) chain(ctx context.Context, wc *fleetv1.WorkloadCluster) ([]checkout.Applier, error) {
	p, name := r.plan, wc.Spec.ManagementCluster
	sources := p.contextSources(p.contextFlags)
	i := slices.Index(input.SourceNames(sources), name)
	if i < 0 {
		return nil, nil
	}
	if r.readers[name] == nil {
		c, err := p.connectTo(memberFlags{context: sources[i].Name, kubeconfig: p.kubeconfig})()
		if err != nil {
			return nil, err
		}
		r.readers[name] = &checkout.ApplierReader{Client: c}
	}
	return r.readers[name].Chain(ctx, wc)
}

func (r *checkoutRenderer) close() {
	for _, checker := range r.checkers {
		_ = checker.Close() // It has only read.
	}
}
