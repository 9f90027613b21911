// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package setup installs a hub, registers management clusters and takes backups, and undoes each of these. It starts no upgrade.
//
// Start with install.go for windlass init, register_registration.go for windlass register, and backup_archive.go for windlass backup
// and restore.
package setup
