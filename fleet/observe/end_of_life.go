// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
)

// HasVendorSupport reports whether the vendor of a provider has its own support periods, so that the end-of-life dates of upstream
// Kubernetes do not apply.
func HasVendorSupport(p capi.Provider) bool {
	return slices.Contains([]string{"Canonical", "AKS", "EKS", "GKE"}, p.Name)
}
