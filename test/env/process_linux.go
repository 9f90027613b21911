// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import "syscall"

// childAttributes makes the kernel kill a child when its parent exits. The child gets its own process group, so that
// Ctrl-C reaches only the parent, which then shuts down in order.
func childAttributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}
}
