// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import "github.com/windlass-dev/windlass/test/virtual"

// providerDefault is a cluster in the shape of a provider's default template.
type providerDefault struct {
	provider string
	cluster  virtual.Cluster
	// newImage has the patch, for a provider whose users build their images.
	newImage string
	// wantMessage is in the output of policy new if the cluster cannot be patched, and wantStatus in that of status.
	wantMessage, wantStatus string
}

func clusterOn(kind, image, spec string, commands ...string) virtual.Cluster {
	return virtual.Cluster{
		Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Image: image,
		Infrastructure: &virtual.Infrastructure{Kind: kind, Spec: spec, Commands: commands},
	}
}

func vSphereCluster(name string) virtual.Cluster {
	c := clusterOn("VSphereMachineTemplate", "ubuntu-2404-kube-v1.33.4-20260801",
		`{template: "${image}", datacenter: west, numCPUs: 4, network: {devices: [{networkName: "${group}", dhcp4: true}]}}`,
		"hostname -F /etc/hostname", `for hook in /etc/before-kubeadm/*.sh; do "$hook"; done`)
	c.Name = name
	return c
}

func metal3Cluster(name string) virtual.Cluster {
	c := clusterOn("Metal3MachineTemplate", "https://images.example.com/node-41.raw",
		`{image: {url: "${image}", checksum: "${checksum}", checksumType: sha256, format: raw}, dataTemplate: {name: "${group}"}}`,
		"systemctl restart systemd-networkd", "systemctl start containerd kubelet")
	c.Name = name
	return c
}

func providerDefaults() []providerDefault {
	aks := clusterOn("AzureManagedMachinePool", "", `{mode: System, sku: Standard_D4s_v5}`)
	aks.Kind = virtual.AKS
	aks.Pools = nil
	aks.MachinePools = []int{1, 1}

	docker := clusterOn("DevMachineTemplate", "kindest/node:v1.33.4", `{backend: {docker: {customImage: "${image}"}}}`)
	docker.Class = true
	docker.Infrastructure.ClassImage = "kindest/node:${version}"

	eks := clusterOn("AWSMachineTemplate", "", `{instanceType: m6i.large, ami: {eksLookupType: AmazonLinux2023}}`)
	eks.Kind = virtual.EKS

	// The version and the installation are in different commands.
	hetzner := clusterOn("HCloudMachineTemplate", "ubuntu-24.04", `{imageName: "${image}", type: cpx31}`,
		"RUNTIME=2.1.4", "KUBE_RELEASE=$(printf v1.33.4 | tr -d v)", `apt-get install --yes "kubeadm=$KUBE_RELEASE-*" "kubelet=$KUBE_RELEASE-*"`)
	hetzner.Infrastructure.Installs = virtual.InstallsNamedVersion

	// All node groups share one template, and a command compares the version without installing it.
	nutanix := clusterOn("NutanixMachineTemplate", "rocky-9-kube-v1.33.4.qcow2", `{image: {type: name, name: "${image}"}, memorySize: 8Gi}`,
		"KUBE_RELEASE=1.33.4\nif dpkg --compare-versions $KUBE_RELEASE ge 1.29.0 && test -e /run/kubeadm/kubeadm.yaml; then touch /run/first; fi")
	nutanix.Infrastructure.Shared = "nutanix-machines"

	talos := clusterOn("VSphereMachineTemplate", "talos-1.11.2", `{template: "${image}", numCPUs: 4}`)
	talos.Kind = virtual.Talos

	return []providerDefault{
		{provider: "AKS", cluster: aks},
		{provider: "AWS", cluster: clusterOn("AWSMachineTemplate", "", `{instanceType: m6i.large, sshKeyName: ops}`)},
		{provider: "Azure", cluster: clusterOn("AzureMachineTemplate", "", `{vmSize: Standard_D4s_v5, osDisk: {osType: Linux, diskSizeGB: 64}}`)},
		{provider: "Docker", cluster: docker},
		{provider: "EKS", cluster: eks, wantMessage: "AWS patches the control plane of EKS itself, but not its nodes", wantStatus: "no RolloutPolicy"},
		{
			provider: "GCP", newImage: "projects/shop/global/images/node-v1-33-9-1788000000",
			cluster: clusterOn("GCPMachineTemplate", "projects/shop/global/images/node-v1-33-4-1785000000", `{image: "${image}", instanceType: e2-medium}`),
		},
		{
			provider: "Hetzner", cluster: hetzner, wantStatus: "preKubeadmCommands",
			wantMessage: "installs Kubernetes v1.33.4 in spec.kubeadmConfigSpec.preKubeadmCommands",
		},
		{
			provider: "KubeVirt", newImage: "registry.example.com/node-disk:v1.33.9",
			cluster: clusterOn("KubevirtMachineTemplate", "registry.example.com/node-disk:v1.33.4",
				`{virtualMachineTemplate: {spec: {template: {spec: {domain: {cpu: {cores: 4}}, volumes: [{name: root, containerDisk: {image: "${image}"}}]}}}}}`),
		},
		{provider: "Metal3", cluster: metal3Cluster(""), newImage: "https://images.example.com/node-42.raw"},
		{provider: "Nutanix", cluster: nutanix, newImage: "rocky-9-kube-v1.33.9.qcow2"},
		{
			provider: "OpenStack", newImage: "noble-1.33.9-b7",
			cluster: clusterOn("OpenStackMachineTemplate", "noble-1.33.4-b3", `{flavor: medium, image: {filter: {name: "${image}"}}}`),
		},
		{provider: "Proxmox", cluster: clusterOn("ProxmoxMachineTemplate", "9004", `{sourceNode: pve1, templateID: "${image}", full: true}`), newImage: "9009"},
		{provider: "Talos", cluster: talos},
		{provider: "vSphere", cluster: vSphereCluster(""), newImage: "ubuntu-2404-kube-v1.33.9-20260901"},
	}
}

// inOwnClass returns the cluster in the shape of the ClusterClass among the provider's templates, and false if it has none.
func (p providerDefault) inOwnClass() (providerDefault, bool) {
	c, in := &p.cluster, *p.cluster.Infrastructure
	c.Class = true
	c.Infrastructure = &in
	switch p.provider {
	case "KubeVirt", "Talos":
		return p, false
	case "GCP", "vSphere":
		p.wantMessage = "needs a variable for its node image"
		p.wantStatus = "has the fixed node image"
	case "Hetzner":
		c.ImageVariable = "hcloudControlPlaneMachineImageName"
		in.WorkerVariable = "hcloudWorkerMachineImageName"
	case "Metal3":
		c.ImageVariable = "image.url"
		in.ChecksumVariable = "image.checksum"
		in.Variables = `[{name: controlPlaneDataTemplate, value: metal3-cp}, {name: workerDataTemplate, value: metal3-md}]`
	case "Nutanix":
		c.ImageVariable = "controlPlaneMachineDetails.imageName"
		in.WorkerVariable = "workerMachineDetails.imageName"
		in.Shared = ""
	case "OpenStack":
		in.ClassImage = "noble-${version}"
		in.Variables = `[{name: imageName, value: noble}, {name: imageRef, value: node}]`
		p.newImage = "noble-" + quickStartPatch
	case "Proxmox":
		in.Variables = `[{name: cloneSpec, value: {machineSpec: [{machineType: controlPlane, templateID: 9004}, {machineType: worker, templateID: 9004}]}}]`
		p.wantMessage = "the hub cannot set a variable inside a list"
		p.wantStatus = "inside a list"
	}
	return p, true
}
