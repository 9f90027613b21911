// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"sigs.k8s.io/json"
)

// shownUnknown limits the unknown fields that a message names.
const shownUnknown = 5

var index = regexp.MustCompile(`\[[0-9]+\]`)

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *RolloutPolicySpec) UnmarshalJSON(data []byte) error {
	type plain RolloutPolicySpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *ManagementClusterSpec) UnmarshalJSON(data []byte) error {
	type plain ManagementClusterSpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *MaintenanceCalendarSpec) UnmarshalJSON(data []byte) error {
	type plain MaintenanceCalendarSpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *FreezeSpec) UnmarshalJSON(data []byte) error {
	type plain FreezeSpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *ApprovalSpec) UnmarshalJSON(data []byte) error {
	type plain ApprovalSpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *RolloutActionSpec) UnmarshalJSON(data []byte) error {
	type plain RolloutActionSpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *CheckSpec) UnmarshalJSON(data []byte) error {
	type plain CheckSpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *VersionCatalogSpec) UnmarshalJSON(data []byte) error {
	type plain VersionCatalogSpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// UnmarshalJSON reads a spec and keeps the paths of the fields that it does not know in Unknown.
func (s *ClusterRepositorySpec) UnmarshalJSON(data []byte) error {
	type plain ClusterRepositorySpec
	s.Unknown = decode(data, (*plain)(s))
	return nil
}

// WhyUnknown reports which fields of the ClusterRepository are unknown, and where the known ones are listed; "" when none is.
func (s *ClusterRepositorySpec) WhyUnknown() string {
	return unknownFieldsMessage("clusterrepository", s.Unknown)
}

// WhyUnknown reports which fields of the catalog are unknown, and where the known ones are listed; "" when none is.
func (s *VersionCatalogSpec) WhyUnknown() string {
	return unknownFieldsMessage("versioncatalog", s.Unknown)
}

// WhyUnknown reports which fields of the Check are unknown, and where the known ones are listed; "" when none is.
func (s *CheckSpec) WhyUnknown() string { return unknownFieldsMessage("check", s.Unknown) }

// WhyUnknown reports which fields of the policy are unknown, and where the known ones are listed; "" when none is.
func (s *RolloutPolicySpec) WhyUnknown() string {
	return unknownFieldsMessage("rolloutpolicy", s.Unknown)
}

// WhyUnknown reports which fields of the ManagementCluster are unknown, and where the known ones are listed; "" when
// none is.
func (s *ManagementClusterSpec) WhyUnknown() string {
	return unknownFieldsMessage("managementcluster", s.Unknown)
}

// WhyUnknown reports which fields of the MaintenanceCalendar are unknown, and where the known ones are listed; "" when none is.
func (s *MaintenanceCalendarSpec) WhyUnknown() string {
	return unknownFieldsMessage("maintenancecalendar", s.Unknown)
}

// WhyUnknown reports which fields of the Freeze are unknown, and where the known ones are listed; "" when none is.
func (s *FreezeSpec) WhyUnknown() string { return unknownFieldsMessage("freeze", s.Unknown) }

// WhyUnknown reports which fields of the Approval are unknown, and where the known ones are listed; "" when none is.
func (s *ApprovalSpec) WhyUnknown() string { return unknownFieldsMessage("approval", s.Unknown) }

// WhyUnknown reports which fields of the RolloutAction are unknown, and where the known ones are listed; "" when none is.
func (s *RolloutActionSpec) WhyUnknown() string {
	return unknownFieldsMessage("rolloutaction", s.Unknown)
}

// UnreadablePrefix starts the entry of Unknown for a value that cannot be read; the fields after it may be missing, too.
const UnreadablePrefix = "spec: "

// decode decodes JSON case-sensitively, as the API server does, and returns the paths of unknown fields below spec. It also
// returns an entry for an invalid value, because an error would keep every object of the kind from being listed.
func decode(data []byte, into any) []string {
	misspelt, err := json.UnmarshalStrict(data, into, json.DisallowUnknownFields)
	var paths []string
	if err != nil {
		paths = append(paths, UnreadablePrefix+err.Error())
	}
	for _, item := range misspelt {
		if field, ok := errors.AsType[json.FieldError](item); ok {
			paths = append(paths, "spec."+field.FieldPath())
		}
	}
	return paths
}

func unknownFieldsMessage(kind string, unknown []string) string {
	if len(unknown) == 0 {
		return ""
	}
	first := unknown[0]
	if text, is := strings.CutPrefix(first, UnreadablePrefix); is {
		return fmt.Sprintf("spec cannot be read: %s; see kubectl explain %s.spec", text, kind)
	}
	parent := index.ReplaceAllString(first[:strings.LastIndex(first, ".")], "")
	text := fmt.Sprintf("unknown field %s; see kubectl explain %s.%s",
		strings.Join(unknown[:min(len(unknown), shownUnknown)], ", "), kind, parent)
	if more := len(unknown) - shownUnknown; more > 0 {
		text += fmt.Sprintf("; and %d more", more)
	}
	return text
}
