// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package draft writes a first RolloutPolicy for the clusters of a hub, with a comment for each field.
package draft

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strings"
	"text/template"
	"time"

	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/admit"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/declarers"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/nodeimages"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

//go:embed policy.yaml.tmpl
var text string

var policyTemplate = template.Must(template.New("policy").Parse(text))

// draft holds the data of the policy template.
type draft struct {
	Request
	Provider capi.Provider
	// Members, Labels and Kubelets list the most frequent management clusters, labels and kubelet versions.
	Members, Labels, Kubelets string
	// Channel is the target channel, and Next that of the following minor version. Minor is true if Channel is a minor upgrade for most machines.
	Channel, Next string
	Minor         bool
	// Version is the target for replacement by Cluster API. It is empty for an in-place upgrade.
	Version string
	// Guessed means that no release of the minor version of Version is known.
	Guessed bool
	// Following is nil for a fixed target.
	Following *following
	// SingleControlPlane means that an in-place upgrade interrupts the API of some clusters.
	SingleControlPlane bool
	// Aborts means that the hub can abort a patch of some control plane.
	Aborts bool
	// Images are set together with the version, and TargetComment explains them.
	Images        nodeimages.Target
	TargetComment string
	// OwnImages means that the version selects an image which the user builds, so the catalog lists each release.
	OwnImages bool
	// Catalog has the releases or their values.
	Catalog string
	// Some selects some of the clusters, as an example. Canaries selects the one that goes first.
	Some, Canaries string
	// Waves is nil for a small fleet, which has one wave with a fixed concurrency.
	Waves *waves
	// Clusters is the YAML of Selection. If it is empty, all are selected.
	Selection selection
	Clusters  string
	// prefix tells the default names in a mixed fleet apart.
	prefix string
	// suffix distinguishes the names in this draft's group of clusters.
	suffix string
	// Calendar is the name of an existing calendar, or an example.
	Calendar string
	// Windows is the field with the calendars of the policy, or empty for anyTime.
	Windows string
	// Check is the name of a Check with builtin Workloads; empty if the hub may not read all clusters.
	Check string
	// CheckDisabled is a comment with the reason for which the check is commented out; empty if it is not.
	CheckDisabled string
	// ChecksMachines means that the check also runs between machines.
	ChecksMachines bool
	// PausedFor names the policy that has to succeed before a user resumes this one.
	PausedFor string

	obstacles obstacles
	// leaders has the policy that each host follows, by the name of its WorkloadCluster. except are the hosts of another policy.
	leaders map[string]string
	except  []*fleetv1.WorkloadCluster
	// group collects the policies of a group of clusters.
	group *[]written
}

// Request selects what is drafted. Follow and Target are mutually exclusive.
type Request struct {
	Name, Namespace string
	// Follow drafts policies that install each patch release.
	Follow bool
	// FromCatalog is an existing VersionCatalog that they follow in place of a drafted one, or empty.
	FromCatalog string
	// Target is a fixed version, or empty.
	Target string
	// HubFlags select the hub in the commands of Steps. They may be empty.
	HubFlags string
	// Window has maintenance windows such as "Sat 22:00-04:00", separated by semicolons. Zone is their time zone: a region, "cluster"
	// for each cluster's own zone, or empty for UTC.
	Window, Zone string

	// calendarName names the MaintenanceCalendar that is drafted for Window.
	calendarName string
}

// Policy writes a policy for each distribution and source of node images among the clusters of a namespace, which windlass plan accepts as it is. The target is
// the newest patch of the version that most machines run or, where all clusters have that, the next minor version. Without a name a
// policy is named after it. A distribution for which nothing can be planned gets a comment with the reason.
func Policy(objects *files.Objects, namespace, name string, now time.Time) (string, error) {
	return ProbedPolicy(objects, namespace, name, now, noProbe)
}

func noProbe([]*fleetv1.WorkloadCluster) error { return nil }

// Probe returns an error unless the hub can run builtin Workloads in each of the clusters.
type Probe func([]*fleetv1.WorkloadCluster) error

// ProbedPolicy is like Policy, but comments out the check of a policy for whose clusters the probe fails.
func ProbedPolicy(objects *files.Objects, namespace, name string, now time.Time, probe Probe) (string, error) {
	return Request{Name: name, Namespace: namespace}.Draft(objects, now, probe)
}

// Draft is ProbedPolicy for any request.
func (r Request) Draft(objects *files.Objects, now time.Time, probe Probe) (string, error) {
	result, err := r.Generate(objects, now, probe)
	return result.YAML, err
}

