# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# These targets take too long for each commit.
name: Scheduled
on:
  schedule:
  - cron: 23 2 * * *
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  scheduled:
    strategy:
      fail-fast: false
      matrix:
        target: [test-sweeps, test-slow-suites, test-oldest, mutants]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
    - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      with:
        persist-credentials: false
    - uses: actions/setup-go@44694675825211faa026b3c33043df3e48a5fa00 # v6.0.0
      with:
        go-version: 1.27.x # go.mod names the oldest patch that works
        check-latest: true
    - name: Install micromamba, with which the tests get Argo CD and Gitea
      run: |
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba
        sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/
    # As root it can start the hub as a container does.
    - run: sudo env "PATH=$PATH" "HOME=$HOME" make ${{ matrix.target }}
