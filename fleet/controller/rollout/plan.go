// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// planner computes and commits the plan of a new Rollout.
type planner struct {
	hub     client.Client
	writer  writer
	clock   clock.PassiveClock
	backlog *backlogs
}

// plan creates the ClusterUpgrades of a Rollout and then commits the plan. Before the commit each reconcile updates
// them to the current inventory; after it they are fixed (invariant "Fixed membership"). After a crash before the
// commit, planning starts again.
func (pl planner) plan(ctx context.Context, h *model.Hub) (committed bool, err error) {
	ro := h.Rollout
	if why := cmp.Or(h.Policy.Spec.WhyUnknown(), ro.Spec.Unreadable); why != "" {
		h.PlanReason, h.PlanMessage = policy.ReasonUnknownField, why
		pl.backlog.of(ro).toCreate = nil
		return false, nil
	}
	if m := pl.backlog.of(ro); len(m.toCreate) > 0 {
		return false, pl.createBatch(ctx, m)
	}
	if why := planWait(h); why.Reason != "" {
		h.PlanReason, h.PlanMessage = why.Reason, why.Message
		return false, nil
	}
	in, err := h.Input()
	if err != nil {
		h.PlanReason, h.PlanMessage = policy.ReasonInvalid, err.Error()
		return false, nil //nolint:nilerr // an invalid policy is reported in its status
	}
	p, err := plan.Make(in)
	if err == nil && !ro.Spec.Behind {
		err = p.CheckUseful()
	}
	if problem, is := errors.AsType[*plan.Error](err); is {
		h.PlanReason, h.PlanMessage = problem.Reason, problem.Message
		return false, nil
	}
	if err != nil {
		return false, err
	}
	wanted := model.Committed(*h, p, outcome.Committed(ro.Status, p, pl.clock.Now()))
	wroteUpgrades, err := pl.syncUpgrades(ctx, h, wanted)
	if err != nil || wroteUpgrades {
		return false, err
	}
	pl.backlog.of(ro).prediction = prediction{}
	wanted.Rollout.Status.ApprovalCounts = model.ApprovalCounts(model.Fleet(wanted))
	return true, pl.writer.writeStatus(ctx, ro, wanted.Rollout.Status)
}

// planWait returns why the inventory does not allow a plan yet, if it does not. A rollback has no waves, so no name delays it.
func planWait(h *model.Hub) policy.Waiting {
	if why := missingInventory(h.Snapshot); why != "" {
		return policy.Waiting{Reason: policy.ReasonInventoryIncomplete, Message: why}
	}
	unmatched := outcome.UnmatchedNames(h.OwnSeries())
	if unmatched.Blocks && !h.Rollout.IsRollback() {
		return policy.Waiting{Reason: policy.ReasonClusterNotFound, Message: strings.Join(unmatched.Never, "; ")}
	}
	return policy.Waiting{}
}

// missingInventory returns a message that lists the management clusters whose inventory is incomplete, or an empty
// string.
func missingInventory(s model.Snapshot) string {
	recorded := map[string]int32{}
	for _, wc := range s.WorkloadClusters {
		if wc.Status.ObservedTime != nil {
			recorded[wc.Spec.ManagementCluster]++
		}
	}
	var missing []string
	for _, mc := range s.ManagementClusters {
		name := mc.Name
		ready := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
		switch {
		case ready == nil:
			missing = append(missing, name+" (not reconciled yet)")
		case ready.Status == metav1.ConditionTrue && mc.Status.Clusters != nil && recorded[name] < *mc.Status.Clusters:
			missing = append(missing, fmt.Sprintf("%s (%d of %d recorded)", name, recorded[name], *mc.Status.Clusters))
		}
	}
	if len(missing) == 0 {
		return ""
	}
	slices.Sort(missing)
	const shown = 10
	return "waiting for the clusters of " + strings.Join(missing[:min(len(missing), shown)], ", ")
}

// syncUpgrades creates and deletes ClusterUpgrades until they match the plan, in batches. It reports whether anything
// is left to do: the plan is committed only when a later reconcile finds that they match.
func (pl planner) syncUpgrades(ctx context.Context, h *model.Hub, wanted model.Hub) (bool, error) {
	want := model.ByName(model.OwnUpgrades(wanted))
	left := false
	var stale []*fleetv1.ClusterUpgrade // These are not in the plan, or differ from it.
	for _, cu := range model.OwnUpgrades(*h) {
		if w := want[cu.Name]; w == nil || !sameSpec(w, cu) {
			left = true
			if cu.DeletionTimestamp.IsZero() {
				stale = append(stale, cu)
			}
		}
		delete(want, cu.Name) // A stale upgrade is recreated after its deletion.
	}
	if err := kube.Delete(ctx, pl.hub, firstBatch(stale)...); err != nil || len(want) == 0 {
		return left, err
	}
	m := pl.backlog.of(h.Rollout)
	m.toCreate = slices.SortedFunc(maps.Values(want), func(a, b *fleetv1.ClusterUpgrade) int {
		return cmp.Compare(a.Spec.Position, b.Spec.Position)
	})
	for name, since := range lagsOf(*h, m.toCreate, pl.clock.Now()) {
		want[name].Spec.BehindSince = since
	}
	if now := pl.clock.Now(); m.prediction.result == nil || now.Sub(m.prediction.at) >= predictionInterval {
		m.prediction = predict(model.Fleet(wanted), "", now)
	}
	return true, pl.createBatch(ctx, m)
}

// createBatch creates the next ClusterUpgrades with their predictions, once these are known. Those that cannot be
// created are retried when the plan is compared next.
func (pl planner) createBatch(ctx context.Context, m *backlog) error {
	if !m.prediction.ready() {
		return nil
	}
	next := firstBatch(m.toCreate)
	if m.toCreate = m.toCreate[len(next):]; len(m.toCreate) == 0 {
		m.toCreate = nil // Release the backing array.
	}
	for _, cu := range next {
		if p, found := m.prediction.result[cu.Name]; found {
			cu.Spec.Predicted = &p
		}
	}
	return kube.Create(ctx, pl.hub, next...)
}

// sameSpec reports whether a ClusterUpgrade matches the plan. The prediction and the lag are not part of the plan.
func sameSpec(want, is *fleetv1.ClusterUpgrade) bool {
	spec := is.Spec
	spec.Predicted = want.Spec.Predicted
	spec.BehindSince = want.Spec.BehindSince
	return reflect.DeepEqual(&want.Spec, &spec) || equality.Semantic.DeepEqual(want.Spec, spec) // DeepEqual is the fast path.
}
