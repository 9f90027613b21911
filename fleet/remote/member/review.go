// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"errors"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// maxReviews limits the concurrent reviews in one management cluster.
const maxReviews = 32

// reviewer finds out which permissions the hub has in a management cluster.
type reviewer struct {
	provider *Provider
	client   client.Client
	probe    rest.Interface
	// namespaces is empty for all.
	namespaces []string
}

// unreviewedError means that a management cluster is reachable, but its access reviews fail or take too long.
type unreviewedError struct{ error }

func (e *unreviewedError) Error() string {
	return "it is reachable, but the hub's permissions could not be checked: " + e.error.Error() + "; check the API server's authorization " +
		"webhooks and load"
}

func isUnreviewed(err error) bool {
	_, is := errors.AsType[*unreviewedError](err)
	return is
}

// missing returns the needed permissions that the hub lacks, in the same order, each with the first namespace that lacks it.
func (r reviewer) missing(ctx context.Context, needed []permission) ([]missingPermission, error) {
	ctx, cancel := context.WithTimeout(ctx, r.provider.reviewTimeout(r.namespaces))
	defer cancel()
	missing, err := r.review(ctx, needed)
	if err == nil || stateOf(err) != Unreachable {
		return missing, err
	}
	if _, err := r.provider.serverVersion(context.WithoutCancel(ctx), r.probe); err != nil { // The probe has its own timeout.
		return nil, err
	}
	return nil, &unreviewedError{err}
}

func (r reviewer) review(ctx context.Context, needed []permission) ([]missingPermission, error) {
	group, ctx := r.newGroup(ctx)
	listed := sync.OnceValue(func() []map[permission]bool { return r.readRules(ctx, needed) })
	lacking := make([]*string, len(needed))
	for i, p := range needed {
		group.Go(func() (err error) {
			lacking[i], err = r.firstLacking(ctx, p, listed)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	var missing []missingPermission
	for i, namespace := range lacking {
		if namespace != nil {
			missing = append(missing, missingPermission{needed[i], *namespace})
		}
	}
	return missing, nil
}

// newGroup allows a request at a time for each namespace, so that an ordinary registration causes no burst.
func (r reviewer) newGroup(ctx context.Context) (*errgroup.Group, context.Context) {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(min(max(len(r.namespaces), 1), maxReviews))
	return group, ctx
}

// firstLacking returns the first namespace in which the hub lacks a permission, which is empty for a cluster-wide one, or nil.
// listed returns the result of readRules.
func (r reviewer) firstLacking(ctx context.Context, p permission, listed func() []map[permission]bool) (*string, error) {
	namespaces := r.namespaces
	if p.everywhere || len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	if len(namespaces) > 1 { // With a ClusterRoleBinding, one review covers them all.
		if allowed, err := r.allows(ctx, p, metav1.NamespaceAll); allowed || err != nil {
			return nil, err
		}
	}
	for i, namespace := range namespaces {
		// The first namespace always gets an access review, because a list of rules does not show a webhook that denies them.
		if i > 0 && listed()[i][p] {
			continue
		}
		if allowed, err := r.allows(ctx, p, namespace); !allowed || err != nil {
			return &namespace, err
		}
	}
	return nil, nil //nolint:nilnil // none lacks it
}

func (r reviewer) allows(ctx context.Context, p permission, namespace string) (bool, error) {
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: namespace, Verb: p.verb, Group: p.resource.Group, Resource: p.resource.Resource, Name: p.name,
		},
	}}
	err := r.client.Create(ctx, review)
	return review.Status.Allowed, err
}

// readRules returns the permissions that the API server lists for each namespace but the first. That takes one request for a namespace,
// instead of one for each permission. The list can be incomplete or unavailable, so it never shows that a permission is missing.
func (r reviewer) readRules(ctx context.Context, needed []permission) []map[permission]bool {
	listed := make([]map[permission]bool, len(r.namespaces))
	group, ctx := r.newGroup(ctx)
	for i := 1; i < len(r.namespaces); i++ {
		group.Go(func() error {
			review := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: r.namespaces[i]}}
			if err := r.client.Create(ctx, review); err != nil {
				return err
			}
			listed[i] = map[permission]bool{}
			for _, p := range needed {
				listed[i][p] = slices.ContainsFunc(review.Status.ResourceRules, p.isGrantedBy)
			}
			return nil
		})
	}
	_ = group.Wait() // Access reviews decide the rest.
	return listed
}

func (r permission) isGrantedBy(rule authorizationv1.ResourceRule) bool {
	has := func(values []string, value string) bool {
		return slices.Contains(values, value) || slices.Contains(values, "*")
	}
	return len(rule.ResourceNames) == 0 && has(rule.Verbs, r.verb) && has(rule.APIGroups, r.resource.Group) && has(rule.Resources, r.resource.Resource)
}
