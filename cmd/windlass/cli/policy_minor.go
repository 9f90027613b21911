// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	authenticationv1 "k8s.io/api/authentication/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

func minorFlags(flags *pflag.FlagSet, r *draft.MinorRequest) {
	flags.StringVar(&r.Version, "minor", "", "Take the clusters of the policies that follow patches to this minor version, such as v1.36; v1.36.5 fixes the release")
	flags.StringArrayVar(&r.Except, "except", nil, "With --minor, a label selector for the clusters that stay behind, such as team=bank; can be repeated")
}

// draftMinor implements policy new --minor.
func (o *options) draftMinor(c *cobra.Command, r draft.MinorRequest, paths []string) error {
	if r.Version == "" {
		return errors.New("--except requires --minor")
	}
	for _, flag := range []string{"follow", "catalog", "version", "window", "zone"} {
		if c.Flags().Changed(flag) {
			return fmt.Errorf("--minor and --%s are mutually exclusive: the draft takes its settings from the policies that follow patches", flag)
		}
	}
	all, namespace, err := o.draftInput(c, paths, hubstate.Rollouts)
	if err != nil {
		return err
	}
	r.Namespace = namespace
	r.Now = o.Now()
	r.HubFlags = hubFlags(c)
	r.RequestedBy = "YOUR-USER-NAME"
	if len(paths) == 0 {
		if r.RequestedBy, err = o.userName(c.Context()); err != nil {
			return err
		}
	}
	result, err := draft.MinorPolicy(r, all)
	if err != nil {
		return err
	}
	printFindings(c, result)
	printSteps(c, result.Steps)
	_, err = io.WriteString(c.OutOrStdout(), result.YAML)
	return err
}

func (o *options) userName(ctx context.Context) (string, error) {
	hub, _, err := o.hub()
	if err != nil {
		return "", err
	}
	review := &authenticationv1.SelfSubjectReview{}
	if err := hub.Create(ctx, review); err != nil {
		return "", fmt.Errorf("looking up your user name: %w", err)
	}
	return review.Status.UserInfo.Username, nil
}
