package node

import (
	"bytes"
	"crypto/sha256"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	operandChunk = content.ChunkSize
	copyPrefix   = "cache/operand/"
)

// operandStage is a taskStage whose kernel "mix" takes any operand.
type operandStage struct {
	*taskStage
	chunksSent   int
	wants        [][]byte                  // the frames in which workers have asked for blocks
	operands     [][]byte                  // with which jobs have run
	chunksStored map[*byte]bool            // the memory of the chunks that nodes have committed
	onChunk      func(frame []byte) []byte // returns what is sent instead, or nil
}

func newOperandStage(t testing.TB, workers int) *operandStage {
	g := &operandStage{taskStage: newTaskStageOf(t, wire.Newest, workers), chunksStored: map[*byte]bool{}}
	info := g.requester.cfg.Kernels["mix"]
	info.CheckLarge = new(step.LargeCheck(func(_, _ []byte, _ bool) error { return nil }))
	g.requester.cfg.Kernels["mix"] = info
	g.intercept = func(p *peer, e step.Effect) bool {
		switch e := e.(type) {
		case *step.Run:
			g.operands = append(g.operands, e.Operand)
		case *step.Commit:
			for _, r := range e.Put {
				if len(r.Value) == operandChunk {
					g.chunksStored[&r.Value[0]] = true
				}
			}
		case *step.Send:
			if g.follow(p, e); e.Bytes == nil {
				return true
			}
		}
		return g.onEffect(p, e)
	}
	return g
}

// follow counts a frame of content.
func (g *operandStage) follow(p *peer, e *step.Send) {
	switch {
	case !bytes.Contains(e.Bytes[:min(len(e.Bytes), 48)], []byte(content.Topic)):
	case p != g.requester:
		g.wants = append(g.wants, e.Bytes)
	case len(e.Bytes) > operandChunk:
		if g.onChunk != nil {
			e.Bytes = g.onChunk(e.Bytes)
		}
		if e.Bytes != nil {
			g.chunksSent++
		}
	}
}

// add gives the requester an operand of some chunks, and returns it with its hash.
func (g *operandStage) add(seed byte, chunks int) (data, hash []byte) {
	data = make([]byte, chunks*operandChunk)
	_, _ = rand.NewChaCha8([32]byte{seed}).Read(data)
	if r := g.last(g.do(g.requester, "add_operand", map[string]any{"data": data})); r.Code != "" {
		g.t.Fatalf("the operand is denied: %s", r.Why)
	}
	sum := sha256.Sum256(data)
	return data, sum[:]
}

// compute runs a task on one worker, and checks how many chunks that takes.
func (g *operandStage) compute(hash []byte, wantChunks int) {
	g.t.Helper()
	before := g.chunksSent
	request := g.run([]byte("head"), "operand", hash, "quorum", 1)
	g.tick(2 * time.Second)
	g.wantOutput(request, mix([]byte("head")))
	if sum := sha256.Sum256(g.operands[len(g.operands)-1]); !bytes.Equal(sum[:], hash) {
		g.t.Fatal("the job ran with another operand")
	}
	if got := g.chunksSent - before; got != wantChunks {
		g.t.Fatalf("want %d chunks sent, got %d", wantChunks, got)
	}
}

// chunkKeys returns the keys of the chunks that a worker keeps.
func chunkKeys(p *peer) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(p.disk)), func(key string) bool {
		return !strings.HasPrefix(key, copyPrefix) || len(p.disk[key]) != operandChunk
	})
}

func TestOperandIsFetchedOnceAndRepairedByChunk(t *testing.T) {
	g := newOperandStage(t, 1)
	w := g.workers[0]
	_, hash := g.add(1, 20)
	g.compute(hash, 20)
	g.compute(hash, 0)
	g.restart(w)
	g.restart(g.requester)
	g.compute(hash, 0)

	keys := chunkKeys(w)
	w.disk[keys[3]] = slices.Concat([]byte{^w.disk[keys[3]][0]}, w.disk[keys[3]][1:])
	w.disk[keys[5]] = w.disk[keys[5]][1:]
	delete(w.disk, keys[7])
	g.restart(w)
	g.compute(hash, 3)
	g.restart(w)
	g.compute(hash, 0)
}

