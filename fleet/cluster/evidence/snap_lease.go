// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"context"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// K8sdLeaseName names the Lease in kube-system with which the k8sd of the control plane nodes elect the one that runs the controllers.
const K8sdLeaseName = "oy6981cu.controller-coordinator"

// K8sdLease is the state of that Lease.
type K8sdLease struct {
	// Holder is the host name of the leader.
	Holder  string
	Renewed time.Time
}

// ReadK8sdLease returns the zero value if the Lease is absent or cannot be read, since neither shows whether the controllers run.
func ReadK8sdLease(ctx context.Context, c client.Reader) K8sdLease {
	l := &coordinationv1.Lease{}
	if c.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: K8sdLeaseName}, l) != nil || l.Spec.RenewTime == nil {
		return K8sdLease{}
	}
	holder, _, _ := strings.Cut(ptr.Deref(l.Spec.HolderIdentity, ""), "_")
	return K8sdLease{Holder: holder, Renewed: l.Spec.RenewTime.Time}
}
