// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import "slices"

// Storage format 1 shortened its hashes to these lengths.
const (
	format1DigestLength = 20
	format1HashLength   = 12
)

// IsFormat1Digest reports whether a hub of storage format 1 computed a digest. It cannot be computed again, so a rollout keeps it
// for as long as it covers the same settings.
func IsFormat1Digest(digest string) bool { return len(digest) == format1DigestLength }

// WithFullHashes replaces the short calendar hashes of storage format 1 with the full ones of now, where the calendar is unchanged.
func (s Settings) WithFullHashes(now Settings) Settings {
	s.Calendars = slices.Clone(s.Calendars)
	for i, stored := range s.Calendars {
		for _, c := range now.Calendars {
			if c.Name == stored.Name && len(c.Hash) > format1HashLength && c.Hash[:format1HashLength] == stored.Hash {
				s.Calendars[i].Hash = c.Hash
			}
		}
	}
	return s
}
