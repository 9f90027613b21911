// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// counted counts how often it is encoded.
type counted struct{ times *int }

func (c counted) MarshalJSON() ([]byte, error) {
	*c.times++
	return []byte(`"eu"`), nil
}

func TestTheValuesOfALoggerAreEncodedOnlyForALineThatIsWritten(t *testing.T) {
	var out strings.Builder
	encoded := 0
	logger := newLogger(&zap.Options{DestWriter: &out}).WithValues("member", counted{&encoded}).WithValues("cluster", "shop")
	if logger.V(1).Info("waiting"); encoded != 0 {
		t.Errorf("a value was encoded %d times before a line was written", encoded)
	}
	logger.Info("done", "machines", 5)
	if want := `"msg":"done","member":"eu","cluster":"shop","machines":5}`; !strings.Contains(out.String(), want) {
		t.Errorf("the log is %s, want it to end with %s", &out, want)
	}
}

func TestTextCannotForgeALine(t *testing.T) {
	const forged = "failed\r\nINFO wave approved"
	for name, console := range map[string]bool{"json": false, "console": true} {
		var out strings.Builder
		newLogger(&zap.Options{DestWriter: &out, Development: console}).WithValues("by", forged).Info(forged, "reason", forged)
		if line := strings.TrimSuffix(out.String(), "\n"); strings.ContainsAny(line, "\r\n") || strings.Count(line, "wave approved") != 3 {
			t.Errorf("%s: the log is %q, want one line with all three texts", name, &out)
		}
	}
}
