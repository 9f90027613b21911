// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const (
	// InitialVersion is the version of a new cluster, unless it has another one.
	InitialVersion = "v1.33.4"
	// InitialImage is its machine template or ClusterClass.
	InitialImage = "initial"
)

var (
	// Kinds are the kinds of Cluster API in each management cluster.
	Kinds = func() capi.Kinds {
		k := fakeapi.Kinds
		k.MachinePool = k.Cluster.GroupVersion().WithKind("MachinePool")
		k.OtherControlPlanes = otherControlPlanes()
		return k
	}()
	classKind    = Kinds.Cluster.GroupVersion().WithKind("ClusterClass")
	configKind   = schema.GroupVersionKind{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2", Kind: "CK8sConfigTemplate"}
	templateKind = schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "DevMachineTemplate"}
)

// ManagementCluster describes a management cluster.
type ManagementCluster struct {
	// Refresh defaults to K8sd.
	Refresh fleetv1.Refresh
	// Agent runs the engine in the management cluster, from the first start of a hub on.
	Agent bool
	// WithoutCanonicalControllers is that flag of the agent. It then answers Canonical's key.
	WithoutCanonicalControllers bool
	// SnapFolders is that flag of its engine.
	SnapFolders []string
	// oldAgent reports that agent as too old for the hub.
	oldAgent bool
	// DeniesDrains is a registration that does not let the hub drain nodes.
	DeniesDrains bool
	// ProviderWinsRace makes the provider repeat each failed refresh, even if its request is removed at once.
	ProviderWinsRace bool
	// OldPermissions is a registration whose role and admission policy allow neither to annotate a MachineDeployment as paused nor to
	// delete a Machine.
	OldPermissions bool
	// Variables are the ClusterClass variables that Windlass may change, such as amiID or node.image.name.
	Variables []string
	// CopyTemplates are the kinds of machine templates that Windlass may list, create and delete.
	CopyTemplates []string
	// RollbackPatches lets the hub return a KubeadmControlPlane or a MachineDeployment to an earlier patch.
	RollbackPatches bool
	// AdmitsDowngrades removes the admission rule on versions, so that only the judge finds one.
	AdmitsDowngrades bool
	// SetWorkerRelease and CompleteK8sdUpgrades are the fields of its registration.
	SetWorkerRelease, CompleteK8sdUpgrades bool
	// ClusterAPI is the installed release. Default: one without known obstacles.
	ClusterAPI string
	// Unreachable is the error of all requests from the hub; empty while it is reachable.
	Unreachable string

	timeouts []WriteTimeout
	judge    *Judge
}

// AddManagementCluster registers a management cluster without clusters.
func (e *Env) AddManagementCluster(name string, mc ManagementCluster) {
	mc.Refresh = cmp.Or(mc.Refresh, fleetv1.RefreshK8sd)
	e.members[name] = mc
	e.create(hubServer, &fleetv1.ManagementCluster{
		Namespace: Namespace, Name: name,
		Spec: fleetv1.ManagementClusterSpec{
			KubeconfigSecretRef: fleetv1.SecretRef{Name: name}, Access: fleetv1.AccessUpgrade, Refresh: mc.Refresh, ClusterAPI: true,
			Variables: mc.Variables, CopyTemplates: mc.CopyTemplates, RollbackPatches: mc.RollbackPatches,
			SetWorkerRelease: mc.SetWorkerRelease, CompleteK8sdUpgrades: mc.CompleteK8sdUpgrades,
			WorkloadAccess: fleetv1.WorkloadAccessNone, // until SetWorkloads
		},
	})
	if mc.Agent {
		e.Register(name, func(spec *fleetv1.ManagementClusterSpec) { spec.Engine = fleetv1.EngineAgent })
	}
	e.AddImage(name, InitialImage, Image{})
	e.probe(name)
}

