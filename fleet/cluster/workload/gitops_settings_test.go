// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"regexp"
	"testing"
	"time"
)

func TestAChainIsComparedWithTheKnownConfigurations(t *testing.T) {
	const (
		git, values = "GitRepository flux/git", "ConfigMap shop/values"
		ours        = "'https://user:secret@git.example.com/Team/fleet/'"
		sourceRef   = "sourceRef: {kind: GitRepository, name: git}"
		marked      = "data: {values.yaml: 'version: 1.33.4 # windlass: ${version.number}'}\n"
		class       = "\nclass: aws"
		chart       = "HelmRelease shop/all"
		byChart     = "metadata: {labels: {helm.toolkit.fluxcd.io/name: all, helm.toolkit.fluxcd.io/namespace: shop}}"
		remediates  = "spec: {upgrade: {remediation: {retries: 1}}}"
	)
	source := func(spec string) objects {
		return objects{ks: "spec: {" + sourceRef + "}", git: "spec: {url: " + ours + ", " + spec + "}"}
	}
	with := func(all objects, name, manifest string) objects { all[name] = manifest; return all }
	release := func(interval, name string) string {
		return "spec: {interval: " + interval + ", upgrade: {disableWait: true}, valuesFrom: [{kind: Secret, name: cloud}, {kind: ConfigMap, name: " + name + "}]}"
	}
	syncs := func(sources string) string { return "spec: {syncPolicy: {automated: {}}, " + sources + "}\n" }
	written := func(operation string) objects {
		return objects{hr: noWait, "Cluster shop/eu": "metadata: {managedFields: [{manager: helm-controller, operation: " + operation + "}]}"}
	}
	child := syncs("source: {repoURL: example.com/charts, helm: {}}") + "metadata: {" + flux + "}"
	for name, tc := range map[string]struct {
		cluster          string
		objects          objects
		refusal, warning string
	}{
		"the branch":           {flux, source("ref: {branch: main}, interval: 15m"), "", ""},
		"its full name":        {flux, source("ref: {name: refs/heads/main, tag: v1}"), "", ""},
		"the default branch":   {flux, source("ref: {}"), "", `follows "master"`},
		"a tag":                {flux, source("ref: {branch: main, tag: v1}"), "", "spec.ref.tag"},
		"a range":              {flux, source("ref: {branch: main, semver: 1.x}"), "", "spec.ref.semver"},
		"a commit":             {flux, source("ref: {name: refs/heads/main, commit: abc}"), "", "spec.ref.commit"},
		"a tag and variables":  {flux, with(source("ref: {tag: v1}"), ks, "spec: {postBuild: {}, "+sourceRef+"}"), "", "spec.ref.tag"},
		"a mirror":             {flux, with(source(""), git, "spec: {url: 'https://a:secret@example.com/mirror'}"), "", `repository "mirror", but .* "team/fleet"`},
		"a slow source":        {flux, source("ref: {branch: main}, interval: 1h"), "", "fetches every 1h"},
		"verified commits":     {flux, source("ref: {branch: main}, verify: {}"), "signingKey", ""},
		"an unread source":     {flux, objects{ks: "spec: {" + sourceRef + "}"}, "", git + " was not read"},
		"a long wait":          {flux, objects{ks: "spec: {wait: true, interval: 1h}"}, "", "all its clusters"},
		"only disableWait":     {helm, objects{hr: "spec: {upgrade: {disableWait: true, remediation: {retries: 3}}}"}, "", "RetryOnFailure"},
		"an uninstall":         {helm, objects{hr: "spec: {upgrade: {disableWait: true, remediation: {retries: 1, strategy: uninstall}}}"}, "delete the cluster", ""},
		"slow values":          {helm, objects{hr: release("1h", "values"), values: marked}, "", values + " only every 1h"},
		"watched values":       {helm, objects{hr: release("1h", "values"), values: marked + "metadata: {labels: {reconcile.fluxcd.io/watch: Enabled}}"}, "", ""},
		"unmarked values":      {helm, objects{hr: release("1h", "values"), values: "data: {a: b}"}, "", ""},
		"unread values":        {helm, objects{hr: release("1h", "values")}, "", "cannot read"},
		"generated values":     {helm, objects{hr: release("1h", "values-g9hk42tm7b")}, "", ""},
		"a short interval":     {helm, objects{hr: release("5m", "values"), values: marked}, "", ""},
		"values from a tag":    {helm, with(with(source("ref: {tag: v1}"), hr, release("5m", "values")), values, marked+"metadata: {"+flux+"}"), "", "spec.ref.tag"},
		"values from a chart":  {helm, with(with(objects{hr: release("5m", "values")}, values, marked+byChart), chart, remediates), "", chart + " has spec.upgrade.remediation"},
		"a release in a chart": {helm, objects{hr: noWait + byChart, chart: remediates}, chart + " waits for the machines", ""},
		"installed by Helm 3":  {helm + class, written("Update"), "", "serverSideApply to enabled"},
		"installed by Helm 4":  {helm + class, written("Apply"), "", ""},
		"no ClusterClass":      {helm, written("Update"), "", ""},
		"client-side Helm":     {helm + class, objects{hr: "spec: {upgrade: {disableWait: true, serverSideApply: disabled}}"}, "", "client-side"},
		"client-side Argo CD":  {argo + class, objects{app: synced}, "", "ServerSideApply=true"},
		"server-side Argo CD":  {argo + class, objects{app: "spec: {syncPolicy: {automated: {}, syncOptions: [ServerSideApply=true]}}"}, "", ""},
		"another revision":     {argo, objects{app: syncs("source: {repoURL: 'git@example.com:team/fleet.git', targetRevision: v1}")}, "", "targetRevision"},
		"a chart and values":   {argo, objects{app: syncs("sources: [{repoURL: " + ours + ", targetRevision: v1}, {repoURL: " + ours + "}]")}, "", ""},
		"a parent's source":    {argo, with(source("ref: {branch: main}, verify: {}"), app, child), "signingKey", ""},
	} {
		tool, _ := read(t, tc.cluster, tc.objects)
		if !matches(tc.refusal, tool.Refusal()) || !matches(tc.warning, tool.Warning()) {
			t.Errorf("%s: got the refusal %q and the warning %q, want %q and %q", name, tool.Refusal(), tool.Warning(), tc.refusal, tc.warning)
		}
	}
}

