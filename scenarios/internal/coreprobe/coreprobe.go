package coreprobe

import (
	"encoding/hex"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Kind is the kind of a probe's script.
const Kind = "core-probe"

// Ledger counts.
const (
	Writes        = "core probe writes"
	DurableWrites = "core probe writes durable"
	QuorumReads   = "core probe reads answered"
)

// Probe describes one client. It has no time, so that it follows the quiescent period when a tool moves that.
type Probe struct {
	Seed, Space    [32]byte
	Attach, Quorum bool // whether it attaches a file, and whether it reads from a quorum
}

// Script returns the probe as a part of a plan.
func (p Probe) Script(h sim.HostID) sim.Script {
	return sim.Script{Host: h, Kind: Kind, Args: []sim.Arg{
		{Name: "identity", Value: hex.EncodeToString(p.Seed[:])},
		{Name: "space", Value: hex.EncodeToString(p.Space[:])},
		{Name: "attach", Value: strconv.FormatBool(p.Attach)},
		{Name: "quorum", Value: strconv.FormatBool(p.Quorum)},
	}}
}

func (p *Probe) set(a sim.Arg) (err error) {
	switch a.Name {
	case "identity":
		p.Seed, err = parseKey(a.Value)
	case "space":
		p.Space, err = parseKey(a.Value)
	case "attach":
		p.Attach, err = strconv.ParseBool(a.Value)
	case "quorum":
		p.Quorum, err = strconv.ParseBool(a.Value)
	default:
		err = errors.New("a probe has only identity, space, attach and quorum")
	}
	return err
}

func parseKey(text string) (key [32]byte, err error) {
	b, err := hex.DecodeString(text)
	if err != nil || len(b) != len(key) {
		return key, fmt.Errorf("%q is not %d bytes in hexadecimal", text, len(key))
	}
	return [32]byte(b), nil
}

// New returns the client of a script, which begins at a time.
func New(s sim.Script, at time.Duration) (sim.Person, error) {
	enc, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		return nil, err
	}
	c := &client{at: at, enc: enc, asked: map[uint64]string{}}
	for _, a := range s.Args {
		err = c.set(a)
		if err != nil {
			return nil, fmt.Errorf("script %s at host %d: %s: %w", Kind, s.Host, a.Name, err)
		}
	}
	return c, nil
}

type client struct {
	Probe
	at    time.Duration
	enc   cbor.EncMode
	asked map[uint64]string // the name of each request so far
}

// request has the fields of all of a probe's requests.
type request struct {
	Do        string `cbor:"do"`
	Space     []byte `cbor:"space"`
	Seed      []byte `cbor:"seed,omitempty"`
	Name      string `cbor:"name,omitempty"`
	Text      string `cbor:"text,omitempty"`
	MediaType string `cbor:"media_type,omitempty"`
	Data      []byte `cbor:"data,omitempty"`
	Channel   []byte `cbor:"channel,omitempty"`
	Message   []byte `cbor:"message,omitempty"`
	Element   []byte `cbor:"element,omitempty"`
}

func (c *client) Wake(_ step.Now, h *sim.Hands) {
	switch {
	case h.Time() < c.at:
		h.Wake(c.at - h.Time())
	case len(c.asked) == 0:
		c.ask(h, request{Do: "sign_in", Seed: c.Seed[:]})
	}
}

func (c *client) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var reply struct {
		Op      op.ID `cbor:"op"`
		Unknown bool  `cbor:"unknown"`
	}
	_ = cbor.Unmarshal(r.Body, &reply) // the checkers report a malformed reply
	created := op.ElementOf(reply.Op, 0)
	switch do := c.asked[r.Request]; {
	case r.Status == step.Denied:
	case r.Status == step.Durable:
		h.Count(DurableWrites, 1)
	case do == "sign_in":
		c.write(h, request{Do: "create_channel", Name: Kind})
	case do == "create_channel":
		c.write(h, request{Do: "send_message", Channel: created[:], Text: Kind})
		if c.Quorum {
			c.ask(h, request{Do: "view_quorum", Element: created[:]})
		}
	case do == "send_message" && c.Attach:
		data := fmt.Appendf(nil, "the file of message %x", created[:])
		c.write(h, request{Do: "add_attachment", Message: created[:], Name: Kind, MediaType: "text/plain", Data: data})
	case do == "view_quorum" && !reply.Unknown:
		h.Count(QuorumReads, 1)
	}
}

func (c *client) write(h *sim.Hands, r request) {
	h.Count(Writes, 1)
	c.ask(h, r)
}

func (c *client) ask(h *sim.Hands, r request) {
	r.Space = c.Space[:]
	body, err := c.enc.Marshal(r)
	if err != nil {
		panic(err)
	}
	id, _ := h.Ask(body)
	c.asked[id] = r.Do
}
