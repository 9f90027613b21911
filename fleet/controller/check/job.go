// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// runLabel has the UID of the CheckRun that a Job belongs to.
const runLabel = "fleet.windlass.dev/check-run"

// jobTTL is how long a cluster keeps a finished Job that the hub has not deleted, and so how long the hub has to read its result.
const jobTTL = 24 * time.Hour

// A Job takes these steps, each after the previous one is stored in the run: record it, create it, record that it exists, record its
// result, delete it. Its name is fixed, so a step that is repeated after a crash finds it.

func jobKey(run *fleetv1.CheckRun, cronJob string) client.ObjectKey {
	namespace, name, _ := strings.Cut(cronJob, "/")
	sum := sha256.Sum256([]byte(run.UID))
	return client.ObjectKey{Namespace: namespace, Name: fmt.Sprintf("%s-%x", strings.TrimRight(name[:min(len(name), 40)], "-."), sum[:6])}
}

func readCronJob(ctx context.Context, c client.Reader, path string) (*batchv1.CronJob, error) {
	namespace, name, _ := strings.Cut(path, "/")
	cron := &batchv1.CronJob{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, cron); err != nil {
		return nil, fmt.Errorf("reading CronJob %s: %w", path, err)
	}
	if cron.Labels[fleetv1.CheckLabel] != "true" {
		return nil, fmt.Errorf("CronJob %s lacks the label %s=true, which its owner must add", path, fleetv1.CheckLabel)
	}
	return cron, nil
}

func running(job fleetv1.CheckJob, format string, args ...any) Result {
	result := newResult(fleetv1.CheckUnknown, format, args...)
	result.Running, result.Job = true, &job
	return result
}

// checkJob takes the next step of a Job up to its result.
func checkJob(ctx context.Context, c client.Client, s subject, now time.Time) (Result, error) {
	recorded := s.run.Status.Job
	if recorded == nil {
		_, err := readCronJob(ctx, c, s.spec.Job.CronJob)
		return running(fleetv1.CheckJob{In: s.spec.Job.In, CronJob: s.spec.Job.CronJob}, "creating a Job from CronJob %s", s.spec.Job.CronJob), err
	}
	job, key, created := &batchv1.Job{}, jobKey(s.run, recorded.CronJob), *recorded
	created.Created = true
	err := c.Get(ctx, key, job)
	switch {
	case apierrors.IsNotFound(err) && recorded.Created:
		return final(fleetv1.CheckUnknown, "Job %s was deleted before its result was recorded", key), nil
	case apierrors.IsNotFound(err) && now.Sub(fleetv1.Instant(s.run.Status.StartedAt)) >= jobTTL:
		return final(fleetv1.CheckUnknown, "Job %s does not exist, but may have run and expired", key), nil
	case apierrors.IsNotFound(err):
		cron, err := readCronJob(ctx, c, recorded.CronJob)
		if err != nil {
			return Result{}, err
		}
		if err := c.Create(ctx, newJob(cron, key, s)); err != nil {
			return Result{}, fmt.Errorf("creating Job %s: %w", key, err)
		}
	case err != nil:
		return Result{}, fmt.Errorf("reading Job %s: %w", key, err)
	case job.Labels[runLabel] != string(s.run.UID):
		return final(fleetv1.CheckUnknown, "Job %s belongs to something else", key), nil
	case hasCondition(job, batchv1.JobComplete):
		return final(fleetv1.CheckPassed, "Job %s completed", key), nil
	case hasCondition(job, batchv1.JobFailed):
		return failedJob(ctx, c, job)
	}
	return running(created, "Job %s has started", key), nil
}

func final(is fleetv1.CheckResult, format string, args ...any) Result {
	result := newResult(is, format, args...)
	result.Done = true
	return result
}

func hasCondition(job *batchv1.Job, kind batchv1.JobConditionType) bool {
	return slices.ContainsFunc(job.Status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == kind && c.Status == corev1.ConditionTrue })
}

// failedJob fails only if a Pod has failed by itself. A Job also fails if its Pod was deleted, evicted or never started.
func failedJob(ctx context.Context, c client.Reader, job *batchv1.Job) (Result, error) {
	key := client.ObjectKeyFromObject(job)
	result := final(fleetv1.CheckUnknown, "Job %s ended without a result: its Pod did not finish in time, or was deleted", key)
	err := kube.Each(ctx, c, &corev1.PodList{}, func(p *corev1.Pod) error {
		disrupted := slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.DisruptionTarget })
		if p.Status.Phase != corev1.PodFailed || p.DeletionTimestamp != nil || p.Status.Reason != "" || disrupted {
			return nil
		}
		result = final(fleetv1.CheckFailed, "Job %s failed", key)
		for _, container := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
			if exit := container.State.Terminated; exit != nil && exit.ExitCode != 0 {
				result = final(fleetv1.CheckFailed, "Job %s failed: container %s exited with code %d", key, container.Name, exit.ExitCode)
			}
		}
		return nil
	}, client.InNamespace(job.Namespace), client.MatchingLabels{runLabel: job.Labels[runLabel]})
	return result, err
}

func newJob(cron *batchv1.CronJob, key client.ObjectKey, s subject) *batchv1.Job {
	template := cron.Spec.JobTemplate.DeepCopy()
	job := &batchv1.Job{
		Namespace: key.Namespace, Name: key.Name, Labels: template.Labels, Annotations: template.Annotations,
		Spec: template.Spec,
	}
	spec, pod := &job.Spec, &job.Spec.Template
	metav1.SetMetaDataLabel(&job.ObjectMeta, runLabel, string(s.run.UID))
	metav1.SetMetaDataLabel(&pod.ObjectMeta, runLabel, string(s.run.UID))
	deadline := int64(s.spec.TimeoutOrDefault() / time.Second)
	spec.ActiveDeadlineSeconds = new(min(deadline, *cmp.Or(spec.ActiveDeadlineSeconds, &deadline)))
	// A shorter TTL could delete the result before it is read, and OnFailure deletes the Pod that proves a failure.
	spec.TTLSecondsAfterFinished, spec.Suspend, pod.Spec.RestartPolicy = new(int32(jobTTL/time.Second)), nil, corev1.RestartPolicyNever
	if spec.BackoffLimit == nil && spec.BackoffLimitPerIndex == nil {
		spec.BackoffLimit = new(int32(0))
	}
	for i := range pod.Spec.Containers {
		pod.Spec.Containers[i].Env = append([]corev1.EnvVar{
			{Name: "WINDLASS_CLUSTER_NAME", Value: s.cluster.Spec.Cluster.Name},
			{Name: "WINDLASS_CLUSTER_NAMESPACE", Value: s.cluster.Spec.Cluster.Namespace},
			{Name: "WINDLASS_CHECK_POINT", Value: string(s.run.Spec.At)},
		}, pod.Spec.Containers[i].Env...)
	}
	return job
}

// deleteJob deletes the Job of a run with its Pods.
func deleteJob(ctx context.Context, c client.Client, run *fleetv1.CheckRun) error {
	job := &batchv1.Job{}
	if err := c.Get(ctx, jobKey(run, run.Status.Job.CronJob), job); err != nil || job.Labels[runLabel] != string(run.UID) {
		return client.IgnoreNotFound(err)
	}
	return client.IgnoreNotFound(c.Delete(ctx, job, client.PropagationPolicy(metav1.DeletePropagationBackground), client.Preconditions{UID: &job.UID}))
}
