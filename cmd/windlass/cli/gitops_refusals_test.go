// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/gitserver"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestPlanAndDoctorReportTheSameProblems(t *testing.T) {
	values := func(content string) func(*gitSession) {
		return func(s *gitSession) { s.server.Commit("Edit", map[string]string{sampleValues: content}) }
	}
	spec := func(edit func(*fleetv1.ClusterRepositorySpec)) func(*gitSession) {
		return func(s *gitSession) { s.editRepository(func(r *fleetv1.ClusterRepository) { edit(&r.Spec) }) }
	}
	const version = "version: v1.36.4 # windlass: ${version}\n"
	for name, tc := range map[string]struct {
		change  func(*gitSession)
		want    string
		refused bool
	}{
		"no marker":         {values("version: v1.36.4\n"), "clusters/shop/eu-3 has no version marker", true},
		"a misspelled one":  {values(version + "image: a # windlass: ${image}\n"), sampleValues + ":2: the marker", true},
		"an unlisted value": {values(version + "disk: a # windlass: ${values.disk}\n"), sampleValues + ":2: ${values.disk} has no value", true},
		"another version":   {values("version: v1.36.1 # windlass: ${version}\n"), sampleValues + ":1: the version in Git is v1.36.1", true},
		"a read-only key":   {func(s *gitSession) { s.server.SetReadOnly(true) }, "can fetch, but not push", true},
		"a false marker":    {values(version + "image: gpu-os-a # windlass: os-${values.image}\n"), sampleValues + ":2: the marker os-${values.image} does not describe", true},
		"another cluster":   {values("clusterName: eu-1\n" + version), sampleValues + ":2: the marker is in a document of cluster mgmt/shop/eu-1", true},
		"a missing path":    {spec(func(r *fleetv1.ClusterRepositorySpec) { r.Path = "prod/${cluster.name}" }), "prod/eu-3", true},
		"a shared path":     {spec(func(r *fleetv1.ClusterRepositorySpec) { r.Path = "clusters" }), "overlaps", true},
		"a missing branch":  {spec(func(r *fleetv1.ClusterRepositorySpec) { r.Branch = "none" }), "the branch none does not exist", true},
		"a missing Secret":  {spec(func(r *fleetv1.ClusterRepositorySpec) { r.SecretRef.Name = "none" }), "there is no Secret none", true},
		"a wrong password":  {func(s *gitSession) { s.use(s.server.HTTPS.With("password", "wrong")) }, "the server returned 401", true},
		"no label": {func(s *gitSession) {
			virtual.Edit(s.env, virtual.RepositoryName, func(o *corev1.Secret) { o.Labels = nil })
		}, "not labeled", true},
		"an outage": {func(s *gitSession) { s.server.SetDown(true) }, "the fetch from this machine failed", false},
		"a viewer":  {(*gitSession).forbidSecrets, "you may not read Secret clusters", false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newGitSession(t)
			s.serve()
			s.applyPolicy()
			if tc.change(s); tc.refused {
				s.expect("plan production", tc.want, "Refused: mgmt/shop/")
				s.expect("doctor", tc.want, "then check again: windlass doctor -n fleet", "!markers for 3 of 3")
			} else {
				s.expect("plan production", tc.want, "--checkout", "!Refused:", "!no commit is needed")
				s.expect("doctor", tc.want, "--checkout", "!then check again", "!can be fetched")
			}
			if s.fetches > 2 || s.server.Pushes() > 0 {
				t.Errorf("two commands made %d fetches and %d pushes", s.fetches, s.server.Pushes())
			}
		})
	}
}

func TestPlanAndDoctorRefuseTheHelmValuesOfAClusterWithoutItsOwnPath(t *testing.T) {
	const entries = "eu-3:\n  v: v1.36.4 # windlass: ${version}\nus-1:\n  v: v1.36.4 # windlass: ${version}\n"
	const refusal = sampleValues + ":4: the marker is in the values of cluster mgmt/shop/us-1"
	s := newGitSession(t)
	s.env.AddCluster(mgmt, virtual.Cluster{Name: "us-1", Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3})
	s.env.Run(time.Minute)
	s.serve()
	s.server.Commit("Edit", map[string]string{sampleValues: entries + sampleFiles(t)[sampleValues]})
	s.expect(planSample, refusal, "Refused: mgmt/shop/")
	s.expect("doctor", refusal, "valid markers for 2 of 3")
}

func TestPlanAndDoctorOnlyWarnOfTheNameOfAClusterThatAnotherPathDeclares(t *testing.T) {
	const file = "clusters/shop/eu-3/values-eu-1.yaml"
	const warning = ": the marker may be in the values of cluster mgmt/shop/eu-1"
	s := newGitSession(t)
	s.serve()
	s.server.Commit("Add", map[string]string{
		file: strings.ReplaceAll(sampleFiles(t)[sampleValues], "eu-3", "frozen"), "clusters/shop/eu-3/values-eu-3.yaml": "",
	})
	s.expect(planSample, file+":5"+warning, file+":5: 1.36.4 -> 1.36.7", "!Refused:")
	s.expect("doctor", file+":5"+warning, "valid markers for 3 of 3")

	s.replace(sampleValues, "kubernetesVersion:", "eu-3:\n  v: v1.36.4 # windlass: ${version}\neu-1:\n  v: v1.36.4 # windlass: ${version}\nkubernetesVersion:")
	s.expect("plan -f ./hub -f ./inventory.yaml --checkout ./", sampleValues+":8"+warning, "!Refused:")
}

