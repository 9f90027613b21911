// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sandbox

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/windlass-dev/windlass/test/env"
)

// The operator is an administrator of all clusters. The approver has only the role windlass-editor on the hub.
const operator, approver = "operator@example.com", "approver@example.com"

// Exports are the variables with which a shell in Dir uses the sandbox.
const Exports = `export KUBECONFIG="$PWD/kubeconfig" PATH="$PWD/bin:$PATH"`

// Shell returns a command that runs a line as a user would type it.
func (s *Sandbox) Shell(ctx context.Context, line string) *exec.Cmd {
	command := exec.CommandContext(ctx, "sh", "-c", Exports+"; exec "+line)
	command.Dir = s.Dir
	command.Env = append(command.Environ(), "KUBECACHEDIR="+filepath.Join(s.World.Dir(), "cache"))
	command.WaitDelay = time.Second
	return command
}

// Kubeconfig returns the path of the kubeconfig. It has the contexts hub and approver, and one for each management cluster.
func (s *Sandbox) Kubeconfig() string { return filepath.Join(s.Dir, "kubeconfig") }

func (s *Sandbox) writeKubeconfig() error {
	config := clientcmdapi.NewConfig()
	addContext := func(name string, server *env.Server, namespace, user string, groups ...string) {
		config.Clusters[server.Name] = &clientcmdapi.Cluster{Server: server.Config.Host, CertificateAuthorityData: server.Config.CAData}
		config.AuthInfos[name] = &clientcmdapi.AuthInfo{Token: server.Config.BearerToken, Impersonate: user, ImpersonateGroups: groups}
		config.Contexts[name] = &clientcmdapi.Context{Cluster: server.Name, AuthInfo: name, Namespace: namespace}
	}
	config.CurrentContext = "hub"
	addContext("hub", s.Server, env.HubNamespace, operator, "system:masters")
	addContext("approver", s.Server, env.HubNamespace, approver)
	for name, m := range s.Members {
		addContext(name, m.Server, Namespace, operator, "system:masters")
	}
	if s.ClusterAPI != nil {
		addContext(s.ClusterAPI.Name, s.ClusterAPI.Server, Namespace, operator, "system:masters")
	}
	return clientcmd.WriteToFile(*config, s.Kubeconfig())
}

func (s *Sandbox) authorizeApprover(ctx context.Context) error {
	return s.Hub.Create(ctx, &rbacv1.ClusterRoleBinding{
		Name:     "approver",
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "windlass-editor"},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: approver}},
	})
}

// linkPrograms puts windlass and kubectl into the directory bin.
func (s *Sandbox) linkPrograms(ctx context.Context) error {
	bin := filepath.Join(s.Dir, "bin")
	// The links of an earlier run go first, since they may be on the PATH.
	if err := errors.Join(os.RemoveAll(bin), os.MkdirAll(bin, 0o755)); err != nil {
		return err
	}
	windlass, err := s.World.Build(ctx, "windlass")
	if err != nil {
		return err
	}
	kubectl, err := env.Kubectl(ctx, s.log)
	if err != nil {
		return err
	}
	return errors.Join(os.Symlink(windlass, filepath.Join(bin, "windlass")), os.Symlink(kubectl, filepath.Join(bin, "kubectl")))
}
