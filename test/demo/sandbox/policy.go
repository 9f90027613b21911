// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sandbox

import (
	"bytes"
	"context"
	_ "embed" // for the policies
	"os"
	"path/filepath"
	"text/template"
	"time"
	_ "time/tzdata" // for machines without time zone data

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/test/env"
)

// PolicyFile is the name of the policy in the sandbox's directory.
const PolicyFile = "policy.yaml"

//go:embed policy.yaml.tmpl
var policyTemplate string

//go:embed stages.yaml
var snapStages []byte

//go:embed stages-clusterapi.yaml
var imageStages []byte

// dailyWindow is the maintenance window of a region.
type dailyWindow struct {
	Region string
	Start  time.Time
	Late   bool
}

// Times are the settings in which the policies of the sandbox, the demo and the tests differ.
type Times struct {
	// Soak is how long the canary soaks. After MachineTimeout, BadVersion fails there.
	Soak, MachineTimeout time.Duration
	// LateWindow is the minute in which the window of LateRegion opens. The other windows are open.
	LateWindow time.Time
	// SkipWorkloads turns off the check of workloads, which waits ten seconds after each machine.
	SkipWorkloads bool
}

// WritePolicy writes PolicyFile.
func (s *Sandbox) WritePolicy(times Times) error {
	values := struct {
		Soak, MachineTimeout, Operator string
		SkipWorkloads                  bool
		Windows                        []dailyWindow
	}{Soak: text.Setting(times.Soak), MachineTimeout: text.Setting(times.MachineTimeout), Operator: operator, SkipWorkloads: times.SkipWorkloads}
	for _, r := range regions {
		zone, err := time.LoadLocation(r.zone)
		if err != nil {
			return err
		}
		w := dailyWindow{Region: r.name, Start: s.started.Truncate(time.Hour).In(zone), Late: r.name == LateRegion}
		if w.Late {
			w.Start = times.LateWindow.In(zone)
		}
		values.Windows = append(values.Windows, w)
	}
	var manifest bytes.Buffer
	if err := template.Must(template.New(PolicyFile).Parse(policyTemplate)).Execute(&manifest, values); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(s.Dir, PolicyFile), manifest.Bytes(), 0o600)
}

// createCatalog creates a catalog with the release that the clusters run at first.
func (s *Sandbox) createCatalog(ctx context.Context, name string, first fleetv1.ListedVersion) error {
	return s.Hub.Create(ctx, &fleetv1.VersionCatalog{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{first}},
	})
}

// writeStages writes stages.yaml, which has the policies staging and production.
func (s *Sandbox) writeStages(stages []byte) error {
	return os.WriteFile(filepath.Join(s.Dir, "stages.yaml"), stages, 0o600)
}
