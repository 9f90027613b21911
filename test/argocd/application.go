// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/test/gitserver"
)

// AddRepository lets Argo CD read a repository of any Git server over HTTPS.
func (a *ArgoCD) AddRepository(ctx context.Context, git gitserver.Endpoint) error {
	address, err := url.Parse(git.URL)
	if err != nil {
		return err
	}
	if address.Scheme != "https" {
		return fmt.Errorf("repository %s: use an https:// URL", git.URL)
	}
	// All servers on one host share this file.
	authorities, err := os.OpenFile(filepath.Join(a.path("tls"), address.Hostname()), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = authorities.Write(git.Secret["ca.crt"])
	if err := errors.Join(err, authorities.Close()); err != nil {
		return err
	}
	return a.server.Client.Create(ctx, secret("repository", map[string]string{
		"url": git.URL, "username": cmp.Or(string(git.Secret["username"]), address.User.Username()), "password": string(git.Secret["password"]),
		"forceHttpBasicAuth": "true",
	}))
}

const defaultProject = "default"

// SetProject creates or changes an AppProject that allows all sources and destinations. settings are further fields of its spec in YAML.
func (a *ArgoCD) SetProject(ctx context.Context, name, settings string) error {
	o, err := object("AppProject", name, `sourceRepos: ["*"]
destinations: [{server: "*", namespace: "*"}]
`+settings)
	if err != nil {
		return err
	}
	return a.server.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test"))
}

// Application applies a directory of the branch gitserver.Branch.
type Application struct {
	Name, RepoURL, Path string
	// Project is an AppProject that SetProject has created. Default: default.
	Project string
	// Settings are further fields of its spec in YAML, such as syncPolicy.
	Settings string
}

// AddApplication creates an Application for a repository that AddRepository has added.
func (a *ArgoCD) AddApplication(ctx context.Context, app Application) error {
	o, err := object("Application", app.Name, fmt.Sprintf(`project: %q
source: {repoURL: %q, targetRevision: %q, path: %q}
destination: {server: %q}
%s`, cmp.Or(app.Project, defaultProject), app.RepoURL, gitserver.Branch, app.Path, a.server.Config.Host, app.Settings))
	if err != nil {
		return err
	}
	return a.server.Client.Create(ctx, o)
}

// Status is what an Application reports.
type Status struct {
	// Sync is the result of the last comparison.
	Sync struct {
		Status   string `json:"status"`
		Revision string `json:"revision"`
	} `json:"sync"`
	// Operation is the running or the last sync.
	Operation struct {
		Phase      string `json:"phase"`
		Message    string `json:"message"`
		RetryCount int    `json:"retryCount"`
		Result     struct {
			Revision string `json:"revision"`
		} `json:"syncResult"`
	} `json:"operationState"`
	Conditions []struct {
		Type    string `json:"type"`
		Message string `json:"message"`
	} `json:"conditions"`
}

// Status reads the status of an Application.
func (a *ArgoCD) Status(ctx context.Context, name string) (Status, error) {
	app := &unstructured.Unstructured{}
	app.SetGroupVersionKind(groupVersion.WithKind("Application"))
	err := a.server.Client.Get(ctx, client.ObjectKey{Namespace: Namespace, Name: name}, app)
	if err := errors.Join(err, a.Ended()); err != nil {
		return Status{}, err
	}
	var typed struct {
		Status Status `json:"status"`
	}
	err = runtime.DefaultUnstructuredConverter.FromUnstructured(app.Object, &typed)
	return typed.Status, err
}

// object returns an object of Argo CD with a spec in YAML.
func object(kind, name, spec string) (*unstructured.Unstructured, error) {
	data, err := yaml.YAMLToJSONStrict([]byte(spec))
	if err != nil {
		return nil, fmt.Errorf("spec of %s %s: %w", kind, name, err)
	}
	o := &unstructured.Unstructured{}
	return o, o.UnmarshalJSON(fmt.Appendf(nil, `{"apiVersion": %q, "kind": %q, "metadata": {"namespace": %q, "name": %q}, "spec": %s}`,
		groupVersion, kind, Namespace, name, data))
}
