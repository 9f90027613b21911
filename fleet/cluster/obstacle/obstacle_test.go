// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

type edits = []func(*Upgrade)

func release(v string) func(*Upgrade) {
	return func(u *Upgrade) { u.Management.Status.ClusterAPIRelease = v }
}

func reported(controller, provider string) func(*Upgrade) {
	return func(u *Upgrade) {
		u.Management.Status.ClusterAPIRelease = controller
		u.Management.Status.ClusterAPIReleases = ConflictingReleases([]capi.ReportedRelease{{Release: controller}, {Release: provider}})
	}
}

func servesV1beta2(u *Upgrade) {
	u.Management.Status.ClusterAPIVersions = []string{"v1beta1", "v1beta2"}
}

func sets(component string, settings ...string) func(*Upgrade) {
	var flags []capi.Flag
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		flags = append(flags, capi.Flag{Component: component, Name: name, Value: value})
	}
	return func(u *Upgrade) { u.Groups[0].RemovedFlags = Removed("config", flags, u.Groups[0].Version) }
}

func gatesOfKubeadm(gates ...string) (flags []capi.Flag) {
	for _, gate := range gates {
		flags = append(flags, capi.Flag{Component: "kubeadm", Field: "spec.kubeadmConfigSpec.clusterConfiguration.featureGates", Name: gate, Value: "false"})
	}
	return flags
}

func kubeadmSets(gates ...string) func(*Upgrade) {
	return func(u *Upgrade) {
		u.Groups[0].RemovedFlags = Removed("config", gatesOfKubeadm(gates...), u.Groups[0].Version)
	}
}

// classUses generates the flags from some variables. The target changes the variable image.
func classUses(variables ...string) func(*Upgrade) {
	return func(u *Upgrade) {
		u.Cluster.ClusterClass = "base"
		u.Cluster.Variables = []fleetv1.ClusterVariable{{Name: "image", Value: "old"}}
		u.ClusterAPI = &fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{{Name: "image", Value: "new"}}}
		u.Groups[0].FlagsFromClass = &fleetv1.ClassInputs{Variables: variables}
	}
}

func poolBehind(controlPlane string) func(*Upgrade) {
	return func(u *Upgrade) {
		u.Cluster.ControlPlane = &fleetv1.OwnerStatus{Kind: "KubeadmControlPlane", Version: controlPlane}
		u.Groups[0].Kind = "MachineDeployment"
		u.Groups[0].Replicas = 1
	}
}

func runsTalos(releases ...string) func(*Upgrade) {
	return func(u *Upgrade) {
		g := &u.Groups[0]
		g.Kind = "TalosControlPlane"
		g.MachineTemplate = "old"
		g.KubeletSource = &fleetv1.KubeletSource{Type: fleetv1.KubeletDownload}
		for _, r := range releases {
			g.Systems = append(g.Systems, "Talos ("+r+") with kernel 6.12.0")
		}
	}
}

func getsTemplate(u *Upgrade) {
	u.ClusterAPI = &fleetv1.ClusterAPITarget{Templates: fleetv1.MachineTemplates{ControlPlane: "new"}}
}

func runsInPlace(system string) func(*Upgrade) {
	return func(u *Upgrade) { u.InPlace, u.Groups[0].Systems = true, []string{system} }
}

func appliedBy(object string) func(*Upgrade) {
	return func(u *Upgrade) { u.Declared, u.Cluster.GitOps = true, &fleetv1.GitOpsStatus{Object: object} }
}

func expiresIn(days int) func(*Upgrade) {
	return func(u *Upgrade) { u.Groups[0].CertificatesExpire = new(metav1.NewTime(u.Now.AddDate(0, 0, days))) }
}

func startsIn(days int) func(*Upgrade) {
	return func(u *Upgrade) { u.Start = u.Now.AddDate(0, 0, days) }
}

func drainsForAnHour(machineTimeout time.Duration) func(*Upgrade) {
	return func(u *Upgrade) {
		u.Groups[0].DrainTimeoutSeconds = 3600
		u.MachineTimeout = machineTimeout
	}
}

func onlyV1beta1(u *Upgrade) {
	u.Management.Status = fleetv1.ManagementClusterStatus{ClusterAPIVersions: []string{"v1beta1"}}
}

