// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kubeyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// invalidObjects has one object for each admission policy of the hub, which only that policy denies. The objects named
// misspelt have an unknown field, of-another has a false author, and lifted has a false liftedBy.
const invalidObjects = `
apiVersion: fleet.windlass.dev/v1alpha1
kind: ManagementCluster
metadata: {name: misspelt, namespace: fleet}
spec: {kubeconfigSecretRef: {name: a}, misspelt: true}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: misspelt, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable}
  clusters: {all: true}
  canaries: {none: true}
  anyTime: true
  misspelt: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: MaintenanceCalendar
metadata: {name: misspelt, namespace: fleet}
spec: {windows: [{schedule: 0 2 * * 6, duration: 4h}], misspelt: true}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Freeze
metadata: {name: misspelt, namespace: fleet}
spec: {scope: {all: true}, reason: holidays, by: windlass-test, misspelt: true}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Approval
metadata: {name: misspelt, namespace: fleet}
spec: {rollout: a, wave: b, planDigest: c, decision: Approved, reason: d, by: windlass-test, misspelt: true}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Freeze
metadata: {name: of-another, namespace: fleet}
spec: {scope: {all: true}, reason: holidays, by: somebody}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Freeze
metadata: {name: lifted, namespace: fleet}
spec: {scope: {all: true}, reason: holidays, by: windlass-test, liftedBy: somebody}
`

// installAdmission installs the hub's admission policies and waits until they are enforced.
func (s *Server) installAdmission(ctx context.Context, root string) error {
	for _, file := range []string{"checkruns.yaml", "pipelines.yaml", "unknown_fields.yaml", "acts.yaml", "secrets.yaml"} {
		data, err := os.ReadFile(filepath.Join(root, "config", "chart", "templates", "admission", file))
		if err != nil {
			return err
		}
		policies, err := Documents(data)
		if err != nil {
			return err
		}
		for _, p := range policies {
			if err := s.Client.Create(ctx, p); err != nil {
				return fmt.Errorf("creating %s %s: %w", p.GetKind(), p.GetName(), err)
			}
		}
	}
	return s.Guarded(ctx)
}

// Guarded waits until the hub's admission policies are enforced. An API server loads policies some time after their creation.
func (s *Server) Guarded(ctx context.Context) error {
	messages := map[string]string{
		"misspelt": `unknown field "misspelt"`, "of-another": "when spec.by is not the caller", "lifted": "must be the user who ends the Freeze",
	}
	return s.dryRunUntil(ctx, func(name string, err error) bool {
		return err != nil && strings.Contains(err.Error(), messages[name])
	})
}

// Unguarded waits until the hub's admission policies are no longer enforced.
func (s *Server) Unguarded(ctx context.Context) error {
	return s.dryRunUntil(ctx, func(_ string, err error) bool { return err == nil })
}

// dryRunUntil repeats a dry-run creation of each invalid object until it has the expected result.
func (s *Server) dryRunUntil(ctx context.Context, expected func(name string, err error) bool) error {
	objects, err := Documents([]byte(invalidObjects))
	if err != nil {
		return err
	}
	lenient := client.WithFieldValidation(s.Client, metav1.FieldValidationIgnore)
	ticker := time.NewTicker(50 * time.Millisecond)
	defer ticker.Stop()
	for _, o := range objects {
		for {
			err := lenient.Create(ctx, o.DeepCopy(), client.DryRunAll)
			if expected(o.GetName(), err) {
				break
			}
			select {
			case <-ticker.C:
			case <-ctx.Done():
				return fmt.Errorf("offering %s %s: %w; last answer: %w", o.GetKind(), o.GetName(), ctx.Err(), err)
			}
		}
	}
	return nil
}

// Documents decodes all objects of a multi-document YAML file.
func Documents(data []byte) ([]*unstructured.Unstructured, error) {
	var all []*unstructured.Unstructured
	reader := kubeyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(data)))
	for {
		text, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, err
		}
		o := &unstructured.Unstructured{}
		if err := kubeyaml.Unmarshal(text, &o.Object); err != nil {
			return nil, err
		}
		if len(o.Object) > 0 {
			all = append(all, o)
		}
	}
}
