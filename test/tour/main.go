// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command tour simulates the sample rollout of 500 clusters and prints its calendar. Then it answers some what-if
// questions. With BOARD=1 it shows the rollout in the dashboard instead. It needs no cluster and no API server.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/dryrun"
	"github.com/windlass-dev/windlass/test/tour/inventory"
)

const (
	outputDir  = ".tour"
	sampleDir  = "config/samples/fleet-500"
	eventsFile = "config/samples/events/fleet-500.yaml"
	from       = "2026-12-01"
	maxWidth   = 110
)

// The tour writes these files.
var (
	inventoryFile = filepath.Join(outputDir, "inventory.yaml")
	svgFile       = filepath.Join(outputDir, "rollout.svg")
)

func main() {
	run := runTour
	if os.Getenv("BOARD") != "" {
		run = serveBoard
	}
	if err := run(os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "tour failed:", err)
		os.Exit(1)
	}
}

func runTour(out io.Writer) error {
	printf := func(format string, args ...any) { _, _ = fmt.Fprintf(out, format+"\n", args...) }
	start := time.Now()
	if err := inventory.Write(inventoryFile, inventory.Fleet()); err != nil {
		return err
	}
	printf("This tour upgrades 500 clusters in 12 management clusters on four continents from 1.36.4 to 1.36.9. The policy,")
	printf("calendars and a Christmas freeze are in %s; simulated failures are in %s.", sampleDir, eventsFile)
	if err := printFile(printf, filepath.Join(sampleDir, "policy.yaml")); err != nil {
		return err
	}
	printf("windlass simulate runs the rollout in virtual time, with the same decision code as the hub.")
	full := simulation(sampleDir)
	full.SVG = svgFile
	text, err := runSimulation(printf, full)
	if err != nil {
		return err
	}
	printf("%s", text)
	for _, w := range whatIfs() {
		if err := w.print(printf); err != nil {
			return fmt.Errorf("%s: %w", w.question, err)
		}
	}
	printf("\nTwo policies can follow releases for months without an edit. Here one of six releases is bad, and is blocked during its soak.")
	if text, err = runSimulation(printf, following(inventoryFile)); err != nil {
		return err
	}
	printf("%s", text)
	printf("\nThe timeline is in %s. The input files are in %s and %s: edit them and run it again.",
		svgFile, outputDir, sampleDir)
	printf("  go run ./cmd/windlass simulate %s", arguments(full))
	printf("  go run ./cmd/windlass plan -f %s -f %s --from %s", sampleDir, inventoryFile, from)
	printf("The tour took %s. make tour BOARD=1 shows it in a browser. make demo upgrades six clusters on real API servers.", time.Since(start).Round(time.Second))
	return nil
}

// serveBoard shows the sample simulation in the dashboard until Ctrl-C.
func serveBoard(out io.Writer) error {
	if err := inventory.Write(inventoryFile, inventory.Fleet()); err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	s := simulation(sampleDir)
	if _, err := fmt.Fprintf(out, "$ windlass simulate %s --board\n", arguments(s)); err != nil {
		return err
	}
	const port = 8765
	return s.Serve(ctx, out, time.Now(), port)
}

// printFile prints a file without its license header.
func printFile(printf func(string, ...any), path string) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	_, text, _ := strings.Cut(string(data), "\n\n")
	printf("\n%s\n\n%s", path, text)
	return nil
}

// simulation returns the sample simulation with these policy files or folders.
func simulation(policies ...string) dryrun.Simulation {
	return dryrun.Simulation{
		Common: dryrun.Common{Files: append(policies, inventoryFile), From: from, Zone: "UTC"}, Events: eventsFile,
	}
}

// following returns the simulation of a staging and a production policy that follow releases.
func following(inventory string) dryrun.Simulation {
	return dryrun.Simulation{
		Common: dryrun.Common{Files: []string{"config/samples/follow", inventory}, Policy: "production", From: from, Zone: "UTC"},
		Events: "config/samples/events/follow.yaml",
	}
}

