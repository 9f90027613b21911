// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"time"

	"helm.sh/helm/v4/pkg/action"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/kube"
	"helm.sh/helm/v4/pkg/release/common"
	release "helm.sh/helm/v4/pkg/release/v1"
	"helm.sh/helm/v4/pkg/storage/driver"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
)

// The code in install*.go installs or upgrades a hub as a Helm release, which helm can list, roll back and uninstall.

// Installer is the cluster in which a hub is installed.
type Installer struct {
	// Getter and Client connect to the same cluster.
	Getter genericclioptions.RESTClientGetter
	Client client.Client
	// Timeout is how long to wait until a replica is the leader.
	Timeout time.Duration
	// Out receives progress messages. It may be nil.
	Out io.Writer
	// Flags select the cluster in printed commands. They may be empty.
	Flags string
}

func (h Installer) printf(text string, args ...any) {
	if h.Out != nil {
		_, _ = io.WriteString(h.Out, term.Wrap(term.Width(), "", "  ", fmt.Sprintf(text, args...))) // output is best effort
	}
}

// print writes an indented line that is not wrapped, so that it can be copied.
func (h Installer) print(line string) {
	if h.Out != nil {
		_, _ = fmt.Fprintln(h.Out, " ", line)
	}
}

// hubKey names the Deployment of the hub, and its Lease.
var hubKey = types.NamespacedName{Namespace: config.Namespace, Name: "windlass-hub"}

// helmManager is the field manager of the Helm CLI, which must be able to change the fields that this package writes.
const helmManager = "helm"

func (h Installer) helm() (*action.Configuration, error) {
	kube.ManagedFieldsManager = helmManager
	helm := action.NewConfiguration(action.ConfigurationSetLogger(slog.DiscardHandler))
	return helm, helm.Init(h.Getter, config.Namespace, "")
}

// deployment returns the Deployment of the hub; nil if there is none.
func (h Installer) deployment(ctx context.Context) (*appsv1.Deployment, error) {
	d := &appsv1.Deployment{}
	if err := h.Client.Get(ctx, hubKey, d); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return d, nil
}

// Install installs the chart or upgrades the existing release, keeping earlier values. It waits until a replica is the leader.
func (h Installer) Install(ctx context.Context, c *chart.Chart, values map[string]any) error {
	helm, err := h.helm()
	if err != nil {
		return err
	}
	running, err := h.deployment(ctx)
	if err != nil {
		return errors.Join(CheckImage(c, values), err)
	}
	old, err := lastRelease(helm, h.Timeout)
	if err != nil {
		return err
	}
	if old != nil && old.Info.Status == common.StatusUninstalled {
		old = nil
	}
	if values, err = resolveValues(c, values, old, running); err != nil {
		return err
	}
	manifests, err := config.Manifests(c, values) // invalid values stop here, before anything is changed
	if err != nil {
		return err
	}
	if err := h.prepare(ctx, manifests); err != nil {
		return err
	}
	stop := h.reportPods(ctx)
	if old == nil {
		err = h.install(ctx, helm, c, values)
	} else {
		err = h.upgrade(ctx, helm, c, values)
	}
	stop()
	if err == nil {
		err = h.report(ctx, c)
	}
	return h.withCause(ctx, err)
}

// prepare runs the steps that Helm cannot: it creates the namespace, and converts objects that were installed without Helm
// or by an older release.
func (h Installer) prepare(ctx context.Context, manifests []byte) error {
	if err := h.makeNamespace(ctx); err != nil {
		return err
	}
	if err := h.stopFormat1Hub(ctx); err != nil {
		return err
	}
	if err := h.replacePolicies(ctx, manifests); err != nil {
		return err
	}
	_, err := h.Migrate(ctx)
	return err
}

// report waits for a leader, unless there are no replicas, and prints the running version or image.
func (h Installer) report(ctx context.Context, c *chart.Chart) error {
	d, err := h.deployment(ctx)
	if err != nil {
		return err
	}
	if d == nil || ptr.Deref(d.Spec.Replicas, 1) == 0 {
		h.printf("The CRDs, admission policies and roles are installed. No hub runs in the cluster.")
		return nil
	}
	if err := h.awaitLeader(ctx); err != nil {
		return err
	}
	if err := h.awaitAdmission(ctx); err != nil {
		return err
	}
	embedded, image := imageOf(c.Values), d.Spec.Template.Spec.Containers[0].Image
	switch {
	case embedded.digest == "":
		h.printf("The hub is running, with this image:")
		h.print(image)
	case strings.HasSuffix(image, "@"+embedded.digest):
		h.printf("The hub is running, at version %s.", c.Metadata.Version)
	default:
		h.printf("The hub is running, with an image that a chart value overrides:")
		h.print(image)
		h.printf("To run version %s, add:", c.Metadata.Version)
		h.print("--set image.digest=" + embedded.digest)
	}
	return nil
}

