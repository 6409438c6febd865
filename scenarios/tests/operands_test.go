package tests

import (
	"bytes"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

func checkTaskStory(t *testing.T, name string) {
	t.Helper()
	s, err := Load("testdata/tasks/" + name + ".yaml")
	if err == nil {
		err = Check(s, Settings{Seed: 1})
	}
	if err != nil {
		t.Error(err)
	}
}

func TestStepsNameOperands(t *testing.T) { checkTaskStory(t, "operand-steps") }

func TestOperandsOutlastARollback(t *testing.T) {
	slow.Skip(t)
	checkTaskStory(t, "operand-rollback")
}

func TestLargestOperand(t *testing.T) {
	slow.Skip(t)
	checkTaskStory(t, "largest-operand")
}

func TestWeightsReachEachWorkerOnce(t *testing.T) {
	slow.Skip(t)
	const weights = 4 * 768 * 3072
	s, _ := Find("kept-weights")
	o, err := Run(s, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if o.Record.Outcome != results.Pass {
		t.Errorf("want a pass, got %s: %s", o.Record.Outcome, o.Record.Why)
	}
	settled, copies, again := metric(o, "private tasks settled"), metric(o, "operand copies"), metric(o, "operand bytes fetched again")
	if settled != 210 || copies != 20 || again >= weights/2 {
		t.Errorf("want 210 tasks, 20 copies and little repeated after crashes; got %v, %v and %v bytes", settled, copies, again)
	}
	if len(o.Plan) > 100_000 || !bytes.Contains(o.Plan, []byte("operand_seed")) {
		t.Errorf("want a small plan with the seed of the weights, got %d bytes", len(o.Plan))
	}
}

func TestBadOperandsInAFile(t *testing.T) {
	const groups = "groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member, device: laptop}]\n"
	work := func(keys string) string {
		return "work: [{kind: tasks, requesters: [ann], workers: [bob], tasks: 1, " + keys + "}]"
	}
	add := func(data string) string {
		return "steps: [{at: 1s, by: ann, do: add_operand, with: {data: " + data + "}}]"
	}
	run := func(with string) string {
		return "steps: [{at: 1s, by: ann, do: run_task, with: {operand: " + strings.Repeat("ab", 32) + ", " + with + "}}]"
	}
	for want, text := range map[string]string{
		"need a shape":                  work("operands: 1"),
		"add operands: 1":               work("shape: 32x768x3072"),
		"at most 134217728":             work("shape: 1x16384x16384, operands: 1"),
		"a requester may hold":          work("shape: 32x768x3072, operands: 60"),
		"operand_bytes: 2147483648":     work("operand_bytes: 2 GiB"),
		"write {kernel: matmul.f32":     add("{rows: [[1]]}"),
		`and not "bfs.u32"`:             add("{kernel: bfs.u32, rows: [[1]]}"),
		"300 is not a number":           add("{kernel: matmul.i8, rows: [[300]]}"),
		"in the operand, element 0":     add("{kernel: matmul.f32, rows: [[1e30]]}"),
		"seed: -1 is not a whole":       add("{kernel: matmul.i8, shape: 1x1x1, seed: -1}"),
		"needs a mapping with the keys": run("name: matmul.i8, input: {a: [[1]]}"),
		`and not "prefixsum.u32"`:       run("name: prefixsum.u32, input: [1]"),
	} {
		s, err := Parse("bad.yaml", []byte(groups+text))
		if err == nil {
			err = Check(s, Settings{Seed: 1})
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: want an error with %q, got %v", text, want, err)
		}
	}
}
