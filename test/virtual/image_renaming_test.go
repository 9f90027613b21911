// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestANewClusterWithARenamedImageHoldsNoOther(t *testing.T) {
	inTemplatesAndVariables(t, func(t *testing.T, hasClass bool) {
		for _, scheme := range []string{"golden-", "acme-ubuntu-k8s-"} {
			first, second := scheme+virtual.InitialVersion, scheme+newVersion
			f := newImageFleet(t, hasClass, oldUbuntu, oldUbuntu, first)
			f.release(virtual.InitialVersion, first)
			f.apply(f.target, checksImages)
			f.wantFleet(6*time.Hour, 1, first, first, first)
			f.release(newVersion, second)
			f.wantFleet(6*time.Hour, 2, second, second, second)
		}
	})
}

func TestAMixedFleetIsNotTakenForARenamedImage(t *testing.T) {
	const gpu = "ubuntu-2204-gpu-kube-v1.33.4"
	inTemplatesAndVariables(t, func(t *testing.T, hasClass bool) {
		for name, c := range map[string]struct {
			us, za    string
			published bool
		}{
			"most clusters name another operating system": {oldRHEL, oldRHEL, true},
			"the family is older than the catalog":        {gpu, gpu, false},
			"most clusters have a variant":                {gpu, gpu, true},
			"no family is the most common":                {gpu, oldRHEL, true},
		} {
			t.Run(name, func(t *testing.T) {
				f := newImageFleet(t, hasClass, oldUbuntu, c.us, c.za)
				if c.published {
					f.release(virtual.InitialVersion, oldUbuntu)
				}
				f.release(newVersion, newUbuntu)
				f.apply(f.target, checksImages)
				f.wantFleet(6*time.Hour, 1, newUbuntu, c.us, c.za)
				f.release(newVersion, newUbuntu+"-2")
				f.wantFleet(6*time.Hour, 2, newUbuntu+"-2", c.us, c.za)
			})
		}
	})
}
