// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/template"
	"time"

	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy/version"
)

//go:embed policy.yaml.tmpl
var templateText string

var policyTemplate = template.Must(template.New("policy").Funcs(template.FuncMap{"scalar": scalar}).Parse(templateText))

// scalar quotes a name unless YAML reads it as the same string in a flow mapping. It would not for 2024 or no.
func scalar(name string) string {
	var read map[string]string
	if plain, err := yaml.YAMLToJSON([]byte("{name: " + name + "}")); err == nil && json.Unmarshal(plain, &read) == nil && read["name"] == name {
		return name
	}
	return strconv.Quote(name)
}

// draft holds the data of the policy template.
type draft struct {
	Request
	Provider capi.Provider
	// Channel is the target channel. Minor is true if the target is a minor upgrade for most machines.
	Channel string
	Minor   bool
	// Version is the target for replacement by Cluster API. It is empty for an in-place upgrade.
	Version string
	// Guessed means that no release of the minor version of Version is known.
	Guessed bool
	// Following is nil for a fixed target.
	Following *following
	// Images are set together with the version, and TargetComment explains a target that sets none.
	Images        findings.ImageTarget
	TargetComment string
	// OwnImages means that the version selects an image which the user builds, so the catalog lists each release.
	OwnImages bool
	// Catalog has the releases or their values.
	Catalog string
	// Canaries is the YAML of spec.canaries.
	Canaries string
	// EarlyWave has the clusters that go before the others, and EarlySoak is its soak. It is empty with the default waves.
	EarlyWave []*fleetv1.WorkloadCluster
	EarlySoak string
	// AtOnce is maxConcurrency of each written wave.
	AtOnce int
	// Clusters is the YAML of Selection. If it is empty, all are selected.
	Selection clusterSelection
	Clusters  string
	// prefix tells the default names in a mixed fleet apart.
	prefix string
	// suffix distinguishes the names in this draft's group of clusters.
	suffix string
	// Windows is the line with calendars, calendarsByCluster or anyTime.
	Windows string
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

// Step is a command with the reason for running it.
type Step struct{ Reason, Command string }

// Generate is Draft with its warnings.
func (r Request) Generate(objects *model.Snapshot, now time.Time) (Result, error) {
	manifest, calendars, err := r.calendar(objects.Calendars)
	if err := cmp.Or(err, r.checkCatalog(objects.Catalogs)); err != nil {
		return Result{}, err
	}
	if len(calendars) > 0 {
		r.calendarName = calendars[0].Name
		objects = new(*objects)
		objects.Calendars = slices.Concat(objects.Calendars, calendars)
	}
	result, err := r.orderedPolicies(objects, now)
	if err != nil {
		return Result{}, err
	}
	result.YAML += manifest
	r.addZoneGaps(&result, objects)
	result.ClassChanges = classChanges(objects.WorkloadClusters)
	drafted, err := input.Read(strings.NewReader(result.YAML), input.Stdin)
	if err != nil {
		return result, err
	}
	result.addGuessedCanaries(drafted.Policies, objects.WorkloadClusters)
	applied := *objects
	applied.Policies = drafted.Policies
	applied.Catalogs = slices.Concat(objects.Catalogs, drafted.Catalogs)
	in := findings.Input{State: hubstate.New(applied), Now: now, Chosen: drafted.Policies}
	for _, p := range result.policies {
		in.Upgrades = append(in.Upgrades, p.obstacles.upgrades...)
	}
	isShown := func(f findings.Finding) bool { return f.Severity == findings.Refusal || !f.Obstacle.Unread } // plan has the others.
	result.Findings = append(result.Findings, findings.Find(in, findings.Draft).Where(isShown)...)
	result.Steps = slices.Concat(r.registrations(withRepository(input.Unregistered(applied))), result.Steps)
	return result, nil
}

// policyFor completes the draft for the clusters of one group.
func policyFor(objects *model.Snapshot, provider capi.Provider, d *draft, now time.Time) (string, error) {
	name, namespace, kubelets := d.Name, d.Namespace, count(objects.WorkloadClusters, kubeletsOf)
	if supported := count(slices.DeleteFunc(slices.Clone(objects.WorkloadClusters), unsupported), kubeletsOf); len(supported) > 0 {
		kubelets = supported
	}
	current, err := d.commonVersion(kubelets)
	if err != nil {
		return "", err
	}
	labels := slices.DeleteFunc(count(objects.WorkloadClusters, labelsOf), func(label valueCount) bool { return label.count == len(objects.WorkloadClusters) })
	d.Clusters = d.Selection.text(objects.WorkloadClusters)
	d.Windows = d.windowsField(objects)
	choose := d.chooseTarget
	if d.Following != nil {
		choose = d.chooseCanaries
	}
	if err := choose(objects, provider, current, labels, now); err != nil {
		return "", err
	}
	d.Name = cmp.Or(name, d.Name)
	d.Catalog = cmp.Or(d.Catalog, d.Name+"-images")
	d.TargetComment = d.explainTarget(objects.WorkloadClusters)
	if slices.ContainsFunc(objects.Policies, func(p *fleetv1.RolloutPolicy) bool { return p.Name == d.Name }) {
		return "", term.HubError(func(flags string) string {
			return fmt.Sprintf("namespace %s already has a RolloutPolicy %s; choose another name: %s", namespace, d.Name,
				term.ForHub("windlass", flags)+" policy new <name> -n "+namespace)
		})
	}
	if err := d.orderWaves(objects); err != nil {
		return "", err
	}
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
	case d.Selection != clusterSelection{}:
		return version.Version{}, errors.New("no machine reports a Kubernetes version yet; draft again once one is running")
	case invalid != nil:
		return version.Version{}, fmt.Errorf("the version that most machines run: %w", invalid)
	}
	return version.Version{}, term.HubError(func(flags string) string {
		return fmt.Sprintf("the hub has not read any machine in namespace %s yet; run %s to find the cause", d.Namespace,
			term.ForHub("windlass doctor", flags)+" -n "+d.Namespace)
	})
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
	if rejected, err := input.Admit(object); err != nil || len(rejected) > 0 { // validates the name
		return nil, errors.Join(err, rejected.ToAggregate())
	}
	return p, nil
}

