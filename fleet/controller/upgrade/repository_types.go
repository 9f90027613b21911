// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import "github.com/windlass-dev/windlass/fleet/remote/git"

// These names let a simulation implement Reconciler.OpenBranch.
type (
	// Branch is a local copy of a remote branch.
	Branch = git.Branch
	// File is a file of a Branch.
	File = git.File
	// Commit is a change to a Branch.
	Commit = git.Commit
	// RefusedError is a failure of a Branch that a retry does not fix.
	RefusedError = git.RefusedError
)

// ErrMoved means that a remote branch has changed since it was fetched.
var ErrMoved = git.ErrMoved
