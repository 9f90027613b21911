// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"strings"
	"testing"
)

func TestInitRejectsADamagedCA(t *testing.T) {
	_, err := chartValues("", []string{"extraCACertificates=-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"})
	if want := "extraCACertificates has an invalid certificate at position 1"; !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}