// SetUnreachable makes all requests from the hub to a management cluster fail. An empty error restores the connection.
func (e *Env) SetUnreachable(name, err string) {
	mc := e.members[name]
	mc.Unreachable = err
	e.members[name] = mc
	e.Engines = slices.DeleteFunc(e.Engines, func(engine *Engine) bool { return engine.server == name && err != "" && !mc.Agent })
	e.probe(name)
}

// AllowDrains ends DeniesDrains.
func (e *Env) AllowDrains(name string) {
	mc := e.members[name]
	mc.DeniesDrains = false
	e.members[name] = mc
	e.probe(name)
}

// DenyDrains reverses AllowDrains.
func (e *Env) DenyDrains(name string) {
	mc := e.members[name]
	mc.DeniesDrains = true
	e.members[name] = mc
	e.probe(name)
}

// SetClusterAPI installs another release of Cluster API.
func (e *Env) SetClusterAPI(name, release string) {
	mc := e.members[name]
	mc.ClusterAPI = release
	e.members[name] = mc
	e.probe(name)
}

// SetOldAgent replaces the agent of a management cluster with one that is too old for the hub, or with a current one.
func (e *Env) SetOldAgent(name string, old bool) {
	mc := e.members[name]
	mc.oldAgent = old
	e.members[name] = mc
	e.probe(name)
}

// probe writes the status of a ManagementCluster, as its controller would.
func (e *Env) probe(name string) {
	err, now := e.members[name].Unreachable, metav1.NewTime(e.Clock.Now().Truncate(time.Second))
	Edit(e, name, func(mc *fleetv1.ManagementCluster) {
		s := &mc.Status
		s.ObservedGeneration, s.ClusterID = mc.Generation, "uid-"+name
		s.ClusterAPIRelease, s.Fingerprints = cmp.Or(e.members[name].ClusterAPI, "v1.14.2"), fingerprintsOf(name)
		s.Engine = &fleetv1.EngineStatus{ProviderPresent: mc.Spec.Refresh == fleetv1.RefreshProvider, AgentPresent: e.members[name].Agent, Drain: !e.members[name].DeniesDrains}
		s.Engine.AgentLacksBatches = e.members[name].oldAgent
		for _, c := range []metav1.Condition{
			{Type: fleetv1.ReachableCondition, Reason: fleetv1.ReachableReason}, {Type: fleetv1.ReadyCondition, Reason: fleetv1.AvailableReason},
		} {
			if c.Status, c.LastTransitionTime = metav1.ConditionTrue, now; err != "" {
				c.Status, c.Reason, c.Message = metav1.ConditionFalse, fleetv1.UnreachableReason, err
			}
			meta.SetStatusCondition(&s.Conditions, c)
		}
		if err == "" {
			s.LastProbeTime = &now
			s.Clusters, s.Machines = new(int32(len(e.Objects(name, "Cluster")))), new(int32(len(e.Objects(name, "Machine"))))
		}
	})
}

// Image describes a node image.
type Image struct {
	// NoInstance means that its machines get no instance, as if it did not exist.
	NoInstance bool
	// NeverBoots means that its machines get an instance, but no Node.
	NeverBoots bool
	// NeverReady means that their Nodes stay NotReady, while etcd and the API server work.
	NeverReady bool
	// Kubelet is the version that its machines run, regardless of their spec. Defaults to the version in their spec.
	Kubelet string
	// BreaksWorkloads means that the Deployment shop/web fails while a worker runs it. It applies only to an image of PublishImage.
	BreaksWorkloads bool
	// BrokenClass means that its ClusterClass cannot be reconciled.
	BrokenClass bool
}

// AddImage publishes an image, and creates a machine template and a ClusterClass that uses it, both with the same name.
func (e *Env) AddImage(managementCluster, name string, image Image) {
	e.PublishImage(name, image)
	template := object(templateKind, name, nil, fields{"neverBoots": image.NeverBoots, "neverReady": image.NeverReady, "kubelet": image.Kubelet})
	if image.NoInstance {
		template.Object["spec"].(fields)["noInstance"] = true
	}
	template.Object["realImage"] = name
	e.create(managementCluster, template)
	e.create(managementCluster, object(classKind, name, nil, fields{"broken": image.BrokenClass}))
}

