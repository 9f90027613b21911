// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

// FirstFile returns the content with which a file was added.
func (g *Git) FirstFile(path string) string { return g.History(path)[0].files[path] }

// Sync runs the GitOps tool of the cluster at once, even in the middle of a request of Windlass.
func (o Owner) Sync() { o.sync() }
