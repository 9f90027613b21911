#!/bin/sh
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs runc for containerd. If the image of a new container has the directory /sandbox, the downloaded binaries are mounted there.
set -eu
previous=
for argument; do
  if [ "$previous" = --bundle ] && [ -d "$argument/rootfs/sandbox" ]; then
    sed -i 's|"mounts":\[|&{"destination":"/sandbox","type":"bind","source":"/dev/shm/bin","options":["bind","ro"]},|' "$argument/config.json"
  fi
  previous=$argument
done
exec runc "$@"
