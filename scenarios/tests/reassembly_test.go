package tests_test

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestReassemblersAgree checks that the node and the checkers, which reassemble independently, find the same frames in a
// stream of fragments of which some are lost, repeated, damaged or interrupted.
func TestReassemblersAgree(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var node wire.Reassembler
	var checker checkers.Reassembler
	frames := 0
	for round := range 400 {
		frame := make([]byte, wire.MaxMessage+1+r.IntN(wire.MaxMessage))
		frame[0], frame[len(frame)-1] = byte(round), byte(round)
		messages := wire.Fragments(frame)
		switch i := r.IntN(len(messages)); r.IntN(6) {
		case 0:
			messages = slices.Delete(messages, i, i+1)
		case 1:
			messages = slices.Insert(messages, i, messages[i])
		case 2:
			messages[i][r.IntN(13)] ^= 1 << r.IntN(8)
		case 3:
			messages[i] = messages[i][:r.IntN(14)]
		case 4:
			messages = slices.Insert(messages, i, []byte{wire.V3, 0})
		}
		for _, b := range messages {
			want, _, _ := node.Add(b)
			if want == nil {
				want = b
			} else if wire.IsFragment(b) {
				frames++
			}
			got := checker.Whole(&sim.Event{Kind: sim.OnPacket, Host: 1, Input: &step.Packet{Conn: 1, Bytes: b}}).Input.(*step.Packet).Bytes
			if !bytes.Equal(got, want) {
				t.Fatalf("round %d: the checkers see %d bytes, the node %d", round, len(got), len(want))
			}
		}
	}
	if frames < 50 {
		t.Errorf("only %d frames were completed", frames)
	}
}
