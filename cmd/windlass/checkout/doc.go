// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package checkout works on a local checkout of a Git repository: it renders it as Flux or Argo CD would, places markers for
// windlass repository new, and checks what a commit of the hub would change. It returns edits, and never pushes. The hub may not
// import it, since the hub renders nothing.
//
// Start with connector.go for the command, or with render_source.go for the rendering.
package checkout
