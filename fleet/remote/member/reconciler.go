// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=managementclusters,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=managementclusters/status,verbs=patch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// Secrets are read with the ClusterRole windlass-hub-secrets (config/chart/templates/hub/secrets_role.yaml), which is bound in each namespace
// with ManagementClusters: the hub must not be able to read those of others.

// Reconciler connects to management clusters, probes them and reports their state.
type Reconciler struct {
	// Hub is the hub's cached client. Live reads Secrets without the cache, so that the hub does not keep them in
	// memory.
	Hub      client.Client
	Live     client.Reader
	Provider *Provider
	// Outbound restricts the API servers that the hub connects to.
	Outbound outbound.Rules
	Clock    clock.PassiveClock
	// ProbeInterval is how often a healthy management cluster is probed. Default 30 s.
	ProbeInterval time.Duration
	// MaxClusters limits the managed clusters per management cluster to the oldest ones. Zero means no limit.
	MaxClusters int
	// InFlight reports whether clusters of a management cluster are being upgraded. It may be nil.
	InFlight func(context.Context, *fleetv1.ManagementCluster) bool
	// Events records when a management cluster becomes unreachable and when it recovers. It may be nil.
	Events events.EventRecorder
}

// Reconcile returns no error for a management cluster that is unreachable: that is reported as a condition, and it
// is probed again after the interval.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	mc := &fleetv1.ManagementCluster{}
	name := Name(req.Namespace, req.Name)
	if err := r.Hub.Get(ctx, req.NamespacedName, mc); err != nil {
		if apierrors.IsNotFound(err) {
			r.Provider.Disconnect(name)
			return reconcile.Result{}, nil
		}
		return reconcile.Result{}, err
	}
	f, err := r.inspect(ctx, name, mc)
	if errors.Is(err, errNotStarted) {
		return reconcile.Result{RequeueAfter: time.Second}, nil
	}
	if err != nil {
		return reconcile.Result{}, err
	}
	before, silent, status := reasonOf(mc), mc.Status.SilentSince, *mc.Status.DeepCopy()
	report(&status, mc.Generation, f, r.Clock.Now())
	_, err = kube.WriteStatus(ctx, r.Hub, mc, &mc.Status, status, client.MergeFromWithOptimisticLock{})
	if apierrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: time.Second}, nil // The cached object is stale, and the event may already be recorded.
	}
	if err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	r.recordOutageEvent(mc, silent)
	if now := ready(f); now.Reason != before {
		log.FromContext(ctx).Info("management cluster: "+now.Reason, "ready", now.Status, "message", now.Message,
			"cause", f.health.cause)
	}
	return reconcile.Result{RequeueAfter: onWholeSecond(r.nextProbe(mc), r.Clock.Now())}, nil
}

// onWholeSecond shortens a long delay so that the probes of one second run together. Waking up for each costs an idle hub more than
// the probe itself.
func onWholeSecond(delay time.Duration, now time.Time) time.Duration {
	if delay < 10*time.Second {
		return delay
	}
	return now.Add(delay).Truncate(time.Second).Sub(now)
}

func (r *Reconciler) probeInterval() time.Duration { return cmp.Or(r.ProbeInterval, 30*time.Second) }

// nextProbe returns the delay until the next probe. It is short while there is a problem, so that a fix is noticed
// quickly, except during a long outage.
func (r *Reconciler) nextProbe(mc *fleetv1.ManagementCluster) time.Duration {
	interval := r.probeInterval()
	confined := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.WriteConfinedCondition)
	if confined != nil && confined.Status == metav1.ConditionFalse && r.Clock.Since(confined.LastTransitionTime.Time) < 10*time.Second {
		return min(interval, 2*time.Second) // a new admission policy takes effect within seconds, and windlass register waits for that
	}
	if reasonOf(mc) != fleetv1.AvailableReason && mc.Status.SilentSince == nil {
		return min(interval, 10*time.Second)
	}
	return interval
}

