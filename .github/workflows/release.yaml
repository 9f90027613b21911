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
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write # for the release and its files
      id-token: write # cosign signs as this workflow, without a key
    env:
      VERSION: ${{ github.ref_name }}
      IMAGES: ${{ vars.IMAGES }}
    steps:
    - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      with:
        persist-credentials: false
    - uses: actions/setup-go@44694675825211faa026b3c33043df3e48a5fa00 # v6.0.0
      with:
        go-version-file: go.mod
        cache: false # other workflows can write to it
    - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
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
        for image in $(dist/bin/linux_amd64/windlass version -o json | jq -r '.hubImage, .engineImage, .dashboardImage'); do
          name=$(basename "${image%@*}")
          skopeo copy --all --preserve-digests "oci:dist/images:$name" "docker://$IMAGES/$name:$VERSION"
          cosign sign --yes "$image"
        done
        helm push dist/windlass-*.tgz "oci://$IMAGES"
    - name: Publish
      env:
        GH_TOKEN: ${{ github.token }}
      run: |
        cosign sign-blob --yes --bundle dist/checksums.txt.sigstore.json dist/checksums.txt
        gh release create "$VERSION" --verify-tag --generate-notes dist/*.*