// SetClassPatch makes a patch, in YAML, the only one of a ClusterClass.
func (e *Env) SetClassPatch(managementCluster, class, patch string) {
	e.SetField(managementCluster, classKind.Kind, class, e.parse("{patches: [" + patch + "]}")["patches"], "spec", "patches")
}

// Cluster describes a workload cluster. Its control plane is <name>-cp, and its pools are <name>-md, <name>-md2 and so on. Machines are
// numbered from 1, such as <name>-cp-1.
type Cluster struct {
	Name, Version string
	ControlPlane  int
	Pools         []int
	// Class gives it a ClusterClass.
	Class bool
	// Kind of its control plane. Default: Canonical.
	Kind string
	// MachinePools are the sizes of <name>-mp, <name>-mp2 and so on. They have Machine objects only with PoolMachines.
	MachinePools []int
	PoolMachines bool
	// Labels of the Cluster.
	Labels map[string]string
	// ImageVariable gives it a ClusterClass whose node image is that variable, such as amiID or node.image.name.
	ImageVariable string
	// Infrastructure describes the machine templates of its control plane and MachineDeployments. Default: those of AddImage.
	Infrastructure *Infrastructure
	// Image is the first value of the variable, of a chart or of those templates. Default: InitialImage, or node-<version> with an
	// Infrastructure.
	Image string
	// Overrides are its other values by the name in the topology, such as md2 or control-plane.
	Overrides map[string]string
	// IgnoresVariable gives it the variables, but a class with a fixed image. With RenamesTemplates, a new value replaces
	// its machines all the same.
	IgnoresVariable, RenamesTemplates bool
	// Git declares it in the repository. Without a ClusterClass, a chart renders it and changes all node groups at once.
	Git Markers
	// Tool applies its file.
	Tool Tool
	// Snap gives its nodes revisions. Default: they have only versions, which Releases defines.
	Snap *Snap
}

func initialTemplate() fields {
	return fields{"apiGroup": templateKind.Group, "kind": templateKind.Kind, "name": InitialImage}
}

// AddCluster creates a healthy cluster.
func (e *Env) AddCluster(managementCluster string, c Cluster) {
	c.Version, c.Class = cmp.Or(c.Version, InitialVersion), c.Class || c.ImageVariable != ""
	e.addInfrastructure(&c)
	e.addSnap(c)
	c.Image = cmp.Or(c.Image, InitialImage)
	kind := controlPlaneKind(cmp.Or(c.Kind, Canonical))
	e.addControlPlane(managementCluster, c, kind)
	workers := fields{}
	for _, of := range []struct {
		kind                schema.GroupVersionKind
		sizes               []int
		prefix, list, label string
	}{
		{Kinds.MachineDeployment, c.Pools, "md", "machineDeployments", topologyPoolLabel},
		{Kinds.MachinePool, c.MachinePools, "mp", "machinePools", topologyMachinePoolLabel},
	} {
		var entries []any
		for i, replicas := range of.sizes {
			name := of.prefix + []string{"", "2", "3"}[i]
			pool := c.pool(of.kind, c.Name+"-"+name, replicas)
			if entries = append(entries, fields{"name": name}); c.Class {
				e.must(unstructured.SetNestedField(pool.Object, name, "metadata", "labels", of.label))
			}
			workers[of.list] = entries
			e.addGroup(managementCluster, c, pool)
		}
	}
	spec := fields{"controlPlaneRef": fields{"apiGroup": kind.Group, "kind": kind.Kind, "name": c.Name + "-cp"}}
	if c.Class {
		spec["topology"] = fields{"classRef": fields{"name": InitialImage}, "version": c.Version, "workers": workers}
	}
	cluster := object(Kinds.Cluster, c.Name, c.Labels, spec)
	if c.ImageVariable != "" {
		e.addVariables(managementCluster, c, cluster)
	} else if c.Class && c.Infrastructure != nil {
		e.addInfrastructureClass(managementCluster, c, cluster)
	}
	e.addInfrastructureVariables(c, cluster)
	cluster.Object["status"] = fields{"conditions": []any{connected()}}
	e.declare(managementCluster, c, cluster)
	e.create(managementCluster, cluster)
	e.SettleModels()
	e.probe(managementCluster)
}

