//go:build !lean

package main

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// This file has what the commands share that run many variations of one plan.

// addForSeed declares the flags that apply if RUN is NAME@SEED.
func (f *replayFlags) addForSeed(fs *pflag.FlagSet) {
	fs.IntVar(&f.nodes, "nodes", 0, "number of nodes, for NAME@SEED")
	fs.StringArrayVar(&f.set, "set", nil, "scenario setting as `KEY=VALUE`, for NAME@SEED")
	f.against.add(fs)
}

// findPlan is findRunnable, and generates the plan of a NAME@SEED.
func (f *replayFlags) findPlan(cmd *cobra.Command, arg string) (*target, error) {
	t, err := findRunnable(cmd, arg)
	if err != nil {
		return nil, err
	}
	set, err := f.settings(cmd, t)
	if err != nil || t.plan != nil {
		return t, err
	}
	set.Seed = t.seed
	t.plan, err = scenarios.NewPlan(t.scenario, set)
	return t, err
}

// folder returns the default folder for what is derived from the target's plan.
func (t *target) folder() string {
	if t.dir != "" {
		return t.dir
	}
	return t.namedFolder()
}

// statusLine shows progress: on a terminal as one line that is written over, and elsewhere as a line now and then.
type statusLine struct {
	w        io.Writer
	terminal bool
	next     time.Time
}

const statusInterval = 5 * time.Second

func newStatusLine(w io.Writer) *statusLine {
	return &statusLine{w: w, terminal: isTerminal(w), next: time.Now().Add(statusInterval)}
}

func (s *statusLine) show(text string) {
	switch {
	case s.terminal:
		fmt.Fprintf(s.w, "\r\x1b[K%.98s", text)
	case time.Now().After(s.next):
		s.next = time.Now().Add(statusInterval)
		fmt.Fprintln(s.w, "  "+strings.TrimSpace(text))
	}
}

func (s *statusLine) clear() {
	if s.terminal {
		fmt.Fprint(s.w, "\r\x1b[K")
	}
}
