// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"io"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// buildInfo describes this build.
type buildInfo struct {
	Windlass       string `json:"windlass"`
	HubImage       string `json:"hubImage,omitempty"`
	EngineImage    string `json:"engineImage,omitempty"`
	DashboardImage string `json:"dashboardImage,omitempty"`
	HubAPI         string `json:"hubAPI"`
	Report         string `json:"report"`
	Go             string `json:"go"`
	Platform       string `json:"platform"`
}

func (v buildInfo) text(out io.Writer) error {
	const none = "(no embedded image: this is not a release)"
	_, err := fmt.Fprintf(out, "windlass %s\nhub     %s\nengine  %s\nhub API %s\nreport  %s\nbuilt   %s %s\n", v.Windlass,
		cmp.Or(v.HubImage, none), cmp.Or(v.EngineImage, none), v.HubAPI, v.Report, v.Go, v.Platform)
	return err
}

// versionCommand prints the version of the CLI and of the API that it reads.
func versionCommand() *cobra.Command {
	output := ""
	command := &cobra.Command{
		Use:   "version",
		Short: "Print the version of this CLI and its API",
		Args:  flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			v := buildInfo{
				program.DescribeVersion(), program.HubImage, program.EngineImage, program.DashboardImage, fleetv1.GroupVersion.String(), show.APIVersion,
				runtime.Version(), runtime.GOOS + "/" + runtime.GOARCH,
			}
			return term.Print(c.OutOrStdout(), output, v, v.text)
		},
	}
	outputFlag(command, &output, "text")
	return command
}