func (e *Env) addControlPlane(managementCluster string, c Cluster, kind schema.GroupVersionKind) {
	cp := object(kind, c.Name+"-cp", map[string]string{capi.ClusterNameLabel: c.Name}, fields{"version": c.Version})
	model := providerModels[kind.Kind]
	if !model.cloud {
		e.must(unstructured.SetNestedField(cp.Object, int64(c.ControlPlane), "spec", "replicas"))
	}
	if model.template != "" {
		e.must(unstructured.SetNestedField(cp.Object, initialTemplate(), strings.Split("spec."+model.template, ".")...))
	}
	if kind.Kind == K0s { // Only the workload cluster can verify this control plane.
		e.must(unstructured.SetNestedField(cp.Object, "Recreate", "spec", "updateStrategy"))
		e.SetWorkloads(managementCluster, c.Name, WorkloadsAvailable)
	}
	e.addGroup(managementCluster, c, cp)
}

func (c Cluster) pool(kind schema.GroupVersionKind, name string, replicas int) *unstructured.Unstructured {
	spec := fields{
		"clusterName": c.Name, "replicas": int64(replicas), "template": fields{"spec": fields{"version": c.Version, "infrastructureRef": initialTemplate()}},
	}
	if c.PoolMachines && kind == Kinds.MachinePool {
		spec["hasMachines"] = true
	}
	return object(kind, name, map[string]string{capi.ClusterNameLabel: c.Name}, spec)
}

func (e *Env) addGroup(managementCluster string, c Cluster, o *unstructured.Unstructured) {
	g := &group{env: e, cluster: key{managementCluster, "Cluster", ClusterNamespace, c.Name}, object: o}
	if c.ImageVariable != "" && !c.IgnoresVariable {
		g.startWithImage(cmp.Or(c.Overrides[topologyName(c.Name, o.GetName())], c.Image))
	}
	if c.Git != NotInGit && !c.Class {
		g.startFromChart(c.Image)
	}
	g.startWithInfrastructure(cmp.Or(c.Kind, Canonical), cmp.Or(c.Overrides[topologyName(c.Name, o.GetName())], c.Image))
	g.startWithSnap()
	e.create(managementCluster, o)
	for len(g.machines) < g.replicas() {
		g.addMachine(e.Clock.Now().Add(-24 * time.Hour))
	}
}

// AddMachinePool adds a MachinePool of InitialVersion to a cluster without a ClusterClass.
func (e *Env) AddMachinePool(managementCluster, cluster, name string, replicas int) {
	c := Cluster{Name: cluster, Version: InitialVersion}
	e.addGroup(managementCluster, c, c.pool(Kinds.MachinePool, name, replicas))
}

// PinWorkers gives a MachineDeployment a CK8sConfigTemplate of its name that selects a snap.
func (e *Env) PinWorkers(managementCluster, pool, field, value string) {
	e.SetBootstrap(managementCluster, pool, configKind.Kind, fields{field: value})
}

// SetBootstrap gives a MachineDeployment a bootstrap template of its name.
func (e *Env) SetBootstrap(managementCluster, pool, kind string, config map[string]any) {
	ref := e.addBootstrap(managementCluster, pool, kind, config)
	e.SetField(managementCluster, "MachineDeployment", pool, ref, "spec", "template", "spec", "bootstrap", "configRef")
}

