package external

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Protocol is the version of the protocol. Inputs may gain keys and types within a version.
const Protocol = 1

// codec translates between steps and the lines of one process.
type codec struct {
	base64 bool // how the process wants bytes: in base64, or else as text
}

func hello(groups map[string][]sim.HostID) []byte {
	line, _ := json.Marshal(struct { // nothing in it can fail to encode
		Type     string                  `json:"type"`
		Protocol int                     `json:"protocol"`
		Groups   map[string][]sim.HostID `json:"groups"`
	}{"hello", Protocol, groups})
	return append(line, '\n')
}

// input is the line of any input. Its type says which of the optional keys it has.
type input struct {
	Step     uint64     `json:"step"`
	Host     sim.HostID `json:"host"`
	Type     string     `json:"type"`
	Mono     float64    `json:"mono"`
	Wall     float64    `json:"wall"`
	NextConn step.Conn  `json:"next_conn"`

	Life    uint32            `json:"life,omitzero"`
	Entropy string            `json:"entropy,omitzero"`
	Peers   []sim.HostID      `json:"peers,omitzero"`
	Disk    map[string]string `json:"disk,omitzero"`

	Conn   step.Conn `json:"conn,omitzero"`
	Peer   step.Addr `json:"peer,omitzero"`
	Dialed *bool     `json:"dialed,omitzero"`
	Reason string    `json:"reason,omitzero"`
	Data   *string   `json:"data,omitzero"`

	ID    *uint64 `json:"id,omitzero"`
	Body  any     `json:"body,omitzero"`
	Error string  `json:"error,omitzero"`
}

// writeInput returns the line of an input.
func (c *codec) writeInput(n *node, now step.Now, in step.Input, next step.Conn) ([]byte, error) {
	x := input{Step: n.steps, Host: n.host, Mono: milliseconds(now.Mono), Wall: milliseconds(now.Wall), NextConn: next}
	switch in := in.(type) {
	case *step.Boot:
		x.Type = "boot"
		x.Life = in.Life
		x.Entropy = hex.EncodeToString(in.Entropy[:])
		x.Peers = append([]sim.HostID{}, n.peers...)
		x.Disk = map[string]string{}
		for _, r := range in.Disk {
			x.Disk[r.Key] = c.text(r.Value)
		}
	case *step.ConnUp:
		x.Type, x.Conn, x.Peer, x.Dialed = "conn_up", in.Conn, in.Peer, new(in.Dialed)
	case *step.ConnDown:
		x.Type, x.Conn, x.Reason = "conn_down", in.Conn, in.Reason.String()
	case *step.Packet:
		x.Type, x.Conn, x.Data = "packet", in.Conn, new(c.text(in.Bytes))
	case *step.Drained:
		x.Type, x.Conn = "drained", in.Conn
	case *step.Timer:
		x.Type, x.ID = "timer", new(uint64(in.ID))
	case *step.Committed:
		x.Type, x.ID = "committed", new(in.ID)
		if in.Err != 0 {
			x.Error = in.Err.String()
		}
	case *step.Request:
		x.Type, x.ID = "request", new(in.ID)
		err := requestDecoder.Unmarshal(in.Body, &x.Body)
		if err != nil {
			return nil, fmt.Errorf("a request has no JSON form: %w", err)
		}
	default: // it answers an effect that the protocol does not have
		return nil, fmt.Errorf("the protocol has no input %T", in)
	}
	line, err := json.Marshal(&x)
	return append(line, '\n'), err
}

// milliseconds keeps whole microseconds, which a float64 holds exactly enough for any wall clock.
func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

// text returns bytes as the process wants them. As text, bytes that a fault has made invalid become U+FFFD.
func (c *codec) text(b []byte) string {
	if c.base64 {
		return base64.StdEncoding.EncodeToString(b)
	}
	return strings.ToValidUTF8(string(b), "\uFFFD")
}
