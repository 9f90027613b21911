#!/usr/bin/env bash
# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
#
# Usage: verify-generate.sh TOOLS_DIRECTORY
# Runs make generate in a copy of the tree. A file that differs afterwards is stale.
set -euo pipefail

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir "$scratch/test"
cp -Rp Makefile go.mod go.sum cmd config docs engine fleet policy "$scratch/"
cp -Rp test/fakeapi test/golden "$scratch/test/"
make --no-print-directory -C "$scratch" generate TOOLS="$1"
for tree in cmd config docs fleet; do
  diff -ru "$tree" "$scratch/$tree"
done
echo "generated files are current"
