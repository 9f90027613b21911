// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

func TestFlagsConfigureTheAgent(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("a", 64)
	for title, c := range map[string]struct {
		released string
		settings setup.Settings
		want     string // in the manifests, or in the error
	}{
		"a tag":    {settings: setup.Settings{EngineImage: new("mirror.example.com:5000/engine:v1")}, want: "image: mirror.example.com:5000/engine:v1\n"},
		"a digest": {settings: setup.Settings{EngineImage: new("mirror.example.com/engine" + digest)}, want: "image: mirror.example.com/engine" + digest},
		"a mirror of the release": {
			"registry.example.com/engine" + digest, setup.Settings{EngineImage: new("mirror.example.com:5000/engine")}, "image: mirror.example.com:5000/engine" + digest,
		},
		"a mirror without a release": {settings: setup.Settings{EngineImage: new("mirror.example.com/engine")}, want: "needs a tag or a digest"},
		"no reference":               {settings: setup.Settings{EngineImage: new("A B")}, want: `--engine-image "A B" is not an image reference`},
		"a pull secret": {
			"registry.example.com/engine" + digest, setup.Settings{EnginePullSecrets: []string{"mirror"}}, "imagePullSecrets:\n      - name: mirror\n",
		},
		"a kind without a group":    {settings: setup.Settings{EngineControlPlaneKinds: []string{"Kubeadm"}}, want: `"Kubeadm" must be a kind with its group`},
		"a relative folder":         {settings: setup.Settings{EngineSnapFolders: []string{"snaps"}}, want: `--engine-snap-folders "snaps" must be the absolute`},
		"a folder without an image": {settings: setup.Settings{EngineSnapFolders: []string{"/snaps"}}, want: "require --engine-image"},
		"an API port":               {settings: setup.Settings{EngineAPIPorts: []int{16443}}, want: "  - ports:\n    - port: 16443\n      protocol: TCP\n  - ports:\n"},
	} {
		t.Run(title, func(t *testing.T) {
			p, mc, _ := newFixture(t).person()
			p.Member, p.EngineImage = nil, c.released
			c.settings.Access, c.settings.Engine = "Upgrade", "Agent"
			file, got := filepath.Join(t.TempDir(), "member.yaml"), ""
			if err := p.Register(t.Context(), mc, setup.Options{Settings: c.settings, MemberOut: file}); err != nil {
				got = err.Error()
			} else if text, err := os.ReadFile(file); err == nil {
				got = string(text)
			}
			if !strings.Contains(got, c.want) {
				t.Errorf("no %q in:\n%s", c.want, got)
			}
		})
	}
}
