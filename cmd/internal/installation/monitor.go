// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package installation

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,resourceNames=approvals.fleet.windlass.dev;checkruns.fleet.windlass.dev;checks.fleet.windlass.dev;clusterrepositories.fleet.windlass.dev;clusterupgrades.fleet.windlass.dev;freezes.fleet.windlass.dev;maintenancecalendars.fleet.windlass.dev;managementclusters.fleet.windlass.dev;rolloutactions.fleet.windlass.dev;rolloutpolicies.fleet.windlass.dev;rolloutrecords.fleet.windlass.dev;rollouts.fleet.windlass.dev;versioncatalogs.fleet.windlass.dev;workloadclusters.fleet.windlass.dev,verbs=get
// +kubebuilder:rbac:groups=admissionregistration.k8s.io,resources=validatingadmissionpolicies;validatingadmissionpolicybindings,resourceNames=windlass-acts;windlass-checkruns;windlass-freezes;windlass-verbs;windlass-hub-secrets;unknown-fields.approvals.fleet.windlass.dev;unknown-fields.checks.fleet.windlass.dev;unknown-fields.clusterrepositories.fleet.windlass.dev;unknown-fields.freezes.fleet.windlass.dev;unknown-fields.maintenancecalendars.fleet.windlass.dev;unknown-fields.managementclusters.fleet.windlass.dev;unknown-fields.rolloutactions.fleet.windlass.dev;unknown-fields.rolloutpolicies.fleet.windlass.dev;unknown-fields.versioncatalogs.fleet.windlass.dev,verbs=get

// The installation is checked every checkInterval, and every retryInterval while it has a problem.
const (
	checkInterval = time.Minute
	retryInterval = 2 * time.Second
)

// Monitor checks the installation of the cluster in which the hub runs. It runs on every replica.
type Monitor struct {
	// Reader reads without a cache.
	Reader client.Reader
	Clock  clock.Clock

	mu       sync.Mutex
	problem  error
	writable bool
}

// Check reads the installation once. If the API server is unreachable, an earlier result stays valid.
func (m *Monitor) Check(ctx context.Context) {
	installed, err := read(ctx, m.Reader, Own())
	d := Own().Compare(installed.Fingerprint())
	m.mu.Lock()
	defer m.mu.Unlock()
	before := fmt.Sprint(m.problem)
	switch {
	case err == nil:
		m.problem, m.writable = d.Err(), !d.LosesData()
	case apierrors.IsForbidden(err):
		m.problem = fmt.Errorf("the hub's RBAC permissions are older than the hub; run %q with the CLI of the hub's version: %w", Command, err)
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
func (m *Monitor) Ready(*http.Request) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.problem
}

// MayWrite returns an error while the API server would drop fields from the hub's writes. Check must have been called.
func (m *Monitor) MayWrite() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.writable {
		return nil
	}
	return m.problem
}

// AwaitWritable checks the installation until the hub may write.
func (m *Monitor) AwaitWritable(ctx context.Context) error {
	for m.MayWrite() != nil {
		if !m.checkLater(ctx) {
			return ctx.Err()
		}
	}
	return nil
}

// Start checks the installation until ctx ends. It fails when the hub may no longer write, so that the replica gives up its Lease:
// a leader that does nothing would look healthy to windlass status and to the alerts.
func (m *Monitor) Start(ctx context.Context) error {
	for m.checkLater(ctx) {
		if err := m.MayWrite(); err != nil {
			return err
		}
	}
	return nil
}

// NeedLeaderElection is false: a replica that does not lead reports its readiness too.
func (*Monitor) NeedLeaderElection() bool { return false }

// checkLater waits for the next check and makes it. It returns false if ctx ends first.
func (m *Monitor) checkLater(ctx context.Context) bool {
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

// read returns those objects of a fingerprint that exist. Each policy has a binding of the same name.
func read(ctx context.Context, c client.Reader, want Fingerprint) (Objects, error) {
	ctx, cancel := context.WithTimeout(ctx, checkInterval)
	defer cancel()
	var o Objects
	var err error
	for _, name := range slices.Sorted(maps.Keys(want.CRDs)) {
		if o.CRDs, err = appendIfExists(ctx, c, name, o.CRDs); err != nil {
			return o, err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(want.Policies)) {
		if o.Policies, err = appendIfExists(ctx, c, name, o.Policies); err != nil {
			return o, err
		}
		if o.Bindings, err = appendIfExists(ctx, c, name, o.Bindings); err != nil {
			return o, err
		}
	}
	return o, nil
}

func appendIfExists[T any, P interface {
	*T
	client.Object
}](ctx context.Context, c client.Reader, name string, all []T) ([]T, error) {
	var o T
	switch err := c.Get(ctx, client.ObjectKey{Name: name}, P(&o)); {
	case apierrors.IsNotFound(err):
		return all, nil
	case err != nil:
		return all, fmt.Errorf("checking the installation: %w", err)
	}
	return append(all, o), nil
}
