// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// PlanCommand plans a policy over an inventory.
type PlanCommand struct {
	CommonOptions
	// Direct means that the inventory comes from management clusters, so the files must have the policy and no inventory.
	Direct bool
	// Repositories, if set, provides the files of the clusters that Git declares.
	Repositories ReadRepository
	// Inspect, if set, gets the forecast of each policy.
	Inspect func(SeriesSummary)
}

// Run prints the plan. now is the default of From. If the files contain no inventory, hub reads it from the namespace
// of their policy; an empty namespace means the default one.
func (p PlanCommand) Run(out io.Writer, now time.Time, hub func(namespace string) (*model.Snapshot, error)) error {
	from, zone, err := p.parse(now)
	if err != nil {
		return err
	}
	objects, err := p.readFiles()
	if err != nil {
		return err
	}
	fromFiles := *objects
	names := p.policies(objects)
	stored, err := addInventory(objects, &names[0], hub)
	if err != nil {
		return err
	}
	if p.printsText() { // Programs get no assumed releases.
		_, _ = io.WriteString(out, AssumeReleases(objects, stored.Catalogs, p.HubFlags, from))
	}
	if len(names) > 1 {
		fromFiles = model.NewSnapshot("", "") // An object that one policy ignores may apply to another.
	}
	var errs []error
	var printed []SeriesSummary
	for i, name := range names {
		if p.Policy = name; i > 0 {
			_, _ = io.WriteString(out, "\n")
		}
		r := request{objects: objects, fromFiles: &fromFiles, in: simulate.Input{From: from, Approved: true, Quiet: true}, zone: zone, repositories: p.Repositories}
		o, err := p.print(out, r, model.ByName(stored.Policies)[name], names)
		// A policy also fails with the error of the one that it follows.
		if err != nil && !slices.ContainsFunc(errs, func(earlier error) bool { return earlier.Error() == err.Error() }) {
			errs = append(errs, err)
		}
		printed = append(printed, o)
	}
	if p.printsText() {
		_, _ = io.WriteString(out, findingsText(printed, p.HubFlags))
	}
	return errors.Join(errs...)
}

// addInventory reads the hub unless the files have an inventory, and returns its objects. It defaults the name of the policy.
func addInventory(objects *model.Snapshot, name *string, hub func(namespace string) (*model.Snapshot, error)) (*model.Snapshot, error) {
	if len(objects.ManagementClusters) > 0 {
		return new(model.NewSnapshot("", "")), nil
	}
	namespace := ""
	for _, policy := range objects.Policies {
		if len(objects.Policies) == 1 || policy.Name == *name {
			namespace, *name = policy.Namespace, cmp.Or(*name, policy.Name)
		}
	}
	inventory, err := hub(namespace)
	if err != nil {
		return nil, err
	}
	for _, c := range objects.Catalogs {
		if stored := model.ByName(inventory.Catalogs)[c.Name]; stored != nil {
			keepReleases(c, stored)
		}
	}
	for _, policy := range objects.Policies {
		if stored := model.ByName(inventory.Policies)[policy.Name]; stored != nil { // Applying the file keeps the history of its names.
			policy.Status.ClusterNames = stored.Status.ClusterNames
		}
	}
	if objects.Merge(inventory); len(objects.Policies) == 0 {
		return nil, errors.New("this namespace of the hub has no RolloutPolicy; specify one with -f policy.yaml, or choose another namespace " +
			"with --namespace")
	}
	return inventory, nil
}

// keepReleases gives the catalog of a file the releases that applying it keeps: those that the hub has read, and those of catalog add.
func keepReleases(c, stored *fleetv1.VersionCatalog) {
	if stored.Spec.Source == c.Spec.Source && len(c.Status.Versions) == 0 {
		c.Status.Versions = stored.Status.Versions
	}
	if c.Spec.Versions == nil {
		c.Spec.Versions = stored.Spec.Versions
	}
}

func (p PlanCommand) readFiles() (*model.Snapshot, error) {
	objects, err := p.read()
	switch {
	case err != nil || !p.Direct:
		return objects, err
	case len(objects.Policies) == 0:
		return nil, errors.New("--member-context reads no policy; add one with -f policy.yaml")
	case len(objects.ManagementClusters)+len(objects.WorkloadClusters) > 0:
		return nil, errors.New("--member-context and files with a ManagementCluster or WorkloadCluster are mutually exclusive")
	}
	return objects, nil
}

// policies returns the names of the policies to plan. Text output covers all policies in the files, unless one is selected.
func (p PlanCommand) policies(fromFiles *model.Snapshot) []string {
	if p.Policy != "" || len(fromFiles.Policies) < 2 || !p.printsText() {
		return []string{p.Policy}
	}
	return namesOf(fromFiles.Policies, (*fleetv1.RolloutPolicy).GetName)
}

// print omits the findings from text, so that they are printed once for all policies.
// stored is the policy on the hub, or nil. planned are the names of all policies that are printed.
func (p PlanCommand) print(out io.Writer, r request, stored *fleetv1.RolloutPolicy, planned []string) (SeriesSummary, error) {
	if p.printsText() && len(p.Files) > 0 {
		r.stored = stored
		r.edits = out
	}
	o, err := p.forecast(r)
	if err != nil {
		return o, err
	}
	if p.Inspect != nil {
		p.Inspect(o)
	}
	if !p.printsText() {
		return o, p.printForecast(out, o, r.zone)
	}
	for i, step := range o.Steps {
		if step.Policy != o.Policy && slices.Contains(planned, step.Policy) { // The plan of staging is printed once, as its own.
			o.Steps[i].Plan = nil
		}
	}
	// The settings come first, so that the result stands at the end, next to the warnings.
	spec := &model.ByName(r.objects.Policies)[o.Policy].Spec
	inForce := findings.PolicySpec{RolloutPolicySpec: spec, Policies: r.objects.Policies, Catalogs: r.objects.Catalogs}
	_, _ = io.WriteString(out, inForce.Text(o.Policy)+"\n")
	return o, p.printForecast(out, o, r.zone)
}
