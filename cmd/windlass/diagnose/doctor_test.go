// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

var now = time.Date(2026, 12, 1, 9, 30, 0, 0, time.UTC)

// fixture is a healthy hub that tests modify.
type fixture struct {
	crds        []apiextensionsv1.CustomResourceDefinition
	deployment  *appsv1.Deployment
	lease       *coordinationv1.Lease
	mgmtA       *fleetv1.ManagementCluster
	eu1         *fleetv1.WorkloadCluster
	policy      *fleetv1.RolloutPolicy
	more        []client.Object
	withoutRule string
	// changedPolicy lacks a validation.
	changedPolicy string
	// clock is the time of the API server.
	clock time.Time
	// viewer limits the user to reading the Windlass resources.
	viewer bool
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	all, err := input.CRDs()
	if err != nil {
		t.Fatal(err)
	}
	w := &fixture{clock: now, mgmtA: member("mgmt-a"), eu1: cluster("mgmt-a", "eu-1")}
	for _, crd := range all {
		w.crds = append(w.crds, *crd.DeepCopy())
	}
	hub := metav1.ObjectMeta{Namespace: "windlass-system", Name: "windlass-hub"}
	w.deployment = &appsv1.Deployment{ObjectMeta: hub}
	w.deployment.Labels = map[string]string{"app.kubernetes.io/version": "v0.4.0"}
	w.lease = &coordinationv1.Lease{ObjectMeta: hub, Spec: coordinationv1.LeaseSpec{
		HolderIdentity: new("windlass-hub-7f9c"), RenewTime: new(metav1.NewMicroTime(now.Add(-2 * time.Second))),
	}}
	w.policy = &fleetv1.RolloutPolicy{Namespace: "fleet", Name: "k8s-1-33", Spec: fleetv1.RolloutPolicySpec{
		Target: fleetv1.Target{Channel: new("1.33-classic/stable")}, Clusters: fleetv1.ClusterSelection{All: new(true)},
	}}
	return w
}

func member(name string) *fleetv1.ManagementCluster {
	mc := &fleetv1.ManagementCluster{
		Namespace: "fleet", Name: name,
		Spec: fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, WorkloadAccess: fleetv1.WorkloadAccessNone, Refresh: fleetv1.RefreshProvider},
		Status: fleetv1.ManagementClusterStatus{
			Engine: &fleetv1.EngineStatus{ProviderPresent: true},
		},
	}
	set(&mc.Status.Conditions, fleetv1.ReadyCondition, metav1.ConditionTrue, fleetv1.AvailableReason, "")
	set(&mc.Status.Conditions, fleetv1.AuthorizedCondition, metav1.ConditionTrue, fleetv1.AuthorizedReason, "")
	return mc
}

func set(all *[]metav1.Condition, kind string, status metav1.ConditionStatus, reason, message string) {
	meta.SetStatusCondition(all, metav1.Condition{Type: kind, Status: status, Reason: reason, Message: message})
}

func cluster(managementCluster, name string) *fleetv1.WorkloadCluster {
	return &fleetv1.WorkloadCluster{
		Namespace: "fleet", Name: managementCluster + "-" + name,
		Spec: fleetv1.WorkloadClusterSpec{
			ManagementCluster: managementCluster, Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name},
		},
	}
}