func TestOperandResumesAfterAReload(t *testing.T) {
	g := newOperandStage(t, 1)
	_, hash := g.add(1, 20)
	g.onChunk = func(frame []byte) []byte {
		if g.chunksSent == 12 {
			return nil
		}
		return frame
	}
	request := g.run([]byte("head"), "operand", hash, "quorum", 1)
	g.tick(1500 * time.Millisecond)
	g.onChunk = nil
	g.restart(g.workers[0])
	g.tick(5 * time.Second)
	if g.wantOutput(request, mix([]byte("head"))); g.chunksSent != 20 {
		t.Errorf("want 20 chunks sent, got %d", g.chunksSent)
	}
}

// A link carries 1 MB of content a second, so the download outlasts the lease several times.
func TestOperandRenewsTheLease(t *testing.T) {
	g := newOperandStage(t, 1)
	_, hash := g.add(1, 200)
	request := g.run([]byte("head"), "operand", hash, "quorum", 1, "lease", 600, "retries", 0)
	g.tick(1500 * time.Millisecond)
	if g.last(request).State != "pending" {
		t.Fatal("the download is too fast for this test")
	}
	g.tick(3 * time.Second)
	g.wantOutput(request, mix([]byte("head")))
}

func TestHostsOfOneProcessShareAnOperand(t *testing.T) {
	g := newOperandStage(t, 2)
	_, hash := g.add(1, 4)
	g.run([]byte("head"), "operand", hash)
	g.tick(2 * time.Second)
	if len(g.operands) != 2 || &g.operands[0][0] != &g.operands[1][0] {
		t.Errorf("the %d jobs have copies of their operand", len(g.operands))
	}
	if len(g.chunksStored) != 4 {
		t.Errorf("want the 4 chunks of three disks in memory once, got %d", len(g.chunksStored))
	}
}

func TestForgedOperandIsDeclined(t *testing.T) {
	g := newOperandStage(t, 1)
	_, hash := g.add(1, 4)
	g.onChunk = func(frame []byte) []byte { return append(slices.Clone(frame[:len(frame)-1]), ^frame[len(frame)-1]) }
	reason := ""
	g.onFrame = func(_ *peer, m taskMessage) bool {
		reason += m.Reason
		return false
	}
	g.run([]byte("head"), "operand", hash, "quorum", 1)
	g.tick(time.Second)
	if reason != "operand" || len(g.operands)+len(chunkKeys(g.workers[0])) > 0 {
		t.Errorf("the worker declined with %q, ran %d jobs and keeps %d chunks", reason, len(g.operands), len(chunkKeys(g.workers[0])))
	}
}

func TestOperandGoesOnlyToAWorkerWithAJob(t *testing.T) {
	g := newOperandStage(t, 1)
	_, hash := g.add(1, 4)
	g.compute(hash, 4)
	for conn := range g.requester.next {
		if _, isOpen := g.requester.conns[conn]; isOpen { // to the former worker, or to the validator
			for _, want := range slices.Clone(g.wants) {
				g.fly(g.requester, &step.Packet{Conn: conn, Bytes: want})
			}
		}
	}
	if g.tick(time.Second); len(g.wants) < 4 || g.chunksSent != 4 {
		t.Errorf("%d further chunks were sent for %d requests", g.chunksSent-4, len(g.wants))
	}
}

