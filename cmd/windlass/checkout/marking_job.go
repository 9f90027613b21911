// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// job marks one cluster.
type job struct {
	*workspace
	graph

	scope *scope
	hub   hubTrial
	wc    *fleetv1.WorkloadCluster
	id    ObjectID
	// targets are its versions, followed by its images.
	targets []target
	// reached are the fields that a marker changes, and chosen those for which the user has written that marker.
	reached, chosen map[field]bool
	// values maps the names in its markers to their current text.
	values map[string]string
	// marked are the lines that have or get a marker of this cluster, and markedFiles their files.
	marked      map[line]bool
	markedFiles []string
	// inherited are the fields that a base or a shared file sets.
	inherited map[field]bool
	doubts    []doubt
	edits     []edit
	// released has its edited files after the trial release.
	released map[string][]byte
	outcome  markOutcome
}

func newJob(w *workspace, s *scope, wc *fleetv1.WorkloadCluster, hub hubTrial) *job {
	return &job{
		workspace: w, graph: s.graph, scope: s, hub: hub, wc: wc, outcome: markOutcome{Cluster: wc},
		reached: map[field]bool{}, chosen: map[field]bool{}, inherited: map[field]bool{}, values: map[string]string{}, marked: map[line]bool{},
	}
}

func (j *job) run() error {
	if err := j.findTargets(); err != nil {
		return err
	}
	if err := j.readMarkers(); err != nil {
		return err
	}
	j.markTargets()
	scripts{j}.markOwn()
	if err := j.patchInherited(); err != nil {
		return err
	}
	if err := j.renameTemplates(); err != nil {
		return err
	}
	if err := j.repackageCharts(); err != nil {
		return err
	}
	if err := j.keepTemplates(); err != nil {
		return err
	}
	err := j.prove()
	if errors.Is(err, errFixedScript) {
		err = fmt.Errorf("%w; %s", err, scripts{j}.advice())
		for _, d := range (scripts{j}).commands() { // Their doubts suggest a marker, which would fail.
			j.doubts = slices.DeleteFunc(j.doubts, func(other doubt) bool { return other.line == d.line })
		}
	}
	return err
}

// fail withdraws all edits, because half of a cluster's markers can replace its machines with a wrong image.
func (j *job) fail(err error) {
	j.edits = nil
	j.outcome = markOutcome{Cluster: j.wc, Problem: err.Error(), Unsure: j.outcome.Unsure}
	if inherits, is := errors.AsType[*inheritanceError](err); is {
		j.outcome.Patch = inherits.patch
	}
}

func (j *job) owns(id ObjectID) bool { return slices.Contains(j.owners[id], j.id) }

// findTargets finds the cluster's objects, and the fields in them that a release has to change.
func (j *job) findTargets() error {
	if err := j.scope.failure; err != nil {
		return fmt.Errorf("its files cannot be rendered: %w", err)
	}
	if j.wc.Status.ControlPlane == nil {
		return errors.New("it has no control plane whose version could be compared with Git")
	}
	ref := j.wc.Spec.Cluster
	j.id = ObjectID{Kind: "Cluster", Namespace: ref.Namespace, Name: ref.Name}
	namespace := j.scope.namespaceOf(ref)
	if cluster, found := j.find("Cluster", namespace, ref.Name); found {
		j.id = cluster.ID()
	}
	groups := nodeGroups(j.wc)
	if j.wc.Status.ClusterClass != "" {
		groups = []fleetv1.OwnerStatus{{Kind: "Cluster", Name: ref.Name, Version: groups[0].Version}}
	}
	for _, group := range groups {
		if err := j.addVersion(namespace, group); err != nil {
			return err
		}
	}
	return j.addImages()
}

