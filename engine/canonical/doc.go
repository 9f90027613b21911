// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package canonical works with Canonical's annotations in both directions. Refresher asks Canonical's controllers to refresh a
// machine. Where those are absent, the reconciler answers the same annotation for users, by turning it into a request to the engine.
//
// It neither orders machines nor calls k8sd. Start with provider_refresher.go, or with annotation_reconciler.go.
package canonical
