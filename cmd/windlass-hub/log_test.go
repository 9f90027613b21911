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
