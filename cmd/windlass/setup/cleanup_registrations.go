// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/policy/text"
)

// printRegistrations names each registration, with the command that removes it.
func (c Cleaner) printRegistrations(ctx context.Context) {
	all, err := findRegistrations(ctx, c.Client)
	if err != nil {
		c.print("Warning: the registrations of this management cluster are unknown: " + err.Error())
	}
	for _, r := range all {
		c.print("Registration " + r.Name + " is kept: " + describeRegistration(r) + ". If its hub is gone, remove it with:")
		_, _ = fmt.Fprint(c.Out, term.Command("  ", c.Command+" --registration="+r.Name))
	}
}

func describeRegistration(r foundRegistration) string {
	var notable []string
	for _, account := range r.Accounts {
		scope := cmp.Or(text.Abbreviate(r.Namespaces, 5), "no namespace")
		if slices.Contains(r.Namespaces, "") {
			scope = "all namespaces"
		}
		notable = append(notable, "the hub's "+objectKey(account)+" (with access to "+scope+")")
	}
	if r.Guards {
		notable = append(notable, "the admission policy of --guard-versions")
	}
	count := term.Plural(len(r.Accounts)+len(r.Others), "object")
	if len(notable) == 0 {
		return count
	}
	return count + ", among them " + strings.Join(notable, " and ")
}

// RemoveRegistration deletes the objects of one registration, and the leftovers in its namespaces. The ServiceAccount comes first, which
// stops a hub that still runs. The bindings come after the leftovers, so that a repeated command still finds the namespaces.
func (c Cleaner) RemoveRegistration(ctx context.Context, name string) error {
	result := "Removed"
	if c.DryRun {
		c.Client = client.NewDryRunClient(c.Client)
		result = "Would remove"
	}
	all, err := findRegistrations(ctx, c.Client)
	if err != nil {
		return err
	}
	r, err := find(all, name)
	if err != nil {
		return err
	}
	if err := deleteRegistered(ctx, c.Client, r.Accounts); err != nil {
		return err
	}
	if slices.ContainsFunc(all, r.Overlaps) {
		c.print("Another registration covers its namespaces, so claims and holds are kept. While no hub upgrades clusters there, remove them with:")
		_, _ = fmt.Fprint(c.Out, term.Command("  ", c.Command+" --namespaces="+cmp.Or(strings.Join(r.Namespaces, ","), "'*'")))
	} else if len(r.Namespaces) > 0 {
		if err := c.clean(ctx, r.Namespaces); err != nil {
			return err
		}
	}
	if err := deleteRegistered(ctx, c.Client, r.Others); err != nil {
		return fmt.Errorf("%w; run this command again to complete the removal", err)
	}
	c.print(result + " registration " + name + ": " + describeRegistration(r) + ".")
	c.print("The namespace " + config.Namespace + " is kept, and so are copied machine templates, which clusters may use.")
	if r.Guards {
		c.print("Without that policy, a manifest or chart with an earlier version can downgrade its cluster.")
	}
	return nil
}

func find(all []foundRegistration, name string) (foundRegistration, error) {
	var names []string
	for _, r := range all {
		if r.HasName(name) {
			return r, nil
		}
		names = append(names, r.Name)
	}
	return foundRegistration{}, fmt.Errorf("--registration %q is not a registration of this management cluster, which has %s",
		name, cmp.Or(strings.Join(names, ", "), "none"))
}

func (c Cleaner) print(paragraph string) {
	_, _ = fmt.Fprint(c.Out, term.Wrap(80, "", "  ", paragraph))
}
