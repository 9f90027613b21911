# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# The next release arrives while production installs v1.36.9. It is blocked during its soak in staging.
- {at: 2026-12-14T12:00:00Z, kind: ReleasePublished, version: v1.36.10}
- {at: 2026-12-16T18:00:00Z, kind: ReleaseBlocked, version: v1.36.10}
- {at: 2026-12-16T19:00:00Z, kind: RolloutCancelled, version: v1.36.10}
