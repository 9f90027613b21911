// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package freeze

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/text"
)

// announce records an event if the stored status of a Freeze differs from the previous one in its state or its times.
func (r *Reconciler) announce(ctx context.Context, before, after *fleetv1.Freeze) {
	key := types.NamespacedName{Namespace: after.Namespace, Name: after.Name}
	last, found := r.announced[key]
	if found && last.UID == after.UID {
		before = last // The cache may lack the last write.
	} else {
		r.announceDeletion(ctx, key) // The name may have belonged to another Freeze.
	}
	if r.announced == nil {
		r.announced = map[types.NamespacedName]*fleetv1.Freeze{}
	}
	r.announced[key] = after
	was, is := stateOf(before), stateOf(after)
	switch {
	case is == fleetv1.OverReason && isPending(was):
		r.record(ctx, after, "FreezeEnded", endText(after))
	case !isPending(is):
	case was == is && !hasSameTimes(before, after):
		r.record(ctx, after, "FreezeChanged", "changed: "+effectText(after))
	case was == is:
	case is == fleetv1.NotBegunReason:
		r.record(ctx, after, "FreezeScheduled", "scheduled: "+effectText(after))
	default:
		r.record(ctx, after, "FreezeStarted", "started: "+effectText(after))
	}
}

// announceDeletion reports the end of a Freeze that this leader has seen. No finalizer keeps a Freeze for that, since it would delay a thaw.
func (r *Reconciler) announceDeletion(ctx context.Context, key types.NamespacedName) {
	if last, found := r.announced[key]; found && isPending(stateOf(last)) {
		r.record(ctx, last, "FreezeEnded", "deleted: "+last.Spec.Reason)
	}
	delete(r.announced, key)
}

// stateOf returns the reason of the condition Active, or an empty string for a new Freeze.
func stateOf(fz *fleetv1.Freeze) string {
	if c := meta.FindStatusCondition(fz.Status.Conditions, fleetv1.ActiveCondition); c != nil {
		return c.Reason
	}
	return ""
}

// isPending reports whether a Freeze in this state stops upgrades now, or will.
func isPending(state string) bool {
	return state == fleetv1.NotBegunReason || state == fleetv1.InForceReason
}

func hasSameTimes(before, after *fleetv1.Freeze) bool {
	return before.Status.Until == after.Status.Until && before.Spec.Until.Equal(after.Spec.Until)
}

func effectText(fz *fleetv1.Freeze) string {
	effect := "no machine is upgraded"
	if fz.Spec.Effect == fleetv1.FreezeNoNewClusters {
		effect = "no cluster starts an upgrade"
	}
	from, until := model.FreezeSpan(&fz.Spec)
	if stateOf(fz) == fleetv1.NotBegunReason {
		effect += " from " + from.UTC().Format(time.RFC3339)
	}
	end := "further notice"
	if !until.IsZero() {
		end = until.UTC().Format(time.RFC3339)
	}
	return fmt.Sprintf("%s until %s: %s (%s)", effect, end, fz.Spec.Reason, fz.Spec.By)
}

func endText(fz *fleetv1.Freeze) string {
	if fz.Spec.LiftedBy != "" {
		return "lifted by " + fz.Spec.LiftedBy + ": " + fz.Spec.Reason
	}
	return "ended: " + fz.Spec.Reason
}

// notice is the note of an event. The webhooks of other namespaces get their own, without the scope, which may name foreign clusters.
type notice struct {
	note      string
	elsewhere map[string]string
}

// String returns the note for the namespace of the Freeze.
func (n notice) String() string { return n.note }

// Elsewhere returns the notes for the other namespaces in which the Freeze covers clusters.
func (n notice) Elsewhere() map[string]string { return n.elsewhere }

func (r *Reconciler) record(ctx context.Context, fz *fleetv1.Freeze, reason, news string) {
	if r.Events == nil {
		return
	}
	n := notice{note: news + ". Scope: " + fz.Status.Scope}
	if fz.Namespace == r.HubNamespace {
		counts, err := r.countByNamespace(ctx, fz)
		if err != nil {
			log.FromContext(ctx).Error(err, "cannot announce the Freeze in other namespaces")
		}
		n.elsewhere = map[string]string{}
		for namespace, count := range counts {
			if count > 0 && namespace != fz.Namespace {
				n.elsewhere[namespace] = news + ". Scope: " + text.Count(count, "cluster") + " of namespace " + namespace
			}
		}
	}
	r.Events.Eventf(fz, nil, corev1.EventTypeNormal, reason, "Freezing", "%s", n)
}

// countByNamespace returns how many clusters a Freeze of the hub's namespace covers in each namespace.
func (r *Reconciler) countByNamespace(ctx context.Context, fz *fleetv1.Freeze) (map[string]int, error) {
	members, err := kube.Shared[fleetv1.ManagementCluster](ctx, r.Hub, r.namespaceOf(fz))
	if err != nil {
		return nil, err
	}
	counts := map[string]int{}
	for _, mc := range members {
		if _, counted := counts[mc.Namespace]; counted {
			continue
		}
		if counts[mc.Namespace], err = r.countClusters(ctx, fz, mc.Namespace); err != nil {
			return nil, err
		}
	}
	return counts, nil
}