var cloudProvider = sets("kube-apiserver", "--cloud-provider")

var upgrades = map[string]struct {
	from, to string
	edits    edits
	want     string
}{
	"before the patch":          {"v1.34.2", "v1.34.7", edits{release("v1.11.10")}, ""},
	"the patch":                 {"v1.34.2", "v1.34.8", edits{release("v1.11.10")}, "certain"},
	"a later patch":             {"v1.33.2", "v1.33.13", edits{release("v1.13.1")}, "certain"},
	"a fixed release":           {"v1.34.2", "v1.34.8", edits{release("v1.11.11")}, ""},
	"a later minor release":     {"v1.34.2", "v1.34.8", edits{release("v1.14.0")}, ""},
	"a cluster with the change": {"v1.33.12", "v1.34.8", edits{release("v1.12.1")}, ""},
	"a vendor's release":        {"v1.34.2", "v1.34.8", edits{release("v1.12.1+vendor.1")}, "warning"},
	"any patch":                 {"v1.33.2", "v1.34", edits{release("v1.12.1")}, "warning"},
	"another provider":          {"v1.34.2", "v1.34.8", edits{release("v1.12.1"), func(u *Upgrade) { u.Groups[0].Kind = "RKE2ControlPlane" }}, ""},
	"only v1beta1":              {"v1.33.4", "v1.33.12", edits{onlyV1beta1}, "certain"},
	"v1beta1 may be enough":     {"v1.32.4", "v1.33.4", edits{onlyV1beta1}, "unknown"},
	"an unknown release":        {"v1.33.4", "v1.34.8", edits{release("")}, "unknown"},
	"one that does not matter":  {"v1.33.4", "v1.33.9", edits{release("")}, ""},
	"an untested version":       {"v1.34.2", "v1.35.1", edits{release("v1.12.0")}, "warning"},
	"a future version":          {"v1.37.2", "v1.38.1", nil, "unknown"},
	"a patch of that version":   {"v1.38.1", "v1.38.2", nil, ""},
	"the newest known version":  {"v1.36.2", "v1.37.1", nil, ""},

	"a leftover Provider":       {"v1.33.4", "v1.34.8", edits{reported("v1.14.2", "v1.9.3")}, "warning"},
	"an older controller":       {"v1.34.2", "v1.34.8", edits{reported("v1.12.1", "v1.14.2")}, "warning"},
	"two old releases":          {"v1.34.2", "v1.34.8", edits{reported("v1.12.1", "v1.9.3")}, "certain"},
	"two fixed releases":        {"v1.34.2", "v1.34.8", edits{reported("v1.14.2", "v1.13.2")}, ""},
	"a release without v1beta2": {"v1.34.2", "v1.34.8", edits{release("v1.9.3"), servesV1beta2}, "unknown"},

	"a locked gate":              {"v1.32.8", "v1.33.4", edits{sets("kubelet", "SidecarContainers=false")}, "certain"},
	"its locked value":           {"v1.32.8", "v1.33.4", edits{sets("kubelet", "SidecarContainers=true")}, ""},
	"an emulated version":        {"v1.32.8", "v1.33.4", edits{sets("kube-apiserver", "SidecarContainers=false", "--emulated-version")}, ""},
	"a gate named like a plugin": {"v1.31.8", "v1.32.4", edits{sets("kube-apiserver", "ValidatingAdmissionPolicy=true")}, "certain"},
	"that plugin":                {"v1.31.8", "v1.32.4", edits{sets("kube-apiserver", "plugin:ValidatingAdmissionPolicy")}, ""},
	"a removed plugin":           {"v1.30.8", "v1.31.4", edits{sets("kube-apiserver", "plugin:PersistentVolumeLabel")}, "certain"},

	"a gate that a pre-release lacks": {"v1.37.2", "v1.38.1", edits{sets("kubelet", "NodeSwap=true")}, "warning unknown"},
	"that gate before then":           {"v1.36.2", "v1.37.1", edits{sets("kubelet", "NodeSwap=true")}, ""},

	"a removed gate of kubeadm": {"v1.32.8", "v1.33.4", edits{kubeadmSets("EtcdLearnerMode", "PublicKeysECDSA")}, "warning"},
	"two of them":               {"v1.36.2", "v1.37.1", edits{kubeadmSets("NodeLocalCRISocket", "PublicKeysECDSA")}, twoWarnings},
	"one that is only locked":   {"v1.31.8", "v1.32.4", edits{kubeadmSets("EtcdLearnerMode")}, ""},
	"a patch with that gate":    {"v1.32.4", "v1.32.8", edits{kubeadmSets("EtcdLearnerMode")}, ""},
	"a release that sets one":   {"v1.35.5", "v1.36.2", edits{release("v1.12.1")}, twoWarnings},
	"one that is only untested": {"v1.35.5", "v1.36.2", edits{release("v1.12.2")}, "warning"},
	"that release with RKE2":    {"v1.35.5", "v1.36.2", edits{release("v1.12.1"), func(u *Upgrade) { u.Groups[0].Kind = "RKE2ControlPlane" }}, "warning"},

	"a class that keeps a flag": {"v1.32.8", "v1.33.4", edits{cloudProvider, classUses("region")}, "certain"},
	"one whose input changes":   {"v1.32.8", "v1.33.4", edits{cloudProvider, classUses("image")}, "warning"},
	"another class":             {"v1.32.8", "v1.33.4", edits{cloudProvider, classUses(), func(u *Upgrade) { u.ClusterAPI.ClusterClass = "next" }}, "warning"},
	"a pool of a class":         {"v1.32.8", "v1.33.4", edits{cloudProvider, classUses(), poolBehind("v1.32.8")}, "certain"},
	"a deferred pool":           {"v1.32.8", "v1.33.4", edits{cloudProvider, classUses(), poolBehind("v1.33.4")}, "warning"},

	"an old Talos":              {"v1.34.2", "v1.35.1", edits{runsTalos("v1.11.5")}, "certain"},
	"a recent Talos":            {"v1.34.2", "v1.35.1", edits{runsTalos("v1.12.0")}, ""},
	"Talos with a new template": {"v1.34.2", "v1.35.1", edits{runsTalos("v1.11.5"), getsTemplate}, ""},
	"two releases of Talos":     {"v1.34.2", "v1.35.1", edits{runsTalos("v1.11.5", "v1.12.0")}, "warning"},
	"a Talos without the check": {"v1.33.2", "v1.34.1", edits{runsTalos("v1.10.5")}, "warning"},
	"a patch on that Talos":     {"v1.34.1", "v1.34.2", edits{runsTalos("v1.10.5")}, ""},

	"a removed flag":              {"v1.32.8", "v1.33.4", edits{cloudProvider}, "certain"},
	"one that is still there":     {"v1.31.8", "v1.32.4", edits{cloudProvider}, ""},
	"one that was removed before": {"v1.33.4", "v1.34.1", edits{cloudProvider}, ""},
	"of another component":        {"v1.32.8", "v1.33.4", edits{sets("kube-controller-manager", "--cloud-provider")}, ""},
	"of the kubelet":              {"v1.32.8", "v1.33.4", edits{sets("kubelet", "--cloud-provider")}, ""},
	"a removed gate":              {"v1.32.8", "v1.33", edits{sets("kubelet", "CPUManager")}, "certain"},
	"from a ClusterClass":         {"v1.32.8", "v1.33.4", edits{cloudProvider, func(u *Upgrade) { u.Cluster.ClusterClass = "base" }}, "warning"},
	"from a chart":                {"v1.32.8", "v1.33.4", edits{cloudProvider, appliedBy("HelmRelease shop/eu")}, "warning"},
	"from plain manifests":        {"v1.32.8", "v1.33.4", edits{cloudProvider, appliedBy("Kustomization shop/eu")}, "certain"},
	"unread flags":                {"v1.32.8", "v1.33.4", edits{func(u *Upgrade) { u.Groups[0].FlagsUnread = true }}, "unknown"},

	"cgroup v1":            {"v1.34.2", "v1.35", edits{runsInPlace("Ubuntu 20.04.6 LTS with kernel 5.4.0")}, "warning"},
	"an old kernel":        {"v1.34.2", "v1.35.1", edits{runsInPlace("unknown with kernel 4.19.0")}, "warning"},
	"cgroup v2":            {"v1.34.2", "v1.35.1", edits{runsInPlace("Amazon Linux 2023.5 with kernel 6.1.0")}, ""},
	"nodes that run v1.35": {"v1.35.0", "v1.35.1", edits{runsInPlace("Ubuntu 20.04.6 LTS with kernel 5.4.0")}, ""},

	"a drain beyond the timeout": {"v1.33.4", "v1.33.9", edits{drainsForAnHour(time.Minute)}, "warning"},
	"a drain within it":          {"v1.33.4", "v1.33.9", edits{drainsForAnHour(time.Hour)}, ""},
	"a drain without one":        {"v1.33.4", "v1.33.9", edits{drainsForAnHour(0)}, ""},

	"an expiry before the start": {"v1.33.4", "v1.33.9", edits{expiresIn(50), startsIn(51)}, "warning"},
	"an expiry after the start":  {"v1.33.4", "v1.33.9", edits{expiresIn(6), startsIn(5)}, ""},
	"an expiry without a plan":   {"v1.33.4", "", edits{expiresIn(29)}, "warning"},
	"a distant expiry":           {"v1.33.4", "", edits{expiresIn(31)}, ""},
}