func TestPlanAndDoctorOnlyWarnOfACommentThatResemblesAMarker(t *testing.T) {
	s := newGitSession(t)
	s.serve()
	s.server.Commit("Edit", map[string]string{sampleValues: "chart: 1.2.0 # must support ${version}\n" + sampleFiles(t)[sampleValues]})
	const warning = sampleValues + ":1: a comment looks like a marker"
	s.expect(planSample, warning, "!Refused:")
	s.expect("doctor", warning, "valid markers for 3 of 3")
}

func TestPlanAndDoctorReportTheGitOpsTool(t *testing.T) {
	s := newGitSession(t)
	for name, tool := range map[string]virtual.Tool{"us-1": virtual.WaitingHelmRelease, "us-2": virtual.Kustomization, "us-3": virtual.HelmRelease} {
		s.env.AddCluster(mgmt, virtual.Cluster{Name: name, Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3, Git: virtual.MarkVersionAndImage, Tool: tool})
	}
	s.env.Owner(mgmt, "us-2").SetToolWait(true)
	if err := s.env.Client(mgmt).Delete(t.Context(), s.env.Object(mgmt, "HelmRelease", "us-3")); err != nil {
		t.Fatal(err)
	}
	s.env.Run(time.Minute)
	for _, command := range []string{planSample, "doctor"} {
		s.expect(command, "HelmRelease shop/us-1 waits for the machines and has spec.upgrade.remediation", "Kustomization shop/us-2 has wait: true",
			"mgmt/shop/us-3: the hub has not read the settings with which Helm applies it")
	}
	s.env.Owner(mgmt, "us-1").SetToolWait(false)
	s.env.Run(2 * time.Minute)
	s.expect("doctor", "!HelmRelease shop/us-1")
}

func TestPlanCanFailOnTheMarkersOfACheckout(t *testing.T) {
	const offline = "plan -f ./hub -f ./inventory.yaml --fail-on "
	s := newGitSession(t)
	s.expect(offline+"warning --checkout ./", "!--fail-on:")
	s.expect(offline+"refused", "--fail-on: mgmt/shop/eu-1 is not checked")
	s.expect(offline+"all", `"all" is not valid; use refused or warning`)
	s.replace(sampleValues, "kubernetesVersion:", "autoscaler: v1.36.4\nkubernetesVersion:")
	s.expect(offline+"refused --checkout ./", sampleValues+`:5 keeps "1.36.4"`, "!--fail-on:")
	s.expect(offline+"warning --checkout ./", "--fail-on: mgmt/shop/eu-3 has a warning")
	s.replace(sampleValues, "windlass: ${values", "windlas: ${values")
	s.expect(offline+"refused --checkout ./", "--fail-on: mgmt/shop/eu-3 is refused")
}

func TestPlanWarnsOfAValueThatCanNeverApply(t *testing.T) {
	const general, regional = "{name: image, value: ami-0b7}", "{name: image, value: ami-eu7, clusters: {matchLabels: {region: eu}}}"
	s := newGitSession(t)
	s.replace("hub/policy.yaml", general, general+", "+regional)
	s.expect(planSample, "image=ami-eu7 can never apply, because ami-0b7 comes first")
	s.replace("hub/policy.yaml", general, regional+", "+general)
	s.expect(planSample, "!can never apply")
}

func (s *gitSession) forbidSecrets() {
	s.hub = interceptor.NewClient(s.env.Operator(), interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if _, is := o.(*corev1.Secret); is {
				return apierrors.NewForbidden(corev1.Resource("secrets"), key.Name, errors.New("no role allows it"))
			}
			return c.Get(ctx, key, o)
		},
	})
}

func TestAFileCannotSendASecretOfTheHubElsewhere(t *testing.T) {
	s, other := newGitSession(t), gitserver.Start(t, sampleFiles(t))
	s.serve()
	s.use(s.server.HTTPS)
	write := func(url, secret string) { // Without a namespace, it must still replace the object of the hub.
		s.replace("hub/repository.yaml", "ssh://git@git.example.com/platform/clusters.git", url, "clusters-git", secret, ", namespace: fleet", "")
	}
	for url, secret := range map[string]string{other.HTTPS.URL: virtual.RepositoryName, s.server.HTTPS.URL: "registry"} {
		write(url, secret)
		s.expect("plan -f ./hub", "Secret "+secret+" is not sent to "+url, "--checkout")
	}
	if s.fetches > 0 {
		t.Errorf("%d fetches, want none", s.fetches)
	}
	write(s.server.HTTPS.URL, virtual.RepositoryName)
	s.expect("plan -f ./hub", sampleValues+":5: 1.36.4 -> 1.36.7")
}

func TestDoctorLimitsItsFindingsAndItsAttempts(t *testing.T) {
	s := newGitSession(t)
	for i := range 13 {
		s.env.AddCluster(mgmt, virtual.Cluster{Name: fmt.Sprint("us-", i), Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 1, Git: virtual.MarkVersion})
	}
	s.env.Run(time.Minute)
	s.serve()
	s.expect("doctor", "mgmt/shop/us-6: ", "!mgmt/shop/us-7: ", "3 more clusters", "valid markers for 3 of 16")

	second := &fleetv1.ClusterRepository{Spec: virtual.List[*fleetv1.ClusterRepository](s.env)[0].Spec}
	second.Name, second.Spec.Branch = "staging", "staging"
	s.env.Create(second)
	s.server.SetDown(true)
	if s.expect("doctor", "an earlier fetch from", "both declare it"); s.fetches != 2 {
		t.Errorf("two commands made %d fetches", s.fetches)
	}
}