func matches(pattern, got string) bool {
	return (pattern == "") == (got == "") && regexp.MustCompile(pattern).MatchString(got)
}

func TestOnlyAFailureAfterThePushIsItsRollback(t *testing.T) {
	tool, _ := read(t, helm, objects{hr: "spec: {upgrade: {remediation: {retries: 1}}}\n" +
		"status: {conditions: [{type: Released, status: 'False', lastTransitionTime: '2026-01-02T00:00:00Z'}]}"})
	for day, want := range map[int]string{1: "RetryOnFailure", 3: ""} {
		if got := tool.Rollback(time.Date(2026, 1, day, 0, 0, 0, 0, time.UTC)); !matches(want, got) {
			t.Errorf("pushed on day %d: got %q, want %q", day, got, want)
		}
	}
}

func TestARepeatedFailureIsARollback(t *testing.T) {
	for ready, want := range map[string]string{"status: 'False', reason: UpgradeFailed": "RetryOnFailure", "status: Unknown, reason: Progressing": ""} {
		tool, _ := read(t, helm, objects{hr: "spec: {upgrade: {remediation: {retries: 1}}}\n" +
			"status: {conditions: [{type: Released, status: 'False', lastTransitionTime: '2026-01-01T00:00:00Z'}, " +
			"{type: Ready, lastTransitionTime: '2026-01-03T00:00:00Z', " + ready + "}]}"})
		if got := tool.Rollback(time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC)); !matches(want, got) {
			t.Errorf("%s: got %q, want %q", ready, got, want)
		}
	}
}

func TestALongWaitOfHelmBlocksThePush(t *testing.T) {
	for spec, want := range map[string]string{
		"": "", "timeout: 1h": "timeout of 1h", "timeout: 1m, upgrade: {timeout: 2h}": "timeout of 2h", "timeout: 1h, upgrade: {disableWait: true}": "",
	} {
		tool, _ := read(t, helm, objects{hr: "spec: {" + spec + "}\nstatus: {conditions: [{type: Ready, status: Unknown}]}"})
		if got := tool.Blocker(); !matches(want, got) {
			t.Errorf("%q: got %q, want %q", spec, got, want)
		}
	}
}

func TestAForgeMaySignTheMergeOfAProposal(t *testing.T) {
	all := objects{
		"Kustomization flux-system/clusters": "spec: {sourceRef: {kind: GitRepository, name: fleet}}",
		"GitRepository flux-system/fleet":    "spec: {url: 'https://example.com/team/fleet', ref: {branch: main}, verify: {}}",
	}
	const labels = "labels: {kustomize.toolkit.fluxcd.io/name: clusters, kustomize.toolkit.fluxcd.io/namespace: flux-system}"
	tool, cluster := hub{pushBranch: "windlass"}.read(t, labels, all)
	if s := tool.Status(cluster); s.Refusal != "" || !matches("signature that it trusts", s.Warning) {
		t.Errorf("got the refusal %q and the warning %q, want only a warning about the signature", s.Refusal, s.Warning)
	}
}