// bypassable returns the findings about node groups, except those that a user cannot bypass, and the note on flags that are never read.
func bypassable(u Upgrade) []Finding {
	return u.evaluate(func(r *rule) bool { return !r.refuses && !r.pauses && !r.ofCluster && r.name != "UncheckedFlags" })
}

func TestFind(t *testing.T) {
	for name, c := range upgrades {
		t.Run(name, func(t *testing.T) {
			groups := []fleetv1.OwnerStatus{{Kind: "KubeadmControlPlane", Name: "eu", Version: c.from, ByKubelet: []fleetv1.VersionCount{{Name: c.from}}}}
			u := Upgrade{
				Cluster: &fleetv1.WorkloadClusterStatus{ControlPlane: &groups[0]}, Management: &fleetv1.ManagementCluster{}, Groups: groups, Target: c.to,
				Now: time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC),
			}
			for _, edit := range append(edits{release("v1.14.2")}, c.edits...) {
				edit(&u)
			}
			var got []string
			for _, f := range bypassable(u) {
				switch {
				case !f.Warning:
					got = append(got, "certain")
				case strings.Contains(f.Problem, "unknown") && !u.InPlace:
					got = append(got, "unknown")
				default:
					got = append(got, "warning")
				}
			}
			if diff := cmp.Diff(c.want, strings.Join(got, " ")); diff != "" {
				t.Errorf("(-want +got):\n%s%+v", diff, bypassable(u))
			}
		})
	}
}