// recordOutageEvent records one event when a long outage is detected and one when it ends. The stored status
// prevents duplicates.
func (r *Reconciler) recordOutageEvent(mc *fleetv1.ManagementCluster, before *metav1.Time) {
	since := mc.Status.SilentSince
	switch {
	case r.Events == nil:
	case before == nil && since != nil:
		r.Events.Eventf(mc, nil, corev1.EventTypeWarning, "MemberSilent", "Probing", "it has been unreachable since %s; its clusters "+
			"keep their last observed state. For the cause, run: kubectl describe mc -n %s %s", since.UTC().Format(time.RFC3339), mc.Namespace, mc.Name)
	case before != nil && since == nil:
		r.Events.Eventf(mc, nil, corev1.EventTypeNormal, "MemberBack", "Probing", "it is reachable again, after being unreachable since %s",
			before.UTC().Format(time.RFC3339))
	}
}

// reasonOf is the reason of the condition Ready; empty if it has none yet.
func reasonOf(mc *fleetv1.ManagementCluster) string {
	if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition); c != nil {
		return c.Reason
	}
	return ""
}

// inspect connects to the management cluster and reads its state. Problems with it, its Secret or its registration are
// part of the findings; an error means a problem on the hub.
func (r *Reconciler) inspect(
	ctx context.Context, name multicluster.ClusterName, mc *fleetv1.ManagementCluster,
) (findings, error) {
	f := findings{
		registeredID: mc.Status.ClusterID, unknown: mc.Spec.WhyUnknown(), expires: mc.Status.CredentialExpiry,
	}
	if f.unmigrated = needsMigration(mc); f.unmigrated {
		r.Provider.Disconnect(name)
		return f, nil
	}
	registered, err := r.readCredential(ctx, name, mc)
	if _, is := errors.AsType[*credentialError](err); is {
		r.Provider.Disconnect(name) // Revoking the credential also closes the existing connection.
		f.credential = err
		return f, nil
	}
	if err != nil {
		return f, err
	}
	if f.unknown != "" {
		f.health = r.Provider.Probe(ctx, name) // uses the connection from before the field was added, if any
		return f, nil
	}
	token, err := r.readRenewal(ctx, mc, registered)
	if err != nil {
		return f, err
	}
	c, _ := token.current(r.Clock.Now())
	f.setCredential(mc, c, r.Clock.Now())
	err = r.Provider.Connect(ctx, name, Connection{
		Config: c.config,
		Hash:   fmt.Sprint(c.hash, mc.Spec.Namespaces, mc.Spec.Engine, mc.Spec.Refresh, mc.Spec.Access),
		Spec:   mc.Spec,
		Urgent: r.InFlight != nil && r.InFlight(ctx, mc),
	})
	if errors.Is(err, errNotStarted) {
		return f, err
	}
	if err != nil {
		f.health = r.Provider.Health(name)
		return f, nil //nolint:nilerr // an unreachable management cluster is a finding
	}
	e := r.Provider.entry(name)
	e.credential = registered
	f.health = r.Provider.Probe(ctx, name)
	if f.health.State != Ready {
		return f, nil
	}
	r.renewIfDue(ctx, mc, e, token, &f)
	err = r.readDetails(ctx, name, mc, &f)
	if f.readError != nil && stateOf(f.readError) == Unreachable { // An outage can begin just after the probe.
		f.health.State = Unreachable
		f.health.Message = stableText(f.readError)
	}
	return f, err
}

// needsMigration reports whether a hub of storage format 1 was the last to read a ManagementCluster with engine: Hub. That meant
// k8sd, and the default of spec.refresh would now make it the providers.
func needsMigration(mc *fleetv1.ManagementCluster) bool {
	return mc.Status.Engine != nil && mc.Status.Engine.KeyPrefix != "" &&
		mc.Spec.Engine == fleetv1.EngineHub && mc.Spec.Refresh != fleetv1.RefreshK8sd
}

// credentialError explains why the Secret of a registration is not used.
type credentialError struct {
	error

	// command fixes it; it may be empty.
	command string
}

// credential is the kubeconfig of a registration, as it was read from a Secret.
type credential struct {
	config  *rest.Config
	hash    string
	expires *metav1.Time
	// secret is the UID and resourceVersion of the Secret.
	secret string
}

