// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheGitOpsGuideWorks(t *testing.T) {
	planned := newGitSession(t)
	planned.serve()
	diagnosis, plan := planned.windlass("doctor"), planned.stable(planned.windlass(planSample))
	planned.expect("doctor", "do not detect branch protection")

	s := newGitSession(t)
	s.env.Git.SyncDelay = 5 * time.Minute
	s.applyPolicy()
	s.env.Run(time.Minute)
	s.windlass("explain eu-1")
	s.env.Run(4 * time.Hour)
	rollout := virtual.List[*fleetv1.Rollout](s.env)[0].Name
	for _, command := range []string{"explain eu-1", "report " + rollout, "report -o csv " + rollout} {
		s.expect(command, s.env.Git.Pushed()[0].Hash)
	}
	s.windlass("catalog add images v1.36.7 --value image=ami-0c9")
	s.expect("versions", "ami-0b7 (behind ami-0c9)")
	printed := plan + "\n" + s.transcript.String() + s.env.Git.Pushed()[0].Message
	golden.Equal(t, "testdata/gitops.txt", printed)

	guide, _, _ := strings.Cut(page(t, "docs/platforms/gitops.md"), "## Limits")
	guide += page(t, "docs/reference/markers.md")
	sources := map[string]string{"text": diagnosis + printed, "yaml": strings.Join(slices.Collect(maps.Values(sampleFiles(t))), "")}
	for _, block := range regexp.MustCompile("(?s)```(text|yaml)\n(.*?)```").FindAllStringSubmatch(guide, -1) {
		if !strings.Contains(sources[block[1]], block[2]) {
			t.Errorf("neither a command nor the sample has:\n%s", block[2])
		}
	}
}

func TestTheGitOpsSampleIsPlannedWithoutACluster(t *testing.T) {
	lines := strings.Split(strings.Split(page(t, "docs/reference/markers.md"), "```\n")[1], "\n")
	s := newGitSession(t)
	s.serve()
	section := regexp.MustCompile(`(?s)IN GIT[^\n]*(.*?)\n\n`)
	want := section.FindStringSubmatch(s.windlass(planSample))[1]
	t.Chdir(filepath.Join(repository, strings.TrimPrefix(lines[0], "cd ")))
	t.Setenv("KUBECONFIG", "none")
	if code, out, errs := windlass(t, strings.Fields(lines[1])[1:]...); code != exitOK || errs != "" || !strings.Contains(out, "read from ."+want) {
		t.Errorf("exit code %d: %s%s\nwant the changes:%s", code, errs, out, want)
	}
}

func TestPlanReadsCheckouts(t *testing.T) {
	const offline, change = "plan -f ./hub -f ./inventory.yaml ", sampleValues + ":5: 1.36.4 -> 1.36.7"
	s := newGitSession(t)
	s.serve()
	s.expect(planSample+" --checkout ./", change)
	s.expect(offline, "are not checked", "--checkout clusters=DIR", "!no commit is needed")
	s.expect(offline+"--checkout clusters=./", change)
	s.expect(offline+"--checkout other=./", "no checkout is specified", "--checkout other=./ has no effect")
	s.expect(offline+"--checkout ./none", `"./none" is not a directory`)
	s.expect(offline+"--checkout ./ --checkout ./hub", "are for the same repository")
	s.expect(offline+"--checkout ./hub", "eu-1: "+policy.Phrase(policy.ReasonCommitRefused), "eu-2: "+policy.Phrase(policy.ReasonCommitRefused), "eu-3: "+policy.Phrase(policy.ReasonCommitRefused))
	s.expect(planSample+" -f ./inventory.yaml --checkout ./", "has no effect", "!IN GIT")
	s.expect(offline+"--member-context hub", "mutually exclusive")
	s.expect("plan --member-context hub", "reads no policy")
	s.expect(offline+"--namespaces shop", "require --member-context")

	s.replace("inventory.yaml", `eu-3, namespace: fleet, labels: {gitops: "true"}`, `eu-3, namespace: fleet, labels: {gitops: charts}`)
	s.write("hub/charts.yaml", strings.NewReplacer("name: clusters,", "name: charts,", `"true"`, "charts", "main", "charts").Replace(sampleFiles(t)["hub/repository.yaml"]))
	s.expect(offline+"--checkout ./", "is ambiguous")
	s.expect(offline+"--checkout ./ --checkout charts=./", "IN GIT (1): ClusterRepository charts", change)

	s.hub = discoverable{s.env.Client(mgmt), s.env}
	s.replace("hub/policy.yaml", "mgmt/", "hub/")
	s.expect("plan -f ./hub --member-context hub --checkout ./", "hub/shop/eu-3 "+change, "ClusterRepository charts does not apply")
	if n := s.server.Requests(); n > 0 {
		t.Errorf("the server got %d requests", n)
	}
}

