// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAnOversizedFileIsRefusedUnread(t *testing.T) {
	path := filepath.Join(t.TempDir(), "hub.json")
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(path, 1200<<20); err != nil { // A read would report its zeros as damage.
		t.Fatal(err)
	}
	_, err := ReadBackup(path)
	wantError(t, err, "exceeds the limit of 512 MiB")
}

func TestABackupWarnsOfTheSizeThatARestoreRefuses(t *testing.T) {
	a := archiveOf(t, "kind: Secret, metadata: {name: a}")
	file := encoded(t, a)
	for name, tt := range map[string]struct {
		limit int
		want  string
	}{
		"at the limit":  {limit: len(file)},
		"one byte more": {limit: len(file) - 1, want: "exceeds the limit"},
		"far more":      {limit: 10, want: "exceeds the limit"},
	} {
		t.Run(name, func(t *testing.T) {
			in := strings.NewReader(file)
			_, err := decode(in, int64(tt.limit))
			wantError(t, err, tt.want)
			if read := len(file) - in.Len(); read > tt.limit+1 {
				t.Errorf("%d bytes were read", read)
			}
			if warnings, err := a.sizeWarnings(tt.limit); err != nil || (len(warnings) > 0) != (tt.want != "") {
				t.Errorf("got the warnings %q and the error %v", warnings, err)
			}
		})
	}
}
