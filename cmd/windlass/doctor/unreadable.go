// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package doctor

import (
	"context"
	"fmt"
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
)

// findUnreadable notes the objects of each kind that have a value which cannot be decoded.
func (s *Seen) findUnreadable(ctx context.Context, hub client.Reader, namespace string) {
	for _, find := range []func(context.Context, client.Reader, string) ([]Finding, error){
		unreadable(func(o *fleetv1.Approval) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.Check) string { return undecoded(o.Spec.Unknown) }),
		unreadable(func(o *fleetv1.CheckRun) string { return o.Spec.Unreadable + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.ClusterUpgrade) string { return o.Spec.Unreadable + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.Freeze) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.MaintenanceCalendar) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.ManagementCluster) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.Rollout) string { return o.Spec.Unreadable + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.RolloutAction) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.RolloutPolicy) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.RolloutRecord) string { return o.Spec.Unreadable }),
		unreadable(func(o *fleetv1.VersionCatalog) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		unreadable(func(o *fleetv1.WorkloadCluster) string { return o.Spec.Unreadable + o.Status.Unreadable }),
	} {
		found, err := find(ctx, hub, namespace)
		if s.Unreadable = append(s.Unreadable, found...); err != nil && !meta.IsNoMatchError(err) { // an older hub lacks kinds
			s.Unseen = append(s.Unseen, err.Error())
		}
	}
}

func unreadable[T any, P interface {
	*T
	client.Object
}](problem func(P) string) func(context.Context, client.Reader, string) ([]Finding, error) {
	return func(ctx context.Context, hub client.Reader, namespace string) (found []Finding, err error) {
		all, err := objects.List[T, P](ctx, hub, client.InNamespace(namespace))
		for _, o := range all {
			if kind, why := reflect.TypeFor[T]().Name(), problem(o); why != "" {
				found = append(found, Finding{
					Message: fmt.Sprintf("%s %s in namespace %s cannot be decoded: %s; correct the value, or delete the object", kind, o.GetName(),
						o.GetNamespace(), why),
					Command: fmt.Sprintf("kubectl get %s %s -n %s -o yaml", strings.ToLower(kind), o.GetName(), o.GetNamespace()),
				})
			}
		}
		return found, err
	}
}

// undecoded returns the entry of a spec's Unknown that is a value and not a field.
func undecoded(unknown []string) string {
	if len(unknown) > 0 && strings.HasPrefix(unknown[0], fleetv1.UnreadablePrefix) {
		return unknown[0]
	}
	return ""
}
