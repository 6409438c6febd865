package recording_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/live/recording/recordingtest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func replay(t *testing.T, file []byte, o recording.Options) *recording.Result {
	t.Helper()
	r, err := recording.Replay(bytes.NewReader(file), o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func checked(b []byte) []byte {
	return binary.BigEndian.AppendUint32(slices.Clone(b), crc32.ChecksumIEEE(b))
}

// frame follows the package's documentation, not its code.
func frame(content []byte) []byte {
	return append(checked(binary.BigEndian.AppendUint32(nil, uint32(len(content)))), checked(content)...)
}

func inputFrame(next uint64, in step.Input) []byte {
	return frame(sim.AppendInput(binary.AppendUvarint([]byte{0, 0}, next), in))
}

func TestReplay(t *testing.T) {
	w := recordingtest.Life(t, "0123abc-dirty")
	r, err := recording.Replay(iotest.OneByteReader(bytes.NewReader(w.Bytes())), recording.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Differs != nil || int(r.Steps) != w.Steps() || r.End != recording.Closed || r.Commit != "0123abc-dirty" || r.Digest != r.Last.Digest {
		t.Errorf("a whole recording of %d steps replays as %+v", w.Steps(), r)
	}
	written := func(r step.Record) bool { return bytes.Contains(r.Value, []byte(recordingtest.Message)) }
	if !slices.ContainsFunc(r.View().Disk(recording.Host), written) {
		t.Error("the replayed disk lacks the message")
	}
	if r := replay(t, w.DifferingAt(5).Bytes(), recording.Options{}); r.Differs == nil || r.Differs.Key.N != 5 || r.Steps != 5 {
		t.Errorf("a wrong digest at step 5 replays as %+v", r)
	}
	if r := replay(t, w.DifferingAt(5).Bytes(), recording.Options{Until: 4}); r.Differs != nil || r.Steps != 4 {
		t.Errorf("a replay until step 4 gives %+v", r)
	}
}

// TestEveryPrefix cuts the file at and around the end of every write, with and without the zeros that a power loss leaves.
func TestEveryPrefix(t *testing.T) {
	w := recordingtest.Life(t, "")
	for i := 1; i < len(w); i++ {
		whole := uint32(w[:i].Steps())
		for _, cut := range []int{0, 1, 4, 8, len(w[i]) / 2, len(w[i]) - 5} {
			for _, zeros := range []int{0, 5000} {
				if i == len(w)-1 && cut >= 4 && zeros > 0 {
					continue // zeros complete the end mark
				}
				r := replay(t, slices.Concat(w[:i].Bytes(), w[i][:cut], make([]byte, zeros)), recording.Options{})
				want := recording.Torn
				if cut+zeros == 0 {
					want = []recording.End{recording.InStep, recording.Killed}[i%2]
				}
				if r.Differs != nil || r.Steps != whole || r.End != want || (r.Unfinished != nil) != (i%2 == 0) {
					t.Fatalf("%d bytes of write %d and %d zeros: %d steps (want %d), %q (want %q)", cut, i, zeros, r.Steps, whole, r.End, want)
				}
			}
		}
	}
	if r := replay(t, w[:6].Bytes(), recording.Options{Until: 3}); r.Steps != 3 || r.Differs != nil {
		t.Errorf("an unfinished step that Until names replays as %+v", r)
	}
}

// TestEveryDamagedByte checks that damage is never taken for a torn tail or a difference of the node.
func TestEveryDamagedByte(t *testing.T) {
	file := recordingtest.Life(t, "")[:6].Bytes()
	for i := range len(file) - 1 { // a last byte that becomes zero is a torn tail
		damaged := slices.Clone(file)
		damaged[i] ^= 1 << (i % 8)
		if r, err := recording.Replay(bytes.NewReader(damaged), recording.Options{}); err == nil {
			t.Fatalf("a flipped bit in byte %d of %d replays as %+v", i, len(file), r)
		}
	}
}

func TestBadFiles(t *testing.T) {
	w := recordingtest.Life(t, "")
	const first = "lgos-life-1\n"
	header := func(json string) []byte { return append([]byte(first), frame([]byte(json))...) }
	booted := func(more []byte) []byte { return append(w[:3].Bytes(), more...) }
	for want, file := range map[string][]byte{
		"ends within its first line":     nil,
		"ends within its header":         w[0][:100],
		"has version 2":                  []byte("lgos-life-2\n...."),
		"first line is not":              []byte("lgos-host-1\n"),
		"compressed":                     []byte("\x1f\x8b\x08"),
		"as if it were text":             bytes.ReplaceAll(w.Bytes(), []byte("\n"), []byte("\r\n")),
		"header: invalid character":      header("{]"),
		"header: commit and target":      header(`{"commit":"\u001b[2J"}`),
		"header: setup: space: 0 bytes":  header("{}"),
		"header: it has 1048577 bytes":   append([]byte(first), checked([]byte{0, 0x10, 0, 1})...),
		"input 2: it has 268435457":      booted(checked([]byte{0x10, 0, 0, 1})),
		"input 2: this build cannot":     booted(frame([]byte{0, 0, 1, 99})),
		"input 2: the first input":       booted(w[1]),
		"input 1: the first input":       slices.Concat(w[0], w[3]),
		"input 2: a connection's number": booted(inputFrame(2, &step.ConnUp{Conn: 1 << 31})),
		"do not join recordings":         slices.Concat(w.Bytes(), w.Bytes()),
	} {
		if _, err := recording.Replay(bytes.NewReader(file), recording.Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error with %q, got %v", want, err)
		}
	}
}

// TestPanic breaks the contract that a node gets only Loaded while it opens its disk.
func TestPanic(t *testing.T) {
	var w recordingtest.Writes
	n, err := recording.New(recordingtest.Setup(), "", &w)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := n.Step(step.Now{}, &step.Boot{Life: 1, Disk: []step.Record{{Key: "a"}}, More: true}); err != nil || !n.Opening() {
		t.Fatalf("the node is not opening: %v", err)
	}
	var p *recording.Panic
	if _, err := n.Step(step.Now{}, &step.Timer{}); !errors.As(err, &p) || !strings.Contains(p.Stack, "stepOpening") {
		t.Fatalf("the timer gives %#v, want a panic with its stack", err)
	}
	if _, err := n.Step(step.Now{}, &step.Timer{}); err != error(p) || len(w) != 5 {
		t.Errorf("a step after the panic gives %v and %d writes, want the panic and 5", err, len(w))
	}
	r := replay(t, w.Bytes(), recording.Options{})
	if r.Differs != nil || r.End != recording.Panicked || r.Panic == nil || r.Panic.Message != p.Message {
		t.Errorf("the panic replays as %+v", r)
	}
}

// spy is a process that calls a function and dials at each step.
type spy struct{ before func() }

func (s spy) Step(_ step.Now, _ step.Input, out *step.Effects) {
	s.before()
	out.Dial(7)
}
func (spy) Inspect(string) []byte { return nil }

func TestConnectionNumbers(t *testing.T) {
	n := recording.Wrap(spy{func() {}})
	dial := func(in step.Input) step.Conn {
		effects, err := n.Step(step.Now{}, in)
		if err != nil {
			t.Fatal(err)
		}
		return effects[0].(*step.Dial).Conn
	}
	if got := []step.Conn{dial(&step.Boot{}), n.Accept(), dial(&step.Timer{})}; !slices.Equal(got, []step.Conn{1, 2, 3}) {
		t.Errorf("a dial, an accepted connection and a dial have the numbers %v", got)
	}
}

// TestInputIsWrittenFirst checks that a step that never returns would leave its input in the file.
func TestInputIsWrittenFirst(t *testing.T) {
	var w recordingtest.Writes
	seen := 0
	n := recording.Wrap(spy{func() { seen = len(w) }})
	if err := n.Record(recording.Header{}, &w); err != nil {
		t.Fatal(err)
	}
	if _, err := n.Step(step.Now{}, &step.Boot{}); err != nil || seen != 2 || !bytes.Equal(w[1], inputFrame(1, &step.Boot{})) {
		t.Errorf("the step saw %d writes (want 2), error %v; the input is %x", seen, err, w[1])
	}
}

type fullDisk struct{ writes int }

func (d *fullDisk) Write(b []byte) (int, error) {
	if d.writes++; d.writes > 2 {
		return 0, os.ErrClosed
	}
	return len(b), nil
}

func TestFailedWriteStopsOnlyTheRecording(t *testing.T) {
	d := &fullDisk{}
	n, err := recording.New(recordingtest.Setup(), "", d)
	if err != nil {
		t.Fatal(err)
	}
	for _, in := range []step.Input{&step.Boot{Life: 1}, &step.Request{ID: 1}} {
		if effects, err := n.Step(step.Now{}, in); err != nil || len(effects) == 0 {
			t.Fatalf("%T: %d effects, %v", in, len(effects), err)
		}
	}
	if err := n.Close(); !errors.Is(err, os.ErrClosed) || d.writes != 3 {
		t.Errorf("Close returns %v after %d writes, want the error of the third and last", err, d.writes)
	}
}

// FuzzReplay mutates a whole file, and also the contents of a header and an input under valid checksums.
func FuzzReplay(f *testing.F) {
	w := recordingtest.Life(f, "")
	content := func(frame []byte) []byte { return frame[8 : len(frame)-4] }
	f.Add(w[:3].Bytes())
	f.Add(content(w[0][len("lgos-life-1\n"):]))
	for i := 1; i < len(w)-1; i += 2 {
		f.Add(content(w[i]))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, file := range [][]byte{
			b, slices.Concat([]byte("lgos-life-1\n"), frame(b), w[1], w[2]),
			slices.Concat(w[0], frame(b), w[2]), slices.Concat(w[:3].Bytes(), frame(b), w[4]),
		} {
			r, err := recording.Replay(bytes.NewReader(file), recording.Options{})
			if err == nil && (r.End == 0) == (r.Differs == nil) {
				t.Errorf("the replay must either reach the end or differ: %+v", r)
			}
		}
	})
}
