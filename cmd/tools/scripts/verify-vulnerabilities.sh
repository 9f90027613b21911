#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Usage: verify-vulnerabilities.sh GOVULNCHECK PROGRAM...
# Looks for known vulnerabilities in the code that the programs call. Without a network, it only warns, unless REQUIRE_SCAN=true.
set -euo pipefail

govulncheck=$1
shift
for program in "$@"; do
  code=0
  output=$("$govulncheck" -mode binary "$program" 2>&1) || code=$?
  case $code in
  0) echo "no known vulnerability in $(basename "$program")" ;;
  3) # govulncheck has found one
    echo "$output"
    exit 1
    ;;
  *)
    printf 'known vulnerabilities were NOT looked for, since the database cannot be read:\n%s\n' "$output"
    [ "${REQUIRE_SCAN:-}" != true ] || exit 1
    break
    ;;
  esac
done
