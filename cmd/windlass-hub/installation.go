// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/cmd/internal/program"
)

// awaitInstallation returns when the cluster has the CRDs that the controllers need. The manager cannot be created before, so until
// then the health probes are served here. The replica does not compete for the Lease, and an older one keeps working.
func awaitInstallation(ctx context.Context, cfg *rest.Config, healthAddress string) (*program.InstallationMonitor, error) {
	scheme := runtime.NewScheme()
	if err := errors.Join(admissionv1.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	reader, err := client.New(cfg, client.Options{Scheme: scheme})
	if err != nil {
		return nil, err
	}
	m := &program.InstallationMonitor{Reader: reader, Clock: clock.RealClock{}}
	if m.Check(ctx); m.MayWrite() == nil || healthAddress == "0" || healthAddress == "" {
		return m, m.AwaitWritable(ctx)
	}
	listener, err := net.Listen("tcp", healthAddress)
	if err != nil {
		return nil, fmt.Errorf("--health-probe-bind-address %s: %w", healthAddress, err)
	}
	log.FromContext(ctx).Info("starting server", "name", "health probe", "addr", listener.Addr().String())
	probes := http.NewServeMux()
	probes.HandleFunc("/healthz", func(http.ResponseWriter, *http.Request) {})
	probes.HandleFunc("/readyz", func(w http.ResponseWriter, r *http.Request) {
		http.Error(w, fmt.Sprint(m.Ready(r)), http.StatusServiceUnavailable)
	})
	server := &http.Server{Handler: probes, ReadHeaderTimeout: 10 * time.Second}
	go func() { _ = server.Serve(listener) }() // it ends with Close
	defer func() { _, _ = server.Close(), listener.Close() }()
	return m, m.AwaitWritable(ctx)
}
