#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Usage: fuzz.sh DURATION TEST PACKAGE
set -euo pipefail

log=$(mktemp)
trap 'rm -f "$log"' EXIT
echo "go test -fuzz $2 $3"
if ! go test -run '^$' -fuzz "^$2\$" -fuzztime "$1" -fuzzminimizetime 20x "$3" 2>&1 | tee "$log"; then
  # Before Go 1.27, the end of -fuzztime may be reported as a failure with only this line: go.dev/issue/75804.
  failure=$(awk '/^--- FAIL/ {on = 1; next} /^FAIL/ {on = 0} on' "$log")
  [ "$failure" = '    context deadline exceeded' ] || exit 1
  echo "no failing input was found in $1"
fi
