// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"
)

// AgentValues configure the agent's Pods. They have the names of the chart's values.
type AgentValues struct {
	Tolerations               []corev1.Toleration               `json:"tolerations,omitempty"`
	NodeSelector              map[string]string                 `json:"nodeSelector,omitempty"`
	Affinity                  *corev1.Affinity                  `json:"affinity,omitempty"`
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`
	PriorityClassName         string                            `json:"priorityClassName,omitempty"`
	PodAnnotations            map[string]string                 `json:"podAnnotations,omitempty"`
	PodLabels                 map[string]string                 `json:"podLabels,omitempty"`
	ExtraEnv                  []corev1.EnvVar                   `json:"extraEnv,omitempty"`
	ExtraVolumes              []corev1.Volume                   `json:"extraVolumes,omitempty"`
	ExtraVolumeMounts         []corev1.VolumeMount              `json:"extraVolumeMounts,omitempty"`
	StartupProbe              ProbeTiming                       `json:"startupProbe,omitzero"`
}

// ProbeTiming overrides the fields of a probe that are not zero.
type ProbeTiming struct {
	InitialDelaySeconds int32 `json:"initialDelaySeconds,omitempty"`
	PeriodSeconds       int32 `json:"periodSeconds,omitempty"`
	TimeoutSeconds      int32 `json:"timeoutSeconds,omitempty"`
	FailureThreshold    int32 `json:"failureThreshold,omitempty"`
}

// ReadAgentValues reads the file of --engine-values. An empty name yields no values.
func ReadAgentValues(file string) (*AgentValues, error) {
	v := &AgentValues{}
	if file == "" {
		return v, nil
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("--engine-values: %w", err)
	}
	if err := yaml.UnmarshalStrict(text, v); err != nil {
		return nil, fmt.Errorf("--engine-values %s: %w; use tolerations, nodeSelector, affinity, topologySpreadConstraints, priorityClassName, "+
			"podAnnotations, podLabels, extraEnv, extraVolumes, extraVolumeMounts or startupProbe, as in docs/reference/values.md", file, err)
	}
	return v, nil
}

func isProxy(e corev1.EnvVar) bool {
	return strings.EqualFold(e.Name, "HTTPS_PROXY") || strings.EqualFold(e.Name, "HTTP_PROXY")
}

var (
	// literalPassword does not match a reference to another variable, as in user:$(PASSWORD)@host.
	literalPassword = regexp.MustCompile(`[^)]@`)
	proxyPort       = regexp.MustCompile(`:(\d+)/?$`)
)

func (v AgentValues) validate() error {
	const selector = "app.kubernetes.io/name"
	if value, set := v.PodLabels[selector]; set {
		return fmt.Errorf("--engine-values: podLabels sets %s to %q, but the Deployment selects its Pods by this label; use another key", selector, value)
	}
	for _, e := range v.ExtraEnv {
		if isProxy(e) && literalPassword.MatchString(e.Value) {
			return fmt.Errorf("--engine-values: extraEnv %s contains a credential, which viewers of the ManagementCluster could read; use "+
				"valueFrom.secretKeyRef", e.Name)
		}
	}
	return nil
}

// proxyPorts returns the ports of the proxies in extraEnv, except 80, on which cloud metadata services listen.
func (v AgentValues) proxyPorts() []int {
	var ports []int
	for _, e := range v.ExtraEnv {
		port, err := strconv.Atoi(strings.Trim(proxyPort.FindString(e.Value), ":/"))
		if isProxy(e) && err == nil && port != 80 && !slices.Contains(ports, port) {
			ports = append(ports, port)
		}
	}
	return ports
}

func (v AgentValues) applyTo(pod *corev1.PodTemplateSpec) {
	pod.Labels, pod.Annotations = labels.Merge(v.PodLabels, pod.Labels), v.PodAnnotations
	spec, container := &pod.Spec, &pod.Spec.Containers[0]
	spec.Tolerations, spec.NodeSelector, spec.Affinity = v.Tolerations, v.NodeSelector, v.Affinity
	spec.PriorityClassName = v.PriorityClassName
	if len(v.TopologySpreadConstraints) > 0 { // by default, the replicas prefer different nodes
		spec.TopologySpreadConstraints = v.TopologySpreadConstraints
	}
	spec.Volumes, container.VolumeMounts = v.ExtraVolumes, v.ExtraVolumeMounts
	for _, e := range v.ExtraEnv { // server-side apply rejects duplicate names
		container.Env = append(slices.DeleteFunc(container.Env, func(other corev1.EnvVar) bool { return other.Name == e.Name }), e)
	}
	probe, timing := container.StartupProbe, v.StartupProbe
	probe.InitialDelaySeconds, probe.TimeoutSeconds = timing.InitialDelaySeconds, timing.TimeoutSeconds
	probe.PeriodSeconds = cmp.Or(timing.PeriodSeconds, probe.PeriodSeconds)
	probe.FailureThreshold = cmp.Or(timing.FailureThreshold, probe.FailureThreshold)
}

// appliedTo reports whether a Pod template already has these values, with any defaults of the API server.
func (v AgentValues) appliedTo(pod corev1.PodTemplateSpec) bool {
	container := append(pod.Spec.Containers, corev1.Container{})[0]
	has := AgentValues{
		Tolerations: pod.Spec.Tolerations, NodeSelector: pod.Spec.NodeSelector, Affinity: pod.Spec.Affinity, PriorityClassName: pod.Spec.PriorityClassName,
		TopologySpreadConstraints: pod.Spec.TopologySpreadConstraints, PodAnnotations: pod.Annotations, PodLabels: pod.Labels,
		ExtraVolumes: pod.Spec.Volumes, ExtraVolumeMounts: container.VolumeMounts, StartupProbe: v.StartupProbe,
		ExtraEnv: container.Env[max(0, len(container.Env)-len(v.ExtraEnv)):], // applyTo appends them
	}
	return equality.Semantic.DeepDerivative(v, has)
}
