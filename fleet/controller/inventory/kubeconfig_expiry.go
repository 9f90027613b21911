// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

// The client certificate in the Secret <cluster>-kubeconfig lasts a year. The providers of kubeadm and k3s renew it after six months, but
// that of Canonical Kubernetes only creates the Secret if it is missing. Checks, drains and calls to k8sd would stop without notice, so the
// inventory reads the certificate wherever the hub uses it, and reports the condition CredentialExpires. It keeps no part of the Secret.

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

const (
	// expiryNotice is how long before its expiry a certificate requires action.
	expiryNotice = 30 * certificateInterval

	// A certificate is read at certificateInterval, and at renewalInterval from the last of those reads before the notice.
	certificateInterval = 24 * time.Hour
	renewalInterval     = 5 * time.Minute
)

// certificate describes the client certificate in the kubeconfig of a cluster. The zero value is one that needs no attention.
type certificate struct {
	// unread means that the hub uses the certificate, but has not read it since it started.
	unread  bool
	expires time.Time
	// generated means that the control plane owns the Secret, so that its provider is able to create another.
	generated bool
}

// certificates has the last reading of each cluster whose kubeconfig the hub uses.
type certificates struct {
	mu   sync.Mutex
	last map[mcreconcile.Request]certificateReading
}

type certificateReading struct {
	certificate

	cluster types.UID
	next    time.Time
}

// take removes and returns the reading of a cluster.
func (c *certificates) take(req mcreconcile.Request) certificateReading {
	c.mu.Lock()
	defer c.mu.Unlock()
	reading := c.last[req]
	delete(c.last, req)
	return reading
}

func (c *certificates) put(req mcreconcile.Request, reading certificateReading) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last[req] = reading
}

// pollCertificate returns the certificate of a cluster, and when to call it again; 0 for never.
func (r *Reconciler) pollCertificate(
	ctx context.Context, req mcreconcile.Request, m member.Member, mc *fleetv1.ManagementCluster, w *workload.ClusterState,
) (certificate, time.Duration) {
	reading := r.certificates.take(req)
	isSimulated := r.Workloads == nil || r.Workloads.Connect != nil
	if isSimulated || !isCanonical(w) || w.Cluster.Deleting {
		return certificate{}, 0
	}
	if used, recheck := r.usesKubeconfig(ctx, mc, w); !used {
		return certificate{}, recheck
	}
	if reading.cluster != w.Cluster.UID {
		reading = certificateReading{unread: true, cluster: w.Cluster.UID}
	}
	now := r.Clock.Now()
	if !now.Before(reading.next) {
		current, err := readCertificate(ctx, m.Cluster.GetAPIReader(), r.Workloads.Outbound, req.NamespacedName, w.Groups[0].UID)
		interval := certificateInterval
		if err == nil {
			reading.certificate = current
		} else { // The last reading still applies, also between the deletion of the Secret and its successor.
			interval = pollInterval
			log.FromContext(ctx).V(1).Info("Cannot read the certificate in the kubeconfig of the cluster", "error", err)
		}
		if reading.expiresWithin(expiryNotice+certificateInterval, now) {
			interval = renewalInterval
		}
		reading.next = now.Add(interval)
	}
	r.certificates.put(req, reading)
	return reading.certificate, reading.next.Sub(now)
}

// usesKubeconfig reports whether the hub connects to a cluster. If an edited policy could change that, it also returns when to check again.
func (r *Reconciler) usesKubeconfig(ctx context.Context, mc *fleetv1.ManagementCluster, w *workload.ClusterState) (used bool, recheck time.Duration) {
	switch {
	case w.WorkloadAccess:
		return true, 0
	case mc.Spec.Access != fleetv1.AccessUpgrade, mc.Spec.Engine == fleetv1.EngineAgent:
		return false, 0
	case mc.Spec.Refresh == fleetv1.RefreshK8sd:
		return true, 0
	case mc.Status.Engine == nil || !mc.Status.Engine.Drain:
		return false, 0
	}
	policies, _ := kube.Shared[fleetv1.RolloutPolicy](ctx, r.Hub, mc.Namespace) // A cached read fails only when the hub stops.
	wc := newWorkloadCluster(mc, w.Cluster)
	if err := r.Hub.Get(ctx, client.ObjectKeyFromObject(wc), wc); err != nil {
		return false, pollInterval // It is not recorded yet.
	}
	return model.IsDrained(wc, mc, policies), pollInterval
}

// readCertificate reads the kubeconfig of a cluster. A kubeconfig with a token has no certificate.
func readCertificate(ctx context.Context, live client.Reader, rules outbound.Rules, cluster client.ObjectKey, controlPlane types.UID) (certificate, error) {
	ctx, cancel := context.WithTimeout(ctx, nodeReadTimeout)
	defer cancel()
	secret := &corev1.Secret{}
	cluster.Name += "-kubeconfig"
	if err := live.Get(ctx, cluster, secret); err != nil {
		return certificate{}, err
	}
	cfg, err := rules.Config(secret.Data["value"])
	if err != nil || len(cfg.CertData) == 0 {
		return certificate{}, err
	}
	chain, err := cert.ParseCertsPEM(cfg.CertData)
	if err != nil {
		return certificate{}, err
	}
	owner := metav1.GetControllerOf(secret)
	return certificate{expires: chain[0].NotAfter, generated: owner != nil && owner.UID == controlPlane}, nil
}

func (c certificate) expiresWithin(d time.Duration, now time.Time) bool {
	return !c.expires.IsZero() && c.expires.Sub(now) <= d
}

// addTo adds the condition CredentialExpires to a status if it applies. That of the last status stays until the certificate is read.
func (c certificate) addTo(status, last *fleetv1.WorkloadClusterStatus, cluster client.ObjectKey, now time.Time) {
	if previous := meta.FindStatusCondition(last.Conditions, fleetv1.CredentialExpiresCondition); previous != nil && c.unread {
		status.Conditions = append(status.Conditions, *previous)
	}
	if !c.expiresWithin(expiryNotice, now) {
		return
	}
	verb := "expires"
	if c.expiresWithin(0, now) {
		verb = "expired"
	}
	reason, cause := fleetv1.ExpiresSoonReason, "the Canonical Kubernetes provider does not renew it"
	if !c.generated {
		reason, cause = fleetv1.NotRenewableReason, "the control plane does not own that Secret"
	}
	status.Conditions = append(status.Conditions, metav1.Condition{
		Type: fleetv1.CredentialExpiresCondition, Status: metav1.ConditionTrue, Reason: reason,
		Message: fmt.Sprintf("the client certificate in Secret %s-kubeconfig %s on %s, and %s. Checks, drains and calls to k8sd need it",
			cluster, verb, c.expires.UTC().Format(time.DateOnly), cause),
	})
}
