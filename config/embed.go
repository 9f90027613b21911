// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package config embeds the manifests that the binaries need at run time: the hub's Helm chart and the objects for
// management clusters.
package config

import "embed"

// Files are the Helm chart, under chart, and what `windlass register` applies to a management cluster: under member for the hub's
// user there, under engine for an agent.
//
//go:embed all:chart member/*.yaml engine/*.yaml
var Files embed.FS
