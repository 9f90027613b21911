// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// confinement is whether a management cluster refuses writes of the hub that upgrades do not need, and when that was tried.
type confinement struct {
	condition metav1.Condition
	tried     time.Time
}

// writesPolicy is the admission policy in config/member/writes.yaml. A refusal names it.
const writesPolicy = "windlass-member-writes"

// forbiddenWrite is one that the admission policy must refuse. It is never carried out.
var forbiddenWrite = client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"windlass.dev/write-confined":"tried"}}}`))

// tryWrites tells whether the API server of a management cluster refuses what the hub must not write there. It tries that,
// as a dry run: what matters is the effect for the hub's user, and to try it needs no further right.
func tryWrites(ctx context.Context, c client.Client, kinds capi.Kinds) (metav1.Condition, error) {
	is := metav1.Condition{Type: fleetv1.WriteConfinedCondition, Status: metav1.ConditionUnknown, Reason: fleetv1.NotObservedReason}
	list := capi.List(kinds.Cluster)
	if err := c.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return is, err
	}
	if len(list.Items) == 0 {
		is.Message = "there is no cluster yet to test it on"
		return is, nil
	}
	o := capi.Named(kinds.Cluster, list.Items[0].GetNamespace(), list.Items[0].GetName())
	switch err := c.Patch(ctx, o, forbiddenWrite, client.DryRunAll); {
	case err == nil:
		is.Status, is.Reason = metav1.ConditionFalse, fleetv1.NotConfinedReason
		is.Message = "the hub's ServiceAccount may change every field of clusters and machines, but needs only annotations; register the " +
			"management cluster again, which installs admission policies for it"
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), writesPolicy):
		is.Status, is.Reason = metav1.ConditionTrue, fleetv1.ConfinedReason
	default:
		is.Message = "changing a label of a cluster in a dry run: " + err.Error()
	}
	return is, nil
}

// writeConfined is the condition WriteConfined of a connected management cluster that the hub may upgrade. It is tried
// each time until it is True, since a policy takes some seconds to be in force, and then every ten minutes.
func (e *entry) writeConfined(ctx context.Context, now time.Time) (*metav1.Condition, error) {
	if e.rights.spec.Access != fleetv1.AccessUpgrade {
		return nil, nil //nolint:nilnil // the hub writes nothing there
	}
	known := &e.rights.confinement
	if known.condition.Status != metav1.ConditionTrue || now.Sub(known.tried) >= 10*time.Minute {
		is, err := tryWrites(ctx, e.Cluster.GetClient(), e.Kinds)
		if err != nil {
			return nil, err
		}
		*known = confinement{is, now}
	}
	return &known.condition, nil
}
