package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"unicode"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/run/idname"
	"github.com/lifegraph-os/lgos-sim/internal/source/commitid"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// isRecording reports whether RUN names the recording of a real node, by its name or its first bytes.
func isRecording(name string) bool {
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() {
		return os.IsNotExist(err) && strings.HasSuffix(name, recording.Extension)
	}
	start := make([]byte, 16)
	if f, err := os.Open(name); err == nil {
		io.ReadFull(f, start)
		f.Close()
	}
	return recording.Is(start) || strings.HasSuffix(name, recording.Extension)
}

// checkForRecording refuses the flags that apply only to simulated runs.
func (f *replayFlags) checkForRecording(cmd *cobra.Command) (err error) {
	cmd.LocalNonPersistentFlags().VisitAll(func(flag *pflag.Flag) {
		switch flag.Name {
		case "until", "host", "addr", "at":
		default:
			if flag.Changed {
				err = fmt.Errorf("a recording fixes its node and all inputs: remove --%s", flag.Name)
			}
		}
	})
	if f.host.group != "" || f.host.number > uint(recording.Host) {
		return fmt.Errorf("--host %s: a recording holds only host %d", &f.host, recording.Host)
	}
	return err
}

// readRecording passes a recording to read, and warns of its content if it is one. Ctrl-C ends the reading.
func readRecording(cmd *cobra.Command, name string, read func(io.Reader) error) error {
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	defer context.AfterFunc(cmd.Context(), func() { file.Close() })()
	if err := read(file); errors.Is(err, os.ErrClosed) {
		return exit{exitNotGreen, "interrupted: the replay did not finish"}
	} else if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	printerOf(cmd).row("warning ", recording.Warning)
	return nil
}

// untilInput returns the number of the input that --until names, or 0, and its key if that was given.
func (f *replayFlags) untilInput(name string) (uint32, *sim.Key, error) {
	if f.untilIsTime() {
		n, err := f.lastInputInTime(name)
		return n, nil, err
	}
	if n, err := strconv.ParseUint(f.until, 10, 32); f.until == "" || err == nil && n > 0 {
		return uint32(n), nil, nil
	}
	key, err := parseEvent(f.until)
	if err != nil || key.N == 0 {
		return 0, nil, fmt.Errorf("--until %s: give an input's number, from 1, or its key, as in 1.234567890s/1/42", f.until)
	}
	return key.N, &key, nil
}

// lastInputInTime returns the number of a recording's last input up to the time that --until names.
func (f *replayFlags) lastInputInTime(name string) (last uint32, err error) {
	at, err := f.untilTime()
	if err != nil {
		return 0, err
	}
	file, err := os.Open(name)
	if err != nil {
		return 0, err
	}
	defer file.Close()
	last, err = recording.LastInputBy(file, at)
	switch {
	case err != nil:
		return 0, fmt.Errorf("%s: %w", name, err)
	case last == 0:
		return 0, fmt.Errorf("--until %s: the recording has no input by then", f.until)
	}
	return last, nil
}

// replayRecording replays the recording of a tab or a beacon, and compares the digest after every step.
func (f *replayFlags) replayRecording(cmd *cobra.Command, name string) error {
	until, key, err := f.untilInput(name)
	if err = cmp.Or(f.checkForRecording(cmd), err); err != nil {
		return err
	}
	var r *recording.Result
	if err := readRecording(cmd, name, func(in io.Reader) (err error) {
		r, err = recording.Replay(in, recording.Options{Until: until})
		return err
	}); err != nil {
		return err
	}
	p := printerOf(cmd)
	was, is := recordedBuild(r.Commit), scenarios.Build()
	printRecording(p, name, r)
	if !sameSource(was, is) {
		p.row("build   ", fmt.Sprintf("recorded with %s, replayed with %s", describeCommit(was), describeCommit(is)))
	}
	switch {
	case r.Differs != nil:
		printDifference(p, name, r, was, is)
		return exit{exitFail, fmt.Sprintf("the digest of the replay differs from the recording at input %d", r.Steps)}
	case until > r.Steps:
		return exit{exitFail, fmt.Sprintf("--until %s: the recording ends at input %d", f.until, r.Steps)}
	case key != nil && *key != r.Last.Key:
		return exit{exitFail, fmt.Sprintf("--until %s: no input has this key; input %d is %s", f.until, until, r.Last.Key)}
	case until > 0:
		printStep(p, r)
		scenarios.Look(p, r.View(), recording.Host, nil)
	case r.Steps == 0:
		return exit{exitNotGreen, "the recording holds no whole step, so nothing was compared"}
	default:
		p.row("same    ", "digest as recorded, after every step")
	}
	return nil
}

