// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command tour simulates 500 clusters that follow releases through staging. Then it prints the calendar of one rollout, and answers some
// what-if questions. With BOARD=1 it shows the releases in the dashboard instead. It needs no cluster and no API server.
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

	"github.com/windlass-dev/windlass/cmd/windlass/board"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/test/tour/inventory"
)

const (
	outputDir    = ".tour"
	sampleDir    = "config/samples/fleet-500"
	eventsFile   = "config/samples/events/fleet-500.yaml"
	policiesFile = "config/samples/patches-500/policies.yaml"
	from         = "2026-12-01"
	maxWidth     = 110
)

// The tour writes these files.
var (
	inventoryFile = filepath.Join(outputDir, "inventory.yaml")
	stagedFile    = filepath.Join(outputDir, "staged.yaml")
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
	if err := errors.Join(inventory.Write(stagedFile, inventory.Staged()), inventory.Write(inventoryFile, inventory.Fleet())); err != nil {
		return err
	}
	if err := printReleases(printf); err != nil {
		return err
	}
	printf("The rest of the tour looks at one rollout from 1.36.4 to 1.36.9, with approvals, calendars and a Christmas freeze.")
	printf("Its files are in %s; simulated failures are in %s.", sampleDir, eventsFile)
	if err := printFile(printf, filepath.Join(sampleDir, "policy.yaml")); err != nil {
		return err
	}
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
	printf("\nThe timeline is in %s. The input files are in %s and %s: edit them and run it again.",
		svgFile, outputDir, sampleDir)
	printf("  go run ./cmd/windlass simulate %s", arguments(full))
	printf("  go run ./cmd/windlass plan -f %s -f %s --from %s", sampleDir, inventoryFile, from)
	printf("The tour took %s. make tour BOARD=1 shows the releases in a browser, and make demo uses real API servers.", time.Since(start).Round(time.Second))
	return nil
}

// printReleases prints the policies that follow releases, and their simulation.
func printReleases(printf func(string, ...any)) error {
	printf("This tour patches 500 clusters in 12 management clusters on four continents. Two policies follow the releases:")
	if err := printFile(printf, policiesFile); err != nil {
		return err
	}
	printf("windlass simulate runs them in virtual time, with the same decision code as the hub. v1.36.9 goes through staging to")
	printf("production. v1.36.10 is bad, and is blocked during its soak in staging.")
	text, err := runSimulation(printf, following(stagedFile))
	// Only the summary is shown.
	_, summary, _ := strings.Cut(text, "\nRolloutPolicy production: ")
	printf("RolloutPolicy production: %s", summary)
	return err
}

// serveBoard shows the releases in the dashboard until Ctrl-C.
func serveBoard(out io.Writer) error {
	if err := inventory.Write(stagedFile, inventory.Staged()); err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	s := following(stagedFile)
	if _, err := fmt.Fprintf(out, "$ windlass simulate %s --board\n", arguments(s)); err != nil {
		return err
	}
	const port = 8765
	recording, zone, err := s.Record(out, time.Now())
	if err != nil {
		return err
	}
	return board.ServeSimulation(ctx, board.Options{Port: port, Out: out, Zone: zone}, recording)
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
func simulation(policies ...string) forecast.SimulateCommand {
	return forecast.SimulateCommand{
		Files: append(policies, inventoryFile), From: from, Zone: "UTC", Events: eventsFile,
	}
}

// following returns the simulation of a staging and a production policy that follow releases.
func following(inventory string) forecast.SimulateCommand {
	files := []string{policiesFile, inventory}
	for _, name := range []string{"catalog.yaml", "calendars.yaml", "holiday.yaml"} {
		files = append(files, filepath.Join(sampleDir, name))
	}
	return forecast.SimulateCommand{
		Files: files, Policy: "production", From: from, Zone: "UTC",
		Events: "config/samples/events/patches-500.yaml", Until: "2027-02-01",
	}
}

// arguments returns the arguments of windlass simulate, with line breaks.
func arguments(s forecast.SimulateCommand) string {
	var words []string
	for _, file := range s.Files {
		words = append(words, "-f "+file)
	}
	words = append(words, "--from "+s.From, "--events "+s.Events)
	if s.Until != "" {
		words = append(words, "--until "+s.Until)
	}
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
func runSimulation(printf func(string, ...any), s forecast.SimulateCommand) (string, error) {
	printf("\n$ windlass simulate %s", arguments(s))
	var out bytes.Buffer
	err := s.Run(&out, time.Now())
	return out.String(), err
}

// whatIf is a question about a changed simulation.
type whatIf struct {
	question   string
	simulation func() (forecast.SimulateCommand, error)
	wantError  bool
}

func whatIfs() []whatIf {
	policy, calendars := filepath.Join(sampleDir, "policy.yaml"), filepath.Join(sampleDir, "calendars.yaml")
	holiday := filepath.Join(sampleDir, "holiday.yaml")
	return []whatIf{
		{question: "What if there is no Christmas freeze?", simulation: func() (forecast.SimulateCommand, error) {
			return simulation(policy, calendars), nil
		}},
		{question: "What if Perth stays unreachable?", simulation: func() (forecast.SimulateCommand, error) {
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
			simulation: func() (forecast.SimulateCommand, error) {
				path, err := writeEdited(policy, "reserved.yaml", func(text string) string {
					return strings.Replace(text, "  limits:\n", "  failureBudget: Reserved\n  limits:\n", 1)
				})
				return simulation(path, calendars, holiday), err
			},
		},
		{question: "What if maxFailures is misspelled?", wantError: true, simulation: func() (forecast.SimulateCommand, error) {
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
