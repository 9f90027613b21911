// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// findingCase is a situation that has one finding. By default, the policy prod upgrades the kubeadm cluster eu from v1.33.4 to v1.34.1.
type findingCase struct {
	management virtual.ManagementCluster
	// kind is that of the control plane. spec has fields of that, and machineStatus fields of each Machine.
	kind, from, spec, machineStatus string
	cluster                         func(*virtual.Cluster)
	// to and method are parts of the target, unless that is given as a whole.
	to, method, target string
	// These are the other parts of the policy.
	clusters, waves, windows, upgrade, more string
	// setup runs before the hub reads the fleet, and then after the policy is created.
	setup, then action

	// want is part of the message. severity is set if it is lower than that of the row.
	want     string
	severity findings.Severity
	// lines replace the default command lines.
	lines map[findings.Command]string
	// blind has the reason why a command of the row cannot see this situation.
	blind map[findings.Command]string

	// waits is the reason with which the hub refuses the cluster. hubSays is part of its message, if that lacks want.
	waits, hubSays string
	// later makes the upgrade due. neverStarts is the reason why the hub does not start it, although the finding is no refusal.
	later       action
	neverStarts string

	// fix does what the message says. Without it, the contract takes the steps of the finding.
	fix action
}

type action func(*findingsFleet)

// findingsFleet is the situation of a case. Its hub reads the fleet, but plans no rollout until startRollouts.
type findingsFleet struct {
	*views
	findingCase

	reported *unstructured.Unstructured
	// pods are those of the hub's Deployment. hasPlanned means that the hub has reconciled the policy.
	pods       []corev1.Pod
	hasPlanned bool
}

// inventoryTime is longer than the slowest poll of the inventory.
const inventoryTime = 20 * time.Minute

func (c findingCase) start(t *testing.T) *findingsFleet {
	t.Helper()
	c.management.CopyTemplates = []string{vSphere}
	c.kind = cmp.Or(c.kind, virtual.Kubeadm)
	c.to = cmp.Or(c.to, "v1.34.1")
	f := &findingsFleet{views: emptyViews(t, c.management), findingCase: c}
	f.stopRollouts()
	f.openBranch = func(url, branch string) git.Branch { return f.env.Hub.OpenBranch(url, branch) }
	f.reported = f.parse(c.machineStatus)
	f.env.Distort = func(kind, _ string, status map[string]any) {
		if kind == "Machine" {
			maps.Copy(status, f.reported.DeepCopy().Object)
		}
	}

	provider := capi.ProviderOf(c.kind)
	cluster := virtual.Cluster{Name: "eu", Kind: c.kind, Version: provider.Version(cmp.Or(c.from, virtual.InitialVersion)), ControlPlane: 1}
	if c.cluster != nil {
		c.cluster(&cluster)
	}
	f.env.AddCluster(mgmt, cluster)
	f.env.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.setSpec(c.kind, "eu-cp", c.spec)
	f.do(c.setup)
	f.env.Run(inventoryTime)

	target := fmt.Sprintf("target: {version: %s, minorUpgrade: Allow, %s}", provider.Version(c.to), cmp.Or(c.method, "clusterAPI: {}"))
	f.addPolicy("prod", cmp.Or(c.target, target), "clusters: {"+cmp.Or(c.clusters, "all: true")+"}", "upgrade: {"+c.upgrade+"}",
		cmp.Or(c.waves, noCanary), cmp.Or(c.windows, "anyTime: true"), c.more)
	f.do(c.then)
	return f
}

const (
	noCanary = "canaries: {none: true}, waves: [{name: rest, rest: true}]"
	// atNoon is a window that opens a few hours after the start of a case.
	atNoon = `windows: [{schedule: "0 12 * * *", duration: 8h}]`
)

func (f *findingsFleet) do(a action) {
	if a != nil {
		a(f)
	}
}

func (f *findingsFleet) stopRollouts() { f.env.Hub.Stuck = []string{"RolloutPolicy"} }

// startRollouts restarts the hub, so that it reconciles the policies that it has missed.
func (f *findingsFleet) startRollouts() {
	f.hasPlanned = true
	f.env.StartHub()
}

// planRollouts lets the hub plan. A Freeze keeps it from starting a cluster for one more minute.
func planRollouts(f *findingsFleet) {
	if !f.hasPlanned {
		f.run("freeze --all --for 2m --reason test")
		runHub(time.Minute)(f)
	}
}

// runHub runs all controllers for some time.
func runHub(d time.Duration) action {
	return func(f *findingsFleet) {
		f.startRollouts()
		f.env.Run(d)
	}
}

// skipTime lets days pass cheaply.
func skipTime(d time.Duration) action {
	return func(f *findingsFleet) {
		for end := f.env.Clock.Now().Add(d); f.env.Clock.Now().Before(end); f.env.Settle() {
			f.env.Jump(end)
		}
	}
}

func inOrder(all ...action) action {
	return func(f *findingsFleet) {
		for _, a := range all {
			f.do(a)
		}
	}
}

