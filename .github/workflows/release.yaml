# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Releases a tag: docs/development/publishing-a-release.md. The repository needs the variable IMAGES, for example registry.example.com/windlass, and the secrets
# REGISTRY_USER and REGISTRY_PASSWORD, which may push there.
name: Release
on:
  push:
    tags: ['v*']
permissions: {}
jobs:
  test:
    uses: ./.github/workflows/ci.yaml
    permissions:
      contents: read
  scheduled:
    uses: ./.github/workflows/scheduled.yaml
    permissions:
      contents: read
  release:
    needs: [test, scheduled]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write # for the release and its files
      id-token: write # cosign signs as this workflow, without a key
      attestations: write # for the provenance
    defaults:
      run:
        shell: bash # with pipefail
    env:
      VERSION: ${{ github.ref_name }}
      IMAGES: ${{ vars.IMAGES }}
    steps:
    - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      with:
        persist-credentials: false
    - uses: actions/setup-go@44694675825211faa026b3c33043df3e48a5fa00 # v6.0.0
      with:
        go-version: 1.27.x # go.mod names the oldest patch that works
        check-latest: true
        cache: false # other workflows can write to it
    - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
    - name: Look for known vulnerabilities
      run: make verify-vulnerabilities REQUIRE_SCAN=true
    - name: Update the time zone data, which the images include
      run: sudo apt-get update && sudo apt-get install --yes tzdata
    - name: Build
      env:
        URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
      run: make release VERSION="$VERSION" IMAGES="$IMAGES" URL="$URL"
    - name: Push and sign the images and the chart
      env:
        REGISTRY_USER: ${{ secrets.REGISTRY_USER }}
        REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
      run: |
        docker login "${IMAGES%%/*}" --username "$REGISTRY_USER" --password-stdin <<< "$REGISTRY_PASSWORD"
        images=$(dist/bin/linux_amd64/windlass version -o json | jq -r '.hubImage, .engineImage, .dashboardImage')
        for image in $images; do
          name=$(basename "${image%@*}")
          skopeo copy --all --preserve-digests "oci:dist/images:$name" "docker://$IMAGES/$name:$VERSION"
        done
        helm push dist/windlass-*.tgz "oci://$IMAGES" 2>&1 | tee "$RUNNER_TEMP/pushed.txt"
        chart=$IMAGES/windlass@$(grep '^Digest: ' "$RUNNER_TEMP/pushed.txt" | grep -oE 'sha256:[0-9a-f]{64}')
        cp dist/checksums.txt "$RUNNER_TEMP/subjects.txt"
        for artifact in $images "$chart"; do
          cosign sign --yes "$artifact"
          echo "${artifact#*@sha256:}  ${artifact%@*}" >> "$RUNNER_TEMP/subjects.txt"
        done
    - name: Attest the provenance of the files, the images and the chart
      id: provenance
      uses: actions/attest@59d89421af93a897026c735860bf21b6eb4f7b26 # v4.1.0
      with:
        subject-checksums: ${{ runner.temp }}/subjects.txt
    - name: Publish
      env:
        GH_TOKEN: ${{ github.token }}
        PROVENANCE: ${{ steps.provenance.outputs.bundle-path }}
      run: |
        cp "$PROVENANCE" dist/provenance.sigstore.json
        cosign sign-blob --yes --bundle dist/checksums.txt.sigstore.json dist/checksums.txt
        gh release create "$VERSION" --verify-tag --generate-notes dist/*.*
