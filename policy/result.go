// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "fmt"

// partialResult describes a rollout that has ended without upgrading all its clusters, and names those: "4 of 6 upgraded; eu-3 was
// frozen; us-2 was deferred".
func partialResult(clusters []Cluster, sum counts) string {
	var failed, frozen, deferred, skipped, newer []string
	for i := range clusters {
		switch c := &clusters[i]; {
		case c.Phase == Failed:
			failed = append(failed, c.Path)
		case c.Phase == Skipped:
			skipped = append(skipped, c.Path)
		case c.Phase == Ineligible:
			newer = append(newer, c.Path)
		case c.final():
		case c.Reason == ReasonFrozen:
			frozen = append(frozen, c.Path)
		default:
			deferred = append(deferred, c.Path)
		}
	}
	message := fmt.Sprintf("%d of %d upgraded", sum.succeeded, sum.clusters)
	message += clause(newer, "already newer than the target")
	message += clause(frozen, "frozen") + clause(deferred, "deferred") + clause(skipped, "skipped")
	if len(failed) > 0 {
		message += "; " + JoinNames(failed) + " failed"
	}
	return message
}

// clause returns a message suffix such as "; a, b were frozen". It is empty without clusters.
func clause(paths []string, state string) string {
	switch len(paths) {
	case 0:
		return ""
	case 1:
		return "; " + paths[0] + " was " + state
	}
	return "; " + JoinNames(paths) + " were " + state
}
