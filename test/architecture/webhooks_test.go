// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// An unavailable webhook would keep the hub from starting, so admission policies validate its resources instead.
func TestTheHubHasNoWebhookOfItsOwn(t *testing.T) {
	eachFile(t, filepath.Join(root, "config"), func(file, text string) {
		if strings.Contains(text, "WebhookConfiguration") {
			t.Errorf("%s registers a webhook", file)
		}
	})
}

// eachFile reads the files below a folder.
func eachFile(t *testing.T, folder string, read func(file, text string)) {
	t.Helper()
	err := filepath.WalkDir(folder, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return skipped(file)
		}
		text, err := os.ReadFile(file)
		read(file, string(text))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
