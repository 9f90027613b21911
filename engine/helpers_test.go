// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"context"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

const (
	target            = "channel=1.34-classic/stable"
	version           = "v1.34.1"
	eventuallyTimeout = 30 * time.Second // on a busy machine
	often             = 100 * time.Millisecond
)

// keys are the keys with which node group upgrades are requested.
var keys = protocol.Own

// hosted runs the engine until the returned function is called, which reports its error.
func hosted(t testing.TB, cl cluster.Cluster, o engine.Options) (stop func() error) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- engine.Host(ctx, cl, o) }()
	return func() error {
		cancel()
		err := <-ended
		ended <- nil // for a second call
		return err
	}
}

// quick returns options that acquire a free Lease quickly, and do not lose it on a busy host.
func quick() engine.Options {
	return engine.Options{LeaseDuration: 3 * time.Minute, RenewDeadline: 2 * time.Minute, RetryPeriod: 200 * time.Millisecond}
}

func get(t testing.TB, c client.Client, gvk schema.GroupVersionKind, name string) *unstructured.Unstructured {
	t.Helper()
	o := capi.Object(gvk)
	if err := c.Get(t.Context(), types.NamespacedName{Namespace: "shop", Name: name}, o); err != nil {
		t.Fatal(err)
	}
	return o
}

// finished returns the annotations of an upgraded object.
func finished(k protocol.Keys) map[string]string {
	annotations := map[string]string{k.Status: protocol.StatusDone, k.Release: target}
	if k == protocol.OnMachine {
		annotations[protocol.InstalledKey] = protocol.Installed{Target: target, Version: version}.Format()
	}
	return annotations
}
