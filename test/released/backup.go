// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"net/url"
	"os"
	"path/filepath"
)

// BackupFile has what windlass backup of the release has written at the time of the record.
const BackupFile = "backup.json"

// removedCredential stands for each value of a Secret in BackupFile.
const removedCredential = "removed"

// Backup writes BackupFile, without the credentials and the address of the Git server.
func (f *Fleet) Backup(ctx context.Context) error {
	text, err := f.runCLI(ctx, "backup", "-")
	if err != nil {
		return err
	}
	var backup struct {
		Items []struct{ Data map[string]string }
	}
	if err := json.Unmarshal(text, &backup); err != nil {
		return err
	}
	removed := base64.StdEncoding.EncodeToString([]byte(removedCredential))
	for _, item := range backup.Items {
		for _, value := range item.Data {
			text = bytes.ReplaceAll(text, []byte(`"`+value+`"`), []byte(`"`+removed+`"`))
		}
	}
	if f.Git != nil {
		text = bytes.ReplaceAll(text, []byte(f.Git.HTTPS.URL), []byte(gitURL))
		server, err := url.Parse(f.Git.HTTPS.URL)
		if err != nil {
			return err
		}
		text = bytes.ReplaceAll(text, []byte(`"`+server.Host+`"`), []byte(`"`+gitHost+`"`)) // in the annotation of its Secret
	}
	return os.WriteFile(filepath.Join(f.Dir, BackupFile), text, 0o644)
}
