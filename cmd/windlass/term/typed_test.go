// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestVersionsAreSplitAndCompleted(t *testing.T) {
	for value, want := range map[string]string{
		"v1.35.9":             "v1.35.9",
		"1.36":                "v1.36",
		"v1.34.2+rke2r1":      "v1.34.2+rke2r1",
		"v1.34.2 v1.35.9":     "v1.34.2 v1.35.9",
		" v1.34.2, 1.35.9;":   "v1.34.2 v1.35.9",
		"v1.34.2 and v1.35.9": `--below "and" is not a Kubernetes version; write, for example, v1.35.9 or v1.36`,
		"1.36.x v1.35.*":      "v1.36 v1.35",
		"1.36. v1.35.9.":      "v1.36 v1.35.9",
		"v1.36.0-rc.1":        "v1.36.0-rc.1",
		"v1.35.9-gke.1":       "v1.35.9-gke.1",
		"v1.35+k3s1":          "v1.35+k3s1",
		"1.36.x.1":            `--below "1.36.x.1" is not a Kubernetes version; write, for example, v1.35.9 or v1.36`,
		"v1.35.1o":            `--below "v1.35.1o" is not a Kubernetes version; write, for example, v1.35.9 or v1.36`,
		"v1.35-9":             `--below "v1.35-9" is not a Kubernetes version; write, for example, v1.35.9 or v1.36`,
		"v1.35.9/v1.36.5":     `--below "v1.35.9/v1.36.5" is not a Kubernetes version; write, for example, v1.35.9 or v1.36`,
		"":                    `--below "" is not a Kubernetes version; write, for example, v1.35.9 or v1.36`,
	} {
		all, err := ParseVersions("--below", value)
		got := strings.Join(all, " ")
		if err != nil {
			got = err.Error()
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%q (-want +got):\n%s", value, diff)
		}
	}
}

func TestAFlagForOneVersionRefusesTwo(t *testing.T) {
	_, err := ParseVersion("--release", "v1.35.9 v1.36.5")
	if diff := cmp.Diff(`--release "v1.35.9 v1.36.5" has 2 versions; name one, for example v1.35.9`, fmt.Sprint(err)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