// plan returns the clusters that the policy would upgrade, in order.
func (d draft) plan(objects *model.Snapshot, now time.Time) ([]*fleetv1.WorkloadCluster, error) {
	d.Images = findings.ImageTarget{} // Their values are not published yet.
	p, err := d.parse()
	if err != nil {
		return nil, err
	}
	includeWaiting(p)
	alone := *objects
	alone.Policies = []*fleetv1.RolloutPolicy{p}
	rollouts, err := forecast.Rollouts(&alone, p.Name, d.Namespace, now)
	if err != nil {
		return nil, err
	}
	byID := map[string]*fleetv1.WorkloadCluster{}
	for _, wc := range objects.WorkloadClusters {
		byID[wc.Name] = wc
	}
	var planned []*fleetv1.WorkloadCluster
	for _, w := range rollouts[0].Plan.Waves {
		for _, c := range w.Clusters {
			planned = append(planned, byID[c.ID])
		}
	}
	return planned, nil
}

// includeWaiting lets a policy upgrade the clusters that wait for a ClusterRepository, or for the annotation that accepts downtime of
// their API. A draft must still suit them once they have that.
func includeWaiting(p *fleetv1.RolloutPolicy) {
	p.Spec.Clusters.ContinuouslyApplied = fleetv1.ContinuouslyAppliedInclude
	p.Spec.Upgrade = &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow}
}

// Result is a complete draft.
type Result struct {
	YAML string
	// Findings are about its guesses, and about the clusters that its policies omit or cannot upgrade.
	Findings findings.List
	// ClassChanges are comments with what each ClusterClass needs before a policy can change its node image.
	ClassChanges []string
	// Steps are needed besides applying it.
	Steps []Step

	policies []written
}

func (r *Result) add(rule findings.Rule, object string, messages ...string) {
	r.Findings = append(r.Findings, findings.Of(rule, object, messages...)...)
}

func (r *Result) addForEach(rule findings.Rule, clusters []*fleetv1.WorkloadCluster, message string) {
	for _, wc := range clusters {
		r.add(rule, wc.Path(), message)
	}
}
