//go:build !lean

package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/internal/input/folder"
	"github.com/lifegraph-os/lgos-sim/internal/output/claim"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// tools returns the commands that the lean build leaves out.
func tools() []*cobra.Command {
	return append([]*cobra.Command{
		withVerbose(newSweep()), newWorker(), guarded(newCI(), ciOutputs), guarded(newShrink(), shrinkOutputs), newView(),
		guarded(newMutants(), mutantsOutputs), newBench(), newTrend(), newCompare(), newExplore(), newBisect(),
	}, liveCommands()...)
}

// removeOutputs removes the files that flags name for results, so that a command that fails or is killed leaves no earlier
// one. outputFiles must have checked the flags.
func removeOutputs(cmd *cobra.Command, flags ...string) error {
	var errs []error
	for _, flag := range flags {
		for _, file := range flagValues(cmd, flag) {
			if file != stdout {
				errs = append(errs, derived.Remove(file, nil))
			}
		}
	}
	return errors.Join(errs...)
}

func ciOutputs(cmd *cobra.Command, args []string) error {
	replaced := []string{"finds", ci.JUnitName, ci.QualityName, ci.SummaryName, results.ReportName}
	return outputFolder("out", cmd.Flag("out").Value.String(), replaced, append(flagInputs(cmd, "known", "plans"), args...))
}

// ciClaim returns the claim of a ci with these flags. The shards of one ci merge their reports, so they share them.
func ciClaim(commit string, seed uint64, shardFlag string) claim.Claim {
	reports := []string{ci.JUnitName, ci.SummaryName, ci.QualityName, results.ReportName}
	shard, err := ci.ParseShard(shardFlag)
	if err != nil || shard.Count == 1 {
		return claim.Claim{Own: reports}
	}
	ofCommit, _ := ci.Seed(cmp.Or(commit, scenarios.Build().Commit)) // ci reports a malformed one
	return claim.Claim{
		Own:    []string{fmt.Sprintf("shard %d of %d", shard.Index, shard.Count)},
		Shared: reports,
		Team:   fmt.Sprint("ci ", ofCommit, cmp.Or(seed, ofCommit), shard.Count),
	}
}

// withdrawCIReport replaces the report of an earlier ci in --out with one of the mistake. Its findings stay, since they may be inputs.
func (l unparsedLine) withdrawCIReport(cmd *cobra.Command, mistake error) error {
	out := l.value("out")
	if !holdsJUnit(filepath.Join(out, ci.JUnitName)) || !bytes.HasPrefix(headOf(filepath.Join(out, ci.SummaryName)), []byte("# lgos-sim")) {
		return nil
	}
	release, err := claimOut(cmd, out, ciClaim(l.value("commit"), 0, l.value("shard")))
	if err != nil {
		return nil // the report is not an earlier one
	}
	defer release()
	report := ci.Report{Commit: cmp.Or(l.value("commit"), scenarios.Build().Commit), Nodes: ci.SmallNodes, Error: mistake.Error()}
	report.Seed, _ = ci.Seed(report.Commit) // 0 if the commit is a mistake too
	shard, err := ci.ParseShard(l.value("shard"))
	if err == nil {
		report.Shard = shard
	}
	return report.Write(out)
}

// checkDistinctNames reports two different scenarios with one name. A search knows a scenario only by its name.
func checkDistinctNames(sources []ci.Source) error {
	argOf := map[string]string{} // by name
	for _, s := range sources {
		other, taken := argOf[s.Scenario.Name]
		if taken && other != s.Arg && overwritten(other, []string{s.Arg}) == "" {
			return fmt.Errorf("%s and %s are both named %s, so their failures cannot be told apart; rename one, or set its key name",
				other, s.Arg, s.Scenario.Name)
		}
		argOf[s.Scenario.Name] = s.Arg
	}
	return nil
}

func mutantsOutputs(cmd *cobra.Command, _ []string) error {
	// --keep may update the file that --against reads.
	return cmp.Or(outputFiles(cmd, flagInputs(cmd, "against", "explained", "history"), "json"), outputFiles(cmd, nil, "keep"))
}

// reshrunkName replaces the default output of shrink when that file is the input.
const reshrunkName = "shrunk-again.yaml"

func shrinkOutputs(cmd *cobra.Command, args []string) error {
	t, err := findRun(args[0])
	if err != nil {
		return err
	}
	inputs := append(runInputs(args[0], t), flagInputs(cmd)...)
	if out := cmd.Flag("out").Value; out.String() == "" {
		if err := outputFolder("out", cmp.Or(t.dir, runsDir), nil, nil); err != nil {
			return err
		}
		if t.dir != "" && overwritten(filepath.Join(t.dir, shrunkName), inputs) != "" {
			if err := out.Set(filepath.Join(t.dir, reshrunkName)); err != nil {
				return err
			}
		}
	}
	return outputFiles(cmd, inputs, "out", "json")
}

// leftOutOf returns the notes about a folder of plans or mutants.
func leftOutOf(dir string) []string {
	listing, _ := folder.YAML.List(dir) // reading its files reports the error
	return listing.Notes()
}
