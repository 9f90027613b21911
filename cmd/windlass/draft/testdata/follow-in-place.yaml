apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patches, namespace: fleet}
spec:
  target:
    follow: {catalog: snap}
    channel: ${minor}-classic/stable
    # Unless a node holds the snap, snapd refreshes it ahead of every canary.
    # Once all do (docs/platforms/canonical-kubernetes.md), enable this line:
    # snapsHeld: true
  clusters: {all: true}
  canaries: {names: [mgmt-eu/shop/eu-1]}
  calendars: [maintenance]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: snap, namespace: fleet}
spec:
  source: Snap # read hourly from the internet
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: MaintenanceCalendar
metadata: {name: maintenance, namespace: fleet}
spec:
  timeZone: Europe/Berlin
  windows:
  - {schedule: "0 22 * * 6", duration: 6h} # Sat 22:00-04:00
