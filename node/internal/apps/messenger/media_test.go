package messenger

import (
	"math"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestReceptionCountsLossAndRejectsRepeats(t *testing.T) {
	var r reception
	for i, x := range []struct {
		seq   uint32
		fresh bool
	}{{11, true}, {10, true}, {11, false}, {14, true}, {12, true}, {12, false}, {100, true}, {13, false}, {math.MaxUint32, true}, {0, false}} {
		sent := math.MaxUint32 - 30_000 + 20_000*x.seq // both clocks wrap
		if got := r.add(x.seq, sent, sent+7); got != x.fresh {
			t.Errorf("arrival %d of frame %d: new is %t", i, x.seq, got)
		}
	}
	if r.received != 6 || r.lost() != math.MaxUint32-9-6 || r.jitterMicros() != 0 {
		t.Errorf("received %d, lost %d, jitter %d", r.received, r.lost(), r.jitterMicros())
	}
}

func TestJitterApproachesTheVariationOfDelays(t *testing.T) {
	var r reception
	for seq := range uint32(400) {
		r.add(seq, 20_000*seq, 20_000*seq+5000*(seq%2))
	}
	if j := r.jitterMicros(); j < 4998 || j > 5000 {
		t.Errorf("jitter is %d µs, want 5000", j)
	}
}

func TestOnlyTheReceiverOpensAFrame(t *testing.T) {
	out := new(step.Effects)
	party := func(n byte) (*crypto, endpoint) {
		c := newCrypto(mediaKeys, [32]byte{n})
		return c, endpoint{element: op.Element{n}, key: publicKey(c.privateKey([32]byte{1: n}, out).PublicKey().Bytes())}
	}
	open := func(n byte, d direction, body []byte) string {
		c, _ := party(n)
		return string(c.open(d, c.privateKey([32]byte{1: n}, out), body, out))
	}
	sender, ann := party(1)
	_, bob := party(2)
	key := sender.privateKey([32]byte{1: 1}, out)
	body := sender.seal(direction{ann, bob}, key, []byte("hello"), out)
	if open(2, direction{ann, bob}, body) != "hello" || open(3, direction{ann, bob}, body) != "" || open(1, direction{bob, ann}, body) != "" {
		t.Error("want the frame opened by its receiver, and neither by a third party nor when reflected")
	}
	if body[len(body)-1]++; open(2, direction{ann, bob}, body) != "" {
		t.Error("opened a corrupted frame")
	}
	if sender.seal(direction{ann, endpoint{}}, key, []byte("hello"), out) != nil {
		t.Error("sealed a frame for a key of small order")
	}
}