func TestPlanPrintsCommitsAsJSON(t *testing.T) {
	s := newGitSession(t)
	s.serve()
	s.server.Commit("Remove the markers", map[string]string{"clusters/shop/eu-1/machines.yaml": "{}"})
	_, got, _ := strings.Cut(s.stable(s.windlass(planSample+" -o json")), `"repositories": `)
	golden.Equal(t, "testdata/gitops-json.txt", got)
}

func TestEachStepIsPlannedOnTheCommitsOfThePreviousOne(t *testing.T) {
	s := newGitSession(t)
	s.serve()
	s.replace("hub/policy.yaml", "    version: v1.36.7", "    versions: [v1.37.2, v1.38.1]\n    minorUpgrade: Allow",
		"  - {version: v1.36.7", "  - {version: v1.38.1, values: [{name: image, value: ami-0c1}]}\n  - {version: v1.37.2")
	s.expect(planSample, ":5: 1.36.4 -> 1.37.2", ":5: 1.37.2 -> 1.38.1", ":6: ami-0b7 -> ami-0c1", "2 rollouts", "!"+policy.Phrase(policy.ReasonCommitRefused), "!"+policy.Phrase(policy.ReasonRepositoryRefused))
	s.expect("simulate -f ./hub -f ./inventory.yaml --must-succeed", "2 rollouts", "v1.38.1 (3)", "!Error")
	if s.fetches != 1 {
		t.Errorf("%d fetches, want 1", s.fetches)
	}
}

func TestACommitThatWaitsForItsSyncIsNoProblem(t *testing.T) {
	s := newGitSession(t)
	s.env.SuspendSync(true)
	s.applyPolicy()
	s.env.Run(time.Minute)
	s.serve()
	s.server.Commit("Upgrade", map[string]string{"clusters/shop/eu-1/machines.yaml": s.env.Git.File(virtual.FileOf("eu-1"))})
	s.expect("plan production", "eu-1: already committed as "+s.env.Git.Pushed()[0].Hash[:12], ":5: 1.36.4 -> 1.36.7", "!"+policy.Phrase(policy.ReasonCommitRefused), "!"+policy.Phrase(policy.ReasonRepositoryRefused))
	s.expect("doctor", "valid markers for 3 of 3")

	s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.Clusters.MatchLabels = map[string]string{"gitops": "flux"} })
	s.expect("plan production", "eu-2: "+policy.Phrase(policy.ReasonCommitRefused), "eu-3: it has joined or left")
	s.expect("doctor", "ClusterRepository clusters declares no cluster")
}

func TestOnlyDirectClustersHaveTemplateChangesAndTheGitOpsWarning(t *testing.T) {
	s := newGitSession(t)
	s.env.AddCluster(mgmt, virtual.Cluster{Name: "direct", Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3})
	owner := map[string]any{"manager": "kustomize-controller", "fieldsV1": map[string]any{"f:spec": map[string]any{"f:version": map[string]any{}}}}
	for _, name := range []string{"eu-1-cp", "direct-cp"} {
		s.env.SetField(mgmt, virtual.Kubeadm, name, []any{owner}, "metadata", "managedFields")
	}
	s.env.Run(time.Minute)
	s.replace("hub/policy.yaml", "values: [image]", `clusterClass: next, templates: {controlPlane: "${values.image}"}`,
		"all: true", "all: true, continuouslyApplied: Include")
	s.applyPolicy()
	s.expect("plan production --checkout ./", "changes to ami-0b7 in mgmt/shop/direct/direct-cp.", "!changes to next", "no marker changes the ClusterClass")
	for _, command := range []string{"plan production", "doctor"} {
		s.expect(command, "direct: field manager", "declare the cluster in a ClusterRepository", "!eu-1: field manager")
	}
}

func TestPlanWarnsAboutAnImageForWhichMarkersHaveNoValue(t *testing.T) {
	const warning = "eu-2: variable amiID looks like a node image"
	s := newGitSession(t)
	s.expect(planSample, "!"+warning)
	s.replace("hub/policy.yaml", "    valuesFrom: images\n", "", "values: [image]", "")
	s.expect(planSample, warning)
}

func TestAnImageThatIsEditedByHandIsUnknown(t *testing.T) {
	s := newGitSession(t)
	s.applyPolicy()
	s.env.Run(2 * time.Hour)
	s.expect("versions", "v1.36.7 3 ami-0b7")
	virtual.Edit(s.env, "production", func(p *fleetv1.RolloutPolicy) { p.Spec.CatchUp = nil }) // It would commit the image again.
	s.env.Owner(mgmt, "eu-3").Commit("image", "ami-own")
	s.env.Run(time.Hour)
	s.expect("versions", "v1.36.7 2 ami-0b7", "v1.36.7 1 unknown")
	s.expect("explain eu-3", "It lacks the target of policy production")
}

