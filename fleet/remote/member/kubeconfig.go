// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// SecretKeys are the keys of a Secret that may contain a kubeconfig; the first one found is used.
var SecretKeys = [...]string{"kubeconfig", "value"}

// ParseKubeconfig parses the kubeconfig in a Secret, if the rules allow it. It also returns a hash of the
// kubeconfig.
func ParseKubeconfig(data map[string][]byte, rules outbound.Rules) (*rest.Config, string, error) {
	for _, key := range SecretKeys {
		text, found := data[key]
		if !found {
			continue
		}
		cfg, err := rules.Config(text)
		if err != nil {
			return nil, "", fmt.Errorf("key %q: %w", key, err)
		}
		sum := sha256.Sum256(text)
		return cfg, hex.EncodeToString(sum[:8]), nil
	}
	return nil, "", fmt.Errorf("the Secret has no key %q or %q with a kubeconfig", SecretKeys[0], SecretKeys[1])
}

// credentialExpiry returns when the client certificate or the token of a connection expires, whichever is first.
// It is nil if neither has an expiry.
func credentialExpiry(cfg *rest.Config) *metav1.Time {
	var first *metav1.Time
	for _, end := range [...]time.Time{certificateExpiry(cfg.CertData), claimsOf(cfg.BearerToken).expiry()} {
		if !end.IsZero() && (first == nil || end.Before(first.Time)) {
			first = new(metav1.NewTime(end))
		}
	}
	return first
}

// certificateExpiry is zero for anything but a certificate.
func certificateExpiry(data []byte) time.Time {
	block, _ := pem.Decode(data)
	if block == nil {
		return time.Time{}
	}
	cert, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return time.Time{}
	}
	return cert.NotAfter
}

// tokenClaims are the claims of a ServiceAccount token, which is a JWT. Only the API server can validate it.
type tokenClaims struct {
	Subject  string  `json:"sub"`
	IssuedAt float64 `json:"iat"`
	Expires  float64 `json:"exp"`
}

// claimsOf returns no claims for any other token.
func claimsOf(token string) tokenClaims {
	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		return tokenClaims{}
	}
	var claims tokenClaims
	if payload, err := base64.RawURLEncoding.DecodeString(parts[1]); err != nil || json.Unmarshal(payload, &claims) != nil {
		return tokenClaims{}
	}
	return claims
}

// expiry is zero for a token that does not expire.
func (c tokenClaims) expiry() time.Time {
	if c.Expires <= 0 {
		return time.Time{}
	}
	return time.Unix(int64(c.Expires), 0).UTC()
}

func (c tokenClaims) lifetime() time.Duration {
	return time.Duration(c.Expires-c.IssuedAt) * time.Second
}
