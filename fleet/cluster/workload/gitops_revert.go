// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// MayBeApplying explains why the tool may be applying a commit now, which a revert would not stop. It is empty if the tool is idle, and
// if the hub knows of no tool.
func (t Tool) MayBeApplying() string {
	if slices.Contains([]string{application, helmRelease, kustomization}, t.unread.Kind) {
		return "the hub cannot read " + t.unread.String() + ", which may be applying it"
	}
	return cmp.Or(t.Operation(), t.first(func(o object) string {
		if o.condition().Status == metav1.ConditionUnknown && !o.Spec.Suspend {
			return "is reconciling"
		}
		return ""
	}))
}

// LikelyCause explains a commit that an Application has not started to apply, for which Argo CD sets no condition. It is otherwise empty.
func (t Tool) LikelyCause() string {
	if t.Blocker() != "" || t.Operation() != "" {
		return ""
	}
	return t.first(func(o object) string {
		if o.ref.Kind == application && o.condition().Reason == "OutOfSync" {
			return "is OutOfSync without a sync operation, so a sync window of its AppProject is probably closed, or it awaits a manual sync"
		}
		return ""
	})
}