func TestRepositoryContentCannotForgeOutput(t *testing.T) {
	s := newGitSession(t)
	s.write("clusters/shop/eu-3/a\nExpected end\x1b[2J.yaml", "image: \"\x1b[2J\u202e\" # windlass: ${values.image}\n")
	s.write("clusters/shop/eu-2/a\nExpected end\x1b[2J.yaml", "image: a # windlass: \x1b[2J\n")
	s.expect(planSample+" --checkout ./", `"clusters/shop/eu-3/a\nExpected end\x1b[2J.yaml":1: "\x1b[2J\u202e" -> ami-0b7`, "eu-2: "+policy.Phrase(policy.ReasonCommitRefused), "!\x1b")
	if n := strings.Count(s.transcript.String(), "\nExpected end"); n != 1 {
		t.Errorf("a file name starts a line:\n%s", &s.transcript)
	}
}

func TestStatusShowsTheCommitOfACancelledRollout(t *testing.T) {
	s := newGitSession(t)
	s.env.SuspendSync(true)
	s.applyPolicy()
	s.env.Run(time.Minute)
	s.create(&fleetv1.RolloutAction{}, "{metadata: {name: stop}, spec: {verb: Cancel, reason: test, by: operator, rollout: "+
		virtual.List[*fleetv1.Rollout](s.env)[0].Name+"}}")
	s.env.Run(time.Minute)
	s.expect("status", "cancelled, but what has started finishes", "Waits for Flux or Argo CD")
	s.expect("status --all", "Cancelled", "mgmt/shop/eu-1", "WaitingForSync", s.env.Git.Pushed()[0].Hash[:12], "cancelled, but what has started finishes")
}

const intervening = "v1.36.5"

// withInterveningVersion has a cluster that has got another version before the hub's commit, and whose owner has put that into Git.
func withInterveningVersion(t *testing.T, recovery fleetv1.Recovery) *gitSession {
	t.Helper()
	s := newGitSession(t)
	group := s.env.Owner(mgmt, "eu-2")
	s.env.Git.SyncDelay = time.Minute
	s.applyPolicy()
	virtual.Edit(s.env, "production", func(p *fleetv1.RolloutPolicy) { p.Spec.Recovery = recovery })
	s.env.RunUntil(time.Hour, group.HasUnappliedCommit)
	if err := group.Upgrade(intervening); err != nil {
		t.Fatal(err)
	}
	s.env.Run(time.Hour)
	s.expect("status", "SyncTimedOut", "until the held pools have that one. Set the version in Git to "+intervening, "!no marker is missing")
	s.expect("status", "the hub does not revert it, because the cluster has got a later version")

	group.Commit("version", intervening)
	group.Commit("image", "ami-0b5")
	s.env.Run(time.Hour)
	return s
}

func TestAVersionThatArrivesBeforeTheCommitHasAWayOut(t *testing.T) {
	s := withInterveningVersion(t, fleetv1.RecoveryManual)
	s.expect("status", "1 needs action", "--hold=Cluster/shop/eu-2", "Releasing the hold installs "+intervening+" with amiID=ami-0b5")
	s.expect("cleanup --member-context=… --hold=Cluster/shop/eu-2", "Released")
	s.env.Run(time.Hour)
	s.windlass("retry production eu-2 --reason=released")
	s.env.Run(3 * time.Hour)
	s.expect("versions", "v1.36.7 3 ami-0b7")
	s.expect("status", "No action required")
}

func TestAVersionThatArrivesBeforeTheCommitIsALocalFailureWithAWayOut(t *testing.T) {
	s := withInterveningVersion(t, fleetv1.RecoveryAutomatic)
	s.expect("status --all", "mgmt/shop/eu-2: Deferred", "WriteReverted", "windlass retry production-", "--hold=Cluster/shop/eu-2", "installs "+intervening)
	s.expect("cleanup --member-context=… --hold=Cluster/shop/eu-2", "Released")
	s.env.Run(time.Hour)
	s.windlass("retry production eu-2 --reason=released")
	s.env.Run(3 * time.Hour)
	s.expect("versions", "v1.36.7 3 ami-0b7")
	s.expect("status", "No action required")
}

func TestAReviewTimeoutWithoutABranchIsWarnedOf(t *testing.T) {
	s := newGitSession(t)
	s.serve()
	s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.ReviewTimeout = &metav1.Duration{Duration: time.Hour} })
	s.expect("doctor", "without a review")
	s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch = "windlass" })
	s.expect("doctor", "!without a review")
}
