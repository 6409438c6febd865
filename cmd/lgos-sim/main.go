// Command lgos-sim runs, replays and checks simulated LGOS networks. Each subcommand has its own file.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Exit codes.
const (
	exitPass     = 0
	exitFail     = 1
	exitNotGreen = 2 // vacuous, unknown or invalid
	exitUsage    = 3 // an error in the command line, an input file or the setup
)

// exit ends the command with a code, and with a message unless the output already explains it.
type exit struct {
	code int
	text string
}

func (e exit) Error() string { return e.text }

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	go func() { // a second Ctrl-C exits immediately
		<-ctx.Done()
		stop()
	}()
	runtime.MemProfileRate = 0
	useHugePages()
	respectMemoryLimit()
	wasmnode.Notice = func(line string) { fmt.Fprintln(os.Stderr, "lgos-sim:", line) }
	os.Exit(execute(ctx, os.Args[1:], os.Stdout, os.Stderr))
}

// execute runs the command line and returns its exit code.
func execute(ctx context.Context, args []string, stdout, stderr io.Writer) (code int) {
	defer func() {
		// Go would exit with 2, which here means that a run proved nothing.
		if r := recover(); r != nil {
			fmt.Fprintf(stderr, "lgos-sim: the simulator itself panicked: %v\n%s", r, debug.Stack())
			code = exitFail
		}
	}()
	if !isTerminal(stderr) { // errors and warnings quote users' files
		stderr = logtext.Writer{To: stderr}
	}
	root := newRoot()
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	err := root.ExecuteContext(ctx)
	if mistake, ok := errors.AsType[flagError](err); ok {
		err = errors.Join(err, withdrawVerdicts(root, args, mistake))
	}
	var e exit
	switch {
	case err == nil:
		return exitPass
	case errors.As(err, &e):
		if e.text != "" {
			printError(stderr, e.text)
		}
		return e.code
	}
	reportError(stderr, err)
	var stopped scenarios.Stopped
	if errors.As(err, &stopped) {
		return exitNotGreen
	}
	return exitUsage
}

// reportError prints an error, or each of the mistakes of a file as an error of its own.
func reportError(w io.Writer, err error) {
	if _, inFile := errors.AsType[yamlfile.Problems](err); !inFile {
		printError(w, err.Error())
		return
	}
	for line := range strings.SplitSeq(err.Error(), "\n") {
		printError(w, line)
	}
}

// printError prints an error, wrapping its first line.
func printError(w io.Writer, text string) {
	p := printer{Writer: w}
	for i, line := range strings.Split("lgos-sim: "+text, "\n") {
		if first, rest, ok := strings.Cut(line, " "); i == 0 && ok && results.Width(line) > results.Columns {
			p.row(first+" ", rest, "  ")
			continue
		}
		fmt.Fprintln(w, line)
	}
}

func newRoot() *cobra.Command {
	root := &cobra.Command{
		Use:   "lgos-sim",
		Short: "Simulate LifeGraph OS networks deterministically, and check their behaviour",
		Long: `lgos-sim runs thousands of LifeGraph OS (LGOS) nodes in one process, over a deterministic virtual
network with faults and Byzantine nodes, while checkers verify their behaviour. With the same
commit, a scenario and a seed give the same digest on any machine.

Where a command takes a RUN, give a record, the folder that holds it, a plan file, or NAME@SEED.
Exit codes: 0 pass; 1 fail; 2 vacuous, unknown or invalid; 3 usage or setup error.`,
		Example: `  lgos-sim list
  lgos-sim run partition-heal --seed 7
  lgos-sim replay results/runs/partition-heal-7
  lgos-sim trace results/runs/partition-heal-7 --host 17 --from 5s --to 6s`,
		Version:       versionText(),
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error { return flagError{explainFlagError(cmd, err)} })
	root.Flags().Bool("version", false, "print the version, commit and build settings") // cobra's own would take -v
	root.SetHelpFunc(withPlainSwitches(root.HelpFunc()))
	root.SetVersionTemplate("{{.Version}}")
	root.AddCommand(newList(), newDescribe(), withVerbose(newRun()), withVerbose(newReplay()), newTrace(), newQuery(), newShow(),
		guarded(newExplain(), explainOutputs), newTwice(), newDevices(), newModels(), newVersion(), newGPUWorker())
	root.AddCommand(newNew(), newCheck(), newSchema(), newCompile(), newIngest(), withVerbose(newVerify()))
	root.AddCommand(tools()...)
	groupCommands(root)
	addAllowExec(root)
	addFileClaims(root)
	addSynonyms(root)
	addCompletions(root)
	useTypedValues(root)
	root.PersistentPreRun = func(cmd *cobra.Command, _ []string) {
		warnOfZeroFlags(cmd)
		warnOfEmptyFlags(cmd)
		warnOfKeptExcuses(cmd)
	}
	return root
}

// explainFlagError says what a flag takes, in place of the error of a library.
func explainFlagError(cmd *cobra.Command, err error) error {
	bad := regexp.MustCompile(`^invalid argument "(.*)" for "(?:-., )?--(.*)" flag: `).FindStringSubmatch(err.Error())
	if bad == nil {
		return err
	}
	is := map[string]string{"uint": "a whole number of 0 or more", "uint64": "a whole number of 0 or more", "int": "a whole number", "float64": "a number", "duration": "a time such as 30s", "bool": "true or false"}
	want, ok := is[strings.TrimSuffix(cmd.Flag(bad[2]).Value.Type(), "Slice")]
	if !ok {
		return err
	}
	return fmt.Errorf("--%s %s is not %s", bad[2], bad[1], want)
}
