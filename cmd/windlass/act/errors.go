// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// These ClusterRoles allow the rollout control commands.
const (
	editor    = "windlass-editor"
	emergency = "windlass-emergency"
)

// DeniedError is an authorization or admission error from the API server, with advice on how to resolve it.
type DeniedError struct {
	err    error
	advice string
}

// Error returns the API server's message followed by the advice.
func (e *DeniedError) Error() string { return e.err.Error() + e.advice }

// Unwrap returns the error of the API server.
func (e *DeniedError) Unwrap() error { return e.err }

// denied adds the required role to an authorization error. The message of an admission policy already includes advice.
func denied(err error, role string) error {
	if !apierrors.IsForbidden(err) {
		return err
	}
	if strings.Contains(err.Error(), "ValidatingAdmissionPolicy") {
		return &DeniedError{err: err}
	}
	return &DeniedError{err, "; this requires the ClusterRole " + role}
}

// RefusedError reports that the hub rejected a request.
type RefusedError struct{ Message string }

// Error returns the hub's message.
func (e *RefusedError) Error() string { return "refused: " + e.Message }

// UnconfirmedError reports that the object of a request exists, but that the hub has not confirmed its full effect.
type UnconfirmedError struct{ Err error }

// Error says what is missing.
func (e UnconfirmedError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e UnconfirmedError) Unwrap() error { return e.Err }
