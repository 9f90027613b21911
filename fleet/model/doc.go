// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package model converts the hub's objects into the plain values that the packages under policy decide on, and their decisions back
// into objects. It uses no client and no clock.
//
// It also has the rules that relate those objects to each other, and so cannot be written over the values of one decision: which
// clusters a policy selects (candidates.go), which calendars, Freezes and limits apply to them (calendar_finder.go, stops.go,
// limits.go), which checks are due (checks.go), and what other policies do to the same clusters (other_policies.go). A rule that
// needs only plain values belongs in policy.
//
// A Snapshot has the objects of a hub. Its method Hub relates them to one rollout, and Fleet converts that for policy.Decide. Its method
// Series relates them to one policy, and Decide converts that for release.State, which has every rule about releases: state.go and the
// files convert_*.go are the way there, and decision.go is the way back. The other methods of Series ask that State one question each.
package model
