# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# These are the stages of make test-all, except verify, which CI runs, and test-e2e: hosted runners lack the cgroup v1 that real nodes need.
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
        target: [demo, test-oldest, test-ui, mutants, test-all-suites, test-all-scenarios]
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
    - name: Install Node.js, and micromamba, with which the tests get Argo CD, Gitea and oauth2-proxy
      run: |
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba nodejs=26
        sudo ln -sf "$RUNNER_TEMP"/mamba/bin/{micromamba,node,npm} /usr/local/bin/
    - if: matrix.target == 'test-ui'
      run: command -v chromium || { sudo apt-get update --quiet && sudo apt-get install --yes --quiet --no-install-recommends chromium; }
    # As root it can start the hub as a container does.
    - run: sudo env "PATH=$PATH" "HOME=$HOME" make ${{ matrix.target }}
