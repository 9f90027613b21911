// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"math/big"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func certificate(t *testing.T, end time.Time) []byte {
	t.Helper()
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: end}
	der, err := x509.CreateCertificate(nil, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

func token(claims string) string {
	return "e30." + base64.RawURLEncoding.EncodeToString([]byte(claims)) + ".c2ln"
}

func TestCredentialExpiry(t *testing.T) {
	june := time.Date(2027, 6, 1, 12, 0, 0, 0, time.UTC)
	july := june.AddDate(0, 1, 0)
	until := func(end time.Time) string { return token(fmt.Sprintf(`{"sub":"hub","exp":%d}`, end.Unix())) }
	certificateOnly := func(data []byte) rest.Config {
		return rest.Config{CertData: data}
	}
	both := certificateOnly(certificate(t, july))
	both.BearerToken = until(june)
	for name, c := range map[string]struct {
		cfg  rest.Config
		want time.Time
	}{
		"a client certificate":                    {certificateOnly(certificate(t, july)), july},
		"a ServiceAccount's token":                {rest.Config{BearerToken: until(june)}, june},
		"the earlier of certificate and token":    {both, june},
		"a token that does not expire":            {rest.Config{BearerToken: token(`{"sub":"hub"}`)}, time.Time{}},
		"a token that is not a JWT":               {rest.Config{BearerToken: "s3cr3t"}, time.Time{}},
		"a token with two dots that is not a JWT": {rest.Config{BearerToken: "a.b.c"}, time.Time{}},
		"a token whose expiry is not a number":    {rest.Config{BearerToken: token(`{"exp":"soon"}`)}, time.Time{}},
		"a certificate that cannot be parsed":     {certificateOnly([]byte("x")), time.Time{}},
		"neither":                                 {rest.Config{}, time.Time{}},
	} {
		got := credentialExpiry(&c.cfg)
		if got == nil {
			got = &metav1.Time{}
		}
		if !got.Time.Equal(c.want) {
			t.Errorf("%s expires at %s", name, got)
		}
	}
}

func TestCredentialExpiryIsReportedTwoWeeksAhead(t *testing.T) {
	now := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		expires *metav1.Time
		want    string
	}{
		"the expiry is unknown":     {},
		"in two weeks and a second": {expires: new(metav1.NewTime(now.Add(14*24*time.Hour + time.Second)))},
		"in less than two weeks":    {new(metav1.NewTime(now.Add(48 * time.Hour))), "the hub's credential expires on 2026-12-03 00:00 UTC; register the management cluster again with --renew-token"},
		"already expired":           {new(metav1.NewTime(now.Add(-48 * time.Hour))), "the hub's credential expires on 2026-11-29 00:00 UTC; register the management cluster again with --renew-token"},
	} {
		t.Run(name, func(t *testing.T) {
			s := fleetv1.ManagementClusterStatus{}
			report(&s, 1, findings{expires: c.expires}, now)
			got := ""
			if is := meta.FindStatusCondition(s.Conditions, fleetv1.CredentialExpiresCondition); is != nil {
				got = is.Message
			}
			if got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
