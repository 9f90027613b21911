# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # for a release
permissions:
  contents: read
jobs:
  ci:
    strategy:
      fail-fast: false
      matrix:
        # These are the stages of .ci/run but e2e: hosted runners lack the cgroup v1 that real nodes need.
        stage: [test, scenarios, suites, ui, verify]
    runs-on: ubuntu-24.04
    timeout-minutes: 90 # a cold run also compiles Kubernetes, Cluster API or the linter
    steps:
    - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      with:
        persist-credentials: false
    - uses: actions/setup-go@44694675825211faa026b3c33043df3e48a5fa00 # v6.0.0
      with:
        go-version: 1.27.x # go.mod names the oldest patch that works
        check-latest: true
    - name: Install Node.js, and micromamba, with which the tests get Gitea and oauth2-proxy
      run: |
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba nodejs=26
        sudo ln -sf "$RUNNER_TEMP"/mamba/bin/{micromamba,node,npm} /usr/local/bin/
    # As root it can install Chromium, and start the hub as a container does.
    - run: sudo env "PATH=$PATH" "HOME=$HOME" .ci/run ${{ matrix.stage }}
