// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/cert"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const registerHelp = `register creates a ServiceAccount in the management cluster, with the RBAC permissions that the flags require. On
the hub it creates a ManagementCluster and a Secret with a token. Then it waits until the hub has
connected and any agent is running, and prints what it found.

--access Upgrade includes --workload-access Read, and --cluster-api includes --rollback-patches and --guard-versions.
Both then require --namespaces, because the hub may read Secrets or ConfigMaps there.

--preset patches grants what unattended patches need, and uses the context with the management cluster's name. It
always stands for the following flags, and a flag that you give takes precedence:

  ` + patchesPreset + `

Run it again to renew the token. Omitted flags keep their values, but grant nothing new.

With --member-out and --hub-out the objects are written to files, for Git. The hub's objects contain a token, so they
can only be written after the management cluster's objects have been applied. Encrypt the Secret
before you commit it. With --hub-out nothing is read from the hub, so specify every flag each time.`

func registerCommand(o *options) *cobra.Command {
	var given setup.Options
	var there memberFlags
	var drain, clusterAPI, rollbackPatches, guardVersions, renewToken, skipVerify, workerRelease, k8sdUpgrades bool
	var engineImage string
	var minApprovals int32
	var chosen preset
	command := &cobra.Command{
		Use:   "register <name> --member-context <context>",
		Short: "Register a management cluster, change its registration, or renew the hub's token for it",
		Long:  registerHelp,
		Example: "  windlass register mgmt-eu --preset patches --namespaces shop\n" +
			"  windlass register mgmt-eu --member-context mgmt-eu --add-namespaces bank\n" +
			"  windlass register mgmt-eu --member-context mgmt-eu --member-out member.yaml --hub-out hub.yaml",
		Args:    oneManagementCluster,
		PreRunE: chosen.expand,
		RunE: func(c *cobra.Command, args []string) error {
			given.Drain, given.ClusterAPI = ifSet(c, "drain", &drain), ifSet(c, "cluster-api", &clusterAPI)
			given.RenewToken, given.EngineImage = ifSet(c, "renew-token", &renewToken), ifSet(c, "engine-image", &engineImage)
			given.RollbackPatches = ifSet(c, "rollback-patches", &rollbackPatches)
			given.GuardVersions = ifSet(c, "guard-versions", &guardVersions)
			given.SetWorkerRelease = ifSet(c, "set-worker-release", &workerRelease)
			given.CompleteK8sdUpgrades = ifSet(c, "complete-k8sd-upgrades", &k8sdUpgrades)
			given.MinApprovals = ifSet(c, "min-approvals", &minApprovals)
			if there.context == "" && there.kubeconfig == "" && given.MemberOut == "" {
				return errors.New("--member-context is required: the context of your kubeconfig for the management cluster; " +
					"kubectl config get-contexts lists them")
			}
			p, mc, err := o.registrar(c, there, args[0], given.HubOut == "")
			if err != nil {
				return err
			}
			if !skipVerify {
				p.Connect = o.Connect
			}
			chosen.keepJobs(&given.Settings, mc)
			chosen.describe(c.OutOrStdout())
			return p.Register(c.Context(), mc, given)
		},
	}
	flags := command.Flags()
	there.flags(flags)
	there.adoptFlag(flags)
	flags.StringVar(&there.server, "member-server", "",
		"Address at which the hub reaches the management cluster. Default: from the existing registration or the kubeconfig")
	flags.StringVar(&there.caFile, "member-certificate-authority", "",
		"File with the CA certificate of that address. Default: from the existing registration or the kubeconfig")
	flags.BoolVar(&skipVerify, "skip-verify", false, "Do not test the new credential from this machine; the hub still verifies it")
	flags.BoolVar(&renewToken, "renew-token", false, "Let the hub renew its token, for API servers that limit its lifetime, such as EKS and GKE")
	flags.StringVar(&engineImage, "engine-image", "", "The image of the agent with a tag or digest, or the repository of a mirror")
	flags.BoolVar(&drain, "drain", false, "Let the hub read the Secrets that it needs to drain nodes")
	flags.BoolVar(&clusterAPI, "cluster-api", false, "Let policies with target.clusterAPI have Cluster API replace machines")
	flags.BoolVar(&rollbackPatches, "rollback-patches", false, "Let rollbacks return a node group to an earlier patch of its minor version. Default: true with --cluster-api")
	flags.BoolVar(&guardVersions, "guard-versions", false, "Keep other clients, such as kubectl and Helm, from undoing the hub's upgrades. Default: true with --cluster-api")
	flags.BoolVar(&workerRelease, "set-worker-release", false, "Let the hub set the snap of new workers in their MachineDeployment after an in-place upgrade")
	flags.BoolVar(&k8sdUpgrades, "complete-k8sd-upgrades", false, "Let the hub complete and delete k8sd's Upgrade objects in workload clusters; requires --workload-access")
	flags.Int32Var(&minApprovals, "min-approvals", 0, "Approvals that each wave with one of its clusters needs, whatever its policy requires: 0 to 10. Default: 0")
	flags.StringVar(&chosen.name, "preset", "", "A set of flags: patches")
	registrationFlags(flags, &given)
	command.MarkFlagsMutuallyExclusive("add-namespaces", "hub-out")
	return command
}

// ifSet returns the variable of a flag, or nil if the flag was not given.
func ifSet[T any](c *cobra.Command, flag string, value *T) *T {
	if !c.Flags().Changed(flag) {
		return nil
	}
	return value
}

func registrationFlags(flags *pflag.FlagSet, given *setup.Options) {
	flags.StringVar(&given.Access, "access", "", "Access level of the hub: ReadOnly or Upgrade. Default: ReadOnly")
	flags.StringVar(&given.WorkloadAccess, "workload-access", "",
		"What checks may do in workload clusters: None, Read or RunJobs. Default: Read with --access Upgrade, None with --engine Agent")
	flags.StringVar(&given.Engine, "engine", "", "Where the engine runs: Hub or Agent. Default: Hub")
	flags.StringVar(&given.Refresh, "refresh", "",
		"Component that refreshes machines: Provider or K8sd. Default: Provider; with --engine Agent K8sd")
	flags.StringSliceVar(&given.Namespaces, "namespaces", nil, "All namespaces with clusters, or '*'. Default: all, if the hub reads nothing that can be secret")
	flags.StringSliceVar(&given.AddNamespaces, "add-namespaces", nil, "Namespaces to register in addition to the current ones")
	flags.StringSliceVar(&given.GitOpsNamespaces, "gitops-namespaces", nil,
		"All further namespaces in which the hub may get ConfigMaps and the objects of Flux and Argo CD, such as flux-system, or '' for none. Default: none")
	flags.StringSliceVar(&given.WebhookFields, "webhook-fields", nil,
		"All fields that a mutating webhook changes with a version, as label:KEY, annotation:KEY or variable:NAME, or '' for none. Default: none")
	flags.StringSliceVar(&given.Variables, "variables", nil,
		"All variables of Clusters that policies may change, such as amiID,node.image.name, or '' for none. Default: none")
	flags.StringSliceVar(&given.CopyTemplates, "copy-templates", nil,
		"All kinds of machine templates that the hub may copy with another node image, such as VSphereMachineTemplate, or '' for none. Default: none")
	flags.StringSliceVar(&given.EnginePullSecrets, "engine-pull-secret", nil, "Secrets in windlass-system with which the agent's image is pulled")
	flags.IntSliceVar(&given.EngineAPIPorts, "engine-api-ports", nil,
		"Ports of the API server that the agent's NetworkPolicy opens to every destination. Default: 443,6443")
	flags.StringSliceVar(&given.EngineControlPlaneKinds, "engine-control-plane-kinds", nil,
		"Control plane kinds that the agent upgrades in place, as Kind.group. Default: CK8sControlPlane.controlplane.cluster.x-k8s.io")
	flags.StringSliceVar(&given.EngineSnapFolders, "engine-snap-folders", nil,
		"Directories on the nodes from which the agent may install a localPath. Default: none")
	flags.Func("engine-values", "YAML `file` with tolerations, extraEnv and other values for the agent's Pods, named as in the chart",
		func(file string) (err error) {
			given.EngineValues, err = setup.ReadAgentValues(file)
			return err
		})
	flags.Var(program.NewDurationFlag(&given.TokenDuration, 365*24*time.Hour), "token-duration", "Lifetime of the hub's token")
	flags.Var(program.NewDurationFlag(&given.Timeout, time.Minute), "timeout", "How long to wait until the hub has connected, and then until the agent is running")
	flags.StringVar(&given.MemberOut, "member-out", "", "Write the objects of the management cluster to this file instead of applying them")
	flags.StringVar(&given.HubOut, "hub-out", "", "Write the objects of the hub to this file instead of applying them")
}

func unregisterCommand(o *options) *cobra.Command {
	var there memberFlags
	force := false
	command := &cobra.Command{
		Use:   "unregister <name> [--member-context <context>]",
		Short: "Remove a management cluster from the hub",
		Long: "unregister deletes the ManagementCluster and its Secret. With --member-context it first deletes the objects that register " +
			"created\n" +
			"in the management cluster. It fails while clusters there are being upgraded. Clusters and machines are not\n" +
			"modified.",
		Example: "  windlass unregister mgmt-eu --member-context mgmt-eu",
		Args:    oneManagementCluster,
		RunE: func(c *cobra.Command, args []string) error {
			p, mc, err := o.registrar(c, there, args[0], true)
			if err != nil {
				return err
			}
			return p.Unregister(c.Context(), mc, force)
		},
	}
	there.flags(command.Flags())
	there.adoptFlag(command.Flags())
	command.Flags().BoolVar(&force, "force", false, "Proceed even while clusters are being upgraded; windlass cleanup removes the "+
		"remaining annotations")
	return command
}

// oneManagementCluster accepts the name of a management cluster.
func oneManagementCluster(c *cobra.Command, args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("specify one management cluster: %s", usage(c))
	}
	return nil
}

// memberFlags holds the flags for connecting to a management cluster. Flags without the "member" prefix always apply to the hub.
type memberFlags struct {
	context, kubeconfig, server, caFile string
	adopt                               bool
}

func (m *memberFlags) adoptFlag(flags *pflag.FlagSet) {
	flags.BoolVar(&m.adopt, "adopt", false, "Confirm that the ServiceAccount of an earlier release, or of a hub at another address, belongs to this registration")
}

func (m *memberFlags) flags(flags *pflag.FlagSet) {
	flags.StringVar(&m.context, "member-context", "", "The context of your kubeconfig for the management cluster")
	flags.StringVar(&m.kubeconfig, "member-kubeconfig", "", "The kubeconfig for the management cluster. Default: the same as for the hub")
}

// config returns the client configuration for the management cluster, or nil if no flag selects one.
func (m *memberFlags) config(hubs string) (*rest.Config, error) {
	if m.context == "" && m.kubeconfig == "" {
		return nil, nil //nolint:nilnil // there is none
	}
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = hubs
	if m.kubeconfig != "" {
		rules.ExplicitPath = m.kubeconfig
	}
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{CurrentContext: m.context}).
		ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("loading the management cluster's kubeconfig: %w; see --member-context and --member-kubeconfig", err)
	}
	config.QPS = -1 // Commands make several requests for each namespace, and client-go's default allows five a second.
	return config, nil
}

// certificateAuthority reads --member-certificate-authority; nil if it is not given.
func (m *memberFlags) certificateAuthority() ([]byte, error) {
	if m.caFile == "" {
		return nil, nil
	}
	certificates, err := cert.CertsFromFile(m.caFile)
	if err != nil {
		return nil, fmt.Errorf("--member-certificate-authority %q must be a file with PEM certificates: %w", m.caFile, err)
	}
	return cert.EncodeCertificates(certificates...) // without a private key that the file may contain
}

// registrar connects to the hub and the management cluster, and returns the existing ManagementCluster. If needsHub is
// false, it returns a new object without contacting the hub.
func (o *options) registrar(
	c *cobra.Command, there memberFlags, name string, needsHub bool,
) (*setup.Registrar, *fleetv1.ManagementCluster, error) {
	p := &setup.Registrar{Out: c.OutOrStdout(), Suffix: o.Suffix(), Program: programName(c), EngineImage: program.EngineImage, Now: o.Now}
	p.Adopt, p.MemberFlags = there.adopt, term.HubFlags(c.Flags(), "member-kubeconfig", "member-context")
	p.Hub.Flags = hubFlags(c)
	ca, err := there.certificateAuthority()
	if err != nil {
		return nil, nil, err
	}
	config, err := there.config(*o.flags.KubeConfig)
	if err != nil {
		return nil, nil, err
	}
	if config != nil {
		client, err := o.Connect(config)
		if err != nil {
			return nil, nil, fmt.Errorf("connecting to the management cluster at %s: %w", config.Host, err)
		}
		p.Member = &setup.Member{Client: client, Config: config, Server: there.server, CertificateAuthority: ca}
	}
	if !needsHub {
		p.Hub.Namespace, err = o.namespace()
		return p, &fleetv1.ManagementCluster{Namespace: p.Hub.Namespace, Name: name}, err
	}
	if p.Hub.Client, p.Hub.Namespace, err = o.oneNamespace(c); err != nil {
		return nil, nil, err
	}
	hub, err := o.flags.ToRESTConfig()
	if err != nil {
		return nil, nil, err
	}
	p.HubAddress = hub.Host
	mc, err := p.Hub.Find(c.Context(), name)
	return p, mc, withAdvice(err)
}
