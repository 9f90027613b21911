# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Functions that isolate.sh and node.sh share.

# hierarchies prints the controllers of each cgroup v1 hierarchy, and this process's cgroup directory in it.
hierarchies() {
  awk -F: '$1 > 0 {name = $2; sub(/^name=/, "", name); print $2, "/sys/fs/cgroup/" name $3}' /proc/self/cgroup
}

# enter_cgroup moves this shell into a child of its current cgroups, so that their limits still apply.
enter_cgroup() {
  local controllers parent file
  while read -r controllers parent; do
    mkdir -p "$parent/$1"
    if [ "$controllers" = cpuset ]; then
      for file in cpuset.cpus cpuset.mems; do cat "$parent/$file" > "$parent/$1/$file"; done
    fi
    echo $$ > "$parent/$1/cgroup.procs"
  done <<< "$(hierarchies)"
}

# mount_kernel shows only the cgroups of this cgroup namespace, and makes the settings of the whole machine read-only.
mount_kernel() {
  local controllers directory setting
  umount --lazy /sys
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs tmpfs /sys/fs/cgroup
  while read -r controllers directory; do
    mkdir "$directory"
    mount -t cgroup -o "${controllers/#name=/none,name=}" cgroup "$directory"
  done <<< "$(hierarchies)"
  for setting in /proc/sys/*; do
    [ "$setting" = /proc/sys/net ] || mount -o bind,ro "$setting" "$setting"
  done
}
