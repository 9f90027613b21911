// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package simulate runs rollouts in virtual time. The real policy.Decide and cluster.Next decide; only machines, users and
// failures are simulated. Time jumps from event to event, so a year of waiting costs nothing. The same input always gives the
// same result.
//
// The simulated clusters follow the rules of their upgrade method. In place, a machine starts only while the hub's permission
// lasts, which ends within an hour if the hub is down. Cluster API finishes a control plane, and continues with a pool until
// the hub holds it.
//
// Between full decisions the simulator uses policy.Incremental, which keeps the counts of a decision up to date and evaluates a cluster
// again only when it or the cause of its wait changes. A randomized test compares the decisions, logs and results of the two.
package simulate
