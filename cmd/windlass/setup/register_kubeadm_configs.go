// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const kubeadmConfigsRole = "windlass-member-kubeadm-configs"

// readsKubeadmConfigs depends on workload access, because the join token in a KubeadmConfig is a credential for the workload cluster.
func (r Registration) readsKubeadmConfigs() bool {
	allowed := r.KeepsKubeadmConfigs || r.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	return r.replacesMachines() && allowed
}

// keepsKubeadmConfigs reports whether the management cluster already grants that permission, and no flag decides it anew. Earlier
// releases included it in --cluster-api.
func (p *Registrar) keepsKubeadmConfigs(ctx context.Context, r Registration, given Settings) (bool, error) {
	if p.Member == nil || !r.replacesMachines() || given.WorkloadAccess != "" {
		return false, nil
	}
	allows := func(rule rbacv1.PolicyRule) bool { return slices.Contains(rule.Resources, "kubeadmconfigs") }
	for _, name := range []string{clusterAPIRole, kubeadmConfigsRole} {
		var role rbacv1.ClusterRole
		switch err := p.Member.Get(ctx, client.ObjectKey{Name: name + r.Identity.Suffix}, &role); {
		case apierrors.IsNotFound(err), apierrors.IsForbidden(err): // --member-out needs no access to roles.
		case err != nil:
			return false, fmt.Errorf("reading the RBAC permissions in the management cluster: %w", err)
		case slices.ContainsFunc(role.Rules, allows):
			return true, nil
		}
	}
	return false, nil
}
