// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scale_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// BenchmarkObservation measures a hub in the days after a rollout, while it observes all clusters with the check Workloads. One API
// server with 50 Deployments stands for each of them.
func BenchmarkObservation(b *testing.B) {
	const interval = 10 * time.Minute // Each cluster is checked once.
	members := benchMembers(b, "300")
	h := newHub(b)
	h.workloadAccess = fleetv1.WorkloadAccessRead
	h.createClusters(1, 1)
	h.fill(clusterName, 1, clustersOfMember)
	h.createWorkloads(50)
	h.run(h.StartHub)
	builds{"this build": h}.growTo(members)
	h.pretendRollout()

	observing := func() (passed int) {
		runs := &fleetv1.CheckRunList{}
		must(b, h.Hub.List(b.Context(), runs, client.HasLabels{model.PolicyLabel}))
		for _, run := range runs.Items {
			if run.Status.Result == fleetv1.CheckPassed && !run.Spec.Stopped {
				passed++
			}
		}
		return passed
	}
	until(b, 20*time.Second, func() bool { return observing() == members*clustersOfMember })
	for b.Loop() {
		before, writes := h.usageAfter(10*time.Second), h.writes()
		after := h.usageAfter(interval)
		b.ReportMetric(float64(observing()), "clusters")
		b.ReportMetric((after.cpu-before.cpu)/interval.Seconds(), "cores")
		b.ReportMetric(after.memory/1e6, "MB")
		b.ReportMetric((after.calls-before.calls)/interval.Minutes(), "calls/min")
		b.ReportMetric(float64(h.writes()["patch/checkruns/status"]-writes["patch/checkruns/status"]), "writes")
	}
}

// createWorkloads lets the kubeconfig of each cluster lead to the API server of the management clusters.
func (h *hub) createWorkloads(deployments int) {
	ctx := h.tb.Context()
	for i := range clustersOfMember {
		secret := &corev1.Secret{Namespace: name(0), Name: clusterName(i) + "-kubeconfig"}
		must(h.tb, client.IgnoreNotFound(h.api.Client.Delete(ctx, secret)))
		secret.Data = map[string][]byte{"value": h.api.Kubeconfig()}
		must(h.tb, h.api.Client.Create(ctx, secret))
	}
	for i := range deployments {
		d := &appsv1.Deployment{Namespace: "default", Name: fmt.Sprint("app-", i)}
		d.Spec.Replicas = new(int32(0))
		d.Spec.Template.Labels = map[string]string{"app": d.Name}
		d.Spec.Selector = &metav1.LabelSelector{MatchLabels: d.Spec.Template.Labels}
		d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "app", Image: "app"}}
		must(h.tb, h.api.Client.Create(ctx, d))
	}
}

// pretendRollout lets the hub plan all clusters, and stores their success while it is stopped. Upgrading them would take hours.
func (h *hub) pretendRollout() {
	ctx, p := h.tb.Context(), policy("all", "")
	p.Spec.Paused = true
	p.Spec.Recovery = fleetv1.RecoveryAutomatic
	p.Spec.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.AfterCluster}}
	check := &fleetv1.Check{Namespace: p.Namespace, Name: "workloads"}
	check.Spec.Builtin = fleetv1.BuiltinWorkloads
	must(h.tb, h.Hub.Create(ctx, check))
	must(h.tb, h.Hub.Create(ctx, p))
	h.await(func() bool { return rolloutOf(h.tb, h.Hub, p).Status.Phase == fleetv1.RolloutPaused })
	h.RunningHub().Kill()

	now, upgrades := metav1.Now(), &fleetv1.ClusterUpgradeList{}
	must(h.tb, h.Hub.List(ctx, upgrades))
	var all errgroup.Group
	all.SetLimit(16)
	for _, cu := range upgrades.Items {
		all.Go(func() error { return h.storeSuccess(&cu, now) })
	}
	must(h.tb, all.Wait())
	ro := rolloutOf(h.tb, h.Hub, p)
	ro.Status.Phase = fleetv1.RolloutSucceeded
	ro.Status.Waiting = nil
	ro.Status.Until = ""
	ro.Status.EndedAt = &now
	must(h.tb, h.Hub.Status().Update(ctx, ro))
	h.run(h.StartHub)
}

func (h *hub) storeSuccess(cu *fleetv1.ClusterUpgrade, now metav1.Time) error {
	ctx := h.tb.Context()
	baseline := &fleetv1.CheckRun{Namespace: cu.Namespace, Name: cu.Name + "-baseline", Spec: fleetv1.CheckRunSpec{
		Check: "workloads", At: fleetv1.BeforeCluster, RecordsBaseline: true,
		Rollout: &cu.Spec.Rollout, ClusterUpgrade: cu.Name, WorkloadCluster: cu.Spec.WorkloadCluster.Name,
	}}
	if err := h.Hub.Create(ctx, baseline); err != nil {
		return err
	}
	baseline.Status = fleetv1.CheckRunStatus{Result: fleetv1.CheckPassed, Done: true, ObservedAt: &now, Baseline: &fleetv1.Baseline{Newest: &now}}
	cu.Status = fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeSucceeded, StartedAt: &now, EndedAt: &now, Since: &now, Settled: true}
	return errors.Join(h.Hub.Status().Update(ctx, baseline), h.Hub.Status().Update(ctx, cu))
}
