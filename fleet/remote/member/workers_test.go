// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache/informertest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllertest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// No probe times out before the healthy management cluster is ready.
func TestManagementClusterIsConnectedWhileOthersHang(t *testing.T) {
	silent, _ := hangingListener(t)
	var objects []client.Object
	add := func(name, server string) {
		mc := registered(name, now)
		mc.UID = ""
		objects = append(objects, mc, &corev1.Secret{
			Namespace: "fleet", Name: name, Labels: map[string]string{fleetv1.CredentialLabel: "true"},
			Data: map[string][]byte{"kubeconfig": []byte(kubeconfig("server: '"+server+"'", "token: x"))},
		})
	}
	for n := range 150 {
		add(fmt.Sprintf("silent-%03d", n), silent)
	}
	add("healthy", serve(t, nil).URL)
	hub := fakeapi.Hub(t, objects...).Build()
	informers := &informertest.FakeInformers{Scheme: hub.Scheme()}
	mgr, err := ctrl.NewManager(&rest.Config{}, ctrl.Options{
		Scheme: hub.Scheme(), Metrics: metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)},
		NewCache:   func(*rest.Config, cache.Options) (cache.Cache, error) { return informers, nil },
		NewClient:  func(*rest.Config, client.Options) (client.Client, error) { return hub, nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	p, _ := started(t, member.Options{})
	local := env.Outbound()
	local.Insecure = true
	r := &member.Reconciler{Hub: hub, Live: hub, Provider: p, Outbound: local, Clock: clocktesting.NewFakeClock(now)}
	if err := r.Setup(t.Context(), mgr); err != nil {
		t.Fatal(err)
	}
	watch, err := hub.Watch(t.Context(), &fleetv1.ManagementClusterList{})
	if err != nil {
		t.Fatal(err)
	}
	defer watch.Stop()
	informer, err := informers.GetInformer(t.Context(), &fleetv1.ManagementCluster{}) // concurrent calls would create one each
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(t.Context()) }()
	again := time.NewTicker(100 * time.Millisecond) // The fake informer notifies only handlers that are already registered.
	defer again.Stop()
	stuck := time.After(time.Minute) // The test normally takes less than a second.
	for {
		select {
		case <-again.C:
			for _, o := range objects {
				if mc, is := o.(*fleetv1.ManagementCluster); is {
					informer.(*controllertest.FakeInformer).Add(mc)
				}
			}
		case err := <-ended:
			t.Fatal(err)
		case <-stuck:
			t.Fatal("it waits for the others")
		case event := <-watch.ResultChan():
			if mc, is := event.Object.(*fleetv1.ManagementCluster); is && mc.Name == "healthy" {
				if !member.Accepted(mc) {
					t.Errorf("it is not accepted: %v", mc.Status.Conditions)
				}
				return
			}
		}
	}
}
