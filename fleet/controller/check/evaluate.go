// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// evaluate evaluates a run once. An error means that its result is unknown.
func (r *Reconciler) evaluate(ctx context.Context, s subject, now time.Time) (result Result, err error) {
	ctx, cancel := context.WithTimeout(ctx, BuiltinTimeout)
	defer cancel()
	keep := func(got Result, err error) error {
		result = got
		return err
	}
	job := func(c *Cluster) error { return keep(checkJob(ctx, c, s, now)) }
	if s.run.Spec.At == fleetv1.AfterMachine && !s.readsWorkloadCluster() {
		if err := r.settling.await(s.run, controllerLease{}, now); err != nil {
			return result, err
		}
	}
	switch spec := s.spec; {
	case s.run.Status.Job != nil:
		err = r.inCluster(ctx, s, s.run.Status.Job.In, fleetv1.WorkloadAccessRunJobs, job)
	case spec.Job != nil:
		err = r.inCluster(ctx, s, spec.Job.In, fleetv1.WorkloadAccessRunJobs, job)
	case spec.Objects != nil:
		err = r.inCluster(ctx, s, spec.Objects.In, fleetv1.WorkloadAccessRead, func(c *Cluster) error {
			return keep(r.evaluateObjects(ctx, c, s, now))
		})
	case spec.Prometheus != nil:
		err = r.atEndpoint(ctx, s, spec.Prometheus.SecretRef, func(e endpoint) error { return keep(checkPrometheus(ctx, e, spec.Prometheus, s)) })
	case spec.Webhook != nil:
		err = r.atEndpoint(ctx, s, spec.Webhook.SecretRef, func(e endpoint) error { return keep(checkWebhook(ctx, e, s)) })
	default:
		result, err = r.evaluateBuiltin(ctx, s, now)
	}
	if err == nil {
		result, err = s.withoutMissingWorkers(ctx, r.Hub, result, now)
	}
	if err != nil {
		return result, err
	}
	return s.withoutOwnFault(ctx, r.Hub, result)
}

// readsWorkloadCluster reports whether the check is built in, or tests objects there.
func (s subject) readsWorkloadCluster() bool {
	if s.spec.Objects != nil {
		return s.spec.Objects.In != fleetv1.InManagement
	}
	return s.spec.Builtin != ""
}

func (r *Reconciler) evaluateObjects(ctx context.Context, c *Cluster, s subject, now time.Time) (Result, error) {
	if !s.readsWorkloadCluster() {
		return checkObjects(ctx, c, s.spec.Objects, s.cluster.Spec.Cluster.Namespace)
	}
	if _, err := r.awaitControllers(ctx, c, s.run, now); err != nil {
		return Result{}, err
	}
	return checkObjects(ctx, c, s.spec.Objects, "")
}

func (r *Reconciler) evaluateBuiltin(ctx context.Context, s subject, now time.Time) (result Result, err error) {
	request, err := s.builtinRequest(ctx, r.Hub, now)
	if err != nil {
		return result, err
	}
	if s.spec.Default {
		mc := &fleetv1.ManagementCluster{}
		if err := get(ctx, r.Hub, s.run.Namespace, "ManagementCluster", s.cluster.Spec.ManagementCluster, mc); err != nil {
			return result, err
		}
		if why := whyOnlyNodes(mc, s.cluster, request); why != "" {
			return onlyNodes(why, request), nil
		}
	}
	if isUnread(request.Baseline) {
		request.Baseline = nil
	}
	err = r.inCluster(ctx, s, fleetv1.InWorkload, fleetv1.WorkloadAccessRead, func(c *Cluster) (err error) {
		if request.CountsPods, err = r.awaitControllers(ctx, c, s.run, now); err == nil {
			result, err = EvaluateBuiltin(ctx, c, request)
		}
		return err
	})
	return result, err
}

