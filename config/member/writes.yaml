# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# RBAC cannot limit a patch to annotations: permission to patch a pool also allows scaling it to zero. This policy rejects every
# other change by the hub and the engine, and every downgrade except a rollback that the registration allows. The hub tests it and
# reports the WriteConfined condition of the ManagementCluster. It requires Kubernetes 1.30 or newer.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-member-writes
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [cluster.x-k8s.io, controlplane.cluster.x-k8s.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: ["*"]
    - apiGroups: [infrastructure.cluster.x-k8s.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [azuremanagedcontrolplanes, azureasomanagedcontrolplanes, gcpmanagedcontrolplanes]
  matchConditions:
  - name: by-windlass
    expression: >-
      request.userInfo.username in ["system:serviceaccount:windlass-system:windlass-member",
      "system:serviceaccount:windlass-system:windlass-engine"]
  variables:
  # The strings and integers in the variables of Clusters that may change, such as ["amiID", "node.image.name"]. windlass register --variables
  # sets this list. It stays the first variable, so that a patch can refer to it.
  - name: registered
    expression: '[]'
  # The fields that a mutating webhook changes together with a version, such as ["label:example.com/release", "variable:RELEASE_DATA"].
  # windlass register --webhook-fields sets this list. It stays the second variable.
  - name: webhookFields
    expression: '[]'
  - name: versions # the old and the new one; empty if absent
    expression: >-
      [oldObject, object].map(o, string((request.resource.resource == "clusters" ? o.?spec.?topology.?version :
      request.resource.group == "cluster.x-k8s.io" ? o.?spec.?template.?spec.?version : o.?spec.?version).orValue("")))
  - name: exempt
    expression: 'variables.versions[0] != variables.versions[1] ? dyn(variables.webhookFields) : dyn([])'
  # A map of the new object can be null after a server-side apply has removed its last key.
  - name: labels # as they were and as they are
    expression: '[oldObject, object].map(o, dyn("labels" in o.metadata && o.metadata.labels != null ? o.metadata.labels : {}))'
  - name: changedLabels
    expression: >-
      (variables.labels[1].filter(k, !(k in variables.labels[0]) || variables.labels[0][k] != variables.labels[1][k]) +
      variables.labels[0].filter(k, !(k in variables.labels[1]))).map(k, "label:" + string(k)).filter(field, !(field in variables.exempt))
  - name: before
    expression: '"annotations" in oldObject.metadata ? oldObject.metadata.annotations : {}'
  - name: after
    expression: '"annotations" in object.metadata && object.metadata.annotations != null ? object.metadata.annotations : {}'
  # The verb replace on clusters also allows setting the version, the ClusterClass and the machine template, and pausing or
  # deferring a pool.
  - name: replaces
    expression: authorizer.group("cluster.x-k8s.io").resource("clusters").namespace(request.namespace).check("replace").allowed()
  - name: others # annotations of others that were added, changed or removed
    expression: >-
      (variables.after.filter(k, !(k in variables.before) || variables.before[k] != variables.after[k]) +
      variables.before.filter(k, !(k in variables.after))).filter(k, !k.startsWith("windlass.dev/") &&
      !k.startsWith("v1beta2.k8sd.io/in-place-upgrade-") && !(("annotation:" + string(k)) in variables.exempt) &&
      !(k in ["fleet.windlass.dev/claim", "cluster.x-k8s.io/skip-remediation"]) &&
      !(k == "cluster.x-k8s.io/paused" && request.resource.resource == "machinedeployments" && variables.replaces &&
      [variables.before, variables.after].all(side, !(k in side) || side[k] == "windlass")))
  - name: levels # of the spec, from the outside in, as they were and as they are; providers refer to a machine template in different places
    expression: >-
      [oldObject, object].map(o, !("spec" in o) ? [] :
      request.resource.resource == "clusters" ? ("topology" in o.spec ? [o.spec, o.spec.topology] : []) :
      request.resource.resource == "machinedeployments" ?
      [o.spec, o.spec.template, o.spec.template.spec, o.spec.template.spec.infrastructureRef] :
      request.resource.resource == "machinepools" ? [o.spec, o.spec.template, o.spec.template.spec] :
      request.resource.group == "cluster.x-k8s.io" ? [] :
      "infrastructureTemplate" in o.spec ? [o.spec, o.spec.infrastructureTemplate] : !("machineTemplate" in o.spec) ? [o.spec] :
      "infrastructureTemplate" in o.spec.machineTemplate ?
      [o.spec, o.spec.machineTemplate, o.spec.machineTemplate.infrastructureTemplate] :
      "infrastructureRef" in o.spec.machineTemplate ?
      [o.spec, o.spec.machineTemplate, o.spec.machineTemplate.infrastructureRef] :
      "spec" in o.spec.machineTemplate && "infrastructureRef" in o.spec.machineTemplate.spec ?
      [o.spec, o.spec.machineTemplate, o.spec.machineTemplate.spec, o.spec.machineTemplate.spec.infrastructureRef] : [o.spec])
  - name: changeable # fields of each level
    expression: >-
      request.resource.resource == "clusters" ? [["topology"], ["version", "class", "classRef", "controlPlane", "workers", "variables"]] :
      request.resource.resource == "machinedeployments" ? [["template", "paused"], ["spec"], ["version", "infrastructureRef"], ["name"]] :
      request.resource.resource == "machinepools" ? [["template"], ["spec"], ["version"]] :
      variables.levels[0].size() == 1 ? [["version"]] :
      variables.levels[0].size() == 2 ? [["version", "infrastructureTemplate"], ["name"]] :
      variables.levels[0].size() == 3 ? [["version", "machineTemplate"],
      ["infrastructureTemplate" in oldObject.spec.machineTemplate ? "infrastructureTemplate" : "infrastructureRef"], ["name"]] :
      [["version", "machineTemplate"], ["spec"], ["infrastructureRef"], ["name"]]
  - name: workers # of spec.topology, as they were and as they are
    expression: '[oldObject, object].map(o, "topology" in o.spec && "workers" in o.spec.topology ? o.spec.topology.workers : {})'
  - name: onlyDeferred # each pool of one side is on the other side, too, and differs only in one annotation and in its overrides
    expression: >-
      [0, 1].all(o, variables.workers[o].all(list, list in variables.workers[1 - o] && variables.workers[o][list].all(p,
      variables.workers[1 - o][list].exists(q, p.name == q.name && p.all(k, k != "metadata" ? k in q && (k == "variables" || p[k] == q[k]) :
      p[k] == null || p[k].all(part, p[k][part] == null || p[k][part].all(key,
      part == "annotations" && key == "topology.cluster.x-k8s.io/defer-upgrade" ||
      k in q && q[k] != null && part in q[k] && q[k][part] != null && key in q[k][part] && p[k][part][key] == q[k][part][key] ||
      (part == "labels" ? "label:" : "annotation:") + string(key) in variables.exempt)))))))
  - name: topologies # as it was and as it is
    expression: '[oldObject, object].map(o, "topology" in o.spec ? o.spec.topology : {})'
  - name: controlPlanes # of spec.topology, as it was and as it is
    expression: 'variables.topologies.map(t, dyn("controlPlane" in t ? t.controlPlane : {}))'
  - name: onlyOverrides
    expression: >-
      [0, 1].all(o, variables.controlPlanes[o].all(k, k in variables.controlPlanes[1 - o] &&
      (k == "variables" || variables.controlPlanes[0][k] == variables.controlPlanes[1][k]) ||
      k == "metadata" && variables.controlPlanes[o][k].all(part, variables.controlPlanes[o][k][part].all(key,
      variables.controlPlanes[0][?k][?part][?key] == variables.controlPlanes[1][?k][?part][?key] ||
      (part == "labels" ? "label:" : "annotation:") + string(key) in variables.exempt))))
  - name: pools # of both kinds: those with overrides, each as it was and as it is
    expression: >-
      ["machineDeployments", "machinePools"].map(kind, dyn(kind in variables.workers[1] ? variables.workers[1][kind] : []).map(q,
      "variables" in q, [variables.workers[0][kind].filter(p, p.name == q.name)[0], q]))
  - name: overrides # the field variables of each node group in which it changed, as it was and as it is
    expression: >-
      ([variables.controlPlanes] + variables.pools[0] + variables.pools[1]).map(g,
      "variables" in g[0] && g[0].variables != g[1].variables, g.map(side, side.variables))
  - name: allScopes # the variables of the Cluster, and then those overrides, as they were and as they are
    expression: >-
      [variables.topologies.map(t, dyn("variables" in t ? t.variables : []))] +
      variables.overrides.map(g, g.map(side, dyn("overrides" in side ? side.overrides : [])))
  - name: scopes # without the variables of webhooks
    expression: >-
      variables.exempt.size() == 0 ? variables.allScopes :
      variables.allScopes.map(s, s.map(side, dyn(side.filter(v, !(("variable:" + string(v.name)) in variables.exempt)))))
  - name: edits # of each scope: [old, new] for a changed variable, and [new] for an added one
    expression: 'variables.scopes.map(s, s[1].map(w, !(w in s[0]), s[0].filter(v, v.name == w.name) + [w]))'
  - name: additions # of each scope: the edits that add a variable, or a key to its value
    expression: >-
      variables.edits.map(s, s.filter(e, e.size() == 1 || e.all(v, type(v.value) == map) && e[1].value.exists(k, !(k in e[0].value))))
  - name: sameVariables # none is removed or repeated, and nothing is added to overrides
    expression: >-
      variables.scopes.all(s, s[0].all(v, v in s[1] || s[1].exists(w, w.name == v.name && !(w in s[0])))) &&
      variables.scopes[0][1].size() == variables.scopes[0][0].size() + variables.edits[0].filter(e, e.size() == 1).size() &&
      variables.overrides.all(g, g.all(side, side.size() == 1 && "overrides" in side) && g[0].overrides.size() == g[1].overrides.size()) &&
      variables.additions.filter(s, s.size() > 0).size() == (variables.additions[0].size() > 0 ? 1 : 0) &&
      variables.edits.all(s, s.all(e, e.size() == 1 || e.size() == 2 && e[0].size() == e[1].size() &&
      e[0].all(k, k in e[1] && (k == "value" || e[0][k] == e[1][k]))))
  - name: paths
    expression: 'variables.registered.map(field, dyn(string(field).split(".")))'
  - name: plainName # as IsPlainName in fleet/api
    expression: '"^[A-Za-z0-9/](:*[-A-Za-z0-9._/@+]| (- )?[A-Za-z0-9])*:*$"'
  - name: scalars
    expression: '[dyn(string), dyn(int)]'
  - name: onlyRegistered # CEL has no recursion: v0 is the old and the new value, and v1 to v6 are those below the keys a to f
    expression: >-
      variables.edits.all(s, s.all(w, w.size() == 1 || [[w[0].value, w[1].value]].all(v0, type(v0[0]) == type(v0[1]) &&
      (type(v0[0]) != map ? type(v0[0]) in variables.scalars && [w[0].name] in variables.paths &&
      string(v0[1]).size() <= 253 && string(v0[1]).matches(variables.plainName) :
      v0[0].all(a, a in v0[1] && (v0[0][a] == v0[1][a] || [[v0[0][a], v0[1][a]]].all(v1, type(v1[0]) == type(v1[1]) &&
      (type(v1[0]) != map ? type(v1[0]) in variables.scalars && [w[0].name, a] in variables.paths &&
      string(v1[1]).size() <= 253 && string(v1[1]).matches(variables.plainName) :
      v1[0].size() == v1[1].size() && v1[0].all(b, b in v1[1] && (v1[0][b] == v1[1][b] || [[v1[0][b], v1[1][b]]].all(v2, type(v2[0]) == type(v2[1]) &&
      (type(v2[0]) != map ? type(v2[0]) in variables.scalars && [w[0].name, a, b] in variables.paths &&
      string(v2[1]).size() <= 253 && string(v2[1]).matches(variables.plainName) :
      v2[0].size() == v2[1].size() && v2[0].all(c, c in v2[1] && (v2[0][c] == v2[1][c] || [[v2[0][c], v2[1][c]]].all(v3, type(v3[0]) == type(v3[1]) &&
      (type(v3[0]) != map ? type(v3[0]) in variables.scalars && [w[0].name, a, b, c] in variables.paths &&
      string(v3[1]).size() <= 253 && string(v3[1]).matches(variables.plainName) :
      v3[0].size() == v3[1].size() && v3[0].all(d, d in v3[1] && (v3[0][d] == v3[1][d] || [[v3[0][d], v3[1][d]]].all(v4, type(v4[0]) == type(v4[1]) &&
      (type(v4[0]) != map ? type(v4[0]) in variables.scalars && [w[0].name, a, b, c, d] in variables.paths &&
      string(v4[1]).size() <= 253 && string(v4[1]).matches(variables.plainName) :
      v4[0].size() == v4[1].size() && v4[0].all(e, e in v4[1] && (v4[0][e] == v4[1][e] || [[v4[0][e], v4[1][e]]].all(v5, type(v5[0]) == type(v5[1]) &&
      (type(v5[0]) != map ? type(v5[0]) in variables.scalars && [w[0].name, a, b, c, d, e] in variables.paths &&
      string(v5[1]).size() <= 253 && string(v5[1]).matches(variables.plainName) :
      v5[0].size() == v5[1].size() && v5[0].all(f, f in v5[1] && (v5[0][f] == v5[1][f] || [[v5[0][f], v5[1][f]]].all(v6, type(v6[0]) == type(v6[1]) &&
      type(v6[0]) in variables.scalars && [w[0].name, a, b, c, d, e, f] in variables.paths &&
      string(v6[1]).size() <= 253 && string(v6[1]).matches(variables.plainName)
      )))))))))))))))))))))))))))
  # Cluster API's webhook adds the defaults of another class in the same write. The API server records the manager of each field before
  # it calls webhooks, so a default has none. If it records nothing, the managers are absent or unchanged.
  - name: managers # as they were and as they are
    expression: '[oldObject, object].map(o, dyn("managedFields" in o.metadata ? o.metadata.managedFields : []))'
  - name: managed # the variables of each manager
    expression: 'variables.managers[1].map(m, dyn(m[?"fieldsV1"][?"f:spec"][?"f:topology"][?"f:variables"].orValue({})))'
  - name: onlyDefaults
    expression: >-
      variables.additions[0].size() == 0 ||
      ["class", "classRef"].exists(k, variables.topologies.all(t, k in t) && variables.topologies[0][k] != variables.topologies[1][k]) &&
      variables.managers[1].size() > 0 && variables.managers[0] != variables.managers[1] &&
      variables.additions[0].all(e, e[0].name.matches("^[-A-Za-z0-9_]+$") && ['k:{"name":"' + string(e[0].name) + '"}'].all(id,
      variables.managed.all(m, !(id in m) || e.size() == 2 &&
      (!("f:value" in m[id]) || e[1].value.all(k, k in e[0].value || !(("f:" + string(k)) in m[id]["f:value"]))))))
  - name: onlyVersions
    expression: >-
      variables.replaces && variables.onlyDeferred && variables.onlyOverrides &&
      variables.levels[0].size() > 0 && variables.levels[0].size() == variables.levels[1].size() &&
      (variables.levels[0].size() != 3 || variables.changeable[1][0] in variables.levels[1][1]) &&
      [0, 1, 2, 3].all(i, i >= variables.levels[0].size() || [0, 1].all(o, variables.levels[o][i].all(k,
      k in variables.changeable[i] || k in variables.levels[1 - o][i] && variables.levels[o][i][k] == variables.levels[1 - o][i][k])))
  # The verb set-release on machinedeployments allows one annotation of their machine template, which selects the snap of new workers.
  - name: setsRelease
    expression: >-
      request.resource.resource == "machinedeployments" &&
      authorizer.group("cluster.x-k8s.io").resource("machinedeployments").namespace(request.namespace).check("set-release").allowed()
  - name: releasePath
    expression: '["template", "metadata", "annotations", "v1beta2.k8sd.io/in-place-upgrade-release"]'
  - name: templateMetadata # as it was and as it is
    expression: >-
      [oldObject, object].map(o, dyn("metadata" in o.spec.template && o.spec.template.metadata != null ? o.spec.template.metadata : {}))
  - name: templateAnnotations # likewise
    expression: 'variables.templateMetadata.map(m, dyn("annotations" in m && m.annotations != null ? m.annotations : {}))'
  - name: releaseLevels # the maps that contain each key of releasePath, as they were and as they are
    expression: >-
      [dyn([oldObject.spec, object.spec]), dyn([oldObject.spec.template, object.spec.template]), dyn(variables.templateMetadata),
      dyn(variables.templateAnnotations)]
  - name: onlyRelease # its value becomes an argument of snap install on the nodes
    expression: >-
      variables.setsRelease &&
      [0, 1, 2, 3].all(i, [0, 1].all(o, variables.releaseLevels[i][o].all(k, k == variables.releasePath[i] ||
      k in variables.releaseLevels[i][1 - o] && variables.releaseLevels[i][0][k] == variables.releaseLevels[i][1][k]))) &&
      variables.templateAnnotations[1].all(k, k != variables.releasePath[3] ||
      variables.templateAnnotations[1][k].matches("^(channel=[A-Za-z0-9][-A-Za-z0-9._/]*|revision=[0-9]+)$"))
  # Versions are ordered as in policy/version, without CEL's semver library, which Kubernetes 1.30 lacks and which ignores builds.
  # Each of these lists has the old and the new value.
  - name: comparable
    expression: 'variables.versions.all(v, v.matches("^v?[0-9]+[.][0-9]+([.][0-9]+)?([-+].*)?$") && !v.matches("[0-9]{21}"))'
  - name: releases # v1.33.9 of v1.33.9-rc.1+rke2r2
    expression: 'variables.versions.map(v, v.find("^v?[0-9.]+"))'
  - name: preReleases # -rc.1
    expression: '[0, 1].map(i, variables.versions[i].substring(variables.releases[i].size()).find("^-(alpha|beta|rc)[0-9A-Za-z.-]*"))'
  - name: builds # +rke2r2
    expression: '[0, 1].map(i, variables.versions[i].substring(variables.releases[i].size() + variables.preReleases[i].size()))'
  - name: distributions # rke and r; k0s uses + and - alike
    expression: 'variables.builds.map(b, b.findAll("[A-Za-z]+"))'
  - name: ranks # of the release, the pre-release and the build: text that sorts like them, with numbers padded to 20 digits
    expression: >-
      [0, 1].map(i, [variables.releases[i].replace("v", "") + (variables.releases[i].split(".").size() == 2 ? ".0" : ""),
      variables.preReleases[i] == "" ? "stable" : variables.preReleases[i], variables.builds[i]].map(part,
      part.findAll("[0-9]+|[A-Za-z]+").map(t, t.matches("^[0-9]") ? ("00000000000000000000" + t).substring(t.size()) : t).join(".")))
  - name: downgrades # no build is lower than any, and the builds of different distributions have no order
    expression: >-
      variables.ranks[0][0] != variables.ranks[1][0] ? variables.ranks[1][0] < variables.ranks[0][0] :
      variables.ranks[0][1] != variables.ranks[1][1] ? variables.ranks[1][1] < variables.ranks[0][1] :
      variables.ranks[1][2] < variables.ranks[0][2] &&
      (variables.builds[1] == "" || variables.distributions[0] == variables.distributions[1])
  # The verb rollback-patch allows the hub an earlier patch or build of the same minor version. The first 41 characters of a rank are
  # the major and the minor version.
  - name: earlierPatch
    expression: >-
      request.userInfo.username == "system:serviceaccount:windlass-system:windlass-member" &&
      (request.resource.resource + "." + request.resource.group) in
      ["kubeadmcontrolplanes.controlplane.cluster.x-k8s.io", "machinedeployments.cluster.x-k8s.io"] &&
      variables.labels.all(side, !("topology.cluster.x-k8s.io/owned" in side)) &&
      variables.releases[1].split(".").size() == 3 && variables.ranks[0][0].substring(0, 41) == variables.ranks[1][0].substring(0, 41)
  - name: rollsBack
    expression: >-
      variables.earlierPatch &&
      authorizer.group(request.resource.group).resource(request.resource.resource).namespace(request.namespace).check("rollback-patch").allowed()
  - name: unexpected # fields that change together with a version, other than registered variables
    expression: >-
      variables.versions[0] == variables.versions[1] ? [] : variables.changedLabels + variables.others.map(k, "annotation:" + string(k)) +
      (request.resource.resource != "clusters" ? [] :
      variables.edits[0].map(e, !variables.paths.exists(p, p[0] == e[0].name), "variable:" + string(e[0].name)))
  - name: webhookAdvice
    expression: >-
      variables.unexpected.size() == 0 ? "" : ". This write also changes " + variables.unexpected.join(", ") +
      ". If a webhook does that, run windlass register with --webhook-fields=" +
      (variables.exempt.map(field, string(field)) + variables.unexpected.map(field, string(field))).join(",") +
      ", or declare the cluster in a ClusterRepository"
  validations:
  - expression: variables.others.size() == 0
    reason: Forbidden
    messageExpression: >-
      "Windlass may change only its own annotations and those of in-place upgrades, not " + variables.others.join(", ") + variables.webhookAdvice
  - expression: >-
      ["spec", "status"].all(k, (k in object) == (k in oldObject) && (!(k in object) || object[k] == oldObject[k] ||
      k == "spec" && (variables.onlyVersions || variables.onlyRelease))) &&
      variables.changedLabels.size() == 0 && ["finalizers", "ownerReferences"].all(k, (k in object.metadata) == (k in oldObject.metadata) &&
      (!(k in object.metadata) || object.metadata[k] == oldObject.metadata[k]))
    reason: Forbidden
    message: Windlass may change only annotations, and nothing else of an object; a webhook that sets defaults in the same write counts, too
    messageExpression: >- # an empty one gives the message above
      variables.webhookAdvice == "" ? "" : "Windlass may change only annotations and the version" + variables.webhookAdvice
  - expression: variables.versions[0] in ["", variables.versions[1]] || variables.comparable && (!variables.downgrades || variables.rollsBack)
    reason: Invalid # the hub takes Forbidden for a missing permission
    message: Windlass may not downgrade
    messageExpression: >-
      variables.versions[1] == "" ? "Windlass may not remove the version " + variables.versions[0] :
      variables.comparable ? "Windlass may not downgrade from " + variables.versions[0] + " to " + variables.versions[1] +
      (variables.earlierPatch ? ". To allow rollbacks to an earlier patch, run windlass register with --rollback-patches" : "") :
      "Windlass may not change the version from " + variables.versions[0] + " to " + variables.versions[1] + ", which cannot be compared"
  - expression: >- # unless onlyVersions holds, the second rule rejects every change of the spec
      request.resource.resource != "clusters" || [oldObject, object].exists(o, !("spec" in o)) || object.spec == oldObject.spec ||
      !variables.onlyVersions || variables.sameVariables && variables.onlyRegistered && variables.onlyDefaults
    reason: Invalid
    message: Windlass may change only the variables that windlass register --variables names, from a string to a plain name or from an integer to another
    messageExpression: >-
      variables.webhookAdvice == "" ? "" : "Windlass may change only the variables that windlass register --variables names" + variables.webhookAdvice
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-member-writes
spec:
  policyName: windlass-member-writes
  validationActions: [Deny]
---
# The only Machines that they may delete are control plane machines that never got a Node.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-member-deletions
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [cluster.x-k8s.io]
      apiVersions: ["*"]
      operations: [DELETE]
      resources: [machines]
  matchConditions:
  - name: by-windlass
    expression: >-
      request.userInfo.username in ["system:serviceaccount:windlass-system:windlass-member",
      "system:serviceaccount:windlass-system:windlass-engine"]
  validations:
  - expression: >-
      "labels" in oldObject.metadata && "cluster.x-k8s.io/control-plane" in oldObject.metadata.labels &&
      !("status" in oldObject && "nodeRef" in oldObject.status)
    reason: Forbidden
    message: Windlass may delete only control plane machines that have no Node
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-member-deletions
spec:
  policyName: windlass-member-deletions
  validationActions: [Deny]
---
# The only ConfigMaps that they may write are the locks of control planes.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-member-locks
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE, DELETE]
      resources: [configmaps]
  matchConditions:
  - name: by-windlass
    expression: >-
      request.userInfo.username in ["system:serviceaccount:windlass-system:windlass-member",
      "system:serviceaccount:windlass-system:windlass-engine"]
  variables:
  - name: name
    expression: 'request.operation == "DELETE" ? oldObject.metadata.name : object.metadata.name'
  validations:
  - expression: variables.name.endsWith("-cp-inplace-upgrade-lock")
    reason: Forbidden
    message: Windlass may write only ConfigMaps whose names end in -cp-inplace-upgrade-lock
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-member-locks
spec:
  policyName: windlass-member-locks
  validationActions: [Deny]
