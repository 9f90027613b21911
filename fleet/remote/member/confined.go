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

// confinement records whether a management cluster denies the hub the writes that upgrades do not need, and when
// that was last tested.
type confinement struct {
	condition metav1.Condition
	tried     time.Time
}

// writesPolicy is the admission policy in config/member/writes.yaml. A refusal names it.
const writesPolicy = "windlass-member-writes"

// forbiddenWrite is a patch that the admission policy must deny. It is only sent as a dry run.
var forbiddenWrite = client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"windlass.dev/write-confined":"tried"}}}`))

// tryWrites reports whether the API server of a management cluster denies a forbidden write. It sends the write as
// a dry run, which tests the actual effect on the hub's user and needs no additional permission.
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

// writeConfined returns the WriteConfined condition of a connected management cluster with upgrade access. An
// admission policy takes some seconds to take effect, so the test runs on every call until the condition is True,
// and then every ten minutes.
func (e *entry) writeConfined(ctx context.Context, now time.Time) (*metav1.Condition, error) {
	if e.permissions.spec.Access != fleetv1.AccessUpgrade {
		return nil, nil //nolint:nilnil // the hub writes nothing there
	}
	known := &e.permissions.confinement
	if known.condition.Status != metav1.ConditionTrue || now.Sub(known.tried) >= 10*time.Minute {
		is, err := tryWrites(ctx, e.Cluster.GetClient(), e.Kinds)
		if err != nil {
			return nil, err
		}
		*known = confinement{is, now}
	}
	return &known.condition, nil
}
