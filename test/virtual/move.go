// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Move starts clusterctl move, which takes one step at each interval, and returns how long it takes. The Cluster is paused at once. Then
// it arrives, followed by its node groups and its Machines, each with a new UID and without a status. At last the originals are
// deleted and the Cluster is unpaused. The destination needs the same images.
//
// A move to the same management cluster stands for one that comes back: the originals are deleted first. The error is the refusal of a
// cluster whose machines are being created or deleted. A fork does not continue a move.
func (o Owner) Move(to string, interval time.Duration) (time.Duration, error) {
	e, from, parts := o.env, o.cluster.server, o.parts()
	for _, part := range parts {
		if kind := keyOf(from, part).kind; part.GetDeletionTimestamp() != nil || kind == "Machine" && e.NodeState(part.GetName()).Kubelet == "" {
			return 0, fmt.Errorf("cannot move while %s %s is being created or deleted", kind, part.GetName())
		}
	}
	o.SetPaused(true)
	moved := e.Owner(to, o.cluster.name)
	var steps []func()
	if to == from {
		steps = append(steps, func() { o.removeParts(parts) })
	}
	for i := range parts {
		steps = append(steps, func() { moved.arrive(from, o.latest(parts[i])) })
	}
	if to != from {
		steps = append(steps, func() { o.removeParts(parts) })
	}
	steps = append(steps, func() { moved.finishMove(from) })
	for i, step := range steps {
		e.After(time.Duration(i+1)*interval, step)
	}
	return time.Duration(len(steps)) * interval, nil
}

// parts returns the objects of the cluster, each after its owner.
func (o Owner) parts() []client.Object {
	parts, groups := []client.Object{o.object()}, o.env.groupsOf(o.cluster)
	for _, g := range groups {
		parts = append(parts, g.object)
	}
	for _, lock := range o.env.objects[o.cluster.server]["ConfigMap"] {
		if slices.ContainsFunc(lock.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return r.Name == o.cluster.name }) {
			parts = append(parts, lock)
		}
	}
	for _, g := range groups {
		for _, m := range g.machines {
			parts = append(parts, m)
		}
	}
	return parts
}

func (o Owner) latest(part client.Object) client.Object {
	if now := o.env.objects.get(keyOf(o.cluster.server, part)); now != nil {
		return now
	}
	return part
}

// removeParts deletes objects without their nodes, and keeps their last state in parts.
func (o Owner) removeParts(parts []client.Object) {
	for i, part := range slices.Backward(parts) {
		parts[i] = o.latest(part)
		o.env.put(keyOf(o.cluster.server, part), nil)
	}
	o.env.probe(o.cluster.server)
}

func movedUID(uid types.UID) types.UID { return uid + "-moved" }

func (o Owner) arrive(from string, original client.Object) {
	e, part := o.env, original.DeepCopyObject().(client.Object)
	part.SetUID(movedUID(part.GetUID()))
	part.SetCreationTimestamp(metav1.Time{})
	owners := part.GetOwnerReferences()
	for i := range owners {
		owners[i].UID = movedUID(owners[i].UID)
	}
	part.SetOwnerReferences(owners)
	if u, is := part.(*unstructured.Unstructured); is {
		delete(u.Object, "status")
	}
	if n, found := e.nodes[part.GetName()]; found {
		n.cluster = o.cluster
		e.nodes[part.GetName()] = n
	}
	if machines := e.incarnations[key{from, "machines", "", part.GetName()}]; machines > 0 {
		e.incarnations[key{o.cluster.server, "machines", "", part.GetName()}] = machines
	}
	e.create(o.cluster.server, part)
}

func (o Owner) finishMove(from string) {
	e := o.env
	if e.objects.get(webKey(from+"/"+o.cluster.name)) != nil {
		e.SetWorkloads(o.cluster.server, o.cluster.name, e.Workloads(from, o.cluster.name))
	}
	o.SetPaused(false)
	e.setStatus(o.cluster.server, o.object(), fields{"conditions": []any{connected()}})
	o.watchPools()
	e.probe(o.cluster.server)
}