func TestWorkerKeepsOperandsWithinItsTerms(t *testing.T) {
	g := newOperandStage(t, 1)
	w := g.workers[0]
	limit := func(chunks int) {
		g.do(w, "set_terms", map[string]any{"operand_bytes": chunks * operandChunk})
		g.tick(time.Second)
	}
	wantKept := func(want int) {
		t.Helper()
		if got := len(chunkKeys(w)); got != want {
			t.Fatalf("want %d chunks on the disk, got %d", want, got)
		}
	}
	limit(6)
	_, a := g.add(1, 3)
	_, b := g.add(2, 3)
	_, c := g.add(3, 3)
	g.compute(a, 3)
	g.compute(b, 3)
	g.compute(a, 0)
	g.compute(c, 3) // b was used least recently
	g.compute(a, 0)
	wantKept(6)
	limit(3)
	wantKept(3)
	g.compute(a, 0)
	limit(2)
	wantKept(0)
	assigned := g.notes[step.TaskAssigned]
	request := g.run(nil, "operand", a, "quorum", 1, "deadline", 500)
	g.tick(time.Second)
	if g.wantDenial(request, step.DenyDeadline); g.notes[step.TaskAssigned] != assigned {
		t.Error("a worker without room for the operand was asked")
	}
}

func TestRequestsAboutOperands(t *testing.T) {
	g := newOperandStage(t, 0)
	ask := func(do string, fields map[string]any) uint64 { return g.do(g.requester, do, fields) }
	_, hash := g.add(1, 1)
	g.wantDenial(ask("add_operand", nil), step.DenyInvalid)
	g.wantDenial(ask("remove_operand", nil), step.DenyInvalid)
	g.wantDenial(ask("set_terms", map[string]any{"operand_bytes": 1<<30 + 1}), step.DenyInvalid)
	g.wantDenial(g.run(nil, "operand", hash[1:]), step.DenyInvalid)
	g.wantDenial(g.run(nil, "operand", hash, "name", "embed"), step.DenyInvalid)
	g.wantDenial(g.run(nil, "operand", make([]byte, 32)), step.DenyNotFound)

	id := g.last(g.run(nil, "operand", hash)).Task
	g.wantDenial(ask("remove_operand", map[string]any{"operand": hash}), step.DenyLimit)
	ask("remove_operand", map[string]any{"all": true})
	if g.requester.bytesUnder("operand/") == 0 {
		t.Fatal("the operand of an open task was removed")
	}
	ask("cancel_task", map[string]any{"task": id})
	ask("remove_operand", map[string]any{"operand": hash})
	if g.wantDenial(g.run(nil, "operand", hash), step.DenyNotFound); g.requester.bytesUnder("operand/") > 0 {
		t.Error("a removed operand is still on the disk")
	}
}

func TestTaskFailsWhenItsOperandIsDamaged(t *testing.T) {
	g := newOperandStage(t, 1)
	_, hash := g.add(1, 2)
	g.paused = true
	id := g.last(g.run([]byte("head"), "operand", hash, "quorum", 1)).Task
	maps.DeleteFunc(g.requester.disk, func(key string, _ []byte) bool {
		return strings.HasPrefix(key, "operand/") && strings.HasSuffix(key, "/2")
	})
	g.restart(g.requester)
	g.resume()
	g.wantDenial(g.do(g.requester, "task_status", map[string]any{"task": id}), step.DenyNotFound)
	g.add(1, 2)
	g.compute(hash, 0)
}

// FuzzOperandRecord replaces or adds a record of a worker's copy.
func FuzzOperandRecord(f *testing.F) {
	for _, suffix := range []string{"", "/0", "/1", "/3", "/-1", "/01", "x"} {
		f.Add(suffix, []byte{0xa0})
	}
	f.Fuzz(func(t *testing.T, suffix string, value []byte) {
		g := newOperandStage(t, 1)
		w := g.workers[0]
		data, hash := g.add(1, 2)
		g.compute(hash, 2)
		w.disk[strings.TrimSuffix(chunkKeys(w)[0], "/1")+suffix] = value
		g.restart(w)
		request := g.run([]byte("head"), "operand", hash, "quorum", 1)
		g.tick(2 * time.Second)
		if g.wantOutput(request, mix([]byte("head"))); !bytes.Equal(g.operands[1], data) {
			t.Error("the job ran with another operand")
		}
	})
}
