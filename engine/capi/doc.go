// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package capi reads Cluster API objects of any served version into plain values, and checks whether they are healthy and
// upgraded. Engine and fleet use the same functions, so they always agree.
//
// A missing field is not an error: it is read as Unknown, and Unknown never counts as success (invariant "Unknown is never success").
package capi
