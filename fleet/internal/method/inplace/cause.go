// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"regexp"
	"strings"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy"
)

// k8sd passes on only the text of an error of snapd. A store that responds, but lacks the revision, is not unreachable.
var (
	storeRequest = regexp.MustCompile(`(?i)snapcraft(content)?\.(io|com)|/v2/snaps/refresh|(snap|the) store|download snap`)
	networkError = regexp.MustCompile(`(?i)unable to contact|network error|unreachable|dial tcp|no such host|timeout|deadline exceeded|` +
		`connection (refused|reset)|unexpected EOF|too many requests|code:? \(?(408|429|5\d\d)`)
)

// localCause returns the value of cluster.Machine.Cause for the error of an attempt.
func localCause(lastError string) string {
	switch {
	case strings.HasSuffix(lastError, protocol.AwaitsControllerManager):
		return "" // The release may have broken it.
	case strings.HasPrefix(lastError, protocol.DrainTimedOut):
		return policy.ReasonDrainBlocked
	case storeRequest.MatchString(lastError) && networkError.MatchString(lastError):
		return policy.ReasonStoreUnreachable
	}
	return ""
}
