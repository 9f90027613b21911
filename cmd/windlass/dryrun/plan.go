// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"cmp"
	"errors"
	"io"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/format"
)

// Plan plans a policy over an inventory.
type Plan struct{ Common }

// Run prints the plan. now is the default of From. If the files contain no inventory, hub reads it from the namespace
// of their policy; an empty namespace means the default one.
func (p Plan) Run(out io.Writer, now time.Time, hub func(namespace string) (*files.Objects, error)) error {
	from, zone, err := p.parse(now)
	if err != nil {
		return err
	}
	objects, err := p.read()
	if err != nil {
		return err
	}
	fromFiles := *objects
	if len(objects.Members) == 0 {
		namespace := ""
		if len(objects.Policies) == 1 {
			namespace = objects.Policies[0].Namespace
			p.Policy = cmp.Or(p.Policy, objects.Policies[0].Name)
		}
		inventory, err := hub(namespace)
		if err != nil {
			return err
		}
		if objects.Merge(inventory); len(objects.Policies) == 0 {
			return errors.New("this namespace of the hub has no RolloutPolicy; specify one with -f policy.yaml, or choose another namespace " +
				"with --namespace")
		}
	}
	r, err := p.forecast(objects, &fromFiles, from)
	if err != nil {
		return err
	}
	preview := r.Preview()
	p.progress("")
	return format.Print(out, p.Output, preview, func(out io.Writer) error { return preview.Text(out, zone) })
}
