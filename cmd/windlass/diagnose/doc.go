// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package diagnose finds what would stop upgrades, for windlass doctor, preflight and check. It creates CheckRuns on request, and
// changes nothing else.
//
// Start with doctor_collect.go, or with preflight.go.
package diagnose