// makeNamespace creates the hub's namespace with the restricted Pod Security Standard.
func (h Installer) makeNamespace(ctx context.Context) error {
	namespace := &corev1.Namespace{
		Name: config.Namespace, Labels: map[string]string{"pod-security.kubernetes.io/enforce": "restricted"},
	}
	return client.IgnoreAlreadyExists(h.Client.Create(ctx, namespace))
}

// lastRelease returns the latest Helm release of the hub, or nil. A release left pending by a killed process would block all
// later ones, so it is marked as failed after the timeout.
func lastRelease(helm *action.Configuration, timeout time.Duration) (*release.Release, error) {
	found, err := helm.Releases.Last(config.Release)
	if errors.Is(err, driver.ErrReleaseNotFound) {
		return nil, nil //nolint:nilnil // there is none
	}
	if err != nil {
		return nil, fmt.Errorf("reading Helm release %s/%s: %w", config.Namespace, config.Release, err)
	}
	r, is := found.(*release.Release)
	if !is {
		return nil, fmt.Errorf("the Helm release %s/%s has an unknown format: use a newer CLI",
			config.Namespace, config.Release)
	}
	if r.Info.Status.IsPending() && helm.Now().Sub(r.Info.LastDeployed) > timeout {
		r.SetStatus(common.StatusFailed, "the operation was interrupted")
		return r, helm.Releases.Update(r)
	}
	return r, nil
}

func (h Installer) install(ctx context.Context, helm *action.Configuration, c *chart.Chart, values map[string]any) error {
	i := action.NewInstall(helm)
	i.ReleaseName, i.Namespace = config.Release, config.Namespace
	i.Replace = true // reuse a release that was uninstalled with --keep-history
	i.TakeOwnership, i.ForceConflicts = true, true
	i.WaitStrategy, i.Timeout = kube.StatusWatcherStrategy, h.Timeout
	_, err := i.RunWithContext(ctx, c, values)
	return err
}

func (h Installer) upgrade(ctx context.Context, helm *action.Configuration, c *chart.Chart, values map[string]any) error {
	u := action.NewUpgrade(helm)
	u.Namespace = config.Namespace
	u.ResetValues = true // values contains those of the old release
	u.TakeOwnership, u.ForceConflicts = true, true
	u.MaxHistory = 10
	u.WaitStrategy, u.Timeout = kube.StatusWatcherStrategy, h.Timeout
	_, err := u.RunWithContext(ctx, config.Release, c, values)
	return err
}

// awaitAdmission waits until the hub accepts new approvals and actions. The wait is limited, since clocks may differ.
func (h Installer) awaitAdmission(ctx context.Context) error {
	from, err := approval.VerifiesFrom(ctx, h.Client)
	if err != nil {
		return err
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(min(time.Until(from), approval.AdmissionDelay)):
		return nil
	}
}

// awaitLeader waits until some replica renews the hub's Lease. Times are not compared: clocks may differ.
func (h Installer) awaitLeader(ctx context.Context) error {
	var first *metav1.MicroTime
	lease := &coordinationv1.Lease{}
	err := wait.PollUntilContextTimeout(ctx, pollInterval, h.Timeout, true, func(ctx context.Context) (bool, error) {
		if err := h.Client.Get(ctx, hubKey, lease); err != nil || ptr.Deref(lease.Spec.HolderIdentity, "") == "" {
			return false, client.IgnoreNotFound(err)
		}
		if first == nil {
			first = lease.Spec.RenewTime
		}
		return !first.Equal(lease.Spec.RenewTime), nil
	})
	if err != nil {
		return fmt.Errorf("the hub is running, but no replica is the leader: %w; check %s",
			err, term.ForHub("kubectl logs", h.Flags)+" -n "+config.Namespace+" deployment/windlass-hub")
	}
	return nil
}
