# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
version: "2"
run: # no timeout: in CI the linter runs at the lowest priority beside the tests, so its duration depends on them
  build-tags: [browser, e2e]
issues:
  max-issues-per-linter: 0 # show all
  max-same-issues: 0
linters:
  default: none
  enable:
    - containedctx # no context inside a struct
    - copyloopvar
    - cyclop # complexity
    - depguard # the import rules, in the editor; test/architecture has the truth
    - dupword
    - durationcheck
    - errcheck
    - errorlint # errors.Is and %w
    - exhaustive # every enum value has its case
    - forbidigo # no wall clock
    - funlen # function length
    - gocritic
    - godot
    - gosec
    - govet
    - importas
    - ineffassign
    - intrange
    - loggercheck
    - misspell
    - modernize
    - nakedret
    - nestif # nesting
    - nilerr
    - nolintlint
    - revive
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usetesting
    - whitespace
  settings:
    cyclop:
      max-complexity: 15
    depguard:
      rules:
        policy:
          files: ["${config-path}/policy/*.go", "${config-path}/policy/**/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - github.com/windlass-dev/windlass/policy
            - github.com/Masterminds/semver/v3
            - github.com/agnivade/levenshtein
        protocol:
          files: ["${config-path}/engine/protocol/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
        engine:
          files: ["${config-path}/engine/*.go", "${config-path}/engine/**/*.go", "!$test"]
          list-mode: lax # an allowed package may lie below a denied one
          allow:
            - github.com/windlass-dev/windlass/policy/version$
            - github.com/windlass-dev/windlass/policy/text$
          deny:
            - pkg: github.com/windlass-dev/windlass/fleet
              desc: "engine serves any driver; it knows nothing of fleets"
            - pkg: github.com/windlass-dev/windlass/policy
              desc: "a decision reaches engine as an intent on an object"
            - pkg: github.com/windlass-dev/windlass/test
              desc: "production code imports no test helper"
        api:
          files: ["${config-path}/fleet/api/**/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - k8s.io/apimachinery
            - sigs.k8s.io/json
        fleet:
          files: ["${config-path}/fleet/*.go", "${config-path}/fleet/**/*.go", "!$test"]
          deny:
            - pkg: github.com/windlass-dev/windlass/test
              desc: "production code imports no test helper"
            - pkg: github.com/windlass-dev/windlass/engine/machine
              desc: "fleet and engine meet in engine/protocol and engine/capi, as two programs would"
            - pkg: github.com/windlass-dev/windlass/engine/orchestrate
              desc: "fleet and engine meet in engine/protocol and engine/capi, as two programs would"
            - pkg: github.com/windlass-dev/windlass/engine/safety
              desc: "fleet and engine meet in engine/protocol and engine/capi, as two programs would"
            - pkg: github.com/windlass-dev/windlass/engine/k8sd
              desc: "fleet and engine meet in engine/protocol and engine/capi, as two programs would"
    exhaustive:
      default-signifies-exhaustive: false
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|NewTimer|Tick)$
          msg: "take the time from the injected clock"
        - pattern: ^metav1\.Now$
          msg: "take the time from the injected clock"
        - pattern: Requeue$
          pkg: sigs.k8s.io/controller-runtime/pkg/reconcile
          msg: "say when, with RequeueAfter"
    funlen:
      lines: 60
      statements: 40
      ignore-comments: true
    gosec:
      excludes:
        - G115 # counts of machines and clusters fit into any integer
        - G118 # a cancel that is stored and called later is taken for one that is forgotten
        - G404 # chance spreads retries here and protects nothing
    importas:
      no-unaliased: true
      alias:
        - {pkg: k8s.io/api/core/v1, alias: corev1}
        - {pkg: k8s.io/apimachinery/pkg/apis/meta/v1, alias: metav1}
        - {pkg: k8s.io/apimachinery/pkg/api/errors, alias: apierrors}
        - {pkg: sigs.k8s.io/controller-runtime, alias: ctrl}
        - {pkg: sigs.k8s.io/cluster-api/api/core/v1beta2, alias: clusterv1}
        - {pkg: github.com/windlass-dev/windlass/fleet/api/v1alpha1, alias: fleetv1}
        - {pkg: sigs.k8s.io/multicluster-runtime/pkg/manager, alias: mcmanager}
        - {pkg: sigs.k8s.io/multicluster-runtime/pkg/reconcile, alias: mcreconcile}
    nakedret:
      max-func-lines: 0
    nestif:
      min-complexity: 4
    nolintlint:
      require-explanation: true
      require-specific: true
  exclusions:
    generated: strict
    rules:
      # A property lists its invariants in one place, a table its rows; a helper's parameter makes the call a sentence.
      - path: _test\.go
        linters: [funlen, forbidigo, cyclop, exhaustive, unparam]
      - path: (_test\.go$|^test/|^cmd/tools/)
        linters: [gosec]
      # People name the files that windlass reads.
      - path: ^cmd/windlass/
        linters: [gosec]
        text: "G304"
      # The time zones of the system, where Go itself looks for them.
      - path: ^policy/window/zone\.go
        linters: [gosec]
        text: "G304|G703"
      # Misspelt on purpose.
      - path: misspelt_test\.go
        linters: [misspell]
      # The test environment also simulates Cluster API v1.9, which serves v1beta1.
      - path: ^test/env/
        linters: [staticcheck]
        text: "SA1019.*(v1beta1|V1Beta1|deprecated and is going to be removed when support for v1beta1)"
      # The stand-in records events of the older API, as the controllers do whose part it plays.
      - path: ^test/provider/
        linters: [staticcheck]
        text: "SA1019.*GetEventRecorderFor"
      # A comment reads "Name: meaning" as well as "Name means".
      - linters: [revive]
        text: "should be of the form"
      # Quick fixes are an editor's offers, no findings.
      - linters: [staticcheck]
        text: "^QF"
      # The world, the demo and the programs' entry points are where the wall clock comes from.
      - path: ^(cmd|test)/
        linters: [forbidigo]
      # The suites' dialect is Ginkgo's, which is read with dot imports.
      - path: _test\.go
        linters: [revive]
        text: "dot-imports"
      - path: _test\.go
        linters: [staticcheck]
        text: "ST1001"
formatters:
  enable: [gci, gofumpt]
  settings:
    gci:
      sections: [standard, default, localmodule]
