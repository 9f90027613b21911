// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const inKustomization = "metadata: {labels: {kustomize.toolkit.fluxcd.io/name: eu, kustomize.toolkit.fluxcd.io/namespace: shop}}"

// withChain returns a cluster whose HelmRelease takes its values from a ConfigMap, which a Kustomization applies from the branch.
func withChain(t *testing.T) gitFixture {
	t.Helper()
	f := withTool(t, virtual.HelmRelease, false)
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.SyncTimeout = &metav1.Duration{Duration: syncTimeout} })
	f.eu().Configure("HelmRelease", "spec: {interval: 12h, valuesFrom: [{kind: ConfigMap, name: eu}]}")
	f.eu().Configure("ConfigMap", inKustomization+"\ndata: {values.yaml: '# windlass: ${version}'}")
	f.watchValues()
	f.eu().Configure("Kustomization", "spec: {sourceRef: {kind: GitRepository, name: eu}}")
	f.followBranch()
	return f
}

func (f gitFixture) watchValues() {
	f.eu().Configure("ConfigMap", "metadata: {labels: {reconcile.fluxcd.io/watch: Enabled}}")
}

func (f gitFixture) followBranch() {
	f.eu().Configure("GitRepository", "spec: {url: '"+virtual.RepositoryURL+"', ref: {branch: main, tag: null}}")
}

// wantFinding checks what plan and doctor print for the only cluster.
func (f gitFixture) wantFinding(want string) {
	f.t.Helper()
	if got := findings.OfTool(virtual.List[*fleetv1.WorkloadCluster](f.Env)[0], nil).Lines(); !strings.Contains(strings.Join(got, ""), want) {
		f.t.Errorf("got the findings %q, want %q", got, want)
	}
}

func TestAnUnsignedCommitIsNotPushedToASourceThatVerifiesIt(t *testing.T) {
	f := withChain(t)
	f.eu().Configure("GitRepository", "spec: {verify: {mode: HEAD}}")
	f.wantAfter(20*time.Minute, "CommitRefused .*signingKey")
	f.wantFinding("signingKey")
	f.wantCommits(0)
	f.wantUntouched()
	virtual.Edit(f.Env, virtual.RepositoryName, func(s *corev1.Secret) { s.Data["signingKey"] = []byte("key") })
	f.wantDone(1)
}

func TestACommitThatMayArriveLateIsPushedAndItsTimeoutNamesTheSetting(t *testing.T) {
	for name, tc := range map[string]struct {
		kind, setting, want string
		fix                 func(gitFixture)
	}{
		"a tag":          {"GitRepository", "spec: {ref: {tag: v1}}", "spec.ref.tag", gitFixture.followBranch},
		"another branch": {"GitRepository", "spec: {ref: {branch: prod}}", `follows "prod"`, gitFixture.followBranch},
		"valuesFrom":     {"ConfigMap", "metadata: {labels: {reconcile.fluxcd.io/watch: null}}", "only every 12h", gitFixture.watchValues},
	} {
		t.Run(name, func(t *testing.T) {
			f := withChain(t)
			f.editRepository(waitOnTimeout)
			f.eu().Configure(tc.kind, tc.setting)
			f.planFrozen(func() {
				f.Run(20 * time.Minute)
				f.wantFinding(tc.want)
			})
			f.wantAfter(20*time.Minute, "SyncTimedOut .*"+tc.want)
			f.wantCommits(1)
			tc.fix(f)
			f.wantDone(1)
		})
	}
}

func TestARollbackAfterARejectedWriteIsNamedAtOnce(t *testing.T) {
	f := withTool(t, virtual.HelmRelease, false)
	f.eu().Configure("HelmRelease", "spec: {upgrade: {strategy: null, remediation: {retries: -1}}}")
	f.RejectSync(true)
	f.await(5*time.Minute, "eu", "WaitingForSync")
	f.wantAfter(f.Git.SyncDelay+10*time.Second, "HelmRelease shop/eu rolls back .*RetryOnFailure")
	f.wantAdvice("RetryOnFailure")
	f.RejectSync(false)
	f.wantAfter(time.Hour, "RetryOnFailure")
	f.wantFinding("RetryOnFailure")
	f.eu().Configure("HelmRelease", "spec: {upgrade: {strategy: {name: RetryOnFailure}}}")
	f.wantSuccess()
	f.wantCommits(1)
}

