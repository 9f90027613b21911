// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"slices"

	"github.com/hiddeco/sshsig"
)

// sign adds an SSH signature to a commit object if the Secret has a key for that.
func sign(commit []byte, secret map[string][]byte) ([]byte, error) {
	if _, signs := secret["signingKey"]; !signs {
		return commit, nil
	}
	signer, err := privateKey(secret, "signingKey", "signingKeyPassword")
	if err != nil {
		return nil, err
	}
	signature, err := sshsig.Sign(bytes.NewReader(commit), signer, sshsig.HashSHA512, "git")
	if err != nil {
		return nil, refused("the key signingKey of the Secret cannot sign commits: " + err.Error())
	}
	folded := bytes.ReplaceAll(bytes.TrimSpace(sshsig.Armor(signature)), []byte("\n"), []byte("\n "))
	headers, message, _ := bytes.Cut(commit, []byte("\n\n"))
	return slices.Concat(headers, []byte("\ngpgsig "), folded, []byte("\n\n"), message), nil
}