// readCredential returns the kubeconfig of a registration, and parses it only if the Secret differs from that of
// the current connection. A missing or unusable Secret is a credentialError.
func (r *Reconciler) readCredential(
	ctx context.Context, of multicluster.ClusterName, mc *fleetv1.ManagementCluster,
) (credential, error) {
	secret := &corev1.Secret{}
	name := mc.Spec.KubeconfigSecretRef.Name
	because := func(format string, args ...any) *credentialError {
		return &credentialError{error: fmt.Errorf("spec.kubeconfigSecretRef.name %q: "+format, append([]any{name}, args...)...)}
	}
	fixedBy := func(problem, command string) error {
		err := because("%s; run %s", problem, command)
		err.command = command
		return err
	}
	err := r.Live.Get(ctx, types.NamespacedName{Namespace: mc.Namespace, Name: name}, secret)
	switch {
	case apierrors.IsNotFound(err):
		return credential{}, because("there is no such Secret in namespace %s", mc.Namespace)
	case apierrors.IsForbidden(err):
		return credential{}, fixedBy("the hub may not read Secrets in namespace "+mc.Namespace, "kubectl create rolebinding windlass-hub-secrets -n "+
			mc.Namespace+" --clusterrole=windlass-hub-secrets --serviceaccount=windlass-system:windlass-hub")
	case err != nil:
		return credential{}, err
	case secret.Labels[fleetv1.CredentialLabel] != "true":
		return credential{}, fixedBy("the Secret is not labeled as a credential for the hub",
			fmt.Sprintf("kubectl label secret -n %s %s %s=true", mc.Namespace, name, fleetv1.CredentialLabel))
	}
	c := credential{secret: string(secret.UID) + "/" + secret.ResourceVersion}
	if e := r.Provider.entry(of); e != nil && e.credential.secret == c.secret {
		return e.credential, nil
	}
	if c.config, c.hash, err = ParseKubeconfig(secret.Data, r.Outbound); err != nil {
		return credential{}, because("%w", err)
	}
	c.expires = credentialExpiry(c.config)
	return c, nil
}

// readDetails reads the running controllers, the hub's permissions and the object counts of a management cluster.
func (r *Reconciler) readDetails(
	ctx context.Context, name multicluster.ClusterName, mc *fleetv1.ManagementCluster, f *findings,
) error {
	e := r.Provider.entry(name)
	if e == nil {
		return nil
	}
	f.served, f.machinePoolsUnread = []string{e.Kinds.Cluster.Version}, e.MachinePoolsUnread
	f.forbidden = e.forbidden
	now := r.Clock.Now()
	if f.readPermissions(ctx, e.permissions, now); f.readError != nil {
		return nil //nolint:nilerr // it is part of the findings
	}
	if !e.info.isFresh(&mc.Spec, now) {
		e.info, f.readError = r.readInfo(ctx, e.Member, &mc.Spec)
	}
	f.info = e.info
	if f.readError != nil {
		return nil //nolint:nilerr // it is part of the findings
	}
	if now.Sub(e.installation.readAt) >= installationProbes*r.probeInterval() {
		e.installation = readInstallation(ctx, e.Member, &mc.Status, now)
	}
	f.installation = e.installation
	var err error
	if f.confined, err = e.writeConfined(ctx, now); err != nil {
		return err
	}
	f.guardOutdated = e.isGuardOutdated(ctx, f.confined, now)
	return r.countObjects(ctx, e, mc, f)
}

// readPermissions adds the hub's permissions to the findings. If they cannot be reviewed, the hub continues with the last result.
func (f *findings) readPermissions(ctx context.Context, p *permissions, now time.Time) {
	if err := p.check(ctx, now); isUnreviewed(err) {
		f.unreviewed = stableText(err)
	} else {
		f.readError = err
	}
	f.readError = cmp.Or(f.readError, p.readError())
	f.notUpgraded = p.explain()
	f.drain = p.drain
}

// countObjects counts clusters and machines, and checks whether another ManagementCluster is a duplicate.
func (r *Reconciler) countObjects(ctx context.Context, e *entry, mc *fleetv1.ManagementCluster, f *findings) error {
	f.clusters, f.machines = int32(len(e.cache.kinds[e.Kinds.Cluster].all())), int32(len(e.cache.kinds[e.Kinds.Machine].all()))
	if r.MaxClusters > 0 && int(f.clusters) > r.MaxClusters {
		list := capi.List(e.Kinds.Cluster)
		if err := e.cache.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
			return err
		}
		f.limitClusters(list.Items, r.MaxClusters)
	}
	others, err := kube.List[fleetv1.ManagementCluster](ctx, r.Hub, client.MatchingFields{clusterIDField: f.clusterID},
		client.UnsafeDisableDeepCopy)
	if err != nil {
		return err
	}
	f.findDuplicates(mc, others)
	return nil
}
