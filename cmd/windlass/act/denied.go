// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// The roles that allow acts.
const (
	editor    = "windlass-editor"
	emergency = "windlass-emergency"
)

// DeniedError says that the person may not do this, in the words of the API server, and what to do about it.
type DeniedError struct {
	err    error
	advice string
}

// Error is the text of the API server with the advice.
func (e *DeniedError) Error() string { return e.err.Error() + e.advice }

// Unwrap returns the error of the API server.
func (e *DeniedError) Unwrap() error { return e.err }

// denied adds to a refusal of the API server which role allows it. An admission policy says itself what to do.
func denied(err error, role string) error {
	if !apierrors.IsForbidden(err) {
		return err
	}
	if strings.Contains(err.Error(), "ValidatingAdmissionPolicy") {
		return &DeniedError{err: err}
	}
	return &DeniedError{err, "; this requires the ClusterRole " + role}
}

// RefusedError says that the hub has refused an act, and why.
type RefusedError struct{ Message string }

// Error is the message of the hub.
func (e *RefusedError) Error() string { return "refused: " + e.Message }
