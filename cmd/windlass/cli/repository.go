// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/checkout"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// repositoryOptions holds the options of repository new.
type repositoryOptions struct {
	*options
	checkout, kubeconfig         string
	contexts, credentials, paths []string
	// readers has an entry for each context that was tried. It is nil if the kubeconfig lacks that.
	readers map[string]*checkout.ApplierReader
}

func (r *repositoryOptions) command() *cobra.Command {
	r.readers = map[string]*checkout.ApplierReader{}
	generate := &cobra.Command{
		Use: "new --checkout <directory>", Short: "Mark the versions in a Git clone, and generate its ClusterRepository",
		Long: "new finds the clusters that Flux or Argo CD applies from a clone, and prints the ClusterRepositories that declare them.\n" +
			"It adds markers to the working tree, the annotations that keep old machine templates, and the settings that the tool\n" +
			"needs. It verifies each marker by rendering a trial release, commits nothing, and changes nothing when it runs again.\n" +
			"Standard error has the marked lines, those of which it is unsure, the clusters that it omits, and the next steps.\n" +
			"It reads the objects of the tools with your kubeconfig. With --secret-from-file it creates the Secret on the hub.",
		Example: "  windlass repository new --checkout . > repository.yaml\n" +
			"  windlass repository new --checkout . -f fleet.yaml --member-context mgmt-eu > repository.yaml\n" +
			"  windlass repository new --checkout . --secret-from-file identity=deploy-key,known_hosts=known_hosts > repository.yaml",
		Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error { return r.run(c) },
	}
	flags := generate.Flags()
	flags.StringVar(&r.checkout, "checkout", "", "Root of a local clone of the repository")
	flags.StringSliceVarP(&r.paths, "filename", "f", nil, "File or directory with an inventory to read instead of the hub, or - for standard input; can be repeated")
	flags.StringArrayVar(&r.contexts, "member-context", nil,
		"Context of your kubeconfig for a management cluster; can be repeated. Default: the one with its name, or else the current one")
	flags.StringVar(&r.kubeconfig, "member-kubeconfig", "", "The kubeconfig with these contexts. Default: the same as for the hub")
	flags.StringSliceVar(&r.credentials, "secret-from-file", nil,
		"Create the Secret from KEY=FILE pairs: identity and known_hosts for SSH, username and password for HTTPS")
	command := &cobra.Command{Use: "repository", Short: "Connect a Git repository"}
	command.AddCommand(generate)
	return command
}

func (r *repositoryOptions) run(c *cobra.Command) error {
	if r.checkout == "" {
		return errors.New("--checkout is required: the root of a clone of the repository that Flux or Argo CD applies")
	}
	credential, err := checkout.ReadCredential(r.credentials)
	if err != nil {
		return err
	}
	for _, name := range r.contexts {
		if _, err := r.reader(name); err != nil {
			return err
		}
	}
	objects, namespace, err := r.draftInput(c, r.paths, 0)
	if err != nil {
		return err
	}
	request := checkout.ConnectRequest{Dir: r.checkout, Namespace: namespace, Clusters: objects.WorkloadClusters, Repositories: objects.Repositories, Readers: r.readersOf}
	result, err := request.Draft(c.Context())
	if err != nil {
		return err
	}
	if result.IsEmpty() {
		c.PrintErr(result.Text())
		return errors.New("no cluster was connected, and no file was changed")
	}
	manifests, err := result.YAML()
	if err != nil {
		return err
	}
	if err := r.createSecret(c, namespace, result, credential); err != nil {
		return err
	}
	if err := result.WriteMarkers(); err != nil {
		return err
	}
	c.PrintErr(result.Text(), "\n", term.Steps("", "", result.Steps(namespace, len(credential) > 0), hubFlags(c)))
	_, err = io.WriteString(c.OutOrStdout(), manifests)
	return err
}

// reader connects to a context once. The empty name stands for the hub's own.
func (r *repositoryOptions) reader(context string) (*checkout.ApplierReader, error) {
	if reader, tried := r.readers[context]; tried {
		return reader, nil
	}
	r.readers[context] = nil
	reader := &checkout.ApplierReader{}
	var err error
	if context == "" && r.kubeconfig == "" {
		reader.Client, _, err = r.hub()
	} else {
		reader.Client, err = r.connectTo(memberFlags{context: context, kubeconfig: r.kubeconfig})()
	}
	if err == nil {
		r.readers[context] = reader
	}
	return r.readers[context], err
}

func (r *repositoryOptions) readersOf(managementCluster string) (all []*checkout.ApplierReader) {
	contexts := r.contexts
	if len(contexts) == 0 {
		contexts = []string{managementCluster, ""}
	}
	for _, name := range contexts {
		if reader, _ := r.reader(name); reader != nil { // A default context need not exist.
			all = append(all, reader)
		}
	}
	return all
}

// createSecret never replaces a credential.
func (r *repositoryOptions) createSecret(c *cobra.Command, namespace string, result *checkout.Connection, credential checkout.Credential) error {
	if len(credential) == 0 {
		return nil
	}
	if err := credential.Check(result.URL); err != nil {
		return err
	}
	hub, _, err := r.hub()
	if err != nil {
		return err
	}
	meta := metav1.ObjectMeta{Namespace: namespace, Name: result.Secret, Labels: map[string]string{fleetv1.CredentialLabel: "true"}}
	if server := result.HTTPSServer(); server != "" {
		meta.Annotations = map[string]string{fleetv1.GitServerAnnotation: server}
	}
	switch err := hub.Create(c.Context(), &corev1.Secret{ObjectMeta: meta, Data: credential}); {
	case apierrors.IsAlreadyExists(err):
		c.PrintErrf("Secret %s/%s exists, and is unchanged. To replace it, delete it first.\n", namespace, meta.Name)
	case err != nil:
		return fmt.Errorf("creating Secret %s/%s: %w", namespace, meta.Name, err)
	default:
		c.PrintErrf("Created Secret %s/%s.\n", namespace, meta.Name)
	}
	return nil
}