// admissionPolicies returns the ValidatingAdmissionPolicies that windlass init installs.
func admissionPolicies(t *testing.T) []*admissionv1.ValidatingAdmissionPolicy {
	t.Helper()
	var all []*admissionv1.ValidatingAdmissionPolicy
	for _, file := range []string{"acts", "checkruns", "pipelines", "secrets", "unknown_fields"} {
		text, err := config.Files.ReadFile("chart/templates/admission/" + file + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		for document := range strings.SplitSeq(string(text), "\n---\n") {
			p := &admissionv1.ValidatingAdmissionPolicy{}
			if err := yaml.Unmarshal([]byte(document), p); err != nil {
				t.Fatal(err)
			}
			if p.Kind == "ValidatingAdmissionPolicy" {
				all = append(all, p)
			}
		}
	}
	return all
}

func TestModifiedManifestsAreReported(t *testing.T) {
	w := newFixture(t)
	w.changedPolicy = "windlass-acts"
	w.crds[0].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["by"].XValidations[0].Rule = "true"
	want := []diagnose.Finding{
		{Message: "these CRDs are older than this CLI, or were modified: approvals.fleet.windlass.dev", Command: "windlass init"},
		{Message: "these admission policies are older than this CLI, or were modified: windlass-acts", Command: "windlass init"},
	}
	if diff := cmp.Diff(want, w.diagnose(t).ToDo); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestEachMissingAdmissionPolicyIsReported(t *testing.T) {
	for _, p := range admissionPolicies(t) {
		name := p.Name
		w := newFixture(t)
		w.withoutRule = name
		if got := w.diagnose(t).ToDo; len(got) != 1 || !strings.HasSuffix(got[0].Message, ": "+name) {
			t.Errorf("without %s: %+v", name, got)
		}
	}
}

// diagnose reads and diagnoses the hub as the doctor command does.
func (w *fixture) diagnose(t *testing.T) diagnose.Diagnosis {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		fleetv1.AddToScheme, admissionv1.AddToScheme, apiextensionsv1.AddToScheme, appsv1.AddToScheme, coordinationv1.AddToScheme, corev1.AddToScheme,
	} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	objects := append([]client.Object{w.mgmtA, w.eu1, w.policy, w.deployment, w.lease}, w.more...)
	for _, p := range admissionPolicies(t) {
		name := p.Name
		binding := &admissionv1.ValidatingAdmissionPolicyBinding{Name: name}
		binding.Spec = admissionv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
		}
		if name != w.withoutRule {
			objects = append(objects, binding)
		}
		if name == w.changedPolicy {
			p.Spec.Validations = p.Spec.Validations[1:]
		}
		objects = append(objects, p)
	}
	for i := range w.crds {
		objects = append(objects, &w.crds[i])
	}
	hub := fakeapi.NewBuilder().WithScheme(scheme).WithObjects(objects...).WithInterceptorFuncs(interceptor.Funcs{List: w.list, Get: w.get}).Build()
	seen, err := diagnose.Collect(t.Context(), hub, "fleet")
	if err != nil {
		t.Fatal(err)
	}
	seen.Clock = w.clock
	own := diagnose.CLIBuild{Version: "v0.4.0"}
	if own.CRDs, err = input.CRDs(); err != nil {
		t.Fatal(err)
	}
	return diagnose.Diagnose(seen, own, now)
}

// list fails for resources that a viewer may not read, and for kinds that are not installed.
func (w *fixture) list(ctx context.Context, c client.WithWatch, all client.ObjectList, opts ...client.ListOption) error {
	kind, err := c.GroupVersionKindFor(all)
	switch {
	case err != nil:
		return err
	case kind.Group != fleetv1.GroupVersion.Group && w.viewer:
		return apierrors.NewForbidden(schema.GroupResource{Group: kind.Group, Resource: kind.Kind}, "", nil)
	case kind.Group == fleetv1.GroupVersion.Group && len(w.crds) == 0:
		return &meta.NoKindMatchError{GroupKind: kind.GroupKind()}
	}
	return c.List(ctx, all, opts...)
}

// get refuses the Lease to a viewer.
func (w *fixture) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if w.viewer {
		return apierrors.NewForbidden(schema.GroupResource{Resource: "leases"}, key.Name, nil)
	}
	return c.Get(ctx, key, o, opts...)
}

func TestAViewerIsWarnedThatTheHubWasNotChecked(t *testing.T) {
	w := newFixture(t)
	w.viewer = true
	if got := w.diagnose(t).Summary(); !strings.Contains(got, "may not check whether the hub is running") {
		t.Errorf("the summary is %q", got)
	}
}

