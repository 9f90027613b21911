// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package live follows a running rollout. It watches the hub's objects and shows changes as progress bars on a terminal,
// and as one line per change elsewhere. It writes nothing to the hub.
//
//	watch events ──source──▶ hubstate.State ──report.Of──▶ report.Report ──screen──▶ text
package live
