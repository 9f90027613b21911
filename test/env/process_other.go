// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build unix && !linux

package env

import "syscall"

// childAttributes gives a child its own process group, so that Ctrl-C reaches only the parent, which then shuts down in
// order. Unlike on Linux, no parent-death signal is set.
func childAttributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true}
}
