// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package check evaluates CheckRuns and is the only writer of their status. Other controllers request runs and
// read their results, so no decision waits for a check.
//
// Checks are CheckRuns, whose names hash the upgrade, the check, the point and the attempt. Decisions only read their stored results. A
// Job is recorded in its run before it is created, and named after the run's UID. The Rollout keeps a copy of the policy's checks, so
// that deleting the policy removes none. It also numbers each revision of a Check before that is evaluated; runs and the digest include
// the number. State that outlives a Rollout is an annotation on the WorkloadCluster, which editors cannot write.
//
// It never changes an upgrade. Start with reconciler.go. The files builtin*.go have the checks that need no configuration, and
// runs.go is how other controllers request a run.
package check
