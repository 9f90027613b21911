# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

version: 2
updates:
- package-ecosystem: gomod
  # One entry, so that a pull request changes all modules: make verify-versions requires the same versions in them.
  directories:
  - /
  - /cmd/tools/external
  - /test/binaries
  - /test/binaries/prometheus
  - /test/capistack/binaries
  schedule:
    interval: weekly
  groups:
    patches:
      patterns: ['*']
      update-types: [patch]
    # These are built for one minor version of Kubernetes, and move to the next together.
    kubernetes:
      patterns:
      - k8s.io/*
      - sigs.k8s.io/*
      - helm.sh/*
      - github.com/fluxcd/*
      - github.com/google/cel-go
      - github.com/prometheus/prometheus
      - go.etcd.io/*
      update-types: [minor, major]
    others:
      patterns: ['*']
      exclude-patterns:
      - k8s.io/*
      - sigs.k8s.io/*
      - helm.sh/*
      - github.com/fluxcd/*
      - github.com/google/cel-go
      - github.com/prometheus/prometheus
      - go.etcd.io/*
      update-types: [minor, major]
- package-ecosystem: github-actions
  directory: /
  schedule:
    interval: weekly
  groups:
    actions:
      patterns: ['*']
