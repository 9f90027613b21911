// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/windlass-dev/windlass/cmd/tools/release"
)

// deployCommand builds the images of the checkout, pushes them, and runs the windlass init that its arguments name with the hub's image.
// Without arguments, it only pushes.
func deployCommand(args []string) error {
	flags := flag.NewFlagSet("deploy", flag.ExitOnError)
	r := release.Release{Version: "v0.0.0", Root: ".", Log: os.Stdout}
	flags.StringVar(&r.Images, "images", "", "registry and path to push to")
	platforms := flags.String("platforms", "", "platforms, for example linux/amd64; default: those of the cluster's nodes")
	if err := flags.Parse(args); err != nil {
		return err
	}
	return deploy(context.Background(), r, *platforms, flags.Args())
}

func deploy(ctx context.Context, r release.Release, names string, install []string) error {
	r.Images = strings.TrimSuffix(r.Images, "/")
	if _, err := name.NewRepository(r.Images+"/windlass-hub", name.StrictValidation); err != nil {
		return fmt.Errorf("IMAGES %q is not a registry; write it like registry.example.com/windlass", r.Images)
	}
	platforms, err := choosePlatforms(ctx, names)
	if err != nil {
		return err
	}
	if err := r.ReadCommit(ctx); err != nil {
		r.Commit = "unknown" // a source archive has no history
	}
	if r.Dist, err = os.MkdirTemp("", "windlass-deploy-"); err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(r.Dist) }()
	images, err := r.MakeImages(ctx, platforms)
	if err != nil {
		return err
	}
	for _, image := range []string{images.Hub, images.Engine, images.Dashboard} {
		if err := push(ctx, r, image); err != nil {
			return fmt.Errorf("pushing %s: %w; the credentials are those of docker login or podman login", image, err)
		}
	}
	if len(install) == 0 {
		fmt.Println("The image of the engine is", images.Engine)
		return nil
	}
	repository, digest, _ := strings.Cut(images.Hub, "@")
	cmd := exec.CommandContext(ctx, install[0], append(install[1:], "--set=image.repository="+repository, "--set=image.digest="+digest, "--set=dashboard.image="+images.Dashboard)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("installing the hub: %w", err)
	}
	fmt.Printf("With --engine Agent, add:\n  --engine-image %s\n", images.Engine)
	return nil
}

// choosePlatforms returns the named platforms, or those of the nodes of the current context.
func choosePlatforms(ctx context.Context, names string) ([]v1.Platform, error) {
	if names != "" {
		return release.ParsePlatforms(names)
	}
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(clientcmd.NewDefaultClientConfigLoadingRules(), nil).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	c, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	nodes, err := c.Nodes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("reading the architectures of the nodes: %w; choose another context, or set PLATFORMS=linux/amd64", err)
	}
	var all []string
	for _, node := range nodes.Items {
		if info := node.Status.NodeInfo; info.OperatingSystem == "linux" {
			all = append(all, "linux/"+info.Architecture)
		}
	}
	if all == nil {
		all = []string{"linux/" + runtime.GOARCH}
	}
	slices.Sort(all)
	return release.ParsePlatforms(strings.Join(slices.Compact(all), ","))
}

// push uploads an image. Its tag is the commit, since registries delete untagged images.
func push(ctx context.Context, r release.Release, image string) error {
	reference, err := name.NewDigest(image)
	if err != nil {
		return err
	}
	digest, err := v1.NewHash(reference.DigestStr())
	if err != nil {
		return err
	}
	all, err := layout.ImageIndexFromPath(filepath.Join(r.Dist, "images"))
	if err != nil {
		return err
	}
	index, err := all.ImageIndex(digest)
	if err != nil {
		return err
	}
	tag := reference.Context().Tag(r.Commit)
	fmt.Println("pushing", tag)
	return remote.WriteIndex(tag, index, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain))
}