func (s subject) builtinRequest(ctx context.Context, hub client.Reader, now time.Time) (BuiltinRequest, error) {
	request := BuiltinRequest{Spec: s.run.Spec, APIServers: s.run.Status.APIServers, ExemptBudgets: s.spec.ExemptBudgets, Now: now}
	request.Spec.Builtin = s.spec.Builtin
	request.IgnoresK8sd = isSampled(s.run)
	request.Passing = s.run.Status.Result == fleetv1.CheckPassed
	records, err := s.recordsOwnFault(ctx, hub)
	if records || err != nil {
		request.Spec.RecordsBaseline = true
		return request, err
	}
	if request.KeepsBaseline, err = s.keepsBaseline(ctx, hub); err != nil {
		return request, err
	}
	if request.LacksWorkers, err = s.lacksWorkers(ctx, hub, now); err != nil {
		return request, err
	}
	request.Baseline, request.Unchecked, err = s.lastGoodState(ctx, hub)
	return request, err
}

func (r *Reconciler) atEndpoint(ctx context.Context, s subject, ref fleetv1.SecretRef, do func(endpoint) error) error {
	secret := &corev1.Secret{}
	if err := get(ctx, r.Live, s.run.Namespace, "Secret", ref.Name, secret); err != nil {
		return err
	}
	e, err := newEndpoint(secret, r.Outbound)
	if err != nil {
		return fmt.Errorf("in Secret %s: %w", ref.Name, err)
	}
	return do(e)
}

// inCluster connects to the workload cluster or to its management cluster for one call, if the registration allows that.
func (r *Reconciler) inCluster(ctx context.Context, s subject, in fleetv1.CheckLocation, needs fleetv1.WorkloadAccess, do func(*Cluster) error) error {
	if s.cluster == nil {
		return errors.New("the check needs a cluster, and the run has none")
	}
	mc := &fleetv1.ManagementCluster{}
	if err := get(ctx, r.Hub, s.run.Namespace, "ManagementCluster", s.cluster.Spec.ManagementCluster, mc); err != nil {
		return err
	}
	if !mc.Spec.WorkloadAccess.Allows(needs) {
		return fmt.Errorf("management cluster %s does not allow it; register it again with --workload-access %s --namespaces <all namespaces with clusters>", mc.Name, needs)
	}
	name := member.Name(mc.Namespace, mc.Name)
	m, connected := r.Members.Member(name)
	switch state := r.Members.Health(name).State; {
	case member.Accepted(mc) && (!connected || state == member.Connecting): // the hub has just started
		return errBusy
	case !member.Accepted(mc) || state != member.Ready:
		return fmt.Errorf("management cluster %s is not ready", mc.Name)
	}
	c, err := r.connect(ctx, m, s, in)
	if err != nil {
		return err
	}
	defer c.Close()
	return do(&Cluster{Client: leaderClient{c.Client, r.MayWrite}, Metrics: c.Metrics})
}

func (r *Reconciler) connect(ctx context.Context, m member.Member, s subject, in fleetv1.CheckLocation) (*Cluster, error) {
	switch {
	case r.Connect != nil:
		return r.Connect(s.cluster, in)
	case in == fleetv1.InManagement:
		return Connect(m.Cluster.GetConfig())
	}
	cfg, err := Kubeconfig(ctx, m.Cluster.GetAPIReader(), s.cluster.Spec.Cluster.Key(), r.Outbound.ForWorkloadsOf(m.Cluster.GetConfig()))
	if err != nil {
		return nil, err
	}
	return Connect(cfg)
}

// leaderClient creates objects only while this hub is the leader.
type leaderClient struct {
	client.Client

	mayWrite func() error
}

// Create creates an object, unless this hub may no longer be the leader.
func (c leaderClient) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	if err := c.mayWrite(); err != nil {
		return err
	}
	return c.Client.Create(ctx, o, opts...)
}

// errBusy means that an evaluation cannot start yet. It is not a result.
var errBusy = errors.New("the evaluation must wait")
