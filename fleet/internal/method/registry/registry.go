// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package registry lists the implementations of method.Method.
package registry

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/method"
	"github.com/windlass-dev/windlass/fleet/internal/method/inplace"
	"github.com/windlass-dev/windlass/fleet/internal/method/replace"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// All returns all methods, indexed by their names.
func All() []method.Method {
	return []method.Method{policy.InPlace: inplace.Method{}, policy.Replace: replace.Method{}}
}

// For returns the method of an upgrade.
func For(cu *fleetv1.ClusterUpgrade) method.Method { return All()[observe.Method(cu.Spec.ClusterAPI)] }

// Committer returns the method of the upgrades that have a repository.
func Committer() method.Committer { return replace.Method{} }
