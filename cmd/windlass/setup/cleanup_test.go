// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestASharedManagementClusterRequiresNamespaces(t *testing.T) {
	shared := []string{"windlass-member", "windlass-member-0123456789abcdef"}
	for name, c := range map[string]struct{ accounts, given, want []string }{
		"one registration":      {[]string{"default", "windlass-engine", "windlass-member"}, nil, []string{""}},
		"two":                   {shared, nil, nil},
		"two, with a namespace": {shared, []string{"shop"}, []string{"shop"}},
		"two, with all":         {shared, []string{"*"}, []string{""}},
		"a trailing comma":      {shared, []string{"shop", ""}, nil},
	} {
		member := fakeapi.NewBuilder()
		for _, account := range c.accounts {
			member.WithObjects(&corev1.ServiceAccount{Namespace: "windlass-system", Name: account})
		}
		got, err := Cleaner{Client: member.Build(), Namespaces: c.given}.namespaces(t.Context())
		if diff := cmp.Diff(c.want, got); diff != "" || (err != nil) != (c.want == nil) {
			t.Errorf("%s: %v (-want +got):\n%s", name, err, diff)
		}
	}
}