func recordedBuild(stamp string) results.Build {
	commit, dirty := strings.CutSuffix(stamp, "-dirty")
	return results.Build{Commit: commit, Dirty: dirty}
}

func sameSource(a, b results.Build) bool {
	return a.Commit != "" && commitid.Same(a.Commit, b.Commit) && !a.Dirty && !b.Dirty && a.Tested == b.Tested
}

// printRecording prints what was replayed, and how it ends.
func printRecording(p *printer, name string, r *recording.Result) {
	what := "node"
	if r.Setup.Beacon {
		what = "beacon"
	} else if r.Target == "js/wasm" {
		what = "tab"
	}
	p.row("node    ", fmt.Sprintf("the %s at address %d in the space %.80q, on %s", what, r.Setup.Address, r.Setup.Name, r.Target))
	if r.Last != nil {
		p.row("inputs  ", fmt.Sprintf("%s in %s", results.Integer(r.Steps), results.Span(results.Seconds(r.Last.Key.At))))
		p.row("digest  ", r.Digest.String())
	}
	if r.End != 0 {
		p.row("end     ", r.End.String())
	}
	if e := r.Unfinished; e != nil {
		p.row("        ", "This input has no recorded result, and was left out. The command runs it:")
		fmt.Fprintf(p, "          %s\n          lgos-sim replay %s --until %d\n", eventLine(r, sim.Event{Key: e.Key, Index: -1, Input: e.In}), shell.Path(name), e.Key.N)
	}
	if r.Panic != nil {
		p.row("panic   ", printable(r.Panic.Message))
		fmt.Fprintf(p, "%s\n%s", eventLine(r, sim.Event{Key: r.Last.Key, Index: -1, Input: r.Last.In}), r.Panic.Stack)
	}
}

// printStep prints the last input of the replay, and its effects.
func printStep(p *printer, r *recording.Result) {
	fmt.Fprintln(p, eventLine(r, sim.Event{Key: r.Last.Key, Index: -1, Input: r.Last.In}))
	for i, f := range r.Effects {
		fmt.Fprintln(p, eventLine(r, sim.Event{Key: r.Last.Key, Index: i, Effect: f}))
	}
}

func eventLine(r *recording.Result, e sim.Event) string {
	e.Host, e.Life = recording.Host, r.View().Life(recording.Host)
	return printable(idname.Line(&e, sim.FormatEvent(&e)))
}

// printable keeps the control characters of a recorded text from the terminal.
func printable(s string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsControl(c) {
			return unicode.ReplacementChar
		}
		return c
	}, s)
}

// printDifference prints the first step that differs, and why it may.
func printDifference(p *printer, name string, r *recording.Result, was, is results.Build) {
	text := fmt.Sprintf("first at input %d, after which the recording has the digest %s", r.Steps, r.Differs.Digest)
	if r.Differs.Panicked && r.Panic == nil {
		text += " and a panic"
	}
	p.row("differs ", text+". This build does:")
	printStep(p, r)
	switch {
	case !commitForm.MatchString(was.Commit):
		p.row("cause   ", "the recording does not say which commit made it. If it was another, the node has changed since; "+
			"otherwise the node is nondeterministic.")
	case sameSource(was, is):
		p.row("cause   ", "nondeterminism: this commit made the recording. Either the node depends on more than its inputs, "+
			"or the driver changed the bytes of an input or an effect.")
	default:
		p.row("cause   ", "probably the node has changed. To reproduce the recording, use commit "+describeCommit(was)+".")
		printRebuild(p, was, name, nil)
	}
}
