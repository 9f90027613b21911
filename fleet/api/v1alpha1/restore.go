// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Annotations that windlass restore writes.
const (
	// RestoredFromAnnotation identifies the backup from which an object was created.
	RestoredFromAnnotation = "fleet.windlass.dev/restored-from"
	// RestoringAnnotation is on a RolloutPolicy or a VersionCatalog until it has its saved status. The hub decides nothing about it
	// meanwhile.
	RestoringAnnotation = "fleet.windlass.dev/restoring"
)
