// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"errors"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
)

// Workloads is the state inside a workload cluster, which has Deployment shop/web and CronJob ops/smoke.
type Workloads string

// The states.
const (
	WorkloadsAvailable Workloads = "Available"
	// WorkloadsBroken means that the Deployment is unavailable and that Jobs fail.
	WorkloadsBroken      Workloads = "Broken"
	WorkloadsUnreachable Workloads = "Unreachable"
)

const (
	// CronJob is the template of Jobs in each workload cluster and its management cluster.
	CronJob = "ops/smoke"
	// jobTimeKey is the annotation of the Deployment that stores the argument of SetJobTime.
	jobTimeKey = "job-time"
)

func webKey(server string) key { return key{server, "Deployment", "shop", "web"} }

// SetWorkloads sets the state inside a workload cluster, and allows checks there.
func (e *Env) SetWorkloads(managementCluster, cluster string, state Workloads) {
	k := webKey(managementCluster + "/" + cluster)
	if e.objects.get(k) == nil {
		e.create(k.server, &appsv1.Deployment{
			Namespace: k.namespace, Name: k.name, Spec: appsv1.DeploymentSpec{Selector: podSelector(k.name)},
		})
		cron := &batchv1.CronJob{Namespace: "ops", Name: "smoke", Labels: map[string]string{fleetv1.CheckLabel: "true"}}
		if e.objects.get(keyOf(managementCluster, cron)) == nil {
			e.create(managementCluster, cron.DeepCopy())
		}
		e.create(k.server, cron)
		Edit(e, managementCluster, func(mc *fleetv1.ManagementCluster) { mc.Spec.WorkloadAccess = fleetv1.WorkloadAccessRunJobs })
		e.probe(managementCluster)
	}
	web := e.objects.get(k).DeepCopyObject().(*appsv1.Deployment)
	web.Labels, web.Status.AvailableReplicas = map[string]string{"state": string(state)}, map[bool]int32{true: 1}[state != WorkloadsBroken]
	e.put(k, web)
}

// SetJobTime sets how long the Jobs of a workload cluster run, after SetWorkloads. The default is one minute. A Job fails if the
// workloads are broken at its end.
func (e *Env) SetJobTime(managementCluster, cluster string, d time.Duration) {
	k := webKey(managementCluster + "/" + cluster)
	web := e.objects.get(k).DeepCopyObject().(*appsv1.Deployment)
	metav1.SetMetaDataAnnotation(&web.ObjectMeta, jobTimeKey, d.String())
	e.put(k, web)
}

func (e *Env) jobTimeOn(server string) time.Duration {
	if web := e.objects.get(webKey(server)); web != nil {
		if d, err := time.ParseDuration(web.GetAnnotations()[jobTimeKey]); err == nil {
			return d
		}
	}
	return time.Minute
}

// Workloads returns the state inside a workload cluster.
func (e *Env) Workloads(managementCluster, cluster string) Workloads {
	return e.workloadsOn(managementCluster + "/" + cluster)
}

func (e *Env) workloadsOn(server string) Workloads {
	if web := e.objects.get(webKey(server)); web != nil {
		return Workloads(web.GetLabels()["state"])
	}
	return WorkloadsUnreachable
}

// connectWorkloads implements check.Reconciler.Connect.
func (h *Hub) connectWorkloads(wc *fleetv1.WorkloadCluster, in fleetv1.CheckLocation) (*check.Cluster, error) {
	cluster := key{wc.Spec.ManagementCluster, "Cluster", ClusterNamespace, wc.Spec.Cluster.Name}
	connection := hooks{env: h.env, server: cluster.server, process: h.Process}
	if in == fleetv1.InManagement {
		return &check.Cluster{Client: newClient(connection), Close: func() {}}, nil
	}
	connection.server += "/" + cluster.name
	if h.env.workloadsOn(connection.server) == WorkloadsUnreachable {
		return nil, errors.New("the workload cluster is unreachable")
	}
	return &check.Cluster{Client: workloadClient{newClient(connection), connection, cluster}, Close: func() {}}, nil
}

