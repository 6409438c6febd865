package release

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// knownFailures has each form of seeds. Users write this file, so the released build only reads it.
const knownFailures = `- scenario: slow-gossip
  seeds: all
  checker: durability
  reason: receipts are requested too late when neighbours are slow
  expiry: 2027-01-31
- scenario: drawn
  seeds: 1..50
  checker: convergence
  reason: >
    a reason that takes
    two lines
  expiry: 2099-12-31
- {scenario: calm-day, seeds: 7, checker: panic, reason: "quoted: with a colon", expiry: 2020-02-29}
`

func writeKnown(dir string) error {
	return os.WriteFile(filepath.Join(dir, KnownFile), []byte(knownFailures), 0o644)
}

// runScenario is a short run in which the recorded host crashes, and boots again from a disk of several pages.
const runScenario = `name: stored-run
about: Four users chat through a partition and a crash.
nodes: 4
duration: 3s
sample: 3s
network: {kind: regions, jitter: 0.2, loss: 0.01}
node: {gossip: 3s, page: 16}
spaces: [project]
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, role: member}
work:
  - {kind: chat, groups: [owners, members], operations: 40}
faults:
  - {kind: partition, share: 0.5, begin: 1s, end: 2s}
  - {kind: tab-crash, hosts: "3", begin: 2s, end: 3s, restart: {least: 200ms}}
waive:
  - {checker: compute, why: nobody submits tasks}
`

// FailingScenario fails with any correct build: all workers collude, so a wrong result is accepted.
const FailingScenario = `name: stored-failure
about: All workers collude.
nodes: 8
duration: 6s
sample: 3s
network: {kind: fixed, latency: 20ms}
spaces: [project]
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, role: member}
  - {name: workers, count: 4, role: member, device: laptop, liar: {kind: colluder}}
work:
  - {kind: compute, lenders: [workers], givers: [members], tasks: 2}
`

// mixedScenario has the keys of a plan and a record that runScenario lacks. Its assertion is false.
const mixedScenario = `name: stored-mix
about: A story among nodes of two builds.
nodes: 6
duration: 4s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: members, role: member}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 2s, by: ann, do: send_message, with: {channel: $hall, text: anybody there}}
assert:
  - {at: end, query: 'Message | count', equals: 2}
`

// zerosScenario sets keys to 0 whose default is another value.
const zerosScenario = `name: stored-zeros
about: A group, a workload and a fault are switched off.
nodes: 4
duration: 3s
disk: {strict: 0}
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, role: member}
  - {name: cheaters, count: 0, role: member, liar: cheater}
work:
  - {kind: chat, groups: [owners, members], operations: 10}
  - {kind: graph, operations: 0}
faults:
  - {kind: lossy, loss: 0}
  - {kind: offline, groups: []}
`

// delaysScenario has work that finishes, and tasks that fail for want of workers.
const delaysScenario = `name: stored-delays
about: The workers go offline while users still submit tasks.
nodes: 7
duration: 16s
network: {kind: fixed, latency: 20ms}
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, role: member}
  - {name: workers, count: 4, role: member, device: laptop}
work:
  - {kind: chat, groups: [owners, members], operations: 20}
  - {kind: tasks, workers: [workers], requesters: [members], tasks: 12, deadline: 3s}
faults:
  - {kind: offline, groups: [workers], begin: 10s, end: 16s}
`

// externalScenario runs the example program, which is stored beside its plan.
const externalScenario = `name: stored-external
about: A set written in Python, through a crash.
nodes: 3
duration: 6s
groups:
  - {name: peers, command: [python3, -S, set.py], later_commands: [[python3, -S, set.py, restarted]]}
work:
  - {kind: history, type: set, operations: 20}
faults:
  - {kind: tab-crash, hosts: "1", begin: 2s, end: 3s}
`

// externalProgram is the program of externalScenario, relative to the root of the module.
const externalProgram = "scenarios/examples/external/set.py"

