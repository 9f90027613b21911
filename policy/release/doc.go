// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package release has every rule about releases: which ones a catalog offers, which clusters have them, what the evidence says, and
// which rollout a policy starts next. Its functions are pure, and the hub, the forecasts and the reports all call them.
//
// A release is a version with its values, such as a node image for each region. An artifact is what one cluster installs from
// it. policy.Decide gathers the evidence about the artifacts of one rollout, and a Ledger carries it to later ones.
//
// Start reading at State.Decide, which returns a policy's incidents (incident.go), its rollbacks (rollback_due.go) and its next
// rollout. A policy has a step for each minor version. steps.go and candidates.go find the releases that may follow in each, and Next
// decides in two passes:
//
//   - rules.go finds what each step would do on its own: start a rollout, supersede one, or wait.
//   - order.go chooses the step that starts now, and tells the others what they wait for.
//
// Three questions have one answer each. finding.go says whether an artifact is bad, timeline.go what has last happened to a cluster,
// and standing.go whether a cluster has a release. plan_input.go and behind.go choose the clusters of a rollout by that, and outlook.go
// the release with which reports compare a cluster.
//
// Four files keep what a decision needs to know about the past: evidence.go and verified.go for a policy's own clusters,
// incident.go for those that have broken, and history.go for values that a catalog has replaced (see outpaced.go). lag.go is
// the safety net: it measures how long each cluster has lacked a release, whatever the cause.
//
// # Design
//
//   - Several versions are steps, one for each minor version. A Rollout supersedes only those of its own step. One chained rollout
//     would pass through versions that no canary verified and no approver saw.
//   - A minor upgrade is a policy of its own, because steps are keyed by minor version: one policy cannot patch v1.36 while it waits to
//     bring other clusters there. release.MinorPolicy chooses its clusters and releases, and policy.OtherPolicies has the gates between
//     it and the patches. The record on the Cluster is written in the same request as the claim, so no crash separates them.
//   - Trials are chosen by policy.Decide when a cluster starts, so they change no plan and no digest. spec.trial is written with the
//     intent, and adds the checks of the canaries. A result is written to the Rollout before the starts that follow from it.
//     release.Ledger merges the results into the policy's status, and each new plan starts from them.
//   - A rollback is a Rollout for one cluster, with the previous values as its target, so it needs no second upgrade path. It has the
//     number of the failed Rollout, supersedes nothing and provides no evidence. When it starts, the failed ClusterUpgrade gets
//     spec.rolledBackBy, so that no retry or soak can pass with the previous image. An abort differs only in listing its node groups,
//     each with the one version that it may lower, and a correction in having a release as its target.
//   - Upgraded clusters are observed by their own policy's controller, through CheckRuns with spec.observes. policy/release moves each
//     broken cluster through one sequence, and the controller stores that in status.incidents before it creates a Rollout.
//     status.suspensions is derived from them, and production reads both. They name an artifact, because retained releases share
//     images. Plans are fixed and a halt lasts, so a release whose failure has lapsed continues in another Rollout.
//   - Plans without artifacts, which earlier releases have committed, get them from model.Migrate. The hub stores that result once,
//     and forecasts compute it in memory.
//
// Whether an artifact is bad is decided by one table, in finding_table.go. The package uses no client and reads no clock.
package release
