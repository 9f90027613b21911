// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/dryrun"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/inventory"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/preflight"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// preflightOptions holds the options of the preflight command, which reports obstacles to an upgrade.
type preflightOptions struct {
	*options
	checkFlags

	contexts, namespaces, paths []string
	kubeconfig                  string
}

func preflightCommand(o *options) *cobra.Command {
	p := &preflightOptions{options: o}
	command := &cobra.Command{
		Use: "preflight [policy]", Short: "Find what would obstruct an upgrade",
		Long: "preflight finds PodDisruptionBudgets that would block a drain, admission webhooks that are down, and APIs in use\n" +
			"that the target version removes. It checks the fleet, the clusters that a policy would upgrade, or one cluster, and\n" +
			"changes nothing in them. The hub needs register --workload-access Read. With --member-context no hub is used, and you\n" +
			"need to read the kubeconfig Secrets of the clusters.\n" +
			"It also lists known obstacles, such as removed flags. With -f it checks only those, in the output of windlass inventory.\n" +
			"The exit code is 2 if a check fails, and otherwise 1 if a result other than KnownObstacles is unknown.",
		Example: "  windlass preflight k8s-1-34\n  windlass preflight --cluster eu-1 --to v1.34\n  windlass preflight --member-context mgmt-eu -o json\n" +
			"  windlass preflight -f inventory.yaml --to v1.34.8",
		Args: onePolicy, ValidArgsFunction: o.completePolicies,
		RunE: func(c *cobra.Command, args []string) error {
			switch err := p.validate(); {
			case err != nil:
				return err
			case len(p.contexts) == 0 && (len(p.namespaces) > 0 || p.kubeconfig != ""):
				return errors.New("--namespaces and --member-kubeconfig require --member-context")
			case len(p.paths) > 0:
				return p.offline(c, args)
			case len(p.contexts) == 0:
				return p.throughHub(c, args)
			case len(args) > 0:
				return errors.New("--member-context reads no policy; omit the policy, and specify its version with --to")
			}
			return p.direct(c)
		},
	}
	flags := command.Flags()
	p.add(flags)
	flags.StringVar(&p.to, "to", "", "The target version. Default: that of the policy, or the next minor version of each cluster")
	flags.StringSliceVarP(&p.paths, "filename", "f", nil, "File or directory with an inventory and optionally a policy, or - for standard input; can be repeated")
	flags.StringArrayVar(&p.contexts, "member-context", nil, "Context of your kubeconfig for a management cluster; can be repeated")
	flags.StringVar(&p.kubeconfig, "member-kubeconfig", "", "The kubeconfig with these contexts. Default: as for kubectl")
	flags.StringSliceVar(&p.namespaces, "namespaces", nil, "Namespaces to read in each context. Default: all")
	return command
}

func (p *preflightOptions) runs(objects *files.Objects, where string) (runs []*preflight.Run, err error) {
	fleet := preflight.NewFleet(objects)
	clusters, err := p.selected(objects.Clusters, where)
	for _, wc := range clusters {
		p.addObstacles(wc, fleet.Upgrade(wc, p.Now()))
		runs = append(runs, preflight.Readiness(wc, fleetv1.CheckRunSpec{To: p.to}, "")...)
	}
	return runs, err
}

// addObstacles omits a result without findings, unless it is the only one.
func (p *preflightOptions) addObstacles(wc *fleetv1.WorkloadCluster, u observe.PlannedUpgrade) {
	u.Target = cmp.Or(p.to, u.Target)
	if run := preflight.Obstacles(wc, u); len(run.Findings) > 0 || len(p.paths) > 0 {
		p.known = append(p.known, run)
	}
}

func (p *preflightOptions) offline(c *cobra.Command, policy []string) error {
	if len(p.contexts) > 0 {
		return errors.New("--filename and --member-context are mutually exclusive")
	}
	objects, err := files.Read(c.InOrStdin(), p.paths...)
	warn(c.ErrOrStderr(), objects.Notes)
	if slices.ContainsFunc(objects.Policies, func(rp *fleetv1.RolloutPolicy) bool { return rp.Spec.Target.ValuesFrom != "" }) {
		c.PrintErr(dryrun.AssumeReleases(objects, nil, "")) // Such a policy has no plan without its values.
	}
	switch {
	case err != nil:
	case len(policy) > 0:
		_, err = p.runsOfPolicies(objects, policy, "")
	case len(objects.Policies) > 0:
		_, err = p.runsOfPolicies(objects, slices.Sorted(maps.Keys(observe.ByName(objects.Policies))), "")
	default:
		_, err = p.runs(objects, "the inventory")
	}
	if err != nil {
		return err
	}
	return p.print(c, nil)
}

func (p *preflightOptions) throughHub(c *cobra.Command, policy []string) error {
	hub, namespace, err := p.oneNamespace(c)
	if err != nil {
		return err
	}
	objects, err := p.inventory(c.Context(), c.ErrOrStderr(), namespace, namespace)
	if err != nil {
		return err
	}
	var runs []*preflight.Run
	if len(policy) > 0 {
		runs, err = p.runsOfPolicies(objects, policy, namespace)
	} else {
		runs, err = p.runs(objects, "namespace "+namespace)
	}
	if err != nil {
		return err
	}
	return p.onHub(c, hub, namespace, p.Suffix(), runs)
}

