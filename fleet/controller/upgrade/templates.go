// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// withTemplates observes a cluster again with its machine templates, if the target has images for them.
func (s *clusterSnapshot) withTemplates(ctx context.Context, mc *fleetv1.ManagementCluster) *clusterSnapshot {
	if len(s.Object.Spec.ClusterAPI.ImageList()) == 0 || s.State.Cluster.Class != "" {
		return s
	}
	s.Templates = method.Templates{Read: map[capi.Ref]*unstructured.Unstructured{}, Registration: mc}
	for _, g := range s.State.Groups {
		if g.Template.Name == "" || s.Templates.Read[g.Template.Ref] != nil || s.Templates.Err != nil {
			continue
		}
		o, err := s.Writer.Config(ctx, g.Namespace, g.Template.Ref)
		if o != nil {
			s.Templates.Read[g.Template.Ref] = o
		} else if !apierrors.IsForbidden(err) {
			s.Templates.Err = err
		}
	}
	return s.observeAgain(s.State)
}

// templateError returns the error of reading a machine template, unless the cluster is being stopped.
func (s *clusterSnapshot) templateError(now time.Time) error {
	if s.Templates.Err == nil {
		return nil
	}
	step := cluster.Next(s.Observation, now)
	stops := s.Observation.Intent == policy.Hold || s.Observation.Intent == policy.Withdraw || step.Action == cluster.WithdrawOwner
	if stops && !step.AllVerified && s.Observation.VerifiedSince.IsZero() {
		return nil
	}
	return s.Templates.Err
}
