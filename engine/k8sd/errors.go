// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"errors"
	"fmt"
	"net/http"
)

// Class indicates whether a failed request may have had an effect.
type Class string

// These are the error classes. An error without a class counts as Unknown.
const (
	// NotSent means that the node has not received the request.
	NotSent Class = "NotSent"
	// Rejected means that k8sd answered with an error and did nothing.
	Rejected Class = "Rejected"
	// Unknown means that the request was sent, but there was no valid response.
	Unknown Class = "Unknown"
)

// Error is the error of one call.
type Error struct {
	Class Class
	// Code is the HTTP status, 0 when there was no response.
	Code int
	// Text is k8sd's error message, if there was one.
	Text string
	// Err is the cause. It never contains a token.
	Err error
}

// Error returns the message, with a limited length.
func (e *Error) Error() string { return truncated(e.Err.Error()) }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// ClassOf returns the class of an error, or Unknown if it has none.
func ClassOf(err error) Class {
	if e, is := errors.AsType[*Error](err); is {
		return e.Class
	}
	return Unknown
}

// IsNotStarted reports whether it is certain that the request has had no effect and may have one later: the node has not
// received it, or its k8sd was still starting.
func IsNotStarted(err error) bool {
	e, is := errors.AsType[*Error](err)
	return is && (e.Class == NotSent || e.Code == http.StatusServiceUnavailable)
}

// IsRejected reports whether k8sd answered with an error.
func IsRejected(err error) bool { return err != nil && ClassOf(err) == Rejected }

func notSent(err error) error { return &Error{Class: NotSent, Err: err} }

func unknown(code int, err error) error { return &Error{Class: Unknown, Code: code, Err: err} }

func rejected(code int, text, format string, args ...any) error {
	return &Error{Class: Rejected, Code: code, Text: text, Err: fmt.Errorf(format, args...)}
}
