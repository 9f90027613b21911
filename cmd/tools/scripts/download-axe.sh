#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Usage: download-axe.sh FILE
# Downloads axe-core, which finds accessibility problems in a page.
set -euo pipefail

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir -p "$(dirname "$1")"
npm pack --silent --pack-destination "$scratch" axe-core@4.14.2 > /dev/null
tar xzOf "$scratch"/axe-core-*.tgz package/axe.min.js > "$1"