// Result is a complete draft.
type Result struct {
	YAML string
	// Warnings name the clusters that its policies omit or cannot upgrade.
	Warnings []string
	// Risks are paragraphs about the clusters that need a review.
	Risks []string
	// ClassChanges are comments with what each ClusterClass needs before a policy can change its node image.
	ClassChanges []string
	// OtherClients is a comment about the tools that declare its clusters, and what those clusters need.
	OtherClients string
	// Steps are needed besides applying it.
	Steps []Step
	// WithoutWorkloadAccess names the management clusters because of which a policy lacks the Workloads check.
	WithoutWorkloadAccess []string

	policies []written
}

// Step is a command with the reason for running it.
type Step struct{ Reason, Command string }

// Generate is Draft with its warnings.
func (r Request) Generate(objects *files.Objects, now time.Time, probe Probe) (Result, error) {
	manifest, calendars, err := r.calendar(objects.Calendars)
	if err := cmp.Or(err, r.checkCatalog(objects.Catalogs)); err != nil {
		return Result{}, err
	}
	if len(calendars) > 0 {
		r.calendarName = calendars[0].Name
		objects = new(*objects)
		objects.Calendars = slices.Concat(objects.Calendars, calendars)
	}
	checked := false // only a policy that names the check is probed
	result, err := r.orderedPolicies(objects, now, func(clusters []*fleetv1.WorkloadCluster) error {
		checked = true
		return probe(clusters)
	})
	if check, exists := workloadsCheck(objects); err == nil && !exists && checked {
		var b strings.Builder
		err = policyTemplate.ExecuteTemplate(&b, "check", draft{Request: r, Check: check})
		result.YAML += b.String()
	}
	if err != nil {
		return Result{}, err
	}
	result.YAML += manifest
	result.Warnings = append(result.Warnings, r.zoneWarnings(objects)...)
	result.ClassChanges = classChanges(objects.Clusters)
	result.WithoutWorkloadAccess = withoutWorkloadAccess(objects)
	drafted, err := files.Read(strings.NewReader(result.YAML), files.Stdin)
	if err != nil {
		return result, err
	}
	result.Risks = append(result.Risks, guessedCanaries(drafted.Policies, objects.Clusters)...)
	selection := declarers.Select(registeredInventory(objects), drafted.Policies...)
	result.OtherClients = r.otherClients(selection)
	result.Steps = slices.Concat(r.registrations(drafted.Policies, selection.Declared(), slices.Concat(objects.Checks, drafted.Checks)), result.Steps)
	return r.withPipelineAccounts(result)
}

// workloadsCheck returns the name of a Check with builtin Workloads, or a free name for one.
func workloadsCheck(objects *files.Objects) (name string, exists bool) {
	usable := func(c *fleetv1.Check) bool {
		return c.Spec.Builtin == fleetv1.BuiltinWorkloads && c.Spec.WhyUnknown() == ""
	}
	if i := slices.IndexFunc(objects.Checks, usable); i >= 0 {
		return objects.Checks[i].Name, true
	}
	for name = "workloads"; slices.ContainsFunc(objects.Checks, func(c *fleetv1.Check) bool { return c.Name == name }); {
		name += "-available"
	}
	return name, false
}

// policyFor completes the draft for the clusters of one group.
func policyFor(objects *files.Objects, provider capi.Provider, d *draft, now time.Time, probe Probe) (string, error) {
	name, namespace, kubelets := d.Name, d.Namespace, count(objects.Clusters, kubeletsOf)
	if supported := count(slices.DeleteFunc(slices.Clone(objects.Clusters), unsupported), kubeletsOf); len(supported) > 0 {
		kubelets = supported
	}
	current, err := d.commonVersion(kubelets)
	if err != nil {
		return "", err
	}
	labels := slices.DeleteFunc(count(objects.Clusters, labelsOf), func(label valueCount) bool { return label.count == len(objects.Clusters) })
	d.Members, d.Labels, d.Kubelets = list(count(objects.Clusters, memberOf)), list(labels), list(kubelets)
	d.Clusters = d.Selection.text(objects.Clusters)
	d.Some, d.Calendar = byName(objects.Clusters[0]), "nights"
	if len(labels) > 0 {
		d.Some = byLabel(labels[0])
	}
	if len(objects.Calendars) > 0 {
		d.Calendar = objects.Calendars[0].Name
	}
	d.Windows = d.windowsField(objects)
	d.SingleControlPlane = len(withSingleControlPlane(objects.Clusters)) > 0
	d.Aborts = provider.Name == "kubeadm" && slices.ContainsFunc(objects.Clusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Status.ClusterClass == "" })
	choose := d.chooseTarget
	if d.Following != nil {
		choose = d.chooseCanaries
	}
	if err := choose(objects, provider, current, labels, now); err != nil {
		if refused := refusedClasses(objects.Clusters); refused != "" {
			return "", fmt.Errorf("%w\n%s", err, refused)
		}
		return "", err
	}
	d.Name = cmp.Or(name, d.Name)
	d.Catalog = cmp.Or(d.Catalog, d.Name+"-images")
	d.TargetComment = d.explainTarget(objects.Clusters)
	if slices.ContainsFunc(objects.Policies, func(p *fleetv1.RolloutPolicy) bool { return p.Name == d.Name }) {
		return "", hint.Error(func(flags string) string {
			return fmt.Sprintf("namespace %s already has a RolloutPolicy %s; choose another name: %s", namespace, d.Name,
				hint.ForHub("windlass", flags)+" policy new <name> -n "+namespace)
		})
	}
	if _, err := d.parse(); err != nil {
		return "", err
	}
	d.Waves = wavesFor(d.rolloutSizes(objects, now))
	d.addCheck(objects, probe)
	d.record(objects)
	return d.text()
}

