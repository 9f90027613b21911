# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# The releases that the dashboard compares the fleet with. The dates are examples: use those of your vendor.
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata:
  name: vendor
  namespace: fleet
spec:
  versions:
  - version: v1.36.9
  - version: v1.35.11
  - version: v1.34.14
  minors:
  - {minor: v1.36, endOfLife: "2027-06-28"}
  - {minor: v1.35, endOfLife: "2027-02-28"}
  - {minor: v1.34, endOfLife: "2026-10-28"}