func TestAGateOfKubeadmDoesNotExplainAMachineWithoutANode(t *testing.T) {
	if got := RejectedBy("v1.33.4", "config", gatesOfKubeadm("EtcdLearnerMode"), ""); got != "" {
		t.Errorf("got %q", got)
	}
}

func TestEachObstacleHasAFixAndASource(t *testing.T) {
	for _, r := range rules {
		if r.effect != "" && (r.fix == "" || !strings.HasPrefix(r.source, "https://")) {
			t.Errorf("the rule with the effect %q lacks one", r.effect)
		}
	}
}

func TestTheRemovedFlagsAreFromReleasesUpToTheNewestKnownVersion(t *testing.T) {
	_, rest, _ := strings.Cut(removedList, "# Newest release: ")
	lines := strings.Split(strings.TrimSpace(rest), "\n")
	newest, _, isPreRelease := strings.Cut(lines[0], "-")
	v, err := version.Parse(newest)
	if err != nil {
		t.Fatal(err)
	}
	released := v.Minor(0)
	if isPreRelease {
		released = v.Minor(-1)
	}
	if last := lines[len(lines)-1]; released != newestKnown || !strings.HasPrefix(last, v.Minor(0)+" ") {
		t.Errorf("the list is from %s and ends with %q, but newestKnown is %s: go run ./cmd/tools/dev removedflags <release>", lines[0], last, newestKnown)
	}
}

const twoWarnings = "warning warning" //nolint:dupword // one word for each finding
