# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# An excerpt with the fields that an upgrade changes.
kind: Cluster
metadata: {name: eu-2, namespace: shop, labels: {gitops: "true"}}
spec:
  topology:
    classRef: {name: aws}
    version: v1.36.4            # windlass: ${version}
    variables:
    - name: amiID
      value: ami-0a4            # windlass: ${values.image}
