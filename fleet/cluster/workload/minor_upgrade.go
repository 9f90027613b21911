// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// maxRecordedName is the limit of the version and the policy in status.minorUpgrade of a WorkloadCluster.
const maxRecordedName = 64

// minorRecord is the value of fleetv1.MinorUpgradeAnnotation.
type minorRecord struct {
	// Cluster is NAMESPACE/NAME, so that a copied manifest inherits nothing.
	Cluster string `json:"cluster"`
	fleetv1.MinorUpgradeRecord
}

// MinorUpgrade returns the record in the annotation of a Cluster. Its owner can edit that, so invalid text is ignored.
func MinorUpgrade(c capi.Cluster) fleetv1.MinorUpgradeRecord {
	text := c.Annotations[fleetv1.MinorUpgradeAnnotation]
	var r minorRecord
	if text == "" || json.Unmarshal([]byte(text), &r) != nil {
		return fleetv1.MinorUpgradeRecord{Accepted: text == fleetv1.MinorUpgradeAccepted}
	}
	_, err := version.Parse(r.Version)
	hasNames := err == nil && len(validation.IsDNS1123Subdomain(r.Policy)) == 0 && max(len(r.Version), len(r.Policy)) <= maxRecordedName
	if year := fleetv1.Instant(r.Since).UTC().Year(); !hasNames || r.Cluster != c.Key().String() || year < 2000 || year >= 9999 {
		return fleetv1.MinorUpgradeRecord{}
	}
	r.Since = new(r.Since.Rfc3339Copy())
	return r.MinorUpgradeRecord
}

// RecordMinorUpgrade returns the value of the annotation for a Cluster. It is empty for the zero value.
func RecordMinorUpgrade(c capi.Cluster, r fleetv1.MinorUpgradeRecord) string {
	switch {
	case r.Accepted:
		return fleetv1.MinorUpgradeAccepted
	case r.Version == "":
		return ""
	}
	text, _ := json.Marshal(minorRecord{c.Key().String(), r}) //nolint:errchkjson // the time was read from JSON or from the clock
	return string(text)
}
