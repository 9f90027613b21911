// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestASharedDashboardOnlyReadsItsOwnNamespace(t *testing.T) {
	in, others := sample()
	foreign := &fleetv1.RolloutRecord{ObjectMeta: named("secret-1")}
	foreign.Namespace = "bank"
	b, ran := newTest(t, in, append(others, foreign)...)
	visit(t, b, "/record/bank/secret")
	b.sharing = &Sharing{Hosts: []string{"windlass.example.com"}}
	form := url.Values{"w": {"cancel", "prod"}, "token": {b.token}, "reason": {"x"}}.Encode()
	for request, want := range map[string]int{
		"GET windlass.example.com/":            http.StatusOK,
		"GET localhost:9000" + rolloutPath:     http.StatusOK,
		"GET [::1]:9000/record/fleet/prod-0":   http.StatusOK,
		"GET localhost/report.csv":             http.StatusOK,
		"GET localhost/report.html?since=then": http.StatusBadRequest,
		"GET other.example.com/":               http.StatusForbidden,
		"GET localhost/act?" + form:            http.StatusForbidden,
		"POST localhost/act":                   http.StatusMethodNotAllowed,
		"POST localhost/time":                  http.StatusMethodNotAllowed,
		"GET localhost/record/bank/secret":     http.StatusNotFound,
	} {
		method, address, _ := strings.Cut(request, " ")
		response := httptest.NewRecorder()
		b.ServeHTTP(response, httptest.NewRequest(method, "http://"+address, strings.NewReader(form)))
		if response.Code != want || len(*ran) > 0 || strings.Contains(response.Body.String(), `href="/act?`) {
			t.Errorf("%s: status %d, want %d and no buttons; it ran %v", request, response.Code, want, *ran)
		}
	}
}