// checkedUpgrade is the upgrade for which a cluster is checked.
type checkedUpgrade struct {
	observe.PlannedUpgrade
	noDrain bool
	// budgets is the result of budgetsCheck.
	budgets string
}

// runsOfPolicies checks each cluster that some policies would upgrade.
func (p *preflightOptions) runsOfPolicies(objects *files.Objects, policies []string, namespace string) (runs []*preflight.Run, err error) {
	upgrades := map[string][]checkedUpgrade{}
	for _, policy := range policies {
		own, err := p.upgradesOf(objects, policy, namespace)
		if err != nil {
			return nil, err
		}
		for name, u := range own {
			upgrades[name] = append(upgrades[name], u)
		}
	}
	planned := slices.DeleteFunc(slices.Clone(objects.Clusters), func(wc *fleetv1.WorkloadCluster) bool { return len(upgrades[wc.Name]) == 0 })
	planned, err = p.selected(planned, "the plan of policy "+strings.Join(policies, ", "))
	for _, wc := range planned {
		for _, u := range upgrades[wc.Name] {
			p.addObstacles(wc, u.PlannedUpgrade)
			runs = append(runs, preflight.Readiness(wc, fleetv1.CheckRunSpec{To: cmp.Or(p.to, u.Target), NoDrain: u.noDrain}, u.budgets)...)
		}
	}
	return runs, err
}

// upgradesOf returns the last upgrade that a policy plans for each cluster, by name. If it has no release to install, those are the
// upgrades to the next patch.
func (p *preflightOptions) upgradesOf(objects *files.Objects, policy, namespace string) (map[string]checkedUpgrade, error) {
	rollouts, err := forecast.Rollouts(objects, policy, namespace, p.Now())
	if err != nil {
		return nil, err
	}
	if len(rollouts) == 0 {
		return p.nextPatches(objects, observe.ByName(objects.Policies)[policy]), nil
	}
	members, clusters, upgrades := observe.ByName(objects.Members), observe.ByName(objects.Clusters), map[string]checkedUpgrade{}
	for _, r := range rollouts {
		checks := r.Hub.RolloutChecks()
		for _, cu := range r.Hub.Upgrades {
			onlySoaks := cu.Spec.Recheck && len(r.Hub.Policy.Spec.PatchedBy) > 0
			if wc := clusters[cu.Spec.WorkloadCluster.Name]; cu.Spec.Ineligible == nil && !onlySoaks {
				u := observe.UpgradeOf(wc, members[wc.Spec.ManagementCluster], cu, p.Now())
				upgrades[wc.Name] = checkedUpgrade{u, observe.NoDrain(cu), budgetsCheck(checks, cu.Spec.Wave)}
			}
		}
	}
	return upgrades, nil
}

func (p *preflightOptions) nextPatches(objects *files.Objects, following *fleetv1.RolloutPolicy) map[string]checkedUpgrade {
	fleet, upgrades := preflight.NewFleet(objects), map[string]checkedUpgrade{}
	budgets := budgetsCheck(observe.NewChecks(nil, following.Spec.Checks, objects.Checks, nil), "")
	for _, wc := range objects.Clusters {
		if u, found := fleet.NextPatch(following.Name, wc, p.Now()); found {
			upgrades[wc.Name] = checkedUpgrade{u, u.InPlace && following.Spec.Upgrade.Settings().Drain == nil, budgets}
		}
	}
	return upgrades
}

// budgetsCheck returns the name of the first Check of a wave that exempts budgets, if there is one.
func budgetsCheck(checks observe.Checks, wave string) string {
	for _, rule := range checks.Rules {
		if spec := checks.Specs[rule.Name]; spec != nil && len(spec.ExemptBudgets) > 0 && rule.AppliesTo(wave) {
			return rule.Name
		}
	}
	return ""
}

func (p *preflightOptions) direct(c *cobra.Command) error {
	var sources []inventory.Source
	var connections []func() preflight.Management
	for i, name := range p.contexts {
		if !slices.Contains(p.contexts[:i], name) {
			m := memberFlags{context: name, kubeconfig: p.kubeconfig}
			connect := sync.OnceValues(p.connectTo(m))
			sources = append(sources, inventory.Context(name, p.namespaces, connect))
			connections = append(connections, func() (to preflight.Management) { // one that has failed has no clusters
				to.Reader, _ = connect()
				to.Config, _ = m.config(*p.flags.KubeConfig)
				return to
			})
		}
	}
	progress := progressOn(c.ErrOrStderr())
	progress("Checking clusters")
	objects, unread := inventory.Collect(c.Context(), sources, config.FleetNamespace, p.Now())
	management := map[string]preflight.Management{}
	for i, name := range inventory.Names(sources) {
		management[name] = connections[i]()
	}
	runs, err := p.runs(objects, "the inventory")
	preflight.Direct(c.Context(), management, runs, p.Now)
	if progress(""); err != nil {
		return cmp.Or(unread, err)
	}
	return errors.Join(p.print(c, runs), unread)
}
