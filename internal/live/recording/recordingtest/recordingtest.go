// Package recordingtest records a short, scripted boot of a real node, for the tests of programs that read recordings.
package recordingtest

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// What the scripted node meets and writes.
const (
	Peer    step.Addr = 3_000_000_007
	Message           = "a <b>recorded</b> message"
)

// Writes is a recording as its writer got it: the header, then each input and its result, and then the end mark.
type Writes [][]byte

func (w *Writes) Write(b []byte) (int, error) {
	*w = append(*w, slices.Clone(b))
	return len(b), nil
}

// Bytes returns the file.
func (w Writes) Bytes() []byte { return bytes.Join(w, nil) }

// Steps returns the number of whole steps.
func (w Writes) Steps() int { return (len(w) - 1) / 2 }

// DifferingAt returns the recording with the digest of the previous step in place of the n-th.
func (w Writes) DifferingAt(n int) Writes {
	w = slices.Clone(w)
	w[2*n] = w[2*n-2]
	return w
}

func seed(n byte) []byte { return bytes.Repeat([]byte{n}, ed25519.SeedSize) }

func key(n byte) ed25519.PrivateKey { return ed25519.NewKeyFromSeed(seed(n)) }

// Setup returns the setup of the scripted node, whose user owns the space.
func Setup() *setup.Setup {
	const address = 4_000_000_001
	founding := op.Founding{Name: "home", Members: []op.Membership{{Identity: op.KeyOf(key(1)), Role: op.Owner}}}
	space, issuer := op.SpaceOf(founding.Args()), op.KeyOf(key(3))
	return &setup.Setup{AddressSeed: seed(4), Admission: setup.Admission{
		Name: "home", Space: space[:], Genesis: op.Genesis(founding.Args(), key(1), key(2), 1, 0), Beacons: []step.Addr{2},
		Address: address, Issuer: issuer[:], Certificate: overlay.Certify(key(3), address, op.KeyOf(key(4))),
	}}
}

// Life records a node that boots, signs in, meets a peer, and sends Message in a new channel.
func Life(t testing.TB, commit string) Writes {
	t.Helper()
	var w Writes
	s := Setup()
	n, err := recording.New(s, commit, &w)
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{t: t, node: n}
	d.give(&step.Boot{Life: 1, Entropy: [32]byte{5}})
	d.request(map[string]any{"do": "sign_in", "seed": seed(1)})
	conn := n.Accept()
	d.give(&step.ConnUp{Conn: conn, Peer: Peer})
	d.give(&step.Described{Type: step.Answer, Peer: Peer, Session: 9, SDP: "v=0\r\n"})
	channel := d.request(map[string]any{"do": "create_channel", "space": s.Space, "name": "plaza"})
	d.request(map[string]any{"do": "send_message", "space": s.Space, "channel": append(channel, 0), "text": Message})
	d.give(&step.Packet{Conn: conn, Channel: step.Unreliable, Bytes: []byte("no frame")})
	if err := n.Close(); err != nil {
		t.Fatal(err)
	}
	return w
}

// driver completes commits at once, and ignores the other effects but replies.
type driver struct {
	t        testing.TB
	node     *recording.Node
	now      step.Now
	requests uint64
	reply    []byte
}

func (d *driver) give(first step.Input) {
	for queue := []step.Input{first}; len(queue) > 0; queue = queue[1:] {
		d.now.Mono += 70 * time.Millisecond
		d.now.Wall = d.now.Mono + 1_700_000_000*time.Second
		effects, err := d.node.Step(d.now, queue[0])
		if err != nil {
			d.t.Fatal(err)
		}
		for _, f := range effects {
			switch f := f.(type) {
			case *step.Commit:
				queue = append(queue, &step.Committed{ID: f.ID, Strict: f.Strict})
			case *step.Reply:
				if d.reply = f.Body; f.Status == step.Denied {
					d.t.Fatalf("request %d was denied: %q", f.Request, f.Body)
				}
			}
		}
	}
}

// request returns the operation that a request made, if any.
func (d *driver) request(fields map[string]any) []byte {
	mode, _ := cbor.CoreDetEncOptions().EncMode()
	body, err := mode.Marshal(fields)
	if err != nil {
		d.t.Fatal(err)
	}
	d.requests++
	d.give(&step.Request{ID: d.requests, Body: body})
	var reply struct{ Op []byte }
	if err := cbor.Unmarshal(d.reply, &reply); err != nil {
		d.t.Fatal(err)
	}
	return reply.Op
}
