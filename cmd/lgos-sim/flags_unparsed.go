package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/results"
)

// flagError is the error of a command line whose flags do not parse.
type flagError struct{ error }

// unparsedLine is such a command line, with each flag's value as text.
type unparsedLine struct {
	*pflag.FlagSet
	words []string // without the command's name
}

// readUnparsed reads all the words of a command line, whereas the command stops at the first mistake.
func readUnparsed(cmd *cobra.Command, words []string) unparsedLine {
	fs := pflag.NewFlagSet(cmd.Name(), pflag.ContinueOnError)
	fs.SetOutput(io.Discard)
	fs.ParseErrorsAllowlist.UnknownFlags = true
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		fs.StringP(f.Name, f.Shorthand, f.DefValue, "")
		fs.Lookup(f.Name).NoOptDefVal = f.NoOptDefVal
	})
	_ = fs.Parse(words) // what precedes a word that is no flag at all has been read
	return unparsedLine{fs, words}
}

// value returns a flag's value or default, or "" if the command does not have the flag.
func (l unparsedLine) value(name string) string {
	text, _ := l.GetString(name)
	return text
}

// withdrawVerdicts replaces the earlier verdicts in the outputs of a command line whose flags do not parse, so that they cannot pass
// for its result. Since its inputs are unknown, it touches only files that hold a result.
func withdrawVerdicts(root *cobra.Command, args []string, mistake error) error {
	cmd, words, err := root.Find(args)
	if err != nil {
		return nil
	}
	line := readUnparsed(cmd, words)
	if line.Changed("help") {
		return nil
	}
	errs := []error{line.removeJSON(cmd)}
	if file := line.value("junit"); holdsJUnit(file) {
		errs = append(errs, unlessInUse(cmd, file, func() error { return markJUnitUnfinished(file, mistake.Error()) }))
	}
	if cmd.Name() == "ci" {
		errs = append(errs, line.withdrawCIReport(cmd, mistake))
	}
	return errors.Join(errs...)
}

// removeJSON removes the file of --json, unless another word of the command line leads to it too.
func (l unparsedLine) removeJSON(cmd *cobra.Command) error {
	file := l.value("json")
	if file == "-" && l.NArg() == 1 { // as the benchmarks read --json FILE
		file = l.Arg(0)
	}
	if !l.Changed("json") || l.Lookup("json").NoOptDefVal == "true" || !holdsJSON(file) {
		return nil
	}
	mentions := 0
	for _, word := range l.words {
		_, value, _ := strings.Cut(word, "=")
		if overwritten(file, []string{word, value, filepath.Join(word, results.FileName)}) != "" {
			mentions++
		}
	}
	if mentions > 1 {
		return nil
	}
	err := unlessInUse(cmd, file, func() error { return derived.Remove(file, nil) })
	if err != nil {
		return fmt.Errorf("--json %s: %w", file, err)
	}
	return nil
}

// unlessInUse calls replace unless a running command writes the file, which then is not an earlier result.
func unlessInUse(cmd *cobra.Command, file string, replace func() error) error {
	release, err := claimFile(cmd, "", file)
	if err != nil {
		return nil
	}
	defer release()
	return replace()
}

func holdsJSON(file string) bool {
	head := headOf(file)
	return bytes.HasPrefix(head, []byte("{")) || bytes.HasPrefix(head, []byte("["))
}
