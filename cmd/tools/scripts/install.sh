#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Usage: install.sh PROGRAM [DIRECTORY]
# The default is the first writable one of Go's bin directory, ~/.local/bin and /usr/local/bin that is on the PATH.
set -euo pipefail

on_path() { [[ ":$PATH:" == *":$1:"* ]]; }

default_directory() {
  local gobin candidate
  gobin=$(go env GOBIN)
  gobin=${gobin:-$(go env GOPATH | cut -d: -f1)/bin}
  for candidate in "$gobin" "$HOME/.local/bin" /usr/local/bin; do
    if on_path "$candidate" && mkdir -p "$candidate" 2> /dev/null && [ -w "$candidate" ]; then
      echo "$candidate"
      return
    fi
  done
  echo "$gobin"
}

program=$1
dir=${2:-$(default_directory)}
installed=$dir/$(basename "$program")
mkdir -p "$dir"
[ "$program" -ef "$installed" ] || install "$program" "$installed"
echo "Installed $installed."
on_path "$dir" || echo "That directory is not on the PATH. Add it: export PATH=\"$dir:\$PATH\""
