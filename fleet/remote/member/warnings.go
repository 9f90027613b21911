// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import "context"

type warningsKey struct{}

// CollectWarnings returns a context in which the warnings of a management cluster's API server are appended to a list. Requests with
// it must not run concurrently.
func CollectWarnings(ctx context.Context, into *[]string) context.Context {
	return context.WithValue(ctx, warningsKey{}, into)
}

// WarningHandler is the rest.WarningHandlerWithContext of all connections. It drops warnings that are not collected.
type WarningHandler struct{}

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (WarningHandler) HandleWarningHeaderWithContext(ctx context.Context, _ int, _, text string) {
	if into, collected := ctx.Value(warningsKey{}).(*[]string); collected {
		*into = append(*into, text)
	}
}
