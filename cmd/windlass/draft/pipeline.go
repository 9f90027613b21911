// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
)

// accountMarker starts each line of the accounts. They are a comment, because the user who applies a draft may not be allowed to
// create Roles, and because programs read its objects.
const accountMarker = "#| "

const accountsComment = `
# With the account below, an image pipeline can only add values to its catalog
# (docs/platforms/node-images.md#give-the-pipeline-an-account). The admission
# policy windlass-pipelines enforces that. Without it, the account could change
# the whole catalog, so this command checks for it first:
#   %s
`

// accounts is one List, so that a draft contains no further document separator.
const accounts = `apiVersion: v1
kind: List
items:
`

// account takes the names of a catalog and its namespace. The verb add-values makes the admission policy apply.
const account = `- apiVersion: v1
  kind: ServiceAccount
  metadata: {name: %[1]s-pipeline, namespace: %[2]q}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: %[1]s-pipeline, namespace: %[2]q}
  rules:
  - apiGroups: [fleet.windlass.dev]
    resources: [versioncatalogs]
    resourceNames: [%[1]q]
    verbs: [get, patch, add-values]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: %[1]s-pipeline, namespace: %[2]q}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %[1]s-pipeline}
  subjects: [{kind: ServiceAccount, name: %[1]s-pipeline, namespace: %[2]q}]
`

// withPipelineAccounts adds an account for each catalog from which the drafted policies take values, and the step that creates them.
func (r Request) withPipelineAccounts(result Result) (Result, error) {
	drafted, err := files.Read(strings.NewReader(result.YAML), files.Stdin)
	if err != nil {
		return result, err
	}
	var catalogs []string
	for _, p := range drafted.Policies {
		target := p.Spec.Target
		if len(target.ClusterAPI.ValueNames()) > 0 && !slices.Contains(catalogs, target.Catalog()) {
			catalogs = append(catalogs, target.Catalog())
		}
	}
	if len(catalogs) == 0 {
		return result, nil
	}
	result.YAML += fmt.Sprintf(accountsComment, r.createAccounts("")) + commentOut(accounts)
	for _, catalog := range catalogs {
		result.YAML += commentOut(fmt.Sprintf(account, catalog, r.Namespace))
	}
	result.Steps = append(result.Steps, Step{"Optionally, create an account with which a pipeline can only publish images", r.createAccounts(r.HubFlags)})
	return result, nil
}

// createAccounts returns a command that creates nothing in a hub without the admission policy.
func (r Request) createAccounts(hubFlags string) string {
	check := hint.ForHub("kubectl get", hubFlags) + " validatingadmissionpolicybinding windlass-pipelines"
	apply := hint.ForHub("kubectl apply", hubFlags) + " -n " + r.Namespace + " -f -"
	return check + " && sed -n 's/^" + accountMarker + "//p' policy.yaml | " + apply
}

func commentOut(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		b.WriteString(accountMarker + line)
	}
	return b.String()
}
