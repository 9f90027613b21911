// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in minor*.go drafts the policy that takes a fleet to the next minor version while its own policies keep patching it, and
// describes what an urgent fix or a blocked release means for such a policy.

// MinorRequest holds the arguments of windlass policy new --minor.
type MinorRequest struct {
	// Name may be empty.
	Name, Namespace string
	// Version is a minor version, whose releases the draft follows, or a patch, which becomes its fixed version.
	Version string
	// Except has label selectors. A cluster stays behind if any of them matches.
	Except []string
	// RequestedBy is the user who is going to apply the policy.
	RequestedBy string
	HubFlags    string
	Now         time.Time
}

// drafter has the state of one request.
type drafter struct {
	MinorRequest
	objects   *model.Snapshot
	namespace model.Snapshot
	except    []labels.Selector
	// unfinished has the minor upgrades that have started, by the name of their WorkloadCluster.
	unfinished map[string]fleetv1.MinorUpgradeRecord
	// farBehind are the clusters that need another minor upgrade first.
	farBehind []*fleetv1.WorkloadCluster
	result    Result
}

// MinorPolicy returns one policy for each policy that follows patches, together with those that follow it.
func MinorPolicy(r MinorRequest, all *model.Snapshot) (Result, error) {
	d, err := newDrafter(r, all)
	if err != nil {
		return Result{}, err
	}
	var fleets []*fleet
	for _, first := range d.followers("") {
		f, err := d.fleetFrom(first)
		if err != nil {
			return Result{}, err
		}
		if len(f.active()) > 0 {
			fleets = append(fleets, f)
		}
	}
	if len(fleets) == 0 {
		return Result{}, fmt.Errorf("--minor %s: %s", r.Version, d.whyNothing())
	}
	if len(d.farBehind) > 0 {
		d.warn(d.earlierStep())
	}
	for _, f := range fleets {
		name := cmp.Or(r.Name, "minor-1-"+strconv.Itoa(release.MinorNumber(d.Version)))
		if active := f.active(); len(fleets) > 1 {
			name += "-" + active[len(active)-1].Name
		}
		if err := d.add(name, f); err != nil {
			return Result{}, err
		}
	}
	return d.result, nil
}

func newDrafter(r MinorRequest, all *model.Snapshot) (*drafter, error) {
	target, err := term.ParseVersion("--minor", r.Version)
	if err != nil {
		return nil, err
	}
	r.Version = target
	d := &drafter{MinorRequest: r, objects: all, namespace: *all}
	d.namespace.Catalogs = nil
	for _, c := range all.Catalogs { // One in a file has no status.
		c = c.DeepCopy()
		c.Status.Versions = model.WithListed(c, nil, r.Now)
		d.namespace.Catalogs = append(d.namespace.Catalogs, c)
	}
	d.unfinished = d.namespace.UnfinishedMinorUpgrades()
	return d, d.parseExceptions()
}

func (d *drafter) isFixed() bool { return !version.OnlyMinor(d.Version) }

func (d *drafter) previous() string { return release.MinorName(release.MinorNumber(d.Version) - 1) }

func (d *drafter) warn(message string) { d.result.add(findings.DraftGap, "", message) }

func (d *drafter) addStep(reason, command string) {
	d.result.Steps = append(d.result.Steps, Step{Reason: reason, Command: command})
}

// whyNothing explains why no cluster can be upgraded.
func (d *drafter) whyNothing() string {
	if len(d.farBehind) > 0 {
		return d.earlierStep()
	}
	why := fmt.Sprintf("no policy in namespace %s follows only the patches of a cluster that can leave %s", d.Namespace, d.previous())
	if len(d.followers("")) == 0 {
		return why + ". Draft one with --follow, or a single upgrade with --version"
	}
	return strings.Join(append([]string{why}, d.result.Findings.Lines()...), "; ")
}

func (d *drafter) earlierStep() string {
	next := release.MinorNumber(d.Version)
	for _, wc := range d.farBehind {
		next = min(next, d.nextMinor(wc))
	}
	return fmt.Sprintf("%s cannot get %s yet, because Kubernetes upgrades one minor version at a time. Start with --minor %s",
		policy.JoinNames(pathsOf(d.farBehind)), version.MinorOf(d.Version), release.MinorName(next))
}

func pathsOf(clusters []*fleetv1.WorkloadCluster) (paths []string) {
	for _, wc := range clusters {
		paths = append(paths, wc.Path())
	}
	slices.Sort(paths)
	return paths
}

