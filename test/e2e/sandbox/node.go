// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sandbox

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

var (
	// goRuntimeEnv saves the CPU time that dozens of Go programs would spend on collecting garbage and on waking threads.
	goRuntimeEnv = []string{"GOGC=400", "GOMAXPROCS=1"}
	nodeEnv      = append([]string{"PATH=/opt/kubernetes:/usr/local/bin:/usr/sbin:/usr/bin", "HOME=/tmp"}, goRuntimeEnv...)
)

// node is containerd and a kubelet in namespaces of their own.
type node struct {
	name, address string
	init          *exec.Cmd
}

// startNode returns when containerd is listening. The number is the last byte of the node's address, and selects its Pod subnet.
func startNode(ctx context.Context, name string, number int, version string) (*node, error) {
	n := &node{name: name, address: fmt.Sprintf("10.77.0.%d", number)}
	log, err := os.Create(filepath.Join(LogDir, name+".log"))
	if err != nil {
		return nil, err
	}
	defer func() { _ = log.Close() }()
	n.init = exec.Command(filepath.Join(scriptDir, "node.sh"), name, strconv.Itoa(number), version)
	n.init.Dir, n.init.Env, n.init.Stdout, n.init.Stderr = "/", nodeEnv, log, log
	n.init.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWNS | syscall.CLONE_NEWPID | syscall.CLONE_NEWNET | syscall.CLONE_NEWUTS | syscall.CLONE_NEWIPC,
	}
	if err := n.init.Start(); err != nil {
		return nil, err
	}
	connect := exec.CommandContext(ctx, "ip", "-batch", "-")
	connect.Stdin = strings.NewReader(fmt.Sprintf(`link add node%[1]d type veth peer name eth0 netns %[2]d
link set node%[1]d master nodes up
route add 10.78.%[1]d.0/24 via %[3]s
`, number, n.init.Process.Pid, n.address))
	if out, err := connect.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("connecting node %s: %w: %s", name, err, out)
	}
	err = wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, 2*time.Minute, true, func(context.Context) (bool, error) {
		text, _ := os.ReadFile(filepath.Join(LogDir, name, "containerd.log")) // absent at first
		return strings.Contains(string(text), "successfully booted"), nil
	})
	if err != nil {
		return nil, fmt.Errorf("waiting for containerd on node %s: %w", name, err)
	}
	return n, nil
}

// path returns where a file of the node is visible outside it.
func (n *node) path(file string) string {
	return fmt.Sprintf("/proc/%d/root%s", n.init.Process.Pid, file)
}

// run runs a shell script on the node.
func (n *node) run(ctx context.Context, script string) error {
	cmd := exec.CommandContext(ctx, "nsenter", "--target", strconv.Itoa(n.init.Process.Pid), "--mount", "--pid", "--net", "--uts", "--ipc",
		"bash", "-eo", "pipefail", "-c", "{ "+script+"\n} 2>&1 | tee -a /var/log/commands.log")
	cmd.Env = nodeEnv
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("running %q on node %s: %w\n%s", script, n.name, err, out)
	}
	return nil
}

// powerOff kills all processes of the node.
func (n *node) powerOff() {
	_ = n.init.Process.Kill()
	_ = n.init.Wait() // reports the signal
}
