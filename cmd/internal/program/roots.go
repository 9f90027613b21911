// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/go-logr/logr"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// This file chooses the CA certificates that the hub trusts where a connection has none of its own.

// extraFileVariable is the environment variable with which the chart names the file of its value extraCACertificates.
const extraFileVariable = "WINDLASS_EXTRA_CA_FILE"

// InstallRoots sets the default roots of this process: those of the system, or the embedded ones if it has none, and the extra
// certificates. SSL_CERT_FILE replaces the embedded and the extra ones.
//
// It may be called once, in a program that does not import x509roots/fallback. The program needs the setting
// x509usefallbackroots=1, without which Go prefers the unchanged roots of the system.
func InstallRoots(log logr.Logger) error {
	extra, err := readExtra()
	if err != nil {
		return err
	}
	pool, err := x509.SystemCertPool()
	if err != nil || pool.Equal(x509.NewCertPool()) {
		if pool, err = embedded(); err != nil {
			return err
		}
	} else if file := os.Getenv("SSL_CERT_FILE"); file != "" && len(extra) > 0 {
		log.Info("ignoring extraCACertificates, because SSL_CERT_FILE replaces all roots", "file", file)
		extra = nil
	}
	for _, certificate := range extra {
		pool.AddCert(certificate)
	}
	if len(extra) > 0 {
		log.Info("trusting extraCACertificates", "certificates", len(extra))
	}
	x509.SetFallbackRoots(pool)
	return nil
}

func readExtra() ([]*x509.Certificate, error) {
	file := os.Getenv(extraFileVariable)
	if file == "" {
		return nil, nil
	}
	text, err := os.ReadFile(filepath.Clean(file)) //nolint:gosec // whoever starts the program names the file
	if err != nil {
		return nil, fmt.Errorf("%s: %w", extraFileVariable, err)
	}
	certificates, err := ParseCertificates(text)
	if err != nil {
		return nil, fmt.Errorf("the chart value extraCACertificates (%s=%s) %w", extraFileVariable, file, err)
	}
	return certificates, nil
}

// embedded returns Mozilla's roots, with their constraints.
func embedded() (*x509.CertPool, error) {
	pool := x509.NewCertPool()
	for root := range bundle.Roots() {
		certificate, err := x509.ParseCertificate(root.Certificate)
		if err != nil {
			return nil, fmt.Errorf("reading the embedded roots: %w", err)
		}
		pool.AddCertWithConstraint(certificate, root.Constraint)
	}
	return pool, nil
}

// ParseCertificates reads certificates in PEM format, with any comments between them. Unlike AppendCertsFromPEM, it skips no damaged block.
// An error continues a sentence that starts with the name of the value, and never quotes the text, which may be a private key.
func ParseCertificates(text []byte) ([]*x509.Certificate, error) {
	const (
		begin  = "-----BEGIN"
		advice = "use only certificates in PEM format, each from -----BEGIN CERTIFICATE----- to -----END CERTIFICATE-----, with its line breaks"
	)
	var certificates []*x509.Certificate
	for i, part := range bytes.Split(text, []byte(begin))[1:] {
		block, _ := pem.Decode(append([]byte(begin), part...))
		if block == nil {
			return nil, fmt.Errorf("has a damaged PEM block at position %d; %s", i+1, advice)
		}
		if block.Type != "CERTIFICATE" {
			return nil, fmt.Errorf("has a block of type %q at position %d; %s", block.Type, i+1, advice)
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("has an invalid certificate at position %d: %w; %s", i+1, err, advice)
		}
		certificates = append(certificates, certificate)
	}
	if len(certificates) == 0 {
		return nil, errors.New("has no certificate; " + advice)
	}
	return certificates, nil
}