// add drafts the policy of a fleet, with the settings of production.
func (d *drafter) add(name string, f *fleet) (err error) {
	if model.ByName(d.objects.Policies)[name] != nil {
		return fmt.Errorf("namespace %s already has a RolloutPolicy %s; delete it to draft it again, or choose another name", d.Namespace, name)
	}
	p := &fleetv1.RolloutPolicy{Namespace: d.Namespace, Name: name, Spec: *f.production().Spec.DeepCopy()}
	p.Spec.Paused = false
	p.Spec.Change = &fleetv1.Change{RequestedBy: d.RequestedBy}
	waves := d.wavesOf(f)
	setWaves(&p.Spec, waves)
	p.Spec.Checks = checksOf(waves)
	d.keepWorkloadsCheck(&p.Spec, f)
	d.setSingleControlPlane(&p.Spec, f)
	d.addDrainSteps(&p.Spec, f)
	p.Spec.Clusters = d.restrictions(f)
	var calendars []*fleetv1.MaintenanceCalendar
	if !d.isFixed() {
		d.link(&p.Spec, f)
	} else if calendars, err = d.fixVersion(p, f, waves); err != nil {
		return fmt.Errorf("--minor %s: %w; use --minor %s, which has the clusters, windows and limits of the patch policies", d.Version, err, version.MinorOf(d.Version))
	}
	p.Spec = findings.PolicySpec{RolloutPolicySpec: &p.Spec, Policies: d.objects.Policies, Catalogs: d.objects.Catalogs}.WithoutDefaults()
	manifests, err := render(p, waves, calendars)
	d.result.YAML = strings.TrimPrefix(d.result.YAML+manifests, "---\n")
	d.addSteps(p, f, waves)
	return err
}

// keepWorkloadsCheck turns the default check off only if all stages do.
func (d *drafter) keepWorkloadsCheck(spec *fleetv1.RolloutPolicySpec, f *fleet) {
	checks := func(s *minorStage) bool { return ptr.Deref(s.Spec.CheckWorkloads, true) }
	if i := slices.IndexFunc(f.stages, checks); i >= 0 && !checks(f.production()) {
		spec.CheckWorkloads = nil
		d.warn("the draft checks the workloads of all clusters, as policy " + f.stages[i].Name + " does, although policy " + f.production().Name +
			" has checkWorkloads: false")
	}
}

// link lets a policy take its clusters, windows and releases from the patch policies.
func (d *drafter) link(spec *fleetv1.RolloutPolicySpec, f *fleet) {
	for _, s := range f.stages {
		spec.PatchedBy = append(spec.PatchedBy, s.Name)
	}
	patches, first := spec.Target.Follow, f.stages[0]
	minAge := &metav1.Duration{Duration: first.Spec.MinAge(model.ByName(d.objects.Catalogs)[patches.Catalog])}
	spec.Target.Follow = &fleetv1.Follow{Catalog: patches.Catalog, MinAge: minAge, UpTo: d.Version, Revisions: patches.Revisions}
	spec.Target.MinorUpgrade = fleetv1.MinorUpgradeAllow
	spec.Calendars = nil
	spec.CalendarsByCluster = nil
	spec.AnyTime = nil
	if spec.CatchUp != nil { // The clusters that are created meanwhile need the upgrade too.
		spec.CatchUp.Behind = ""
	}
}

func (d *drafter) addSteps(p *fleetv1.RolloutPolicy, f *fleet, waves []*wave) {
	series, v := d.namespace.Series(p), d.firstRelease(f)
	d.addStep("Before you apply it, find removed APIs and whatever else would obstruct the upgrade",
		term.ForHub("windlass preflight", d.HubFlags)+" --to "+cmp.Or(v, d.Version)+" -n "+d.Namespace)
	if names, _ := series.MissingValues(cmp.Or(v, f.releases[0])); len(names) > 0 && v != "" {
		d.addStep("Publish its node images",
			term.ForHub("windlass catalog add", d.HubFlags)+" "+p.Spec.Target.Catalog()+" "+v+" --value "+strings.Join(names, "=… --value ")+"=…"+" -n "+d.Namespace)
	}
	if fix := lastFixes(series.PatchPolicies(series.Policy), d.Version); !d.isFixed() && model.AsksForFix(series, cmp.Or(v, d.Version)) {
		d.addStep(versionOf(fix.patch)+" was expedited, so no cluster starts until you name a release of "+d.Version+" that has its fix",
			term.ForHub("windlass expedite", d.HubFlags)+" "+cmp.Or(v, d.Version+".…")+` --reason="…"`+" -n "+d.Namespace)
	}
	if slices.ContainsFunc(waves, func(w *wave) bool { return w.Approval != nil && len(w.Names) > 0 }) {
		d.addStep("Another user approves its waves, all at once or by name",
			term.ForHub("windlass approve", d.HubFlags)+" "+p.Name+` --all --reason="…"`+" -n "+d.Namespace)
	}
	when := "Delete it when it has finished, and no more clusters are created with " + d.previous()
	if d.isFixed() {
		when = "When it has finished, delete it"
	}
	d.addStep(when,
		term.ForHub("kubectl delete", d.HubFlags)+" rolloutpolicy "+p.Name+" -n "+d.Namespace)
}