func TestRequiredActionsAreReportedWithCommands(t *testing.T) {
	const notRunning = "the hub is not running: this report may be stale, and freezes have no effect: "
	for name, tc := range map[string]struct {
		change func(*fixture)
		// want holds the prefixes of each message and its command.
		want [][2]string
	}{
		"nothing":                    {func(*fixture) {}, nil},
		"nothing that a viewer sees": {func(w *fixture) { w.viewer = true }, nil},
		"Windlass is not installed": {
			func(w *fixture) { w.crds = nil },
			[][2]string{{"this cluster has no CRDs for fleet.windlass.dev/v1alpha1", "windlass init"}},
		},
		"nor does a viewer see it": {
			func(w *fixture) { w.crds, w.viewer = nil, true },
			[][2]string{{"this cluster has no CRDs for fleet.windlass.dev/v1alpha1", "windlass init"}},
		},
		"a CRD is missing": {
			func(w *fixture) { w.crds = w.crds[1:] }, [][2]string{{"CRD approvals.fleet.windlass.dev does not exist", "windlass init"}},
		},
		"a CRD is older": {
			func(w *fixture) {
				delete(w.crds[0].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties, "expiresAt")
			},
			[][2]string{{"CRD approvals.fleet.windlass.dev is older than this CLI, and lacks spec.expiresAt", "windlass init"}},
		},
		"a CRD is newer": {
			func(w *fixture) {
				w.crds[0].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["new"] = apiextensionsv1.JSONSchemaProps{}
				w.crds[0].Annotations["fleet.windlass.dev/revision"] = "1000"
			}, nil,
		},
		"no replica is the leader": {
			func(w *fixture) { w.lease.Spec.HolderIdentity = new("") },
			[][2]string{{notRunning + "no replica holds Lease", "kubectl get pods -n windlass-system"}},
		},
		"the leader is gone": {
			func(w *fixture) { w.lease.Spec.RenewTime = new(metav1.NewMicroTime(now.Add(-2 * time.Minute))) },
			[][2]string{{notRunning + "replica windlass-hub-7f9c has stopped", "kubectl get pods"}},
		},
		"a viewer sees that probes have stopped": {
			func(w *fixture) {
				w.viewer, w.mgmtA.Status.LastProbeTime = true, fleetv1.WholeSeconds(now.Add(-13*time.Minute))
			},
			[][2]string{{notRunning + "it has not updated", "kubectl get pods"}},
		},
		"the hub has never run": {
			func(w *fixture) { w.lease.Name = "another" }, [][2]string{{notRunning + "no replica holds Lease", "kubectl get pods"}},
		},
		"the hub is not deployed": {
			func(w *fixture) { w.lease.Name, w.deployment.Name = "another", "another" },
			[][2]string{{notRunning + "no replica holds Lease", "windlass init"}},
		},
		"the hub is older": {
			func(w *fixture) { w.deployment.Labels["app.kubernetes.io/version"] = "0.3.9" },
			[][2]string{{"the hub has version 0.3.9, and the CLI has version v0.4.0", "windlass init"}},
		},
		"the hub is newer": {
			func(w *fixture) { w.deployment.Labels["app.kubernetes.io/version"] = "v0.5.0" },
			[][2]string{{"the CLI has version v0.4.0, and the hub has version v0.5.0", "windlass version"}},
		},
		"the hub does not report its version": {func(w *fixture) { w.deployment.Labels = nil }, nil},
		"this machine is slow, and the hub runs": {
			func(w *fixture) {
				w.clock = now.Add(5 * time.Minute)
				w.lease.Spec.RenewTime = new(metav1.NewMicroTime(w.clock))
			},
			[][2]string{{"the clock of this machine is 5m behind", "timedatectl"}},
		},
		"the clocks are a little apart": {func(w *fixture) { w.clock = now.Add(-time.Minute) }, nil},
		"no management cluster": {
			func(w *fixture) { w.mgmtA.Namespace = "other" },
			[][2]string{{"namespace fleet of the hub has no ManagementCluster", "windlass register "}},
		},
		"a token expires": {
			func(w *fixture) { expiring(w.mgmtA) },
			[][2]string{{"management cluster mgmt-a: the hub's credential expires on 2026-12-04 09:30 UTC", "windlass register mgmt-a -n fleet --member-context=…"}},
		},
		"the hub may not read Secrets": {
			func(w *fixture) {
				set(&w.mgmtA.Status.Conditions, fleetv1.ReadyCondition, metav1.ConditionFalse, fleetv1.KubeconfigInvalidReason,
					"the hub may not read Secrets in namespace fleet; run kubectl create rolebinding windlass-hub-secrets -n fleet")
				w.mgmtA.Status.Command = "kubectl create rolebinding windlass-hub-secrets -n fleet"
			},
			[][2]string{{"management cluster mgmt-a: the hub may not read Secrets in namespace fleet", "kubectl create rolebinding windlass-hub-secrets -n fleet"}},
		},
		"a management cluster wants a command to be run": {
			func(w *fixture) {
				set(&w.mgmtA.Status.Conditions, fleetv1.ReadyCondition, metav1.ConditionFalse, fleetv1.UnauthorizedReason, "no; run kubectl delete ns fleet")
			},
			[][2]string{{"management cluster mgmt-a: no; run kubectl delete", "windlass register mgmt-a"}},
		},
		"a permission is missing and writes are not confined": {
			func(w *fixture) {
				set(&w.mgmtA.Status.Conditions, fleetv1.AuthorizedCondition, metav1.ConditionFalse, fleetv1.UpgradeNotPermittedReason, "patch machines")
				set(&w.mgmtA.Status.Conditions, fleetv1.WriteConfinedCondition, metav1.ConditionFalse, fleetv1.NotConfinedReason, "it may change all; apply that")
			},
			[][2]string{
				{"management cluster mgmt-a: patch machines", "windlass register mgmt-a"},
				{"management cluster mgmt-a: it may change all", "windlass register mgmt-a"},
			},
		},
		"it has just been registered": {
			func(w *fixture) {
				set(&w.mgmtA.Status.Conditions, fleetv1.ReadyCondition, metav1.ConditionFalse, fleetv1.ConnectingReason, "")
			}, nil,
		},
		"it was registered without the permission for MachinePools": {
			func(w *fixture) { w.mgmtA.Status.MachinePoolsUnread = true },
			[][2]string{{"management cluster mgmt-a: the hub may not list MachinePools", "windlass register mgmt-a -n fleet --member-context=…"}},
		},
		"no component refreshes machines": {
			func(w *fixture) { w.mgmtA.Status.Engine.ProviderPresent = false },
			[][2]string{{"management cluster mgmt-a: the Canonical Kubernetes providers are not running", "windlass register mgmt-a -n fleet --member-context=… --refresh=K8sd"}},
		},
		"no agent runs": {
			func(w *fixture) { w.mgmtA.Spec.Engine = fleetv1.EngineAgent },
			[][2]string{{"management cluster mgmt-a: windlass-engine is not running", "windlass register mgmt-a -n fleet --member-context=…"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t)
			tc.change(w)
			got := w.diagnose(t).ToDo
			if len(got) != len(tc.want) {
				t.Fatalf("to do: %+v, want %d", got, len(tc.want))
			}
			for i, want := range tc.want {
				if !strings.HasPrefix(got[i].Message, want[0]) || !strings.HasPrefix(got[i].Command, want[1]) {
					t.Errorf("to do: %+v, want %q", got[i], want)
				}
			}
		})
	}
}

