// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// The guard of an earlier release lacks some rules, and stays installed until the next windlass register. The
// hub may not read admission policies, so config/member/guard.yaml has a rule that denies one dry run.

// guardProbe is that dry run, and guardAnswer the message of its denial.
var guardProbe = client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"windlass.dev/guard-probe":"tried"}}}`))

const (
	earlierGuardAnswer = "The guard covers the variables of Clusters"
	guardAnswer        = earlierGuardAnswer + ", and reverted commits"
)

// guardTest is the last result of the dry run.
type guardTest struct {
	outdated bool
	// answered is when the guard last denied it.
	answered time.Time
}

// isGuardOutdated reports whether a management cluster that enforces admission policies admits the probe. It tests on every call until
// the guard answers, and then every ten minutes. After any other error, the last result stays.
func (e *entry) isGuardOutdated(ctx context.Context, confined *metav1.Condition, now time.Time) bool {
	known := &e.permissions.guard
	if !e.permissions.spec.GuardVersions || confined == nil || confined.Status != metav1.ConditionTrue {
		return false
	}
	if now.Sub(known.answered) < 10*time.Minute {
		return false
	}
	c, list := e.Cluster.GetClient(), capi.List(e.Kinds.Cluster)
	if err := c.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return known.outdated
	}
	i := slices.IndexFunc(list.Items, func(o unstructured.Unstructured) bool { return o.GetDeletionTimestamp() == nil })
	if i < 0 {
		return false
	}
	o := capi.Named(e.Kinds.Cluster, list.Items[i].GetNamespace(), list.Items[i].GetName())
	switch err := c.Patch(ctx, o, guardProbe, client.DryRunAll); {
	case err == nil, apierrors.IsForbidden(err) && strings.HasSuffix(err.Error(), earlierGuardAnswer):
		*known = guardTest{outdated: true}
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), guardAnswer):
		*known = guardTest{answered: now}
	}
	return known.outdated
}
