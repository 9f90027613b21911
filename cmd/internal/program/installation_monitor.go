// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// The installation is checked every checkInterval, and every retryInterval while it has a problem.
const (
	checkInterval = time.Minute
	retryInterval = 2 * time.Second
)

// InstallationMonitor checks the installation of the cluster in which the hub runs. It runs on every replica.
type InstallationMonitor struct {
	// Reader reads without a cache.
	Reader client.Reader
	Clock  clock.Clock

	// checked identifies the objects of the last check, if that could read them.
	checked resourceVersions

	mu       sync.Mutex
	problem  error
	writable bool
}

// Check reads the installation unless it is unchanged. If the API server is unreachable, an earlier result stays valid.
// Calls must not overlap.
func (m *InstallationMonitor) Check(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, checkInterval)
	defer cancel()
	versions := listVersions(ctx, m.Reader, OwnFingerprint())
	if versions != nil && maps.Equal(versions, m.checked) {
		return
	}
	installed, err := read(ctx, m.Reader, OwnFingerprint())
	if m.checked = versions; err != nil {
		m.checked = nil
	}
	m.record(ctx, OwnFingerprint().Compare(installed.Fingerprint()), err)
}

// record stores the result of a check, and logs it if it is new.
func (m *InstallationMonitor) record(ctx context.Context, d Differences, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	before := fmt.Sprint(m.problem)
	switch {
	case err == nil:
		m.problem, m.writable = d.Err(), !d.LosesData()
	case apierrors.IsForbidden(err):
		m.problem = fmt.Errorf("the hub's RBAC permissions are older than the hub; run %q with the CLI of the hub's version: %w", InstallCommand, err)
	case !m.writable:
		m.problem = err
	}
	switch {
	case fmt.Sprint(m.problem) == before:
	case m.problem != nil:
		log.FromContext(ctx).Info("The hub is not ready", "cause", m.problem.Error(), "controllersStopped", !m.writable)
	default:
		log.FromContext(ctx).Info("The CRDs and admission policies match the hub")
	}
}

// Ready is a readiness check that fails while the installation differs from that of this build.
func (m *InstallationMonitor) Ready(*http.Request) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.problem
}

// MayWrite returns an error while the API server would drop fields from the hub's writes. Check must have been called.
func (m *InstallationMonitor) MayWrite() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.writable {
		return nil
	}
	return m.problem
}

// AwaitWritable checks the installation until the hub may write.
func (m *InstallationMonitor) AwaitWritable(ctx context.Context) error {
	for m.MayWrite() != nil {
		if !m.checkLater(ctx) {
			return ctx.Err()
		}
	}
	return nil
}

// Start checks the installation until ctx ends. It fails when the hub may no longer write, so that the replica gives up its Lease:
// a leader that does nothing would look healthy to windlass status and to the alerts.
func (m *InstallationMonitor) Start(ctx context.Context) error {
	for m.checkLater(ctx) {
		if err := m.MayWrite(); err != nil {
			return err
		}
	}
	return nil
}

// NeedLeaderElection is false: a replica that does not lead reports its readiness too.
func (*InstallationMonitor) NeedLeaderElection() bool { return false }

// checkLater waits for the next check and makes it. It returns false if ctx ends first.
func (m *InstallationMonitor) checkLater(ctx context.Context) bool {
	interval := checkInterval
	if m.Ready(nil) != nil {
		interval = retryInterval
	}
	select {
	case <-ctx.Done():
		return false
	case <-m.Clock.After(interval):
		m.Check(ctx)
		return true
	}
}