func TestClustersThatNoPolicyUpgrades(t *testing.T) {
	w := newFixture(t)
	readOnly := member("mgmt-b")
	readOnly.Spec.Access = fleetv1.AccessReadOnly
	paused, held, odd, classy := cluster("mgmt-a", "paused"), cluster("mgmt-a", "held"), cluster("mgmt-a", "odd"), cluster("mgmt-a", "classy")
	set(&paused.Status.Conditions, fleetv1.PausedCondition, metav1.ConditionTrue, fleetv1.PausedReason, "spec.paused is set")
	held.Status.Hold, odd.Status.Unsupported = "year-end sale", "some workers have no owner"
	other := cluster("mgmt-a", "other")
	other.Labels = map[string]string{"tier": "test"}
	w.policy.Spec.Clusters = fleetv1.ClusterSelection{Selector: &metav1.LabelSelector{
		MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "tier", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"test"}}},
	}}
	w.policy.Status.Rollout = "k8s-1-33-7c2f1"
	upgrade := func(name, rollout, why string) client.Object {
		cu := &fleetv1.ClusterUpgrade{Namespace: "fleet", Name: rollout + name, Spec: fleetv1.ClusterUpgradeSpec{
			Rollout: fleetv1.LocalRef{Name: rollout}, ManagementCluster: "mgmt-a", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name},
		}}
		if why != "" {
			cu.Spec.Ineligible = &fleetv1.Ineligible{Reason: why, Message: "it has ClusterClass quick-start"}
		}
		return cu
	}
	w.more = []client.Object{
		readOnly, cluster("mgmt-b", "us-1"), cluster("mgmt-b", "us-2"), paused, held, odd, classy, other,
		upgrade("eu-1", "k8s-1-33-7c2f1", ""), upgrade("eu-1", "an-old-one", "Downgrade"), upgrade("classy", "k8s-1-33-7c2f1", "ManagedTopology"),
	}
	want := []diagnose.Clusters{
		{Reason: "ManagedTopology", Message: "it has ClusterClass quick-start", Clusters: []string{"mgmt-a/shop/classy"}},
		{Reason: "DeferredByOwner", Message: "year-end sale", Clusters: []string{"mgmt-a/shop/held"}},
		{Reason: "Unsupported", Message: "some workers have no owner", Clusters: []string{"mgmt-a/shop/odd"}},
		{Reason: "NoPolicy", Message: "no RolloutPolicy selects them", Clusters: []string{"mgmt-a/shop/other"}, Command: "windlass policy new -n fleet"},
		{Reason: "ClusterPaused", Message: "spec.paused is set", Clusters: []string{"mgmt-a/shop/paused"}},
		{
			Reason: "AccessReadOnly", Message: "the hub has read-only access to management cluster mgmt-b",
			Clusters: []string{"mgmt-b/shop/us-1", "mgmt-b/shop/us-2"}, Command: "windlass register mgmt-b -n fleet --member-context=… --access=Upgrade",
		},
	}
	d := w.diagnose(t)
	if diff := cmp.Diff(want, d.NotUpgraded); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if len(d.ToDo) > 0 {
		t.Errorf("this may be meant, and yet it is to be changed: %+v", d.ToDo)
	}
}