func (j *job) addVersion(namespace string, group fleetv1.OwnerStatus) error {
	o, found := j.find(group.Kind, namespace, group.Name)
	if failures := j.scope.baseline.Failures; !found && len(failures) > 0 {
		tool := ptr.Deref(j.wc.Status.GitOps, fleetv1.GitOpsStatus{}).Object
		own := failures[max(0, slices.IndexFunc(failures, func(f *RenderError) bool { return f.Source == tool }))]
		return fmt.Errorf("%s %s is not among the rendered objects: %w. Fix that, or add its markers by hand (%s)", group.Kind, group.Name, own, referencePage)
	}
	if missing := j.scope.baseline.Missing; !found && len(missing) > 0 {
		return fmt.Errorf("%s %s is not among the objects that %s renders without %s; add its markers by hand (%s)",
			group.Kind, group.Name, j.scope.name(), policy.JoinNames(missing), referencePage)
	}
	if !found {
		return fmt.Errorf("%s %s is not among the objects that %s renders", group.Kind, group.Name, j.scope.name())
	}
	j.adopt(j.id, o.ID())
	spec := specOf(o)
	for _, path := range versionPaths {
		if spec[path] != "" {
			j.targets = append(j.targets, target{field: field{o.ID(), path}, object: o, current: spec[path]})
			return nil
		}
	}
	return fmt.Errorf("%s %s has no Kubernetes version in Git", group.Kind, group.Name)
}

// addImages uses the values of a drafted policy, because the hub refuses a marker whose value the policy lacks.
func (j *job) addImages() error {
	names, drafted := findings.ValueNames(j.wc), findings.ImageTargetFor([]*fleetv1.WorkloadCluster{j.wc})
	for _, o := range j.objects {
		if !j.owns(o.ID()) {
			continue
		}
		spec := specOf(o)
		for _, path := range slices.Sorted(maps.Keys(spec)) {
			holdsImages := j.isMachineTemplate(o.ID()) || variablePath.MatchString(path)
			if name := names[spec[path]]; name != "" && holdsImages && j.mayBeImage(o.ID(), path) {
				name = cmp.Or(drafted.OfVariable[variableAt(spec, path)], name) // Two variables may have the same image only for now.
				j.targets = append(j.targets, target{field{o.ID(), path}, o, spec[path], name})
			}
		}
	}
	for _, image := range slices.Sorted(maps.Keys(names)) {
		if !slices.ContainsFunc(j.targets, func(t target) bool { return t.current == image }) {
			return fmt.Errorf("it runs with %s, which its objects in Git do not have; sync the cluster or correct the files", image)
		}
	}
	return nil
}

// variableParts captures the entry of a variable, the node group that overrides it, and the keys inside its value.
var variableParts = regexp.MustCompile(`^(spec\.topology\.(?:variables|(.+)\.variables\.overrides)\[\d+\])\.value\.?(.*)$`)

// variableAt returns the variable of a topology or of one of its node groups at a path of a Cluster. It is zero for any other path.
func variableAt(spec map[string]string, path string) fleetv1.VariableRef {
	parts := variableParts.FindStringSubmatch(path)
	if parts == nil {
		return fleetv1.VariableRef{}
	}
	pool := spec["spec.topology."+parts[2]+".name"]
	if parts[2] == "controlPlane" {
		pool = fleetv1.ControlPlanePool
	}
	return fleetv1.VariableRef{Name: spec[parts[1]+".name"], Pool: pool, Path: parts[3]}
}

func (g graph) isMachineTemplate(id ObjectID) bool {
	for from, to := range g.references {
		if to == id && isTemplate(id) && strings.Contains(from.path, ".infrastructure") {
			return true
		}
	}
	return false
}

// mayBeImage excludes the fields of a template that only happen to equal an image, as a disk size can equal the ID of one.
func (j *job) mayBeImage(id ObjectID, path string) bool {
	if !isTemplate(id) {
		return true
	}
	return slices.ContainsFunc(nodeGroups(j.wc), func(group fleetv1.OwnerStatus) bool {
		return group.KubeletSource != nil &&
			slices.ContainsFunc(group.KubeletSource.Images, func(f fleetv1.ImageField) bool { return path == "spec.template.spec."+f.Field })
	})
}
