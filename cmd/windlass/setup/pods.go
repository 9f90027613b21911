// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

// This file reports why the Pods of a Deployment are not ready.

// PodProblem is a Pod that is not ready, or a Deployment that cannot create one.
type PodProblem struct {
	// Object is the kind, the namespace and the name.
	Object                 string
	Image, Reason, Message string
	// Command shows the details.
	Command string
	// Starting means that a healthy Pod also passes through this state.
	Starting bool
	// Created is the creation time of the Pod.
	Created time.Time
}

func (p PodProblem) String() string {
	return strings.TrimSuffix(fmt.Sprintf("%s with image %s is not ready: %s: %s", p.Object, p.Image, p.Reason, p.Message), ": ")
}

// describePods lists problems for an error message, each with its command.
func describePods(problems []PodProblem) string {
	var lines strings.Builder
	for _, p := range problems {
		fmt.Fprintf(&lines, "\n  %s\n    %s", p, p.Command)
	}
	return lines.String()
}

// rolledOut reports whether all replicas have the current template and are available.
func rolledOut(d *appsv1.Deployment) bool {
	s, want := d.Status, ptr.Deref(d.Spec.Replicas, 1)
	return s.ObservedGeneration >= d.Generation && s.UpdatedReplicas == want && s.Replicas == want && s.AvailableReplicas == want
}

// readPods returns the problems of a Deployment. flags select its cluster in commands.
func readPods(ctx context.Context, c client.Reader, key client.ObjectKey, flags string) ([]PodProblem, error) {
	var d appsv1.Deployment
	if err := c.Get(ctx, key, &d); err != nil {
		return nil, fmt.Errorf("reading Deployment %s: %w", key, err)
	}
	var all corev1.PodList
	if err := c.List(ctx, &all, client.InNamespace(key.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the Pods of Deployment %s: %w", key, err)
	}
	return PodProblems(&d, all.Items, flags), nil
}

// PodProblems checks every Pod of a Deployment, since old replicas keep it available while an upgrade is stuck.
func PodProblems(d *appsv1.Deployment, all []corev1.Pod, flags string) []PodProblem {
	var problems []PodProblem
	selector, err := metav1.LabelSelectorAsSelector(d.Spec.Selector)
	for i := range all {
		pod := &all[i]
		if err == nil && selector.Matches(labels.Set(pod.Labels)) && active(pod) && condition(pod, corev1.PodReady).Status != corev1.ConditionTrue {
			problems = append(problems, ofPod(pod, flags))
		}
	}
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
			problems = append(problems, PodProblem{
				Object: "Deployment " + d.Namespace + "/" + d.Name, Image: d.Spec.Template.Spec.Containers[0].Image, Reason: c.Reason, Message: c.Message,
				Command: term.ForHub("kubectl describe", flags) + " -n " + d.Namespace + " deployment/" + d.Name,
			})
		}
	}
	return problems
}

// active excludes terminating and evicted Pods, which have been replaced.
func active(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil && pod.Status.Phase != corev1.PodFailed && pod.Status.Phase != corev1.PodSucceeded
}

func condition(pod *corev1.Pod, kind corev1.PodConditionType) corev1.PodCondition {
	for _, c := range pod.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return corev1.PodCondition{}
}

func ofPod(pod *corev1.Pod, flags string) PodProblem {
	name := "pod/" + pod.Name
	p := PodProblem{
		Object: "Pod " + pod.Namespace + "/" + pod.Name, Image: pod.Spec.Containers[0].Image, Created: pod.CreationTimestamp.Time,
		Command: term.ForHub("kubectl describe", flags) + " -n " + pod.Namespace + " " + name,
	}
	status, image := unreadyContainer(pod)
	p.Image = cmp.Or(image, p.Image)
	logs := term.ForHub("kubectl logs", flags) + " -n " + pod.Namespace + " " + name + " -c " + status.Name
	scheduled, waiting := condition(pod, corev1.PodScheduled), status.State.Waiting
	switch exit := cmp.Or(status.State.Terminated, status.LastTerminationState.Terminated); {
	case scheduled.Status == corev1.ConditionFalse:
		p.Reason, p.Message = scheduled.Reason, scheduled.Message
	case waiting != nil && (exit == nil || waiting.Reason != "CrashLoopBackOff"):
		p.Reason, p.Message = waiting.Reason, waiting.Message
		p.Starting = p.Reason == "ContainerCreating" || p.Reason == "PodInitializing"
	case exit != nil:
		p.Reason, p.Message, p.Command = cmp.Or(waiting, &corev1.ContainerStateWaiting{Reason: "Restarting"}).Reason, describeExit(exit), logs
		if status.State.Terminated == nil {
			p.Command += " --previous"
		}
	case status.State.Running != nil:
		p.Reason, p.Message, p.Command, p.Starting = "Running", "its startup or readiness probe has not passed", logs, true
	default:
		p.Reason, p.Starting = string(cmp.Or(pod.Status.Phase, corev1.PodPending)), true
	}
	return p
}

// unreadyContainer returns the first container that is not ready, with the image in its spec. Both are empty if there is none.
func unreadyContainer(pod *corev1.Pod) (corev1.ContainerStatus, string) {
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if status.Name == c.Name && !status.Ready {
				return status, c.Image
			}
		}
	}
	return corev1.ContainerStatus{}, ""
}

// describeExit includes the termination message, which is the end of the log.
func describeExit(exit *corev1.ContainerStateTerminated) string {
	log := strings.TrimSpace(exit.Message)
	return strings.TrimSuffix(fmt.Sprintf("exit code %d (%s): %s", exit.ExitCode, exit.Reason, log), ": ")
}
