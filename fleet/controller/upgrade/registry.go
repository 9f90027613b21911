// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/inplace"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/replace"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// This file lists the implementations of method.Method.

// methods returns all methods, indexed by their names.
func methods() []method.Method {
	return []method.Method{policy.InPlace: inplace.Method{}, policy.Replace: replace.Method{}}
}

// methodFor returns the method of an upgrade.
func methodFor(cu *fleetv1.ClusterUpgrade) method.Method {
	return methods()[model.Method(cu.Spec.ClusterAPI)]
}

// Committer returns the method of the upgrades that have a repository.
func Committer() method.Committer { return replace.Method{} }
