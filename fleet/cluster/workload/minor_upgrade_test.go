// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestOnlyAValidRecordOfAMinorUpgradeIsRead(t *testing.T) {
	const valid = `{"cluster":"shop/eu-1","version":"v1.36.2","policy":"minor-1-36","since":"2027-01-02T22:00:00Z"}`
	tests := map[string]struct{ annotation, want string }{
		"valid":                      {valid, valid},
		"accepted":                   {"accepted", "accepted"},
		"other text":                 {"yes", ""},
		"copied manifest":            {strings.Replace(valid, "eu-1", "eu-2", 1), ""},
		"invalid version":            {strings.Replace(valid, "v1.36.2", "latest", 1), ""},
		"invalid policy":             {strings.Replace(valid, "minor-1-36", "a; b", 1), ""},
		"time that cannot be stored": {strings.Replace(valid, "2027", "0000", 1), ""},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c := capi.Cluster{Namespace: "shop", Name: "eu-1", Annotations: map[string]string{fleetv1.MinorUpgradeAnnotation: tt.annotation}}
			if diff := cmp.Diff(tt.want, workload.RecordMinorUpgrade(c, workload.MinorUpgrade(c))); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
