// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func hasImage(value string) func(*Upgrade) {
	return func(u *Upgrade) { u.Groups[0].KubeletSource.Images[0].Value = value }
}

func getsImage(value string) func(*Upgrade) {
	return func(u *Upgrade) { u.ClusterAPI.Images = []fleetv1.TemplateImage{{Value: value}} }
}

func hasSource(t fleetv1.KubeletSourceType) func(*Upgrade) {
	return func(u *Upgrade) { u.Groups[0].KubeletSource.Type = t }
}

func hasInferredField(u *Upgrade) {
	s := u.Groups[0].KubeletSource
	s.Images = append(s.Images, fleetv1.ImageField{Field: "ami.name", Value: "node-v1.33.4", Inferred: true})
}

func isStrict(u *Upgrade) { u.ImageCheck = fleetv1.ImageCheckStrict }

func asksToWait(u *Upgrade) { u.ImageCheck = fleetv1.ImageCheckWait }

func isInferredSource(u *Upgrade) { u.Groups[0].KubeletSource.Inferred = true }

func setsInferredField(u *Upgrade) {
	u.ClusterAPI.Images = []fleetv1.TemplateImage{{Field: "ami.name", Value: "node-v1.33.9"}}
}

func isUnread(u *Upgrade) { u.Groups[0].KubeletSource.TemplateUnread = true }

func isMisspelled(u *Upgrade) { u.Groups[0].KubeletSource.InvalidAnnotation = "Apt" }

func onUnlistedProvider(u *Upgrade) { u.Groups[0].KubeletSource.TemplateKind = "RackMachineTemplate" }

func hasClass(u *Upgrade) { u.Cluster.ClusterClass = "base" }

func changesVariable(name string) func(*Upgrade) {
	variable := func(name, value string) fleetv1.ClusterVariable {
		return fleetv1.ClusterVariable{Name: name, Value: value}
	}
	return func(u *Upgrade) {
		u.Cluster.Variables = []fleetv1.ClusterVariable{variable("image", "ami-1"), variable("gpuImage", "ami-9")}
		u.ClusterAPI.Variables = []fleetv1.ClusterVariable{variable(name, "ami-2")}
	}
}

func TestAFixedKubeletStopsOnlyWhatCannotWork(t *testing.T) {
	for name, tc := range map[string]struct {
		edits edits
		want  string
	}{
		"a fixed image":                {nil, "certain"},
		"no machines":                  {edits{func(u *Upgrade) { u.Groups[0].ByKubelet = nil }}, "certain"},
		"a new image":                  {edits{getsImage("ami-2")}, ""},
		"a value to be published":      {edits{getsImage("${values.image}")}, ""},
		"the same image":               {edits{getsImage("ami-1")}, "certain"},
		"a rollback to the same image": {edits{getsImage("ami-1"), func(u *Upgrade) { u.Restores = true }}, ""},
		"a new template":               {edits{func(u *Upgrade) { u.ClusterAPI.Templates.ControlPlane = "${cluster}-new" }}, ""},
		"the same template":            {edits{func(u *Upgrade) { u.ClusterAPI.Templates.ControlPlane = "${cluster}-cp" }}, "certain"},
		"the same version":             {edits{func(u *Upgrade) { u.Target = "v1.33.4" }}, ""},
		"the image has the target":     {edits{hasImage("node-v1.33.9")}, ""},
		"the nodes are newer":          {edits{hasImage("node-v1.33.1")}, "warning"},
		"a version has succeeded":      {edits{func(u *Upgrade) { u.Groups[0].KubeletSource.FollowedVersion = true }}, "warning"},
		"commands may install it":      {edits{func(u *Upgrade) { u.Groups[0].KubeletSource.Unless = "they do" }}, "warning"},
		"a commit":                     {edits{appliedBy("Kustomization/clusters")}, "warning"},
		"a script despite an image":    {edits{hasSource(fleetv1.KubeletScript), getsImage("ami-2")}, "certain"},
		"a lookup":                     {edits{hasSource(fleetv1.KubeletLookup)}, ""},
		"an unknown source":            {edits{hasSource(fleetv1.KubeletUnknown)}, "warning"},
		"an unknown source with Wait":  {edits{hasSource(fleetv1.KubeletUnknown), asksToWait}, "warning"},
		"an unknown source on request": {edits{hasSource(fleetv1.KubeletUnknown), isStrict}, "certain"},
		"unknown, with a new image":    {edits{hasSource(fleetv1.KubeletUnknown), getsImage("ami-2"), isStrict}, ""},
		"an unread template":           {edits{hasSource(fleetv1.KubeletUnknown), isUnread, isStrict}, "warning"},
		"unread, of any provider":      {edits{hasSource(fleetv1.KubeletUnknown), isUnread, onUnlistedProvider, isStrict}, "certain"},
		"a misspelled source":          {edits{hasSource(fleetv1.KubeletUnknown), isMisspelled, isStrict}, "certain"},
		"misspelled, but known":        {edits{hasSource(fleetv1.KubeletLookup), isMisspelled, isStrict}, "warning"},
		"a class ignores images":       {edits{hasClass, getsImage("ami-2")}, "certain"},
		"another class":                {edits{hasClass, func(u *Upgrade) { u.ClusterAPI.ClusterClass = "next" }}, ""},
		"its variable":                 {edits{hasClass, changesVariable("image")}, ""},
		"the variable of other pool":   {edits{hasClass, changesVariable("gpuImage")}, "certain"},
		"an inferred image":            {edits{hasInferredField, isInferredSource}, "warning"},
		"an inferred script":           {edits{hasSource(fleetv1.KubeletScript), isInferredSource}, "warning"},
		"an inferred image on request": {edits{hasInferredField, isInferredSource, asksToWait}, "certain"},
		"an inferred field on request": {edits{hasInferredField, getsImage("ami-2"), asksToWait}, "certain"},
		"both fields stay":             {edits{hasInferredField}, "certain"},
		"an inferred field stays":      {edits{hasInferredField, getsImage("ami-2")}, "warning"},
		"an inferred field changes":    {edits{hasInferredField, setsInferredField}, ""},
		"a derived image":              {edits{hasClass, hasImage("derived"), changesVariable("image")}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			groups := []fleetv1.OwnerStatus{{
				Kind: "KubeadmControlPlane", Name: "eu", Version: "v1.33.4", MachineTemplate: "eu-cp", ByKubelet: []fleetv1.VersionCount{{Name: "v1.33.4", Count: 3}},
				KubeletSource: &fleetv1.KubeletSource{
					Type: fleetv1.KubeletTemplate, TemplateKind: "AWSMachineTemplate", Images: []fleetv1.ImageField{{Field: "ami.id", Value: "ami-1", Role: fleetv1.ImageRoleImage}},
				},
			}}
			u := Upgrade{
				Name: "eu", Cluster: &fleetv1.WorkloadClusterStatus{ControlPlane: &groups[0]}, Groups: groups, Target: "v1.33.9", ClusterAPI: &fleetv1.ClusterAPITarget{},
			}
			for _, edit := range tc.edits {
				edit(&u)
			}
			var got []string
			for _, f := range bypassable(u) {
				if f.Warning {
					got = append(got, "warning")
				} else {
					got = append(got, "certain")
				}
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
				t.Error(diff)
			}
		})
	}
}
