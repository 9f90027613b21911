// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import "testing"

func TestTheReadmeIsComparedWithTheOutput(t *testing.T) {
	const output = `$ kubectl apply -f policy.yaml
   0:21  Rollout patches-9c2b1 starts: v1.35.5
   0:35  Canary eu-1 failed: machine eu-1-md-0
         is NotReady
`
	block := func(lines string) string { return "# Windlass\n\n```console\n" + lines + "\n```\n" }
	for name, test := range map[string]struct {
		readme  string
		wantErr bool
	}{
		"some lines in their order":   {readme: block("$ kubectl apply -f policy.yaml\n…\n  Canary eu-1 failed: … NotReady")},
		"another name of the rollout": {readme: block("Rollout patches-0781f starts: v1.35.5")},
		"other line breaks":           {readme: block("machine eu-1-md-0 is NotReady")},
		"a line that was not printed": {readme: block("Rollout patches-9c2b1 starts: v1.35.6"), wantErr: true},
		"another order":               {readme: block("Canary eu-1 failed\n$ kubectl apply -f policy.yaml"), wantErr: true},
		"no block":                    {readme: "# Windlass\n", wantErr: true},
	} {
		if err := compareReadme(test.readme, output); (err != nil) != test.wantErr {
			t.Errorf("%s: error %v, want one: %t", name, err, test.wantErr)
		}
	}
}
