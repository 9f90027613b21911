// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestANewImageMustNameTheTargetWhereTheCurrentOneNamesItsVersion(t *testing.T) {
	const named, none = "jammy-k8s-v1.33.4", "no version"
	for name, c := range map[string]struct{ current, next, want string }{
		"the target":                     {named, "jammy-k8s-v1.33.9", ""},
		"a dated build":                  {named, "jammy-k8s-v1.33.9-20260901", ""},
		"another spelling":               {named, "jammy-k8s-v1-33-9", ""},
		"a later minor version":          {named, "jammy-k8s-v1.34.2", "v1.34.2"},
		"the running version":            {named, "jammy-k8s-v1.33.4-2", "v1.33.4"},
		"a longer patch":                 {named, "jammy-k8s-v1.33.90", "v1.33.90"},
		"only the minor version":         {named, "jammy-k8s-v1.33", "v1.33"},
		"an empty variable":              {named, "jammy-k8s-v", none},
		"the output of jq":               {named, "null", none},
		"an ID":                          {named, "ami-0a1b2c3d", none},
		"dashes":                         {"projects/p/images/node-v1-33-4-1756", "projects/p/images/node-v1-32-9-1790", "v1.32.9"},
		"one of two places is stale":     {"http://h/v1.33.4/node-v1.33.4.raw", "http://h/v1.33.9/node-v1.33.4.raw", "v1.33.4"},
		"one of two places is gone":      {"http://h/v1.33.4/node-v1.33.4.raw", "http://h/node-v1.33.9.raw", ""},
		"another number changes":         {"node-v1.33.4-crio-1.33.1", "node-v1.33.9-crio-1.33.2", ""},
		"another number stays":           {"node-v1.33.4-cni-1.16.1", "node-cni-1.16.1", none},
		"a minor version and a date":     {"node-1.33.20260801", "node-1.33.20260901", ""},
		"a minor version gets a patch":   {"node-1.33", "node-1.33.9", ""},
		"a minor version, another patch": {"node-1.33", "node-1.33.8", "v1.33.8"},
		"another minor version":          {"node-1-33-20260801", "node-1-34-20260901", "v1.34"},
		"an old version in the name":     {"base-v1.28.3", "base-v1.28.3-20260901", ""},
		"opaque IDs":                     {"ami-0a1b2c3d", "null", ""},
		"an IP address":                  {"http://10.1.33.4/node.raw", "http://10.1.33.5/next.raw", ""},
	} {
		if diff := cmp.Diff(c.want, WrongImageVersion(c.current, "v1.33.4+rke2r1", c.next, "v1.33.9+rke2r1")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestImagesOfOneFamilyDifferOnlyInNumbers(t *testing.T) {
	const same, other, opaque = "same", "other", "opaque"
	for _, c := range []struct{ a, b, want string }{
		{"ubuntu-2204-kube-v1.33.4", "ubuntu-24.04-kube-1.33.9-20260901T0300Z", same},
		{"ubuntu-kube-v1.33.4-3fa9c1e", "ubuntu-kube-v1.33.9-1234567", same},
		{"/dc1/vm/Templates/ubuntu-kube-v1.33.4", "ubuntu-kube-v1.33.9", same},
		{"ubuntu-2404-20260801", "ubuntu-2404-20260901", same},
		{"ubuntu-2404-kube-v1.33.4", "rhel-9-kube-v1.33.4", other},
		{"ubuntu-2404-kube-v1.33.4", "ubuntu-2404-gpu-kube-v1.33.4", other},
		{"gpu-node-v1.33.4", "node-v1.33.4", other},
		{"node-amd64-v1.33.4", "node-arm64-v1.33.4", other},
		{"http://h/ubuntu/v1.33.4/disk.raw", "http://h/rhel/v1.33.4/disk.raw", other},
		{"ami-0a1b2c3d4e", "ami-0a9b8c7d6e", opaque},
		{"ami-1", "ami-2", opaque},
		{"101", "102", opaque},
		{"private/1234", "private/5678", opaque},
		{"5f0e2c4a-1b3d-4e5f-8a9b-0c1d2e3f4a5b", "6f1e3c5a-2b4d-5e6f-9a0b-1c2d3e4f5a6b", opaque},
		{"ocid1.image.oc1.iad.aaaaaaaa2x7kqzm4t6wq3vy5", "ocid1.image.oc1.iad.aaaaaaaa3x6kqzm5t7wq2vy4", opaque},
	} {
		got := other
		switch {
		case SameImageFamily(c.a, c.b) && SameImageFamily(c.b, c.a):
			got = same
		case ImageFamily(c.a)+ImageFamily(c.b) == "":
			got = opaque
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s and %s (-want +got):\n%s", c.a, c.b, diff)
		}
	}
}
