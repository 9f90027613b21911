// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// This file prints a result as text, JSON or YAML.

// CheckOutput returns an error for an unknown format. plain is the name of the default format, and more lists the formats that are
// specific to a command.
func CheckOutput(name, plain string, more ...string) error {
	known := slices.Concat([]string{plain}, more, []string{"json", "yaml"})
	if name == "" || slices.Contains(known, name) {
		return nil
	}
	last := len(known) - 1
	return fmt.Errorf("--output %q is not a known format; use %s or %s", name, strings.Join(known[:last], ", "), known[last])
}

// YAML encodes a value as YAML, even if its strings contain control characters.
func YAML(value any) ([]byte, error) {
	text, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	return yaml.JSONToYAML([]byte(controls.Replace(string(text))))
}

// Print writes a value in a format that Check accepts. printText writes the default format, in which invisible characters are escaped.
func Print(out io.Writer, name string, value any, printText func(io.Writer) error) error {
	switch name {
	case "json":
		encoder := json.NewEncoder(out)
		encoder.SetIndent("", "  ")
		return encoder.Encode(value)
	case "yaml":
		text, err := YAML(value)
		if err != nil {
			return err
		}
		_, err = out.Write(text)
		return err
	}
	if escaped, is := out.(Escaped); is {
		out = Escaped{Colored(escaped.Writer)}
	}
	return printText(VisibleWriter{Writer: out})
}
