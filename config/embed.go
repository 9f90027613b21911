// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package config embeds the manifests that the binaries need at run time: the hub's Helm chart and the objects for
// management clusters.
package config

import "embed"

// Files holds the Helm chart in chart, and the manifests that `windlass register` applies to a management cluster: those for
// the hub's user in member, and those for the agent in engine.
//
//go:embed all:chart member/*.yaml engine/*.yaml
var Files embed.FS
