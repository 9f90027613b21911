// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	strictjson "sigs.k8s.io/json"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// The types in this file have the settings of Flux and Argo CD that the rendering reads. Each also lists those that it ignores, because
// they cannot change a version, an image or a name. Any other setting, such as one of a later release, might. An object with one is
// therefore not rendered, instead of being rendered as if it did not have it.
//
// docs/reference/rendering.md is generated from these types.

type settings interface {
	// ignored returns paths without the indexes of lists.
	ignored() []string
}

type kustomizationSettings struct {
	Overlay

	Path            string           `json:"path"`
	TargetNamespace string           `json:"targetNamespace"`
	Prune           bool             `json:"prune"`
	SourceRef       workload.ToolRef `json:"sourceRef"`
	PostBuild       *PostBuild       `json:"postBuild"`
	Ignore          []struct {
		Paths []string `json:"paths"`
	} `json:"ignore"`
}

func (kustomizationSettings) ignored() []string {
	return strings.Fields(`buildMetadata commonMetadata decryption deletionPolicy dependsOn force healthCheckExprs healthChecks ignore.target
		interval kubeConfig retryInterval serviceAccountName sourceRef.apiVersion suspend timeout wait`)
}

type helmReleaseSettings struct {
	ReleaseName     string `json:"releaseName"`
	TargetNamespace string `json:"targetNamespace"`
	Chart           struct {
		Spec struct {
			workload.ChartSpec

			IgnoreMissingValuesFiles bool `json:"ignoreMissingValuesFiles"`
		} `json:"spec"`
	} `json:"chart"`
	Values        json.RawMessage `json:"values"`
	ValuesFrom    []Reference     `json:"valuesFrom"`
	PostRenderers []struct {
		Kustomize struct {
			Patches []types.Patch `json:"patches"`
			Images  []types.Image `json:"images"`
		} `json:"kustomize"`
	} `json:"postRenderers"`
	// Upgrade is decoded because its preserveValues is not among the ignored settings.
	Upgrade struct{} `json:"upgrade"`
}

func (helmReleaseSettings) ignored() []string {
	return strings.Fields(`chart.kind chart.metadata chart.spec.interval chart.spec.sourceRef.apiVersion chart.spec.verify chart.spec.version
		commonMetadata dependsOn driftDetection healthCheckExprs install interval kubeConfig maxHistory persistentClient postRenderStrategy
		rollback serviceAccountName storageNamespace suspend test timeout uninstall upgrade.chartNameChangeStrategy upgrade.cleanupOnFail
		upgrade.crds upgrade.disableHooks upgrade.disableOpenAPIValidation upgrade.disableSchemaValidation upgrade.disableTakeOwnership
		upgrade.disableWait upgrade.disableWaitForJobs upgrade.force upgrade.remediation upgrade.serverSideApply upgrade.strategy
		upgrade.timeout waitStrategy`)
}

type gitRepositorySettings struct {
	URL            string   `json:"url"`
	Ignore         string   `json:"ignore"`
	SparseCheckout []string `json:"sparseCheckout"`
	Include        []struct {
		Repository struct {
			Name string `json:"name"`
		} `json:"repository"`
		ToPath string `json:"toPath"`
	} `json:"include"`
}

func (gitRepositorySettings) ignored() []string {
	return strings.Fields(`include.fromPath interval provider proxySecretRef recurseSubmodules ref secretRef serviceAccountName suspend timeout verify`)
}

type applicationSettings struct {
	// Each source is decoded on its own, so that one which is not supported leaves the others.
	Source      json.RawMessage   `json:"source"`
	Sources     []json.RawMessage `json:"sources"`
	Destination struct {
		Namespace string `json:"namespace"`
	} `json:"destination"`
	SyncPolicy struct {
		Automated struct {
			Prune bool `json:"prune"`
		} `json:"automated"`
	} `json:"syncPolicy"`
}

func (applicationSettings) ignored() []string {
	return strings.Fields(`destination.name destination.server ignoreDifferences info project revisionHistoryLimit syncPolicy.automated.allowEmpty
		syncPolicy.automated.enabled syncPolicy.automated.selfHeal syncPolicy.managedNamespaceMetadata syncPolicy.retry syncPolicy.syncOptions`)
}

// applicationSource is spec.source of an Application, or an entry of its spec.sources.
type applicationSource struct {
	RepoURL        string `json:"repoURL"`
	TargetRevision string `json:"targetRevision"`
	Path           string `json:"path"`
	Chart          string `json:"chart"`
	Ref            string `json:"ref"`
	Directory      struct {
		Recurse bool   `json:"recurse"`
		Include string `json:"include"`
		Exclude string `json:"exclude"`
	} `json:"directory"`
	Kustomize *struct {
		Overlay

		Images []string `json:"images"`
	} `json:"kustomize"`
	Helm *struct {
		ReleaseName             string          `json:"releaseName"`
		Values                  string          `json:"values"`
		ValueFiles              []string        `json:"valueFiles"`
		IgnoreMissingValueFiles bool            `json:"ignoreMissingValueFiles"`
		ValuesObject            json.RawMessage `json:"valuesObject"`
		Parameters              []Parameter     `json:"parameters"`
	} `json:"helm"`
}

func (applicationSource) ignored() []string {
	return strings.Fields(`directory.jsonnet helm.passCredentials helm.skipCrds helm.skipSchemaValidation helm.skipTests helm.version
		kustomize.commonAnnotations kustomize.commonAnnotationsEnvsubst kustomize.commonLabels kustomize.forceCommonAnnotations
		kustomize.forceCommonLabels kustomize.labelIncludeTemplates kustomize.labelWithoutSelector kustomize.replicas kustomize.version name`)
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// decodeSettings decodes the JSON at a path of an object. The result is also complete if the error names an unsupported setting.
func decodeSettings[T settings](at string, data []byte) (decoded T, err error) {
	unknown, err := strictjson.UnmarshalStrict(data, &decoded, strictjson.DisallowUnknownFields)
	if err != nil {
		return decoded, fmt.Errorf("its %s is invalid: %w", at, err)
	}
	for _, problem := range unknown {
		field, _ := errors.AsType[strictjson.FieldError](problem) // The library documents that each is one.
		if !slices.Contains(decoded.ignored(), listIndex.ReplaceAllString(field.FieldPath(), "")) {
			return decoded, unsupported("its %s.%s is not supported (docs/reference/rendering.md)", at, field.FieldPath())
		}
	}
	return decoded, nil
}

func decodeSpec[T settings](o *unstructured.Unstructured) (T, error) {
	data, _ := json.Marshal(o.Object["spec"]) // It was decoded from JSON.
	return decodeSettings[T]("spec", data)
}
