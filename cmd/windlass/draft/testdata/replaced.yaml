apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: k8s-1-34, namespace: fleet}
spec:
  target:
    # Cluster API replaces the machines. If Kubernetes is part of your node
    # images, name them here first (docs/platforms/node-images.md).
    clusterAPI: {}
    # No catalog or cluster has this minor version, so no patch of it is known.
    # Choose one with --version, or stay on patches with --follow.
    version: v1.34.0
    minorUpgrade: Allow
  clusters: {all: true}
  canaries: {names: [mgmt-eu/shop/eu-1]}
  anyTime: true # or draft again with --window
