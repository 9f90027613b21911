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

	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
)

// preflightOptions holds the options of the preflight command, which reports obstacles to an upgrade.
type preflightOptions struct {
	*options
	checkFlags
	contextFlags

	paths    []string
	hubFlags string
	all      bool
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
			p.hubFlags = textFlags(c)
			p.summarizes = !p.all
			switch err := cmp.Or(p.validate(), p.validateContexts()); {
			case err != nil:
				return err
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
	flags.BoolVar(&p.all, "all", false, "List each check of each cluster, instead of each finding once")
	flags.StringVar(&p.to, "to", "", "The target version. Default: that of the policy, or the next minor version of each cluster")
	flags.StringSliceVarP(&p.paths, "filename", "f", nil, "File or directory with an inventory and optionally a policy, or - for standard input; can be repeated")
	p.addTo(flags)
	return command
}

func (p *preflightOptions) fleet(objects *model.Snapshot) diagnose.Fleet {
	fleet := diagnose.Fleet{Snapshot: *objects, HubFlags: p.hubFlags, Now: p.Now()}
	if p.to != "" {
		fleet.To = "v" + strings.TrimPrefix(p.to, "v")
	}
	return fleet
}

func (p *preflightOptions) runs(objects *model.Snapshot, where string) (runs []*diagnose.CheckRun, err error) {
	fleet := p.fleet(objects)
	clusters, err := p.selected(objects.WorkloadClusters, where)
	upgrades := fleet.Upgrades(clusters)
	for _, u := range upgrades {
		runs = append(runs, fleet.Readiness(u, fleetv1.CheckRunSpec{To: p.to})...)
	}
	p.addObstacles(fleet, upgrades)
	return runs, err
}

// addObstacles omits a result without findings, unless it is the only one.
func (p *preflightOptions) addObstacles(fleet diagnose.Fleet, upgrades []next.Planned) {
	p.known, p.addOns = fleet.Obstacles(upgrades)
	p.known = slices.DeleteFunc(p.known, func(run *diagnose.CheckRun) bool { return len(run.Findings) == 0 && len(p.paths) == 0 })
}

func (p *preflightOptions) offline(c *cobra.Command, policy []string) error {
	if len(p.contexts) > 0 {
		return errors.New("--filename and --member-context are mutually exclusive")
	}
	objects, err := input.Read(c.InOrStdin(), p.paths...)
	warn(c.ErrOrStderr(), objects.Notes)
	if slices.ContainsFunc(objects.Policies, func(rp *fleetv1.RolloutPolicy) bool { return rp.Spec.Target.ValuesFrom != "" }) {
		c.PrintErr(forecast.AssumeReleases(objects, nil, "", p.Now())) // Such a policy has no plan without its values.
	}
	switch {
	case err != nil:
	case len(policy) > 0:
		_, err = p.runsOfPolicies(objects, policy, "")
	case len(objects.Policies) > 0:
		_, err = p.runsOfPolicies(objects, slices.Sorted(maps.Keys(model.ByName(objects.Policies))), "")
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
	objects, err := p.inventory(c.Context(), c.ErrOrStderr(), namespace, namespace, 0)
	if err != nil {
		return err
	}
	var runs []*diagnose.CheckRun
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

// runsOfPolicies checks each cluster that some policies would upgrade.
func (p *preflightOptions) runsOfPolicies(objects *model.Snapshot, policies []string, namespace string) (runs []*diagnose.CheckRun, err error) {
	fleet, upgrades := p.fleet(objects), map[string][]next.Planned{}
	for _, policy := range policies {
		own, err := fleet.UpgradesOf(policy, namespace)
		if err != nil {
			return nil, err
		}
		for _, u := range own {
			upgrades[u.Cluster.Name] = append(upgrades[u.Cluster.Name], u)
		}
	}
	planned := slices.DeleteFunc(slices.Clone(objects.WorkloadClusters), func(wc *fleetv1.WorkloadCluster) bool { return len(upgrades[wc.Name]) == 0 })
	planned, err = p.selected(planned, "the plan of policy "+strings.Join(policies, ", "))
	var chosen []next.Planned
	for _, wc := range planned {
		chosen = append(chosen, upgrades[wc.Name]...)
	}
	for _, u := range chosen {
		noDrain := u.Upgrade != nil && model.NoDrain(u.Upgrade)
		runs = append(runs, fleet.Readiness(u, fleetv1.CheckRunSpec{To: cmp.Or(p.to, u.Version()), NoDrain: noDrain})...)
	}
	p.addObstacles(fleet, chosen)
	return runs, err
}

func (p *preflightOptions) direct(c *cobra.Command) error {
	var sources []input.Source
	var connections []func() diagnose.Management
	for i, name := range p.contexts {
		if !slices.Contains(p.contexts[:i], name) {
			m := memberFlags{context: name, kubeconfig: p.kubeconfig}
			connect := sync.OnceValues(p.connectTo(m))
			sources = append(sources, input.ContextSource(name, p.namespaces, connect))
			connections = append(connections, func() (to diagnose.Management) { // one that has failed has no clusters
				to.Reader, _ = connect()
				to.Config, _ = m.config(*p.flags.KubeConfig)
				return to
			})
		}
	}
	progress := progressOn(c.ErrOrStderr())
	progress("Checking clusters")
	objects, unread := input.CollectInventory(c.Context(), sources, config.FleetNamespace, p.Now())
	management := map[string]diagnose.Management{}
	for i, name := range input.SourceNames(sources) {
		management[name] = connections[i]()
	}
	runs, err := p.runs(objects, "the inventory")
	diagnose.Direct(c.Context(), management, runs, p.Now)
	if progress(""); err != nil {
		return cmp.Or(unread, err)
	}
	return errors.Join(p.print(c, runs), unread)
}
