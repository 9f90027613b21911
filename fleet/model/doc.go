// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package model converts the hub's objects into the plain values that the packages under policy decide on, and their decisions back
// into objects. It uses no client and no clock.
//
// A Hub has the objects of one rollout, and Fleet converts them for policy.Decide. A Series has those of one policy. Decide converts them
// for release.State, which has every rule about releases: state.go and the files convert_*.go are the way there, and decision.go
// is the way back. The other methods of Series ask that State one question each.
package model
