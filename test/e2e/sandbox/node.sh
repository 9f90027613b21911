#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Usage: node.sh NAME NUMBER VERSION
#
# The first process of a node, which node.go starts in new namespaces. It takes the place of a node image and of systemd.
set -euo pipefail
name=$1 number=$2 version=$3
source /dev/shm/scripts/cgroups.sh
if [ $# = 3 ]; then
  mount --make-rprivate /
  mount -t proc proc /proc
  enter_cgroup "$name"
  exec unshare --cgroup "$0" "$@" entered
fi
mount_kernel

# Only the logs reach the disk.
for directory in /run /var /tmp /opt; do mount -t tmpfs -o mode=755 tmpfs "$directory"; done
for directory in /etc /usr; do
  mkdir -p /var/{upper,work}$directory
  mount -t overlay -o "lowerdir=$directory,upperdir=/var/upper$directory,workdir=/var/work$directory" overlay "$directory"
done
mkdir -p /var/log /var/lib "/dev/shm/logs/$name"
ln -s /run /var/run
mount -o bind "/dev/shm/logs/$name" /var/log
mount -o remount,bind,ro /
rm -rf /etc/{kubernetes,cni,containerd,resolv.conf}
cp -r /dev/shm/scripts/etc/. /etc

# A kubelet insists on these values. They belong to the whole machine, so it reads copies.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  copy=$(mktemp)
  echo "${setting#*=}" > "$copy"
  mount -o bind "$copy" "/proc/sys/${setting%=*}"
done
mount --make-rshared /

hostname "$name"
tr -d - < /proc/sys/kernel/random/uuid > /etc/machine-id
printf '127.0.0.1 localhost\n10.77.0.%s %s\n' "$number" "$name" > /etc/hosts
touch /etc/resolv.conf
sed -i "s/NUMBER/$number/" /etc/cni/net.d/pods.conflist
until ip link set eth0 up 2> /dev/null; do sleep 0.1; done
ip link set lo up
ip address add "10.77.0.$number/24" dev eth0
ip route add default via 10.77.0.1
echo 1 > /proc/sys/net/ipv4/ip_forward

ln -s "/dev/shm/bin/$version" /opt/kubernetes
cat > /usr/local/bin/systemctl << 'END'
#!/bin/sh
case $1 in
stop) rm -f /run/kubelet.enabled; busybox killall -q kubelet ;;
start | restart) busybox killall -q kubelet; touch /run/kubelet.enabled ;;
esac
exit 0
END
chmod +x /usr/local/bin/systemctl

socat TCP-LISTEN:6400,fork "UNIX-CONNECT:/dev/shm/$name.k8sd" &
containerd > /var/log/containerd.log 2>&1 &
while sleep 0.5; do
  [ -e /run/kubelet.enabled ] || continue
  source /var/lib/kubelet/kubeadm-flags.env
  kubelet $KUBELET_KUBEADM_ARGS --provider-id="sandbox://$name" --config=/var/lib/kubelet/config.yaml --config-dir=/etc/kubelet.d \
    --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf >> /var/log/kubelet.log 2>&1 || true
done
