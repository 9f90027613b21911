// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"fmt"
	"slices"
	"strings"
)

// Progress is how far a failed attempt has got.
type Progress int

// These are the stages at which an attempt can fail. All but MayHaveInstalled leave the snap as it was.
const (
	// MayHaveInstalled also stands for an unknown result.
	MayHaveInstalled Progress = iota
	// NotDrained means that pods have stayed on the node, so that no refresh was sent.
	NotDrained
	// NoChange means that snapd has created no change.
	NoChange
	// NotDownloaded means that the only failed task of the change is the download.
	NotDownloaded
)

// NotStarted starts the Attempt.LastError of a refresh for which snapd has created no change. A field would make the record invalid for
// earlier releases.
const NotStarted = "the refresh did not start"

// downloadTask starts snapd's summary of that task.
const downloadTask = `Download snap "`

// tasksOfNewRevision start snapd's summaries of the tasks that run the new revision.
var tasksOfNewRevision = []string{"Run post-refresh hook", `Start snap "`, "Run configure hook", "Run health check"}

// Progress returns how far a failed attempt has got.
func (a Attempt) Progress() Progress {
	lastError := a.LastError
	switch {
	case strings.HasSuffix(lastError, AwaitsControllerManager):
		return MayHaveInstalled // The refresh of another machine may have broken it.
	case strings.HasPrefix(lastError, DrainTimedOut):
		return NotDrained
	case strings.HasPrefix(lastError, NotStarted):
		return NoChange
	}
	for task := range strings.SplitSeq(lastError, "; ") {
		if !strings.HasPrefix(task, downloadTask) {
			return MayHaveInstalled
		}
	}
	return NotDownloaded
}

// Undone reports whether snapd has undone the refresh after it had switched to the new revision. That restarts the node's services twice.
func (a Attempt) Undone() bool {
	for task := range strings.SplitSeq(a.LastError, "; ") {
		if slices.ContainsFunc(tasksOfNewRevision, func(start string) bool { return strings.HasPrefix(task, start) }) {
			return true
		}
	}
	return false
}

// SnapCommandFailed returns the Attempt.LastError of a snap command that has created no change. k8sd drops the output of that command.
func SnapCommandFailed(target, node, detail string) string {
	command := "snap refresh k8s --amend --" + target
	if t, _ := ParseTarget(target); t.Option == LocalPath {
		command = "snap install " + t.Value + " --classic --dangerous --name k8s"
	}
	return fmt.Sprintf("%s. Likely causes: the snap store is unreachable or rate limited, it lacks the revision or channel, or a k8s command "+
		"or another snap change is running. To see the cause, run %q on node %s (%s)", NotStarted, "sudo "+command, node, detail)
}
