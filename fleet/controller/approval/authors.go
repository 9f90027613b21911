// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package approval

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Authors checks whether the API server has verified the author of an Approval. It has if the admission policy is in
// force now and has not changed since before the Approval was created, or since the hub verified it. In case of doubt
// the author is not verified (invariant "Unknown is never success").
type Authors struct {
	// Hub reads from the cache, Live from the API server.
	Hub, Live client.Reader

	mu      sync.Mutex
	results map[types.NamespacedName]result
}

// result is the outcome of the check against the uncached admission policy, which runs once for each new Approval. A
// stale cache could hide that the admission policy was removed before the Approval was created.
type result struct {
	uid types.UID
	// unverified is the reason, or empty.
	unverified string
}

// Verified returns a function that reports whether the author of one of the Approvals is verified.
func (v *Authors) Verified(ctx context.Context, given []*fleetv1.Approval) (func(*fleetv1.Approval) bool, error) {
	unverified, err := v.Unverified(ctx, given)
	if err != nil {
		return nil, err
	}
	return func(a *fleetv1.Approval) bool { return unverified(a) == "" }, nil
}

// Unverified returns a function that explains why the author of one of the Approvals is not verified, and how to fix
// that. The function returns an empty string for a verified author.
func (v *Authors) Unverified(ctx context.Context, given []*fleetv1.Approval) (
	func(*fleetv1.Approval) string, error,
) {
	reasons := map[types.UID]string{}
	if len(given) > 0 {
		cached, err := readAdmission(ctx, v.Hub, approvals)
		if err != nil {
			return nil, err
		}
		live, err := v.checkLive(ctx, given)
		if err != nil {
			return nil, err
		}
		for _, a := range given {
			reasons[a.UID] = cmp.Or(cached.unverifiedApproval(a), live[a.UID])
		}
	}
	return func(a *fleetv1.Approval) string {
		if reason, found := reasons[a.UID]; found {
			return reason
		}
		return "the author has not been checked yet; this takes a few seconds"
	}, nil
}

// checkLive returns the results of the uncached checks, and first runs them for new Approvals.
func (v *Authors) checkLive(ctx context.Context, given []*fleetv1.Approval) (map[types.UID]string, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if slices.ContainsFunc(given, v.isNew) {
		live, err := readAdmission(ctx, v.Live, approvals)
		if err != nil {
			return nil, err
		}
		if v.results == nil {
			v.results = map[types.NamespacedName]result{}
		}
		for _, a := range given {
			if v.isNew(a) {
				v.results[client.ObjectKeyFromObject(a)] = result{uid: a.UID, unverified: live.unverifiedApproval(a)}
			}
		}
	}
	all := make(map[types.UID]string, len(given))
	for _, a := range given {
		all[a.UID] = v.results[client.ObjectKeyFromObject(a)].unverified
	}
	return all, nil
}

func (v *Authors) isNew(a *fleetv1.Approval) bool {
	known, found := v.results[client.ObjectKeyFromObject(a)]
	return !found || known.uid != a.UID
}

// UnverifiedAction returns why the author of a RolloutAction is not verified and how to fix that, or an empty string.
// An action is applied once, right after its creation, so each call reads from the API server.
func (v *Authors) UnverifiedAction(ctx context.Context, a *fleetv1.RolloutAction) (string, error) {
	live, err := readAdmission(ctx, v.Live, actions)
	return live.unverified(a.Spec.By, a.CreationTimestamp.Time), err
}

// Forget drops the result of an Approval that was deleted.
func (v *Authors) Forget(key types.NamespacedName) {
	v.mu.Lock()
	defer v.mu.Unlock()
	delete(v.results, key)
}
