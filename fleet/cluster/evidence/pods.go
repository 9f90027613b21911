// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"cmp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// podStartupTime is how long a new Pod may be unready without counting as broken.
	podStartupTime = 5 * time.Minute
	// maxUnreadyWorkloads is the limit of status.unreadyBefore. maxKindLength and maxNameLength limit its entries.
	maxUnreadyWorkloads, maxKindLength, maxNameLength = 100, 16, 320
)

// Pods summarizes the Pods of a cluster, except those of Jobs and those that are ending.
type Pods struct {
	unready []unreadyPod
	total   map[podOwner]int32
}

type unreadyPod struct {
	name, node string
	owner      podOwner
	created    time.Time
}

// podOwner stays the same when a Pod is recreated.
type podOwner struct{ kind, name string }

func ownerOf(pod *corev1.Pod) podOwner {
	kind, name := "Pod", pod.Name
	if owner := metav1.GetControllerOf(pod); owner != nil && owner.Kind != "Node" {
		kind, name = owner.Kind, owner.Name
	}
	if deployment, found := strings.CutSuffix(name, "-"+pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]); found && kind == "ReplicaSet" {
		kind, name = "Deployment", deployment
	}
	name = pod.Namespace + "/" + name
	return podOwner{kind[:min(len(kind), maxKindLength)], name[:min(len(name), maxNameLength)]}
}

// Add counts a Pod.
func (p *Pods) Add(pod *corev1.Pod) {
	owner := ownerOf(pod)
	if pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodSucceeded || owner.kind == "Job" {
		return
	}
	if p.total == nil {
		p.total = map[podOwner]int32{}
	}
	p.total[owner]++
	ready := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }
	if !slices.ContainsFunc(pod.Status.Conditions, ready) {
		p.unready = append(p.unready, unreadyPod{pod.Namespace + "/" + pod.Name, pod.Spec.NodeName, owner, pod.CreationTimestamp.Time})
	}
}

// Unready returns the workloads with Pods that have had the time to become ready, and are not.
func (p *Pods) Unready(now time.Time) (all []fleetv1.WorkloadPods) {
	broken := map[podOwner]int32{}
	for _, pod := range p.unready {
		if now.Sub(pod.created) >= podStartupTime {
			broken[pod.owner]++
		}
	}
	for owner, n := range broken {
		all = append(all, fleetv1.WorkloadPods{Kind: owner.kind, Name: owner.name, Available: p.total[owner] - n, Desired: p.total[owner]})
	}
	slices.SortFunc(all, func(a, b fleetv1.WorkloadPods) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
	return all[:min(len(all), maxUnreadyWorkloads)]
}

// Regression describes a Pod that is not ready on an upgraded node, or that was created during the upgrade and fits on no node. It
// ignores the workloads that are no worse than before, and is empty if there is no such Pod.
func (p *Pods) Regression(upgraded map[string]bool, started time.Time, before []fleetv1.WorkloadPods) string {
	unready := map[podOwner]int32{}
	for _, pod := range p.unready {
		unready[pod.owner]++
	}
	noWorse := map[podOwner]bool{}
	for _, w := range before {
		owner := podOwner{w.Kind, w.Name}
		noWorse[owner] = w.Available == 0 || unready[owner] <= w.Desired-w.Available
	}
	for _, pod := range p.unready {
		switch {
		case noWorse[pod.owner]:
		case pod.node == "":
			if pod.created.After(started) {
				return "Pod " + pod.name + " is not scheduled"
			}
		case upgraded[pod.node]:
			return "Pod " + pod.name + " is not ready on the upgraded node " + pod.node
		}
	}
	return ""
}
