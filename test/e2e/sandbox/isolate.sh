#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Usage: isolate.sh check | isolate.sh run COMMAND...
#
# Runs a command in new namespaces that have no link to any network. Processes, mounts, links and temporary files vanish with the
# namespaces, even after SIGKILL. Cgroups do not, so a detached process removes them.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
bin=$(cd "$here/../../.." && pwd)/bin
source "$here/cgroups.sh"
PATH=$PATH:/usr/sbin
cgroup=windlass-e2e

fail() {
  echo "The end-to-end test cannot run here: $*" >&2
  exit 1
}

check() {
  [ "$(uname)" = Linux ] || fail "it needs Linux, not $(uname)."
  [ "$(id -u)" = 0 ] || fail "it needs root, to create namespaces and cgroups."
  [ -w /sys/fs/cgroup/memory/cgroup.procs ] || fail "it needs writable cgroup v1 hierarchies; boot with systemd.unified_cgroup_hierarchy=0."
  local binary
  for binary in containerd runc /usr/lib/cni/ptp xtables-nft-multi busybox socat ip setpriv; do
    command -v "$binary" > /dev/null || fail "$binary is missing. On Debian: apt-get install $(xargs < "$here/packages.txt")"
  done
  command -v micromamba > /dev/null || fail "micromamba is missing, which installs Kubernetes and Helm from conda-forge."
  unshare --net --mount --pid --cgroup --fork true || fail "it may not create namespaces."
}

remove_cgroups() {
  local parent
  while read -r _ parent; do
    [ ! -d "$parent/$cgroup" ] || find "$parent/$cgroup" -depth -type d -delete 2> /dev/null || return 1
  done <<< "$(hierarchies)"
}

# cleanup waits until all writers of its standard input have exited. The kernel may still be killing their children then.
cleanup() {
  cat > /dev/null
  for _ in {1..300}; do
    if remove_cgroups; then return; fi
    sleep 0.2
  done
  echo "The cgroups named $cgroup could not be removed." >&2
}

run() {
  exec 8< /sys/fs/cgroup
  flock --timeout 10 8 || fail "it is already running on this machine."
  exec 9> >(exec setsid "$0" cleanup)
  local cleaner=$! code=0
  # In the background, so that a signal ends this shell at once, and with it the namespaces.
  setpriv --pdeathsig KILL "$0" enter "$@" 8<&- &
  wait $! || code=$?
  exec 9>&-
  wait "$cleaner"
  return "$code"
}

enter() {
  enter_cgroup "$cgroup"
  exec unshare --net --mount --pid --uts --ipc --cgroup --kill-child --mount-proc "$0" init "$@"
}

# init is the first process in the namespaces. Its paths and addresses are also in sandbox.go.
init() {
  mount_kernel
  # Nodes miss their probes unless they get the CPU before other work. This is the cgroup of the test, not that of the machine.
  echo 262144 > "$(hierarchies | awk '$1 ~ /(^|,)cpu(,|$)/ {print $2}')/cpu.shares"
  rm -rf "$bin/e2e/logs"
  mkdir -p "$bin/e2e/logs"
  mount -t tmpfs tmpfs /dev/shm
  mkdir /dev/shm/{bin,logs,scripts,home,home/.cache,tmp}
  # The test has a home of its own, but needs the Cluster API in the user's cache.
  ln -s "${XDG_CACHE_HOME:-$HOME/.cache}/windlass" /dev/shm/home/.cache/windlass
  mount -o bind,ro "$bin/e2e/programs/" /dev/shm/bin
  mount -o bind,ro "$here" /dev/shm/scripts
  mount -o bind "$bin/e2e/logs" /dev/shm/logs
  ip link set lo up
  ip link add nodes address 02:00:00:00:00:01 type bridge
  ip address add 10.77.0.1/24 dev nodes
  ip link set nodes up
  echo 1 > /proc/sys/net/ipv4/ip_forward
  local log=/dev/shm/logs/suite.log
  touch "$log"
  env -i WINDLASS_SANDBOX=true HOME=/dev/shm/home TMPDIR=/dev/shm/tmp PATH="$bin:/dev/shm/bin/clients:$(go env GOROOT)/bin:$PATH" \
    GOCACHE="$(go env GOCACHE)" GOMODCACHE="$(go env GOMODCACHE)" GOPROXY=off GOGC=400 "$@" 9>&- &>> "$log" &
  # A pipe to tee would stay open as long as any process that the command leaves behind.
  tail --lines +1 --follow --pid $! "$log" 9>&-
  wait $!
}

"$@"
