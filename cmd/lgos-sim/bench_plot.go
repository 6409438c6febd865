//go:build !lean

package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// benchPlot is the flag --plot, which every benchmark has.
type benchPlot struct {
	file  string
	setup bench.Setup
}

func (p *benchPlot) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&p.file, "plot", "", "plot the results to `FILE`: a page (.html), or an image (.svg, .png)")
}

func (p *benchPlot) format() string { return strings.TrimPrefix(filepath.Ext(p.file), ".") }

func (p *benchPlot) check() error {
	if p.file != "" && !slices.Contains([]string{"html", "svg", "png"}, p.format()) {
		return fmt.Errorf("--plot %s: give a file that ends in .html, .svg or .png", p.file)
	}
	return nil
}

// benchMachine is bench.Baseline. Tests replace it, so that their output does not depend on the machine's load.
var benchMachine = bench.Baseline

// noteSetup notes the command and the machine's state, before the benchmark adds to its load.
func (p *benchPlot) noteSetup(cmd *cobra.Command) {
	p.setup = bench.Setup{Baseline: benchMachine(cmd.Name(), time.Now().UTC().Format(time.RFC3339)), Command: benchLine(cmd)}
}

// write does nothing without the flag.
func (p *benchPlot) write(result bench.Result) error {
	if p.file == "" {
		return nil
	}
	b, err := bench.Draw(result, p.setup, p.format())
	if err != nil {
		return fmt.Errorf("--plot %s: %w", p.file, err)
	}
	return writeInFolder(p.file, b)
}

// trailingZeros matches what a flag adds to each fraction of a list.
var trailingZeros = regexp.MustCompile(`\.?0+(,|$)`)

// benchLine returns a command that repeats the measurement. It leaves out the files that were written.
func benchLine(cmd *cobra.Command) string {
	args := []string{"lgos-sim", "bench", cmd.Name()}
	for _, arg := range flagArguments(cmd, []string{"json", "csv", "plot", "save", "save-profile"}) {
		name, value, _ := strings.Cut(arg, "=")
		switch kind := cmd.Flag(strings.TrimPrefix(name, "--")).Value.Type(); {
		case kind == "bool" && value == "true":
			args = append(args, name)
		case kind == "bool":
			args = append(args, arg)
		case kind == "float64Slice":
			args = append(args, name, trailingZeros.ReplaceAllString(value, "$1"))
		default:
			args = append(args, name, value)
		}
	}
	return shell.Join(args)
}
