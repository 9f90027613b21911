// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Annotations that windlass restore writes.
const (
	// RestoredFromAnnotation holds the time of the backup from which windlass restore has created the object.
	// +windlass:annotation=Windlass;Any restored object
	RestoredFromAnnotation = "fleet.windlass.dev/restored-from"
	// RestoringAnnotation holds `true` until windlass restore has written the saved status. The hub decides nothing about the object meanwhile.
	// +windlass:annotation=Windlass;RolloutPolicy, VersionCatalog
	RestoringAnnotation = "fleet.windlass.dev/restoring"
)
