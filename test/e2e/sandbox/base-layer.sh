#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Prints a tar archive with this machine's busybox, socat and iptables, and their libraries.
set -euo pipefail
cd "$(mktemp -d)"
chmod 755 .
mkdir bin sandbox # runc.sh mounts the binaries of Kubernetes
for binary in busybox socat xtables-nft-multi; do cp "$(command -v $binary)" bin; done
for applet in sh sleep httpd wget; do ln -s busybox "bin/$applet"; done
for link in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "bin/$link"; done
cp -rL --parents /usr/lib/*/xtables /lib/*-linux-gnu/lib{pthread,resolv,dl,m}.so.? .
{ ldd bin/{busybox,socat,xtables-nft-multi} 2> /dev/null || true; } | grep -o '\s/\S*' | sort -u | xargs cp -L --parents -t .
tar -c .