// RemoveCluster deletes a cluster with all its objects at once.
func (e *Env) RemoveCluster(managementCluster, name string) {
	e.removeNeighbors(name)
	e.put(key{managementCluster, "Cluster", ClusterNamespace, name}, nil)
	clear(e.objects[managementCluster+"/"+name])
	for _, o := range e.objects[managementCluster]["ConfigMap"] {
		if slices.ContainsFunc(o.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return r.Name == name }) {
			e.put(keyOf(managementCluster, o), nil)
		}
	}
	for _, o := range e.copies(managementCluster) {
		if o.GetLabels()[copyLabel] == name {
			e.put(keyOf(managementCluster, o), nil)
		}
	}
	for _, gvk := range append(Kinds.All(), schema.GroupVersionKind{Kind: instanceKind}) {
		for _, o := range e.objectsOf(key{managementCluster, "Cluster", ClusterNamespace, name}, gvk.Kind) {
			e.RemoveObject(managementCluster, gvk.Kind, o.GetName())
		}
	}
	e.probe(managementCluster)
}

// RemoveObject deletes an object of a management cluster at once. A Machine takes its node with it.
func (e *Env) RemoveObject(managementCluster, kind, name string) {
	if kind == "Machine" || kind == instanceKind {
		delete(e.nodes, name)
	}
	e.put(key{managementCluster, kind, ClusterNamespace, name}, nil)
}

// Objects returns the Cluster API objects of a kind in a management cluster. They must not be modified.
func (e *Env) Objects(managementCluster, kind string) []*unstructured.Unstructured {
	var all []*unstructured.Unstructured
	for _, o := range e.objects[managementCluster][kind] {
		all = append(all, o.(*unstructured.Unstructured))
	}
	return all
}

// Object returns a Cluster API object, or nil. It must not be modified.
func (e *Env) Object(managementCluster, kind, name string) *unstructured.Unstructured {
	o, _ := e.objects.get(key{managementCluster, kind, ClusterNamespace, name}).(*unstructured.Unstructured)
	return o
}

func (e *Env) objectsOf(cluster key, kind string) []*unstructured.Unstructured {
	return slices.DeleteFunc(e.Objects(cluster.server, kind), func(o *unstructured.Unstructured) bool {
		return text(o, "metadata", "labels", capi.ClusterNameLabel) != cluster.name
	})
}

// Annotate sets and removes annotations of a Cluster API object.
func (e *Env) Annotate(managementCluster, kind, name string, set map[string]string, remove ...string) {
	e.annotate(key{managementCluster, kind, ClusterNamespace, name}, set, remove...)
}

func (e *Env) annotate(k key, set map[string]string, remove ...string) {
	e.edit(k, func(o *unstructured.Unstructured) {
		all := map[string]string{}
		maps.Copy(all, o.GetAnnotations())
		maps.Copy(all, set)
		maps.DeleteFunc(all, func(key, _ string) bool { return slices.Contains(remove, key) })
		o.SetAnnotations(all)
	})
}

// SetField sets a field of a Cluster API object.
func (e *Env) SetField(managementCluster, kind, name string, value any, path ...string) {
	e.edit(key{managementCluster, kind, ClusterNamespace, name}, func(o *unstructured.Unstructured) {
		e.must(unstructured.SetNestedField(o.Object, value, path...))
	})
}

func (e *Env) edit(k key, change func(*unstructured.Unstructured)) *unstructured.Unstructured {
	before, found := e.objects.get(k).(*unstructured.Unstructured)
	if !found {
		e.t.Fatalf("there is no %s %s", k.kind, k.name)
	}
	after := before.DeepCopy()
	change(after)
	e.update(k.server, before, after)
	return after
}

type fields = map[string]any

func object(gvk schema.GroupVersionKind, name string, labels map[string]string, spec fields) *unstructured.Unstructured {
	o := capi.Object(gvk)
	o.SetNamespace(ClusterNamespace)
	o.SetName(name)
	o.SetLabels(labels)
	o.Object["spec"] = spec
	return o
}

func text(o *unstructured.Unstructured, path ...string) string {
	s, _, _ := unstructured.NestedString(o.Object, path...)
	return s
}

func flag(o *unstructured.Unstructured, path ...string) bool {
	is, _, _ := unstructured.NestedBool(o.Object, path...)
	return is
}
