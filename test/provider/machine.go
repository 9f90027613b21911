// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// connecting is how long it takes the existing controller, in each reconcile, to make its clients for the workload
// cluster. Two reconciles after a failure it sends the next refresh: 50 to 100 ms later, with what else they take.
const connecting = 25 * time.Millisecond

// machines is the controller that refreshes one machine (docs/protocol.md).
type machines struct {
	member
	events record.EventRecorder
}

// scope is what one reconcile of one machine works with.
type scope struct {
	*machines
	helper

	machine *unstructured.Unstructured
	node    k8sd.Node
	option  string
}

// Reconcile takes the machine one state further. What it decides by is as old as its copy of the machine: when the
// cache does not show the change id yet that it wrote last, it sends a second refresh.
func (r *machines) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	machine := capi.Object(r.kinds.Machine)
	if err := r.client.Get(ctx, req.NamespacedName, machine); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	option, asked := machine.GetAnnotations()[keys.To]
	if !asked {
		return reconcile.Result{}, nil // whatever else is left on it
	}
	seen := capi.ParseMachine(machine)
	cluster := types.NamespacedName{Namespace: seen.Namespace, Name: seen.Cluster}
	if err := r.connect(ctx, cluster); err != nil {
		return reconcile.Result{}, err
	}
	node := k8sd.Node{Cluster: cluster, Machine: seen.Name, NodeName: seen.NodeName}
	s := scope{r, r.helper(machine), machine, node, option}
	if _, begun := machine.GetAnnotations()[keys.ChangeID]; !begun {
		return reconcile.Result{}, s.request(ctx)
	}
	status, known := machine.GetAnnotations()[keys.Status]
	if !known {
		if err := s.fail(ctx, "missing in-place upgrade status"); err != nil {
			return reconcile.Result{}, err
		}
		// and on to the next, which marks it failed once more (fault 22)
	}
	switch status {
	case protocol.StatusInProgress:
		return s.poll(ctx)
	case protocol.StatusDone:
		return reconcile.Result{}, s.finish(ctx)
	case protocol.StatusFailed:
		return reconcile.Result{}, s.retry(ctx)
	default:
		return reconcile.Result{}, s.fail(ctx, "invalid in-place upgrade status")
	}
}

// connect takes the time that clients for the workload cluster take, and needs what they need.
func (r *machines) connect(ctx context.Context, cluster types.NamespacedName) error {
	if err := r.client.Get(ctx, cluster, capi.Object(r.kinds.Cluster)); err != nil {
		return fmt.Errorf("reading cluster %s: %w", cluster, err)
	}
	if err := r.have(ctx, cluster, "-kubeconfig", "value"); err != nil {
		return err
	}
	if err := r.have(ctx, cluster, "-token", "value"); err != nil {
		return err
	}
	r.clock.Sleep(connecting)
	return nil
}

// request forgets what the machine ran before it knows whether the node can be asked at all (fault 9), and records the
// change only after the node has begun it.
func (s scope) request(ctx context.Context) error {
	if err := s.tokenThere(ctx); err != nil {
		return err
	}
	change(s.machine, nil, keys.Status, keys.ChangeID, keys.Release)
	if err := s.patch(ctx, s.machine); err != nil {
		return err
	}
	target, err := parseOption(s.option)
	if err != nil {
		return err
	}
	changeID, err := s.nodes.Refresh(ctx, s.node, target)
	if err != nil {
		return err
	}
	change(s.machine, map[string]string{keys.Status: protocol.StatusInProgress, keys.ChangeID: changeID})
	if err := s.patch(ctx, s.machine); err != nil {
		return err
	}
	s.events.Eventf(s.machine, corev1.EventTypeNormal, protocol.EventInProgress,
		"Performing in place upgrade with %s", s.option)
	return nil
}