// commonVersion returns the version that most machines run. It skips those without one, as in a cluster that is still provisioning.
func (d *draft) commonVersion(kubelets []valueCount) (version.Version, error) {
	var invalid error
	for _, kubelet := range kubelets {
		v, err := version.Parse(kubelet.name)
		if err == nil {
			return v, nil
		}
		invalid = cmp.Or(invalid, err)
	}
	switch {
	case d.Selection != selection{}:
		return version.Version{}, errors.New("no machine reports a Kubernetes version yet; draft again once one is running")
	case invalid != nil:
		return version.Version{}, fmt.Errorf("the version that most machines run: %w", invalid)
	}
	return version.Version{}, hint.Error(func(flags string) string {
		return fmt.Sprintf("the hub has not read any machine in namespace %s yet; run %s to find the cause", d.Namespace,
			hint.ForHub("windlass doctor", flags)+" -n "+d.Namespace)
	})
}

// addCheck adds the Workloads check if the registrations allow it.
func (d *draft) addCheck(objects *files.Objects, probe Probe) {
	if len(withoutWorkloadAccess(objects)) > 0 {
		return
	}
	d.Check, _ = workloadsCheck(objects)
	d.ChecksMachines = !d.ReplacesMachines() && !hasOldAgent(objects)
	if err := probe(slices.DeleteFunc(slices.Clone(objects.Clusters), unsupported)); err != nil {
		d.CheckDisabled = format.Wrap(format.Width, "  # ", "  # ", format.Line("Enable this check once the hub can run it: "+err.Error()))
	}
}

func unsupported(wc *fleetv1.WorkloadCluster) bool { return wc.Status.Unsupported != "" }

// ReplacesMachines reports whether the target has clusterAPI.
func (d draft) ReplacesMachines() bool {
	if d.Following != nil {
		return !d.Following.InPlace
	}
	return d.Version != ""
}

func (d draft) text() (string, error) {
	var b strings.Builder
	err := policyTemplate.Execute(&b, d)
	return b.String(), err
}

// parse returns the policy, or why the hub would reject it.
func (d draft) parse() (*fleetv1.RolloutPolicy, error) {
	text, err := d.text()
	if err != nil {
		return nil, err
	}
	data, err := yaml.YAMLToJSON([]byte(text))
	if err != nil {
		return nil, err
	}
	object, p := map[string]any{}, &fleetv1.RolloutPolicy{}
	if err := errors.Join(json.Unmarshal(data, &object), json.Unmarshal(data, p)); err != nil {
		return nil, err
	}
	if rejected, err := admit.Create(object); err != nil || len(rejected) > 0 { // validates the name
		return nil, errors.Join(err, rejected.ToAggregate())
	}
	return p, nil
}

// plan returns the clusters that the policy would upgrade, in order.
func (d draft) plan(objects *files.Objects, now time.Time) ([]*fleetv1.WorkloadCluster, error) {
	d.Images = nodeimages.Target{} // Their values are not published yet.
	p, err := d.parse()
	if err != nil {
		return nil, err
	}
	p.Spec.Clusters.ContinuouslyApplied = "" // The target and the waves also suit the clusters that are declared in Git later.
	alone := *objects
	alone.Policies = []*fleetv1.RolloutPolicy{p}
	r, err := forecast.New(&alone, p.Name, d.Namespace, now)
	if err != nil {
		return nil, err
	}
	byID := map[string]*fleetv1.WorkloadCluster{}
	for _, wc := range objects.Clusters {
		byID[wc.Name] = wc
	}
	var planned []*fleetv1.WorkloadCluster
	for _, w := range r.Plan.Waves {
		for _, c := range w.Clusters {
			planned = append(planned, byID[c.ID])
		}
	}
	return planned, nil
}
