#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Usage: run-stages.sh MAKE TARGET...
#
# Makes each target, also after another has failed, and then prints the time and the result of each.
set -uo pipefail

make=$1
shift
results=
code=0
for stage in "$@"; do
  printf '\n== make %s\n' "$stage"
  begin=$SECONDS
  result=passed
  if ! "$make" --no-print-directory "$stage"; then
    result=FAILED
    code=1
  fi
  results+=$(printf '\n%6ds  %s  make %s' $((SECONDS - begin)) "$result" "$stage")
done
printf '\n== time of each stage%s\n%6ds  in all\n' "$results" "$SECONDS"
exit "$code"
