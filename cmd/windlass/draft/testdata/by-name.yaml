apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: k8s-1-33, namespace: fleet}
spec:
  target:
    channel: 1.33-classic/stable
  clusters: {all: true}
  canaries: {names: [mgmt-eu/shop/eu-2]}
  anyTime: true # or draft again with --window
