// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"net/http"
	"testing"

	"k8s.io/client-go/rest"
)

func TestOnlyTheClusterIPBypassesTheProxy(t *testing.T) {
	for _, c := range []struct {
		service, server string
		want            bool
	}{
		{"192.0.2.1", "https://192.0.2.1:443", true},
		{"2001:db8::1", "https://[2001:db8::1]:443", true},
		{"192.0.2.1", "https://192.0.2.2:443", false},
		{"", "https://192.0.2.1:443", false},
		{"api.invalid", "https://api.invalid:443", false},
	} {
		t.Setenv("KUBERNETES_SERVICE_HOST", c.service)
		cfg, direct := &rest.Config{Host: c.server}, false
		if BypassProxy(cfg); cfg.Proxy != nil {
			proxy, err := cfg.Proxy(&http.Request{})
			direct = proxy == nil && err == nil
		}
		if direct != c.want {
			t.Errorf("%+v: direct is %t", c, direct)
		}
	}
}