func (v *views) parse(fields string) *unstructured.Unstructured {
	v.t.Helper()
	parsed := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte("{"+fields+"}"), &parsed.Object); err != nil {
		v.t.Fatal(err)
	}
	return parsed
}

func (v *views) setSpec(kind, name, fields string) {
	for field, value := range v.parse(fields).Object {
		v.env.SetField(mgmt, kind, name, value, "spec", field)
	}
}

// editControlPlane replaces fields of its spec.
func editControlPlane(fields string) action {
	return func(f *findingsFleet) { f.setSpec(f.kind, "eu-cp", fields) }
}

// reportOnMachine replaces findingCase.machineStatus.
func reportOnMachine(fields string) action {
	return func(f *findingsFleet) {
		f.reported = f.parse(fields)
		for field, value := range f.reported.DeepCopy().Object {
			f.env.SetField(mgmt, "Machine", "eu-cp-1", value, "status", field)
		}
	}
}

func annotateCluster(key, value string) action {
	return func(f *findingsFleet) { f.env.Annotate(mgmt, "Cluster", "eu", map[string]string{key: value}) }
}

func labelCluster(key, value string) action {
	return func(f *findingsFleet) { f.env.Owner(mgmt, "eu").SetLabel(key, value) }
}

func addNeighbor(name string) action { return func(f *findingsFleet) { f.addCluster(name) } }

func runCommand(line string) action { return func(f *findingsFleet) { f.run(line) } }

func addCatalog(spec string) action {
	return func(f *findingsFleet) {
		f.create(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {"+spec+"}}")
	}
}

func addCalendar(name, spec string) action {
	return func(f *findingsFleet) {
		f.create(&fleetv1.MaintenanceCalendar{}, "{metadata: {name: "+name+"}, spec: {"+spec+"}}")
	}
}

func addCheck(name, spec string) action {
	return func(f *findingsFleet) { f.create(&fleetv1.Check{}, "{metadata: {name: "+name+"}, spec: {"+spec+"}}") }
}

func addOtherPolicy(name string, spec ...string) action {
	return func(f *findingsFleet) { f.addPolicy(name, spec...) }
}

// patchSpec applies a merge patch to the spec of the object of the hub that has the kind and the name of o.
func patchSpec(o client.Object, spec string) action {
	return func(f *findingsFleet) {
		f.t.Helper()
		o.SetNamespace(virtual.Namespace)
		patch, err := sigsyaml.YAMLToJSON([]byte("spec: {" + spec + "}"))
		if err == nil {
			err = f.env.Operator().Patch(f.t.Context(), o, client.RawPatch(types.MergePatchType, patch))
		}
		if err != nil {
			f.t.Fatal(err)
		}
	}
}

func patchPolicy(spec string) action { return patchSpec(&fleetv1.RolloutPolicy{Name: "prod"}, spec) }

func patchCatalog(spec string) action { return patchSpec(&fleetv1.VersionCatalog{Name: "k8s"}, spec) }

func setWorkloadAccess(level fleetv1.WorkloadAccess) action {
	return func(f *findingsFleet) { f.setWorkloadAccess(level) }
}

// takeSteps runs the commands of a finding, and fills in what they leave to the user.
func (f *findingsFleet) takeSteps(steps []advice.Step) {
	f.t.Helper()
	filled := strings.NewReplacer(`"…"`, "test", "image=…", "image=node-"+f.to)
	for _, step := range steps {
		switch {
		case step.Tool != "":
			f.t.Fatalf("the fixture cannot run %s, so the case needs a fix", step.Command("", ""))
		case step.Verb == "register":
			f.register(step.Flags)
		default:
			f.silently(filled.Replace(strings.TrimPrefix(step.Command("", ""), "windlass ")))
		}
	}
}

// register gives the model what the flags of that command grant, since virtual management clusters have no RBAC.
func (f *findingsFleet) register(flags []string) {
	f.t.Helper()
	for _, flag := range flags {
		switch name, value, _ := strings.Cut(flag, "="); name {
		case "--member-context", "--namespaces":
		case "--access":
			f.env.Register(mgmt, func(spec *fleetv1.ManagementClusterSpec) { spec.Access = fleetv1.Access(value) })
		case "--drain":
			f.env.AllowDrains(mgmt)
		case "--workload-access":
			f.setWorkloadAccess(fleetv1.WorkloadAccess(value))
		case "--rollback-patches":
			f.env.RegisterRollbackPatches(mgmt, true)
		case "--cluster-api":
			f.env.Register(mgmt, func(spec *fleetv1.ManagementClusterSpec) { spec.ClusterAPI = true })
		case "--guard-versions":
			virtual.Edit(f.env, mgmt, func(mc *fleetv1.ManagementCluster) { mc.Status.GuardOutdated = false })
		default:
			f.t.Fatalf("the fixture does not know the flag %s of register", flag)
		}
	}
}
