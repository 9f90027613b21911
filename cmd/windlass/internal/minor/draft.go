// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package minor drafts the temporary policy that takes a fleet to the next minor version, while its own policies keep patching it.
package minor

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// Request holds the arguments of windlass policy new --minor.
type Request struct {
	// Name may be empty.
	Name, Namespace string
	// Version is a minor version, or one of its patches.
	Version string
	// Except is a label selector for the clusters that stay behind. It may be empty.
	Except string
	// RequestedBy is the user who is going to apply the policy.
	RequestedBy string
	HubFlags    string
}

// drafter has the state of one request.
type drafter struct {
	Request
	objects   *files.Objects
	namespace observe.Namespace
	except    labels.Selector
	result    draft.Result
}

// Draft returns one policy for each policy that follows patches, together with those that follow it.
func Draft(r Request, all *files.Objects) (draft.Result, error) {
	d, err := newDrafter(r, all)
	if err != nil {
		return draft.Result{}, err
	}
	var fleets [][]*stage
	for _, first := range d.followers("") {
		stages, err := d.stagesFrom(first)
		if err != nil {
			return draft.Result{}, err
		}
		if len(stages) > 0 {
			fleets = append(fleets, stages)
		}
	}
	if len(fleets) == 0 {
		return draft.Result{}, fmt.Errorf("--minor %s: no policy in namespace %s follows only the patches of a cluster that can leave %s. "+
			"Draft one with --follow, or a single upgrade with --version", r.Version, r.Namespace, d.previous())
	}
	for _, stages := range fleets {
		name := cmp.Or(r.Name, "minor-1-"+strconv.Itoa(release.MinorNumber(r.Version)))
		if len(fleets) > 1 {
			name += "-" + stages[len(stages)-1].Name
		}
		if err := d.add(name, stages); err != nil {
			return draft.Result{}, err
		}
	}
	return d.result, nil
}

func newDrafter(r Request, all *files.Objects) (d *drafter, err error) {
	if _, err := version.Parse(r.Version); err != nil {
		return nil, fmt.Errorf("--minor %q must be a Kubernetes version, for example v1.36 or v1.36.5", r.Version)
	}
	r.Version = "v" + strings.TrimPrefix(r.Version, "v")
	inv := observe.Inventory{Members: observe.ByName(all.Members), Clusters: all.Clusters, Repositories: all.Repositories}
	d = &drafter{Request: r, objects: all, namespace: observe.Namespace{Inventory: inv, Policies: all.Policies, Catalogs: all.Catalogs}, except: labels.Nothing()}
	if r.Except == "" {
		return d, nil
	}
	if d.except, err = labels.Parse(r.Except); err != nil || !slices.ContainsFunc(all.Clusters, d.staysBehind) {
		return nil, fmt.Errorf("--except %q must be a label selector that matches a cluster, for example team=bank", r.Except)
	}
	return d, nil
}

func (d *drafter) staysBehind(wc *fleetv1.WorkloadCluster) bool {
	return d.except.Matches(labels.Set(wc.Labels))
}

func (d *drafter) previous() string { return release.MinorName(release.MinorNumber(d.Version) - 1) }

func (d *drafter) warn(message string) { d.result.Risks = append(d.result.Risks, message) }

// add drafts the policy for some stages. It has the settings of the last one, which is production.
func (d *drafter) add(name string, stages []*stage) error {
	if observe.ByName(d.objects.Policies)[name] != nil {
		return fmt.Errorf("namespace %s already has a RolloutPolicy %s; delete it if it has finished, or choose another name", d.Namespace, name)
	}
	production := stages[len(stages)-1]
	p := &fleetv1.RolloutPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: d.Namespace, Name: name}, Spec: *production.Spec.DeepCopy()}
	p.Spec.Target = production.target
	p.Spec.Paused = false
	p.Spec.Change = &fleetv1.Change{RequestedBy: d.RequestedBy}
	waves := d.wavesOf(stages)
	setWaves(&p.Spec, waves)
	p.Spec.Checks = checksOf(waves)
	p.Spec.Clusters = d.selection(p, stages, waves)
	calendars := d.setWindows(p, stages)
	manifests, err := render(p, waves, calendars)
	d.result.YAML = strings.TrimPrefix(d.result.YAML+manifests, "---\n")
	d.addSteps(p, waves)
	return err
}

func (d *drafter) addSteps(p *fleetv1.RolloutPolicy, waves []*wave) {
	add := func(reason, command string) {
		d.result.Steps = append(d.result.Steps, draft.Step{Reason: reason, Command: command})
	}
	t := p.Spec.Target
	add("Before you apply it, find removed APIs and whatever else would obstruct the upgrade",
		hint.ForHub("windlass preflight", d.HubFlags)+" --to "+t.Version+" -n "+d.Namespace)
	if names, _ := d.namespace.Series(p).MissingValues(t.Version); len(names) > 0 {
		add("Publish its node images",
			hint.ForHub("windlass catalog add", d.HubFlags)+" "+t.ValuesFrom+" "+t.Version+" --value "+strings.Join(names, "=… --value ")+"=…"+" -n "+d.Namespace)
	}
	for _, w := range waves {
		if w.Approval != nil {
			add("Another user approves these waves, one by one or all at once",
				hint.ForHub("windlass approve", d.HubFlags)+" "+p.Name+" "+w.Name+` --reason="…"`+" -n "+d.Namespace)
		}
	}
	add("When it has finished, delete it",
		hint.ForHub("kubectl delete", d.HubFlags)+" rolloutpolicy "+p.Name+" -n "+d.Namespace)
}
