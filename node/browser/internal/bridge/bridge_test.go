package bridge

import (
	"bytes"
	"crypto/ed25519"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/live/recording/recordingtest"
	"github.com/lifegraph-os/lgos-sim/node/browser/internal/signatures"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func encode(t testing.TB, v any) []byte {
	t.Helper()
	b, err := cbor.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func open(t testing.TB, record bool) *Boot {
	t.Helper()
	setup, err := json.Marshal(recordingtest.Setup())
	if err != nil {
		t.Fatal(err)
	}
	b, err := Open(string(setup), "0123abc", record, signatures.New(nil, nil))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func bootMessage() fields { return fields{"kind": "Boot", "life": 1, "entropy": make([]byte, 32)} }

// inputs has each input as src/step.ts spells it.
func inputs() map[step.Input]fields {
	b, large := []byte{0xff, 0}, uint64(1<<63+1)
	disk, records := []fields{{"key": b, "value": b}}, []step.Record{{Key: "\xff\x00", Value: b}}
	storage, estimate := fields{"quota": 1 << 40, "usage": 7}, step.Estimate{Quota: 1 << 40, Usage: 7}
	return map[step.Input]fields{
		&step.Boot{Life: 2, Entropy: [32]byte{1}, Disk: records, More: true, Storage: estimate}: {
			"kind": "Boot", "life": 2, "entropy": [32]byte{1}, "disk": disk, "more": true, "storage": storage},
		&step.Committed{ID: large, Strict: true, Err: step.Aborted, Storage: estimate}: {
			"kind": "Committed", "id": large, "strict": true, "err": 2, "storage": storage},
		&step.Described{Type: step.Answer, Peer: 2, Session: 3, SDP: "v=0"}: {
			"kind": "Described", "type": 1, "peer": 2, "session": 3, "sdp": "v=0"},

		&step.ConnUp{Conn: 1, Peer: 2, Dialed: true}:              {"kind": "ConnUp", "conn": 1, "peer": 2, "dialed": true},
		&step.ConnDown{Conn: 1, Reason: step.AtLimit}:             {"kind": "ConnDown", "conn": 1, "reason": 6},
		&step.Packet{Conn: 1, Channel: step.Unreliable, Bytes: b}: {"kind": "Packet", "conn": 1, "channel": 1, "bytes": b},
		&step.Drained{Conn: 1}:                                    {"kind": "Drained", "conn": 1},
		&step.Timer{ID: step.TimerID(large)}:                      {"kind": "Timer", "id": large},
		&step.Request{ID: 1, Body: b}:                             {"kind": "Request", "id": 1, "body": b},
		&step.Loaded{ID: 1, Records: records, More: true}:         {"kind": "Loaded", "id": 1, "records": disk, "more": true},
		&step.JobDone{ID: 1, Out: b, Work: large, Err: "no"}:      {"kind": "JobDone", "id": 1, "out": b, "work": large, "err": "no"},
	}
}

// TestInputsAsTheDriverSendsThem has the values at the edges: keys that are not UTF-8, and ids of 64 bits.
func TestInputsAsTheDriverSendsThem(t *testing.T) {
	b := open(t, false)
	for want, message := range inputs() {
		if got, err := b.decode(encode(t, message)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%v: got %+v, %v; want %+v", message, got, err, want)
		}
	}
}

func TestRecordingInChunks(t *testing.T) {
	b := open(t, true)
	if _, err := b.Step(step.Now{}, encode(t, bootMessage())); err != nil {
		t.Fatal(err)
	}
	first, err := b.TakeRecorded()
	if err != nil {
		t.Fatal(err)
	}
	signIn := encode(t, fields{"do": "sign_in", "seed": make([]byte, ed25519.SeedSize)})
	if _, err := b.Step(step.Now{Mono: time.Second}, encode(t, fields{"kind": "Request", "id": 1, "body": signIn})); err != nil {
		t.Fatal(err)
	}
	second, err := b.TakeRecorded()
	if err != nil {
		t.Fatal(err)
	}
	r, err := recording.Replay(bytes.NewReader(slices.Concat(first, second, recording.EndMark())), recording.Options{})
	if err != nil || r.Differs != nil || r.Steps != 2 || r.End != recording.Closed || r.Commit != "0123abc" {
		t.Errorf("replayed as %+v, %v", r, err)
	}
	if rest, _ := open(t, false).TakeRecorded(); len(rest) > 0 {
		t.Errorf("%d bytes were recorded although recording is off", len(rest))
	}
}

func TestBadInput(t *testing.T) {
	for _, setup := range []string{"", "{}", `{"address": -1}`} {
		if _, err := Open(setup, "", false, signatures.New(nil, nil)); err == nil || !strings.Contains(err.Error(), "open an invitation link again") {
			t.Errorf("the setup %q: %v", setup, err)
		}
	}
	for want, message := range map[string]any{
		"malformed":            "text",
		"unknown kind":         fields{"kind": "Send"},
		"bytes of entropy":     fields{"kind": "Boot"},
		"unknown commit error": fields{"kind": "Committed", "err": 4},
		"want text":            fields{"kind": "JobDone", "err": 1},
		"must be a boot":       fields{"kind": "Timer"},
	} {
		if _, err := open(t, false).Step(step.Now{}, encode(t, message)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", message, err, want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, message := range inputs() {
		f.Add(encode(f, message))
	}
	b := open(f, false)
	f.Fuzz(func(t *testing.T, encoded []byte) {
		if in, err := b.decode(encoded); (in == nil) == (err == nil) {
			t.Errorf("got %+v and the error %v", in, err)
		}
	})
}