// arguments returns the arguments of windlass simulate, with line breaks.
func arguments(s dryrun.Simulation) string {
	var words []string
	for _, file := range s.Files {
		words = append(words, "-f "+file)
	}
	words = append(words, "--from "+s.From, "--events "+s.Events)
	if s.Policy != "" {
		words = append(words, "--policy "+s.Policy)
	}
	if s.SVG != "" {
		words = append(words, "--svg "+s.SVG)
	}
	text, width := "", len("go run ./cmd/windlass simulate")
	for _, word := range words {
		if width += len(word) + 1; width > maxWidth {
			text, width = text+" \\\n   ", len(word)+4
		}
		text += " " + word
	}
	return strings.TrimSpace(text)
}

// runSimulation prints the command line and returns the output of the command.
func runSimulation(printf func(string, ...any), s dryrun.Simulation) (string, error) {
	printf("\n$ windlass simulate %s", arguments(s))
	var out bytes.Buffer
	err := s.Run(&out, time.Now())
	return out.String(), err
}

// whatIf is a question about a changed simulation.
type whatIf struct {
	question   string
	simulation func() (dryrun.Simulation, error)
	wantError  bool
}

func whatIfs() []whatIf {
	policy, calendars := filepath.Join(sampleDir, "policy.yaml"), filepath.Join(sampleDir, "calendars.yaml")
	holiday := filepath.Join(sampleDir, "holiday.yaml")
	return []whatIf{
		{question: "What if there is no Christmas freeze?", simulation: func() (dryrun.Simulation, error) {
			return simulation(policy, calendars), nil
		}},
		{question: "What if Perth stays unreachable?", simulation: func() (dryrun.Simulation, error) {
			path, err := writeEdited(eventsFile, "dead-link.yaml", func(text string) string {
				before, _, _ := strings.Cut(text, "- at: \"2027-01-07")
				return before
			})
			s := simulation(sampleDir)
			s.Events = path
			return s, err
		}},
		{
			question: "What if clusters in progress count as failed (failureBudget: Reserved)?",
			simulation: func() (dryrun.Simulation, error) {
				path, err := writeEdited(policy, "reserved.yaml", func(text string) string {
					return strings.Replace(text, "  limits:\n", "  failureBudget: Reserved\n  limits:\n", 1)
				})
				return simulation(path, calendars, holiday), err
			},
		},
		{question: "What if maxFailures is misspelled?", wantError: true, simulation: func() (dryrun.Simulation, error) {
			path, err := writeEdited(policy, "misspelt.yaml", func(text string) string {
				return strings.Replace(text, "maxFailures: 1%", "maxFailure: 1%", 1)
			})
			return simulation(path, calendars, holiday), err
		}},
	}
}

// writeEdited writes a changed copy of a sample file. It fails if the change has no effect.
func writeEdited(path, name string, change func(string) string) (string, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	text := change(string(data))
	if text == string(data) {
		return "", fmt.Errorf("%s does not contain the text to replace", path)
	}
	name = filepath.Join(outputDir, name)
	return name, os.WriteFile(name, []byte(text), 0o600)
}

func (w whatIf) print(printf func(string, ...any)) error {
	printf("\n%s", w.question)
	s, err := w.simulation()
	if err != nil {
		return err
	}
	text, err := runSimulation(printf, s)
	switch {
	case w.wantError && err == nil:
		return errors.New("it was accepted")
	case w.wantError:
		printf("Error: %s", strings.Replace(err.Error(), " (known fields: ", "\n  (known fields: ", 1))
		return nil
	case err != nil:
		return err
	}
	// Only the waves and the end are shown.
	_, rest, _ := strings.Cut(text, "\nWAVE ")
	waves, days, _ := strings.Cut(rest, "\n\n")
	printf("WAVE %s\n\n%s", waves, strings.TrimSpace(days[strings.LastIndex(days, "\n\n"):]))
	return nil
}
