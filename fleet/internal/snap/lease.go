// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package snap

import (
	"context"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// LeaseName names the Lease in kube-system with which the k8sd of the control plane nodes elect the one that runs the controllers.
const LeaseName = "oy6981cu.controller-coordinator"

// Lease is the state of that Lease.
type Lease struct {
	// Holder is the host name of the leader.
	Holder  string
	Renewed time.Time
}

// ReadLease returns the zero value if the Lease is absent or cannot be read, since neither shows whether the controllers run.
func ReadLease(ctx context.Context, c client.Reader) Lease {
	l := &coordinationv1.Lease{}
	if c.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: LeaseName}, l) != nil || l.Spec.RenewTime == nil {
		return Lease{}
	}
	holder, _, _ := strings.Cut(ptr.Deref(l.Spec.HolderIdentity, ""), "_")
	return Lease{Holder: holder, Renewed: l.Spec.RenewTime.Time}
}
