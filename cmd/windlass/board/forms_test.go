// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/url"
	"testing"
)

func TestAFormStaysWithItsError(t *testing.T) {
	const typed, badLabel = "region: eu", `The parameter label is "region: eu"; use a label selector such as region=eu,tier!=test.`
	for path, c := range map[string]struct{ field, want string }{
		"/clusters": {"label", badLabel},
		"/agenda":   {"label", badLabel},
		"/report":   {"selector", `Invalid parameter: selector "region: eu" must be a label selector, for example region=eu,tier!=test.`},
	} {
		t.Run(path, func(t *testing.T) {
			page := visitWithStatus(t, sampleBoard(t), link(path, url.Values{c.field: {typed}}), http.StatusBadRequest)
			page.expect(t, map[string][]string{"[role=alert]": {c.want}, "input[name=" + c.field + "]@value": {typed}})
		})
	}
}

func TestTheFormOfTheReportKeepsItsEnd(t *testing.T) {
	visit(t, sampleBoard(t), "/report?until=2026-11-20").expect(t, map[string][]string{"input[name=until]@value": {"2026-11-20"}})
}