func TestRetryOnFailureOutlastsARejectedWrite(t *testing.T) {
	f := withChain(t)
	f.RejectSync(true)
	f.wantAfter(5*time.Minute, "WaitingForSync .*UpgradeFailed")
	f.wantAdvice("^$")
	f.RejectSync(false)
	f.wantDone(1)
}

func TestAHelmReleaseThatTheLastUpgradeLeftFailedGetsTheNextCommit(t *testing.T) {
	f := withTool(t, virtual.WaitingHelmRelease, false)
	f.eu().Configure("HelmRelease", "spec: {upgrade: {remediation: null}}")
	f.wantDone(1)
	f.setValues(newVersion, "newer")
	f.await(time.Hour, "eu", "WaitingForSync .*UpgradeFailed")
	f.wantSuccess()
	f.wantCommits(2)
}

func TestNoCommitQueuesBehindTheHealthCheckOfAnotherCluster(t *testing.T) {
	t.Parallel()
	eu := inGit("eu", false)
	eu.Tool = virtual.Kustomization
	f := gitFixture{newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, eu, inGit("us", false)), newVersion}
	f.eu().Configure("Kustomization", "spec: {wait: true, timeout: 6h}")
	f.Owner(mgmt, "us").Configure("Cluster", inKustomization+"\nspec: {paused: true}")
	f.setValues(newVersion, "new")
	f.apply(fleetv1.Target{Version: newVersion, ValuesFrom: "upstream"}, imageFromValue, noCanaries, func(s *fleetv1.RolloutPolicySpec) {
		s.Waves[0].MaxConcurrency = new(intstr.FromInt32(2))
	})
	f.awaitStart("-cp")
	f.Owner(mgmt, "us").Configure("Cluster", "spec: {paused: false}")
	f.await(2*time.Minute, "us", "SyncBlocked .*Kustomization shop/eu is running a health check")
	f.wantCommits(1)
	f.wantAdvice("^$")
	f.wantDone(2)
}

func TestHoldsOutlastAnOperationThatRetriesARevertedCommit(t *testing.T) {
	f := withTool(t, virtual.Application, true)
	f.RejectSync(true)
	f.wantAfter(time.Hour, "SyncTimedOut .*Application shop/eu has a sync operation in progress")
	f.eu().Revert()
	f.wantAfter(time.Hour, "^Failed ChangedByOther")
	f.RejectSync(false)
	f.wantFailureWithHolds()
}

func TestAPushWaitsForTheRetriesOfAnEarlierSyncButNotForItsError(t *testing.T) {
	f := withTool(t, virtual.Application, true)
	f.planFrozen(func() { f.eu().Configure("Application", "status: {operationState: {phase: Running, retryCount: 3}}") })
	f.wantAfter(time.Hour, "SyncBlocked .*Application shop/eu has a sync operation in progress that it retries")
	f.wantCommits(0)
	f.eu().Configure("Application", "status: {operationState: {phase: Failed}, conditions: [{type: SyncError}]}")
	f.wantDone(1)
}

func TestADoubtAboutTheToolOnlyWarns(t *testing.T) {
	for want, tc := range map[string]struct {
		tool          virtual.Tool
		kind, setting string
	}{
		"client-side apply":         {virtual.HelmRelease, "HelmRelease", "spec: {upgrade: {serverSideApply: disabled}}"},
		"not found its Application": {virtual.HiddenTool, "Cluster", "metadata: {annotations: {argocd.argoproj.io/tracking-id: 'eu:Cluster'}}"},
	} {
		t.Run(want, func(t *testing.T) {
			f := withTool(t, tc.tool, true)
			f.eu().Configure(tc.kind, tc.setting)
			f.wantDone(1)
			f.wantFinding(want)
		})
	}
}
