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
        stage: [test, scenarios, suites, verify]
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
    - name: Install micromamba, with which the tests get Gitea
      run: |
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba
        sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/
    # As root it can start the hub as a container does.
    - run: sudo env "PATH=$PATH" "HOME=$HOME" .ci/run ${{ matrix.stage }}