func expiring(mc *fleetv1.ManagementCluster) {
	set(&mc.Status.Conditions, fleetv1.CredentialExpiresCondition, metav1.ConditionTrue, fleetv1.ExpiresSoonReason,
		"the hub's credential expires on 2026-12-04 09:30 UTC; renew it with windlass register")
}

func TestTheTextFitsATerminal(t *testing.T) {
	w := newFixture(t)
	e := virtual.New(t, now)
	for name, clusters := range map[string]int{"mgmt-b": 1, "mgmt-c": 5} {
		e.AddManagementCluster(name, virtual.ManagementCluster{})
		for i := range clusters {
			e.AddCluster(name, virtual.Cluster{Name: fmt.Sprint("ap-", i+1), ControlPlane: 3})
		}
	}
	e.StartHub()
	e.Settle()
	virtual.Edit(e, "mgmt-c", func(mc *fleetv1.ManagementCluster) { mc.Spec.Access = fleetv1.AccessReadOnly })
	e.Clock.SetTime(now.Add(-time.Hour)) // A brief outage requires no action.
	e.SetUnreachable("mgmt-b", virtual.ProbeError("mgmt-b"))
	for _, mc := range virtual.List[*fleetv1.ManagementCluster](e) {
		w.more = append(w.more, mc.DeepCopy())
	}
	for _, wc := range virtual.List[*fleetv1.WorkloadCluster](e) {
		w.more = append(w.more, wc.DeepCopy())
	}
	pageIs(t, "admin", w.diagnose(t))
	w.viewer = true
	pageIs(t, "viewer", w.diagnose(t))
}

// pageIs compares the text of a diagnosis with a file.
func pageIs(t *testing.T, name string, d diagnose.Diagnosis) {
	t.Helper()
	var got bytes.Buffer
	if err := d.Text(&got); err != nil {
		t.Fatal(err)
	}
	golden.Fits(t, 80, got.String())
	golden.Equal(t, "testdata/"+name+".txt", got.String())
}
