// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const minimalRepository = `{url: "ssh://git@git.example.com/clusters.git", branch: main, secretRef: {name: git}, clusters: {}, path: "${cluster.name}"}`

var _ = DescribeTable("a ClusterRepository", func(ctx SpecContext, change, refusal string) {
	expectValidation(ctx, object("ClusterRepository", minimalRepository, change), refusal)
},
	Entry(nil, `url: https://git.example.com:8443/a/b`, ""),
	Entry(nil, `url: "ssh://[2001:db8::1]:22/a.git"`, ""),
	Entry(nil, `branch: release/v1.2_a-b`, ""),
	Entry(nil, `clusters: {matchLabels: {gitops: flux}}`, ""),
	Entry(nil, `path: "${managementCluster}/${cluster.labels.example.com/team}/${cluster.namespace}..yaml"`, ""),
	Entry(nil, `path: .`, ""),
	Entry(nil, `url: https://platform@git.example.com/a/_git/b`, ""),
	Entry(nil, `{authorName: "windlass[bot]", signOff: true, subject: "chore(${cluster.name}): ${version} ${change}"}`, ""),
	Entry(nil, `syncTimeout: 1s`, ""),
	Entry(nil, `syncTimeout: 23h60m`, ""),
	Entry(nil, `authorEmail: 1+bot@example.com`, ""),
	Entry(nil, `url: http://git.example.com/a`, "must be an ssh or https URL"),
	Entry(nil, `url: file:///srv/a`, "must be an ssh or https URL"),
	Entry(nil, `url: git@git.example.com:a/b.git`, "must be an ssh or https URL"),
	Entry(nil, `url: https://ghp_token@git.example.com/a`, "must be an ssh or https URL"),
	Entry(nil, `url: ssh://git:secret@git.example.com/a`, "must be an ssh or https URL"),
	Entry(nil, `url: https://git.example.com/a?token=b`, "must be an ssh or https URL"),
	Entry(nil, `url: https://git.example.com`, "must be an ssh or https URL"),
	Entry(nil, `branch: refs/heads/main`, "must be the name of a branch"),
	Entry(nil, `branch: a..b`, "must be the name of a branch"),
	Entry(nil, `branch: +main`, "must be the name of a branch"),
	Entry(nil, `branch: a:b`, "must be the name of a branch"),
	Entry(nil, `branch: main/`, "must be the name of a branch"),
	Entry(nil, `branch: ""`, "must be the name of a branch"),
	Entry(nil, `path: /etc`, "must be a path inside the repository"),
	Entry(nil, `path: ..`, "must be a path inside the repository"),
	Entry(nil, `path: a/../b`, "must be a path inside the repository"),
	Entry(nil, `path: ""`, "must be a path inside the repository"),
	Entry(nil, `path: "${cluster}"`, "must be a path inside the repository"),
	Entry(nil, `path: $name`, "must be a path inside the repository"),
	Entry(nil, `path: "${cluster.labels.}"`, "must be a path inside the repository"),
	Entry(nil, `syncTimeout: 999ms`, "must be a duration from 1s to 24h"),
	Entry(nil, `syncTimeout: 24h1s`, "must be a duration from 1s to 24h"),
	Entry(nil, `syncTimeout: 1d`, "must be a duration from 1s to 24h"),
	Entry(nil, `syncTimeout: -5m`, "must be a duration from 1s to 24h"),
	Entry(nil, `url: https://git:secret@git.example.com/a`, "must be an ssh or https URL"),
	Entry(nil, `authorName: Hub <hub@example.com>`, "must be one line without < or >"),
	Entry(nil, `subject: "a\nb"`, "must be one line with known placeholders"),
	Entry(nil, `subject: "${cluster}"`, "must be one line with known placeholders"),
	Entry(nil, `authorEmail: hub`, "must be an email address"),
	Entry(nil, `authorEmail: Hub <hub@example.com>`, "must be an email address"),
	Entry(nil, `authorEmail: "a@b\nc"`, "must be an email address"),
	Entry(nil, `url: null`, "spec.url: Required value"),
	Entry(nil, `branch: null`, "spec.branch: Required value"),
	Entry(nil, `secretRef: null`, "spec.secretRef: Required value"),
	Entry(nil, `clusters: null`, "spec.clusters: Required value"),
	Entry(nil, `path: null`, "spec.path: Required value"),
)

var _ = It("keeps the values that a ClusterUpgrade commits immutable", func(ctx SpecContext) {
	cu := upgrade("declared", "ro", "early")
	cu.Spec.ClusterAPI = &fleetv1.ClusterAPITarget{Values: []string{"image"}}
	cu.Spec.Repository = &fleetv1.UpgradeRepository{Name: "git", Values: map[string]string{"image": "ami-1"}}
	create(ctx, cu)
	cu.Spec.Intent = fleetv1.IntentRun
	Expect(strict.Update(ctx, cu)).To(Succeed())
	cu.Spec.Repository.Values["image"] = "ami-2"
	Expect(strict.Update(ctx, cu)).To(MatchError(ContainSubstring("is immutable")))
})