// poll has no deadline (fault 4).
func (s scope) poll(ctx context.Context) (reconcile.Result, error) {
	if err := s.tokenThere(ctx); err != nil {
		return reconcile.Result{}, err
	}
	status, err := s.nodes.RefreshStatus(ctx, s.node, s.machine.GetAnnotations()[keys.ChangeID])
	switch {
	case err != nil:
		return reconcile.Result{}, err
	case !status.Completed:
		return reconcile.Result{RequeueAfter: s.requeue}, nil
	case status.Status == k8sd.StatusError && s.winsRace != nil && s.winsRace(s.machine.GetNamespace()):
		return reconcile.Result{}, s.failAndRepeat(ctx, status.ErrorMessage)
	case status.Status == k8sd.StatusError:
		return reconcile.Result{}, s.fail(ctx, status.ErrorMessage)
	case status.Status != k8sd.StatusDone:
		return reconcile.Result{}, s.fail(ctx, "invalid refresh status")
	}
	change(s.machine, map[string]string{keys.Status: protocol.StatusDone})
	if err := s.patch(ctx, s.machine); err != nil {
		return reconcile.Result{}, err
	}
	s.events.Eventf(s.machine, corev1.EventTypeNormal, protocol.EventDone,
		"Successfully performed in place upgrade with %s", s.option)
	return reconcile.Result{}, nil
}

// finish records what is asked for now, which is not always what was refreshed to (fault 6).
func (s scope) finish(ctx context.Context) error {
	change(s.machine, map[string]string{keys.Release: s.option}, keys.To, keys.ChangeID, keys.LastFailed)
	return s.patch(ctx, s.machine)
}

// retry lets the next reconcile send another refresh, however many there were (fault 1).
func (s scope) retry(ctx context.Context) error {
	change(s.machine, nil, keys.Status, keys.ChangeID)
	return s.patch(ctx, s.machine)
}

func (s scope) fail(ctx context.Context, why string) error {
	change(s.machine, map[string]string{
		keys.Status: protocol.StatusFailed, keys.LastFailed: s.clock.Now().Format(time.RFC1123Z),
	})
	if err := s.patch(ctx, s.machine); err != nil {
		return err
	}
	s.events.Eventf(s.machine, corev1.EventTypeWarning, protocol.EventFailed,
		"Failed to perform in place upgrade with %s: %s", s.option, why)
	return nil
}

// failAndRepeat reports a failure, waits until the request is removed, and then continues as if it had not seen that.
func (s scope) failAndRepeat(ctx context.Context, why string) error {
	if err := s.fail(ctx, why); err != nil {
		return err
	}
	err := wait.PollUntilContextTimeout(ctx, connecting, time.Minute, true, func(ctx context.Context) (bool, error) {
		now := capi.Object(s.kinds.Machine)
		err := s.client.Get(ctx, client.ObjectKeyFromObject(s.machine), now)
		_, asked := now.GetAnnotations()[keys.To]
		return !asked, err
	})
	if err != nil {
		return err
	}
	s.helper = s.machines.helper(s.machine)
	if err := s.retry(ctx); err != nil {
		return err
	}
	s.helper = s.machines.helper(s.machine)
	return s.request(ctx)
}

func (s scope) tokenThere(ctx context.Context) error {
	if err := s.have(ctx, s.node.Cluster, "-token", "node-token-"+s.node.Machine); err != nil {
		return fmt.Errorf("node-token for machine %q not found: %w", s.node.Machine, err)
	}
	return nil
}

// have claims that a Secret of a cluster is there and has a key.
func (m member) have(ctx context.Context, cluster types.NamespacedName, suffix, key string) error {
	secret := &corev1.Secret{}
	name := types.NamespacedName{Namespace: cluster.Namespace, Name: cluster.Name + suffix}
	if err := m.client.Get(ctx, name, secret); err != nil {
		return err
	}
	if len(secret.Data[key]) == 0 {
		return fmt.Errorf("secret %s has no key %s", name, key)
	}
	return nil
}

// parseOption is their grammar: it takes an empty value, which the node then refuses.
func parseOption(text string) (protocol.Target, error) {
	option, value, found := strings.Cut(text, "=")
	if !found || strings.Contains(value, "=") {
		return protocol.Target{}, errors.New("invalid in-place upgrade release annotation: " + text)
	}
	t := protocol.Target{Option: protocol.Option(option), Value: value}
	switch t.Option {
	case protocol.Channel, protocol.Revision, protocol.LocalPath:
		return t, nil
	default:
		return protocol.Target{}, errors.New("invalid upgrade option: " + option)
	}
}
