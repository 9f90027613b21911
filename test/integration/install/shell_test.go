// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package install_test

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/kube"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/test/env"
)

// shell is the terminal of an administrator of a hub and a management cluster.
type shell struct {
	// bin is the first directory on the PATH, and GOBIN.
	dir, kubeconfig, bin string
	hub                  *env.Server
	member               *env.Management
}

func (s shell) command(ctx context.Context, line string) *exec.Cmd {
	// A loopback address must be given explicitly. The flag comes first, since the line may end with a pipe.
	line = strings.Replace(line, " register ", " register --member-server "+s.member.Config.Host+" ", 1)
	c := exec.CommandContext(ctx, "bash", "-c", line)
	c.Dir = s.dir
	if strings.HasPrefix(line, "make ") {
		c.Dir = testEnv.Root()
	}
	c.Env = append(os.Environ(), "KUBECONFIG="+s.kubeconfig, "GOBIN="+s.bin, "PATH="+s.bin+":"+os.Getenv("PATH"))
	return c
}

// try returns the output of a command, and its error.
func (s shell) try(ctx context.Context, line string) (string, error) {
	out, err := s.command(ctx, line).CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s", line, out)
	return string(out), err
}

// run returns the output of a command that must succeed.
func (s shell) run(ctx context.Context, line string) string {
	GinkgoHelper()
	if args, is := strings.CutPrefix(line, "kubectl "); is {
		s.kubectl(ctx, strings.Fields(args))
		return ""
	}
	out, err := s.try(ctx, line)
	Expect(err).NotTo(HaveOccurred(), "%s\n%s", line, out)
	return out
}

// kubectl sends the requests of the documented kubectl commands, so that the tests need no kubectl. Deletions wait, as kubectl's do.
func (s shell) kubectl(ctx context.Context, args []string) {
	GinkgoHelper()
	var deleted []client.Object
	switch strings.Join(args[:2], " ") {
	case "apply -f":
		text, err := os.ReadFile(filepath.Join(s.dir, args[2]))
		Expect(err).NotTo(HaveOccurred())
		objects, err := env.Documents(text)
		Expect(err).NotTo(HaveOccurred())
		for _, o := range objects {
			Expect(s.hub.Client.Create(ctx, o)).To(Succeed())
		}
	case "delete namespace":
		for _, name := range args[2:] {
			deleted = append(deleted, &corev1.Namespace{Name: name})
		}
	case "delete crd":
		selector, err := labels.Parse(args[3])
		Expect(err).NotTo(HaveOccurred())
		var all apiextensionsv1.CustomResourceDefinitionList
		Expect(s.hub.Client.List(ctx, &all, client.MatchingLabelsSelector{Selector: selector})).To(Succeed())
		for _, crd := range all.Items {
			deleted = append(deleted, &crd)
		}
	default:
		Fail("unknown command: kubectl " + strings.Join(args, " "))
	}
	for _, o := range deleted {
		Expect(s.hub.Client.Delete(ctx, o)).To(Succeed())
	}
	for _, o := range deleted {
		Eventually(ctx, s.hub.Client.Get).WithArguments(client.ObjectKeyFromObject(o), o).
			Should(Satisfy(apierrors.IsNotFound), func() string { return fmt.Sprintf("it is not deleted: %+v", o) })
	}
}

// helm is configured as Helm's own CLI is.
func helm(kubeconfig string) *action.Configuration {
	GinkgoHelper()
	kube.ManagedFieldsManager = "helm"
	helm := action.NewConfiguration(action.ConfigurationSetLogger(slog.DiscardHandler))
	flags := genericclioptions.NewConfigFlags(false)
	flags.KubeConfig = &kubeconfig
	Expect(helm.Init(flags, config.Namespace, "")).To(Succeed())
	return helm
}

func helmUninstall(kubeconfig string) {
	GinkgoHelper()
	remove := action.NewUninstall(helm(kubeconfig))
	remove.WaitStrategy, remove.Timeout = kube.StatusWatcherStrategy, time.Minute
	Expect(remove.Run(config.Release)).Error().NotTo(HaveOccurred())
}