// writeInputs writes the files that the commands of Write read.
func writeInputs(root, scratch string) error {
	program, err := os.ReadFile(filepath.Join(root, externalProgram))
	if err != nil {
		return err
	}
	for name, text := range map[string]string{
		"run.yaml": runScenario, "failing.yaml": FailingScenario, "mixed.yaml": mixedScenario, "zeros.yaml": zerosScenario,
		"delays.yaml": delaysScenario, "external.yaml": externalScenario, filepath.Base(externalProgram): string(program),
	} {
		if err := os.WriteFile(filepath.Join(scratch, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// Write has this build write one file of each kind into the folder dir, except those of the agent and the browser, which
// scripts/snapshot-release.sh adds. root is that of the module, binary this build's lgos-sim command, and scratch an empty folder.
func Write(dir, root, binary, scratch string) error {
	if err := writeInputs(root, scratch); err != nil {
		return err
	}
	for _, c := range []struct {
		line string
		code int
	}{
		{"run run.yaml --luck 5 --set fanout=2 --device cpu --record " + strconv.Itoa(RecordedHost) + " --out " + RunDir, 0},
		{"run mixed.yaml --against 4c0cc62 --device cpu --out " + MixedDir, 1},
		{"run zeros.yaml --device cpu --out " + ZerosDir, 0},
		{"run delays.yaml --device cpu --out " + DelaysDir, 0},
		{"run external.yaml --allow-exec --out " + ExternalDir, 0},
		{"shrink failing.yaml@1 --tries 40 --jobs 1 --out " + ShrunkFile, 0},
		{"sweep run.yaml failing.yaml --seeds 4 --fresh 1 --repeat 0.5 --jobs 1 --out " + SweepDir, 1},
		{"bench engine --hosts 100 --load jitter --rounds 2 --save " + baselineFile, 0},
		{"bench gpu --kernel matmul.f32 --device cpu --size 512,4096 --save-profile " + deviceFile, 0},
	} {
		if err := runCommand(binary, scratch, c.code, strings.Fields(c.line)...); err != nil {
			return err
		}
	}
	// To fill a corpus, the command builds the source of its working folder.
	err := runCommand(binary, root, 0, "sweep", "--seeds", "3", "--jobs", "1", "--corpus", filepath.Join(dir, CorpusDir), "--out", filepath.Join(scratch, CorpusDir))
	if err != nil {
		return err
	}
	if err := os.Remove(filepath.Join(scratch, RunDir, results.ReportName)); err != nil { // no build reads it back
		return err
	}
	if err := os.CopyFS(filepath.Join(dir, RunDir), os.DirFS(filepath.Join(scratch, RunDir))); err != nil {
		return err
	}
	names := []string{ShrunkFile, baselineFile, deviceFile, filepath.Join(SweepDir, search.HistoryName), filepath.Base(externalProgram)}
	for _, run := range []string{MixedDir, ZerosDir, DelaysDir, ExternalDir} {
		names = append(names, filepath.Join(run, results.FileName), filepath.Join(run, results.PlanName))
	}
	for _, name := range names {
		b, err := os.ReadFile(filepath.Join(scratch, name))
		file := filepath.Join(dir, name)
		if err = cmp.Or(err, os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, b, 0o644)); err != nil {
			return err
		}
	}
	return cmp.Or(
		writeKnown(dir), writeNode(dir), writeLauncher(dir), writeStory(dir), writePublished(dir), writeTranscript(dir), writeLuckAt(dir),
		writeFounded(dir, binary, scratch),
	)
}

// runCommand runs lgos-sim in a folder, and returns an error unless it exits with the given code.
func runCommand(binary, folder string, code int, args ...string) error {
	cmd := exec.Command(binary, args...)
	cmd.Dir = folder
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != code {
		return fmt.Errorf("lgos-sim %s: want exit code %d, got %v\n%s", strings.Join(args, " "), code, err, out)
	}
	return nil
}

// writeLuckAt gives the stored run the key luck-at, which users and the directed searches of v0.6 and v0.7 write.
func writeLuckAt(dir string) error {
	text, err := os.ReadFile(filepath.Join(dir, RunDir, results.PlanName))
	if err != nil {
		return err
	}
	plan, err := scenarios.ReadPlan(results.PlanName, text)
	if err != nil {
		return err
	}
	plan.LuckAt = sim.Perturb{From: 1500 * time.Millisecond, Luck: 7}
	text, err = plan.Bytes()
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, LuckAtFile), text, 0o644)
}
