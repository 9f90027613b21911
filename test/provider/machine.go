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

// connectDelay is how long the real controller takes in each reconcile to create its workload cluster clients. It sends
// the next refresh two reconciles after a failure, which is 50 to 100 ms in total.
const connectDelay = 25 * time.Millisecond

// machines is the controller that refreshes one machine (docs/development/in-place-upgrade-protocol.md).
type machines struct {
	member
	events record.EventRecorder
}

// scope holds the state of one reconcile of one machine.
type scope struct {
	*machines
	helper

	machine *unstructured.Unstructured
	node    k8sd.Node
	option  string
}

// Reconcile advances the machine by one state. It decides from the cache, so it sends a second refresh if the cache lacks
// the change ID that it has just written.
func (r *machines) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	machine := capi.Object(r.kinds.Machine)
	if err := r.client.Get(ctx, req.NamespacedName, machine); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	option, requested := machine.GetAnnotations()[keys.To]
	if !requested {
		return reconcile.Result{}, nil // any remaining annotations are ignored
	}
	seen := capi.ParseMachine(machine)
	cluster := types.NamespacedName{Namespace: seen.Namespace, Name: seen.Cluster}
	if err := r.connect(ctx, cluster); err != nil {
		return reconcile.Result{}, err
	}
	node := k8sd.Node{Cluster: cluster, Machine: seen.Name, NodeName: seen.NodeName}
	s := scope{r, r.helper(machine), machine, node, option}
	if _, started := machine.GetAnnotations()[keys.ChangeID]; !started {
		return reconcile.Result{}, s.request(ctx)
	}
	status, known := machine.GetAnnotations()[keys.Status]
	if !known {
		if err := s.fail(ctx, "missing in-place upgrade status"); err != nil {
			return reconcile.Result{}, err
		}
		// The provider continues, and reports the failure a second time below.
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

// connect simulates creating the workload cluster clients. It requires the same objects and takes the same time.
func (r *machines) connect(ctx context.Context, cluster types.NamespacedName) error {
	if err := r.client.Get(ctx, cluster, capi.Object(r.kinds.Cluster)); err != nil {
		return fmt.Errorf("reading cluster %s: %w", cluster, err)
	}
	if err := r.requireSecretKey(ctx, cluster, "-kubeconfig", "value"); err != nil {
		return err
	}
	if err := r.requireSecretKey(ctx, cluster, "-token", "value"); err != nil {
		return err
	}
	r.clock.Sleep(connectDelay)
	return nil
}

// request removes the machine's release before it knows whether the node is reachable, and records the change only after
// the node has started it.
func (s scope) request(ctx context.Context) error {
	if err := s.requireToken(ctx); err != nil {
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

// poll queries the status of the change, without any deadline.
func (s scope) poll(ctx context.Context) (reconcile.Result, error) {
	if err := s.requireToken(ctx); err != nil {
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

// finish records the currently requested target as the release, even if another one was installed.
func (s scope) finish(ctx context.Context) error {
	change(s.machine, map[string]string{keys.Release: s.option}, keys.To, keys.ChangeID, keys.LastFailed)
	return s.patch(ctx, s.machine)
}

// retry lets the next reconcile send another refresh. The number of attempts is unlimited.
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
	err := wait.PollUntilContextTimeout(ctx, connectDelay, time.Minute, true, func(ctx context.Context) (bool, error) {
		now := capi.Object(s.kinds.Machine)
		err := s.client.Get(ctx, client.ObjectKeyFromObject(s.machine), now)
		_, requested := now.GetAnnotations()[keys.To]
		return !requested, err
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

func (s scope) requireToken(ctx context.Context) error {
	if err := s.requireSecretKey(ctx, s.node.Cluster, "-token", "node-token-"+s.node.Machine); err != nil {
		return fmt.Errorf("node-token for machine %q not found: %w", s.node.Machine, err)
	}
	return nil
}

// requireSecretKey returns an error unless a Secret of the cluster exists and has the key.
func (m member) requireSecretKey(ctx context.Context, cluster types.NamespacedName, suffix, key string) error {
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

// parseOption parses a target like the providers. It accepts an empty value, which the node then rejects.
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
