// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"context"
	"fmt"
	"net/http"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Leader is the result of reading the hub's Lease.
type Leader struct {
	// Namespace is the hub's own namespace.
	Namespace string
	// Lease is empty if it does not exist, and nil if it could not be read.
	Lease *coordinationv1.LeaseSpec
	// ServerTime is when it was read, by the clock of the API server; zero if that is not known.
	ServerTime time.Time
}

type serverTimeKey struct{}

// ReadLeader reads the hub's Lease. A missing permission to read it is not an error.
func ReadLeader(ctx context.Context, hub client.Reader, namespace string) (*Leader, error) {
	l, lease := &Leader{Namespace: namespace}, &coordinationv1.Lease{}
	err := hub.Get(context.WithValue(ctx, serverTimeKey{}, &l.ServerTime), client.ObjectKey{Namespace: namespace, Name: "windlass-hub"}, lease)
	switch {
	case err == nil, apierrors.IsNotFound(err):
		l.Lease = &lease.Spec
	case !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err):
		return nil, fmt.Errorf("reading the hub's Lease: %w", err)
	}
	return l, nil
}

// RecordServerTime wraps the transport of a client, so that ReadLeader does not depend on the clock of this machine.
func RecordServerTime(next http.RoundTripper) http.RoundTripper { return serverClock{next} }

type serverClock struct{ http.RoundTripper }

func (c serverClock) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := c.RoundTripper.RoundTrip(r)
	if at, wanted := r.Context().Value(serverTimeKey{}).(*time.Time); wanted && err == nil {
		*at, _ = http.ParseTime(response.Header.Get("Date")) // The time is zero without the header.
	}
	return response, err
}
