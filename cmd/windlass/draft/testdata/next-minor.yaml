apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: k8s-1-34, namespace: fleet}
spec:
  target:
    channel: 1.34-classic/stable
    minorUpgrade: Allow
  clusters: {all: true}
  canaries: {names: [mgmt-eu/shop/eu-1]}
  anyTime: true # or draft again with --window
