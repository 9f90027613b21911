# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# freeze.yaml, approval.yaml and rolloutaction.yaml are not included: their author must be the user who creates them.
resources:
- maintenancecalendar.yaml
- managementcluster.yaml
- rolloutpolicy.yaml
