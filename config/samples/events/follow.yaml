# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

- {at: 2026-12-09T18:00:00Z, kind: ReleasePublished, version: v1.36.10}
- {at: 2027-01-13T18:00:00Z, kind: ReleasePublished, version: v1.36.11}
- {at: 2027-02-10T18:00:00Z, kind: ReleasePublished, version: v1.36.12}
- {at: 2027-02-11T12:00:00Z, kind: ReleaseBlocked, version: v1.36.12}
- {at: 2027-02-11T13:00:00Z, kind: RolloutCancelled, version: v1.36.12}
- {at: 2027-02-18T18:00:00Z, kind: ReleasePublished, version: v1.36.13}
- {at: 2027-04-14T18:00:00Z, kind: ReleasePublished, version: v1.36.14}
- {at: 2027-05-12T18:00:00Z, kind: ReleasePublished, version: v1.36.15}
