// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/client-go/util/cert"

	"github.com/windlass-dev/windlass/cmd/internal/program"
)

func TestParseSkipsNoDamagedBlock(t *testing.T) {
	chain, key, err := cert.GenerateSelfSignedCertKey("example.com", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	two := string(chain)
	for name, tc := range map[string]struct {
		text        string
		want        int
		wantProblem string
	}{
		"comments":            {text: "# Ours\n" + two + "subject=x\n" + two, want: 4},
		"Windows line breaks": {text: strings.ReplaceAll(two, "\n", "\r\n"), want: 2},
		"a file name":         {text: "ca.crt", wantProblem: "has no certificate"},
		"no line breaks":      {text: strings.ReplaceAll(two, "\n", " "), wantProblem: "damaged PEM block at position 1"},
		"a truncated block":   {text: two + two[:200] + "\n" + two, wantProblem: "damaged PEM block at position 3"},
		"a private key":       {text: two + string(key), wantProblem: `type "RSA PRIVATE KEY" at position 3`},
		"other data":          {text: "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----", wantProblem: "invalid certificate at position 1"},
	} {
		got, err := program.ParseCertificates([]byte(tc.text))
		if len(got) != tc.want || !strings.Contains(fmt.Sprint(err), tc.wantProblem) {
			t.Errorf("%s: %d certificates and %v, want %d and %q", name, len(got), err, tc.want, tc.wantProblem)
		}
	}
}
