// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Names of the waves that the hub adds. A policy cannot use them.
const (
	// WaveCanaries is the wave of the canaries, always first.
	WaveCanaries = "canaries"
	// WaveCatchUp comes after the last wave.
	WaveCatchUp = "catch-up"
)

// OnDeadline selects the reaction to a wave that misses its deadline.
// +kubebuilder:validation:Enum=Halt;Continue
type OnDeadline string

// Values of waves[].onDeadline.
const (
	// OnDeadlineHalt halts the rollout. It is the default.
	OnDeadlineHalt OnDeadline = "Halt"
	// OnDeadlineContinue moves the wave's pending clusters to catch-up, and starts the next wave.
	OnDeadlineContinue OnDeadline = "Continue"
)

// The rules of maxConcurrency and maxFailures list the percentages. Before Kubernetes 1.34 the cost estimate ignores the
// maxLength of an int-or-string, so a regular expression exceeds the budget and the CRD is rejected.

// Wave is an ordered group of clusters. It takes exactly one of names, selector, percent and rest.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.names), has(self.selector), has(self.percent), has(self.rest)].filter(given, given).size() == 1`,message="waves[]: exactly one of names, selector, percent and rest is required, for example percent: 10, or rest: true in the last wave"
// +kubebuilder:validation:XValidation:rule=`!has(self.selector) || (has(self.selector.matchLabels) && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions) && size(self.selector.matchExpressions) > 0)`,message="waves[].selector: must not be empty, for example matchLabels: {tier: prod}; to select all remaining clusters, write rest: true instead",fieldPath=".selector"
// +kubebuilder:validation:XValidation:rule=`!has(self.onDeadline) || has(self.deadline)`,message="waves[].onDeadline: can only be set with a deadline, for example deadline: 8h",fieldPath=".onDeadline"
type Wave struct {
	// name of the wave: a DNS label, and neither canaries nor catch-up.
	// +required
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="waves[].name: must be a DNS label, for example early"
	// +kubebuilder:validation:XValidation:rule=`!(self in ['canaries', 'catch-up'])`,message="waves[].name: canaries and catch-up are reserved names; choose another one, for example early"
	Name string `json:"name"`
	// names of clusters, as <management cluster>/<namespace>/<name>.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=400
	// +kubebuilder:validation:items:MaxLength=360
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="waves[].names: must not be empty, for example [mgmt-a/shop/eu-1]"
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')`,message="waves[].names: each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"
	Names []string `json:"names,omitempty"`
	// selector matches labels of WorkloadClusters among the selected ones.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`
	// percent selects this share of the policy's clusters other than canaries, rounded up. They are taken in plan order from those
	// that are in no earlier wave.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 1 && self <= 100`,message="waves[].percent: must be 1 to 100, for example 10"
	Percent *int32 `json:"percent,omitempty"`
	// rest selects all remaining clusters. Only the last wave may set it.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self`,message="waves[].rest: can only be true; otherwise omit it"
	Rest *bool `json:"rest,omitempty"`
	// maxConcurrency limits the clusters in progress: a number, or a percentage of the wave's planned clusters, rounded down to at
	// least 1. Default 1.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`type(self) == int ? self >= 1 && self <= 10000 : self in ['1%', '2%', '3%', '4%', '5%', '6%', '7%', '8%', '9%', '10%', '11%', '12%', '13%', '14%', '15%', '16%', '17%', '18%', '19%', '20%', '21%', '22%', '23%', '24%', '25%', '26%', '27%', '28%', '29%', '30%', '31%', '32%', '33%', '34%', '35%', '36%', '37%', '38%', '39%', '40%', '41%', '42%', '43%', '44%', '45%', '46%', '47%', '48%', '49%', '50%', '51%', '52%', '53%', '54%', '55%', '56%', '57%', '58%', '59%', '60%', '61%', '62%', '63%', '64%', '65%', '66%', '67%', '68%', '69%', '70%', '71%', '72%', '73%', '74%', '75%', '76%', '77%', '78%', '79%', '80%', '81%', '82%', '83%', '84%', '85%', '86%', '87%', '88%', '89%', '90%', '91%', '92%', '93%', '94%', '95%', '96%', '97%', '98%', '99%', '100%']`,message="waves[].maxConcurrency: must be a number from 1 or a percentage from 1% to 100%, for example 2, 25%"
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=16
	MaxConcurrency *intstr.IntOrString `json:"maxConcurrency,omitempty"`
	// maxFailures is how many clusters may fail before the rollout halts: a number, or a percentage of the wave as planned,
	// rounded down. Default 0.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`type(self) == int ? self >= 0 && self <= 10000 : self in ['0%', '1%', '2%', '3%', '4%', '5%', '6%', '7%', '8%', '9%', '10%', '11%', '12%', '13%', '14%', '15%', '16%', '17%', '18%', '19%', '20%', '21%', '22%', '23%', '24%', '25%', '26%', '27%', '28%', '29%', '30%', '31%', '32%', '33%', '34%', '35%', '36%', '37%', '38%', '39%', '40%', '41%', '42%', '43%', '44%', '45%', '46%', '47%', '48%', '49%', '50%', '51%', '52%', '53%', '54%', '55%', '56%', '57%', '58%', '59%', '60%', '61%', '62%', '63%', '64%', '65%', '66%', '67%', '68%', '69%', '70%', '71%', '72%', '73%', '74%', '75%', '76%', '77%', '78%', '79%', '80%', '81%', '82%', '83%', '84%', '85%', '86%', '87%', '88%', '89%', '90%', '91%', '92%', '93%', '94%', '95%', '96%', '97%', '98%', '99%', '100%']`,message="waves[].maxFailures: must be a number from 0 or a percentage from 0% to 100%, for example 0, 2, 10%"
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=16
	MaxFailures *intstr.IntOrString `json:"maxFailures,omitempty"`
	// soakDuration is how long the wave must stay healthy before the next one starts. Default: none.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('720h')`,message="waves[].soakDuration: must be a duration from 1s to 720h, for example 30m, 1h"
	SoakDuration *metav1.Duration `json:"soakDuration,omitempty"`
	// deadline limits the duration of the wave. Only time in which work is allowed counts. Default: none.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('8760h')`,message="waves[].deadline: must be a duration from 1s to 8760h, for example 8h"
	Deadline *metav1.Duration `json:"deadline,omitempty"`
	// onDeadline is Halt (default) or Continue (clusters that have not started move to catch-up, and the next wave may start).
	// +optional
	OnDeadline OnDeadline `json:"onDeadline,omitempty"`
	// approval is required before a cluster of the wave starts.
	// +optional
	Approval *ApprovalGate `json:"approval,omitempty"`

	// MinConcurrency is the lowest number to which a percentage in MaxConcurrency resolves, up to half of the wave. Only the default wave has it.
	MinConcurrency int `json:"-"`
}
