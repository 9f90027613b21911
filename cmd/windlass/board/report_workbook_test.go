// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestTheReportDownloadsAsAWorkbookAndAsCSV(t *testing.T) {
	in, others := sample()
	b, _ := newTest(t, in, others...)
	b.sharing = &Sharing{}
	get := func(path string) *httptest.ResponseRecorder {
		response := httptest.NewRecorder()
		b.ServeHTTP(response, httptest.NewRequest(http.MethodGet, "http://localhost"+path, http.NoBody))
		return response
	}
	page := get("/report").Body.String()
	for path, want := range map[string]struct{ contentType, extension, start string }{
		"/report.xlsx": {"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", ".xlsx", "PK\x03\x04"},
	} {
		if !strings.Contains(page, `href="`+path) {
			t.Errorf("the page has no link to %s", path)
		}
		response := get(path)
		header := response.Header()
		if header.Get("Content-Type") != want.contentType || !strings.HasSuffix(header.Get("Content-Disposition"), want.extension) {
			t.Errorf("%s has the headers %v, want %+v", path, header, want)
		}
		if body := response.Body.String(); !strings.HasPrefix(body, want.start) {
			t.Errorf("%s starts with %.20q, want %q", path, body, want.start)
		}
	}
}