// triggerJobs is the model of the Job and TTL controllers, the garbage collector and a kubelet.
func (e *Env) triggerJobs(k key, _ client.Object) {
	if k.kind != "Job" {
		return
	}
	pod := key{k.server, "Pod", k.namespace, k.name}
	e.tasks.add(taskID{"Jobs", k}, func() (reconcile.Result, error) {
		job, exists := e.objects.get(k).(*batchv1.Job)
		if !exists && e.objects.get(pod) != nil {
			e.put(pod, nil)
		}
		if !exists {
			return reconcile.Result{}, nil
		}
		if len(job.Status.Conditions) > 0 {
			return reconcile.Result{RequeueAfter: e.expireJob(k, job)}, nil
		}
		if left := job.CreationTimestamp.Add(e.jobTimeOn(k.server)).Sub(e.Clock.Now()); left > 0 {
			return reconcile.Result{RequeueAfter: left}, nil
		}
		phase, end := corev1.PodSucceeded, batchv1.JobComplete
		if e.workloadsOn(k.server) == WorkloadsBroken {
			phase, end = corev1.PodFailed, batchv1.JobFailed
		}
		e.create(k.server, &corev1.Pod{
			Namespace: k.namespace, Name: k.name, Labels: job.Spec.Template.Labels, Status: corev1.PodStatus{Phase: phase},
		})
		job = job.DeepCopy()
		job.Status.Conditions = []batchv1.JobCondition{{Type: end, Status: corev1.ConditionTrue}}
		e.put(k, job)
		return reconcile.Result{}, nil
	})
}

// expireJob deletes a finished Job after its TTL, and returns how much of that is left.
func (e *Env) expireJob(k key, job *batchv1.Job) time.Duration {
	ttl := job.Spec.TTLSecondsAfterFinished
	if ttl == nil {
		return 0
	}
	left := job.CreationTimestamp.Add(e.jobTimeOn(k.server) + time.Duration(*ttl)*time.Second).Sub(e.Clock.Now())
	if left <= 0 {
		e.put(k, nil)
	}
	return max(left, 0)
}

// checkLeftovers returns the CheckRuns and the Jobs that exist, except for the baselines of clusters that have not passed their checks,
// and what observes a cluster in the three days after its upgrade.
func (e *Env) checkLeftovers() (all []string) {
	baselines := map[string]bool{}
	for _, wc := range List[*fleetv1.WorkloadCluster](e) {
		baselines[wc.Annotations[fleetv1.UncheckedAnnotation]] = true
	}
	e.objects.each(func(k key, o client.Object) {
		run, isRun := o.(*fleetv1.CheckRun)
		if k.kind == "Job" || isRun && !baselines[k.name] && !e.servesObservation(run) {
			all = append(all, k.kind+" "+k.name+": exists")
		}
	})
	return all
}

func (e *Env) servesObservation(run *fleetv1.CheckRun) bool {
	cu, found := e.objects.get(key{hubServer, "ClusterUpgrade", run.Namespace, run.Spec.ClusterUpgrade}).(*fleetv1.ClusterUpgrade)
	if !found || !run.Spec.Observes && run.Status.Baseline == nil {
		return false
	}
	ended := cu.Status.EndedAt
	if ro, found := e.objects.get(key{hubServer, "Rollout", cu.Namespace, cu.Spec.Rollout.Name}).(*fleetv1.Rollout); found && ended == nil {
		ended = ro.Status.EndedAt // The status of an upgrade in an unreachable management cluster has no end.
	}
	if ended == nil {
		return false
	}
	hasPolicy := e.objects.get(key{hubServer, "RolloutPolicy", cu.Namespace, cu.Labels["fleet.windlass.dev/policy"]}) != nil
	return hasPolicy && e.Clock.Since(ended.Time) < 73*time.Hour
}

// SetDaemonPods gives a workload cluster the DaemonSet shop/storage, with some of its Pods available.
func (e *Env) SetDaemonPods(managementCluster, cluster string, available, desired int32) {
	k := key{managementCluster + "/" + cluster, "DaemonSet", "shop", "storage"}
	if e.objects.get(k) == nil {
		e.create(k.server, &appsv1.DaemonSet{
			Namespace: k.namespace, Name: k.name, Spec: appsv1.DaemonSetSpec{Selector: podSelector(k.name)},
		})
	}
	daemons := e.objects.get(k).DeepCopyObject().(*appsv1.DaemonSet)
	if daemons.Status.NumberAvailable != available || daemons.Status.DesiredNumberScheduled != desired {
		daemons.Status = appsv1.DaemonSetStatus{NumberAvailable: available, DesiredNumberScheduled: desired}
		e.put(k, daemons)
	}
}
