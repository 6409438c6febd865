package view

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/idname"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Limits that keep a response quick to render. /api/look returns everything.
const (
	aroundSteps = 12
	maxOps      = 60
	maxElements = 100
	maxText     = 16 << 10 // of one state, view or value, in bytes
)

// hostResponse is a host's state right after one of its inputs.
type hostResponse struct {
	Host    int            `json:"host"`
	N       uint32         `json:"n"`     // of the input
	Total   uint32         `json:"total"` // inputs of the host in the run
	Life    uint32         `json:"life"`
	Down    string         `json:"down,omitempty"` // if it is down: how and when it crashed
	Event   stepResponse   `json:"event"`
	Packet  *packet        `json:"packet,omitempty"` // the input, if it is one
	Effects []effect       `json:"effects"`
	Panic   string         `json:"panic,omitempty"`
	Around  []stepResponse `json:"around"` // the steps before and after, and this one
	Spaces  []spaceState   `json:"spaces"`
	Queues  []queue        `json:"queues"`
	Blamed  []string       `json:"blamed"` // device keys
	Version []int          `json:"version,omitempty"`
	Views   []viewState    `json:"views"`
	Records int            `json:"records"` // on its disk, as far as the host knows
	Bytes   int            `json:"bytes"`
	Digest  string         `json:"digest"`           // half of its running digest
	Checked bool           `json:"checked"`          // this is its last step, and the digest matches the run's
	Peers   []int          `json:"peers"`            // the peers of its open connections
	Replay  string         `json:"replay,omitempty"` // the command that stops the run here
}

type stepResponse struct {
	N    uint32 `json:"n"`
	Key  string `json:"key"`
	At   int64  `json:"at"`
	Kind string `json:"kind"`
	Text string `json:"text"`
	From int    `json:"from,omitempty"` // the host that sent it
}

type effect struct {
	Text    string `json:"text"`
	Carried bool   `json:"carried"`

	Linked linkedText `json:"linked"`           // Text, with its operations
	Packet *packet    `json:"packet,omitempty"` // of an executed send
}

type queue struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

type viewState struct {
	Request string `json:"request"`
	At      int64  `json:"at"`
	Times   int    `json:"times"`
	Text    string `json:"text"`
}

// describe returns an input's kind and a description.
func describe(f *frame) (kind, text string) {
	e := sim.Event{Key: f.Key, Index: -1, Input: f.In}
	_, text, _ = strings.Cut(sim.FormatEvent(&e), " <- ")
	names := []string{"boot", "conn-up", "conn-down", "packet", "drained", "timer", "request", "committed", "loaded", "job-done", "described"}
	return names[kindOf(f.In)], idname.Line(&e, text)
}

// describeEffect returns a description of an effect.
func describeEffect(f step.Effect) string {
	e := sim.Event{Effect: f}
	_, text, _ := strings.Cut(idname.Line(&e, sim.FormatEvent(&e)), " -> ")
	switch x := f.(type) {
	case *step.Send:
		return fmt.Sprintf("send %s on connection %d, %d B", wire.KindName(x.Bytes), x.Conn, len(x.Bytes))
	case *step.SetTimer:
		return "set " + text
	case *step.Note:
		return describeNote(x)
	}
	return text
}

// describeNote lists the fields of a note that are set.
func describeNote(n *step.Note) string {
	parts := []string{"note " + n.Kind.String()}
	if n.Op != ([32]byte{}) {
		parts = append(parts, fmt.Sprintf("%x", n.Op[:6]))
	}
	if n.Peer != 0 {
		parts = append(parts, fmt.Sprintf("peer %d", n.Peer))
	}
	switch {
	case n.Kind == step.NoteAuthored:
		parts = append(parts, "for request "+idname.Request(uint64(n.N)))
	case n.N != 0 || n.Kind == step.NoteConsent:
		parts = append(parts, fmt.Sprintf("n=%d", n.N))
	}
	return strings.TrimSpace(strings.Join(append(parts, n.Text), " "))
}

func (v *Viewer) stepOf(f *frame) (stepResponse, error) {
	if err := v.index.tape.load(f); err != nil {
		return stepResponse{}, err
	}
	kind, text := describe(f)
	a := stepResponse{N: f.n, Key: f.Key.String(), At: int64(f.Key.At), Kind: kind, Text: text}
	if p, ok := f.In.(*step.Packet); ok {
		if a.From = int(f.Key.Src); v.index.peers != nil {
			a.From = int(v.index.peers.byConn[p.Conn])
		}
		a.Text = fmt.Sprintf("%s from host %d on connection %d, %v, %d B", wire.KindName(p.Bytes), a.From, p.Conn, p.Channel, len(p.Bytes))
	}
	if down, ok := f.In.(*step.ConnDown); ok {
		if d, found := v.index.findDisconnect(f.host, f.Key.At, down.Conn); found {
			a.Text = fmt.Sprintf("disconnected %d from host %d: %s", d.Conn, d.Peer, describeDisconnect(d))
		}
	}
	if r, ok := f.In.(*step.Request); ok && v.run.Recording { // no plan says what a real client asked
		a.Text += ": " + requestName(r.Body)
	}
	return a, nil
}

// locate returns the number of a host's input with a key or, if key is nil, of its last input up to a time (0 if there
// is none).
func (v *Viewer) locate(h sim.HostID, at time.Duration, key *sim.Key) (uint32, error) {
	k := &v.index.tape.tracks[h]
	if key != nil {
		at = key.At
	}
	i := k.blockBy(at)
	if key == nil {
		if i < 0 {
			return 0, nil
		}
		frames, err := v.index.tape.block(h, i)
		n := uint32(0)
		for j := range frames {
			if frames[j].Key.At <= at {
				n = frames[j].n
			}
		}
		return n, err
	}
	for ; i >= 0; i-- { // inputs of the same time may span several blocks
		frames, err := v.index.tape.block(h, i)
		if err != nil {
			return 0, err
		}
		for j := range frames {
			if frames[j].Key == *key {
				return frames[j].n, nil
			}
		}
		if frames[0].Key.At < at {
			break
		}
	}
	return 0, notFound("host %d did not handle the event %s", h, key)
}

// steps returns a host's inputs in an inclusive range of numbers.
func (v *Viewer) steps(h sim.HostID, from, to uint32) ([]stepResponse, error) {
	k := &v.index.tape.tracks[h]
	from, to = max(from, 1), min(to, k.n)
	list := []stepResponse{}
	for i := k.blockOf(from); i < len(k.blocks) && k.blocks[i].first <= to; i++ {
		frames, err := v.index.tape.block(h, i)
		if err != nil {
			return nil, err
		}
		for j := range frames {
			if f := &frames[j]; f.n >= from && f.n <= to {
				a, err := v.stepOf(f)
				if err != nil {
					return nil, err
				}
				list = append(list, a)
			}
		}
	}
	return list, nil
}

// host returns a host's state right after its n-th input. at may be later than that input.
func (v *Viewer) host(h sim.HostID, n uint32, at time.Duration) (*hostResponse, error) {
	k := &v.index.tape.tracks[h]
	s, err := v.replay(h, n)
	if err != nil {
		return nil, err
	}
	a := &hostResponse{Host: int(h), N: n, Total: k.n, Life: s.player.Life(), Panic: s.panicked, Effects: []effect{}, Blamed: []string{}, Views: []viewState{}, Peers: []int{}, Spaces: []spaceState{}}
	if a.Around, err = v.steps(h, n-min(n, aroundSteps), n+aroundSteps); err != nil {
		return nil, err
	}
	a.Event = a.Around[slices.IndexFunc(a.Around, func(s stepResponse) bool { return s.N == n })]
	if c := s.frame.crashed; c != nil && c.key.At <= at {
		a.Down = fmt.Sprintf("%s at %s", c.mode, c.key.At)
	}
	if err := v.describeStep(a, s); err != nil {
		return nil, err
	}
	for _, e := range v.index.at(at).ends[h] {
		a.Peers = append(a.Peers, int(e.peer))
	}
	slices.Sort(a.Peers)
	sum := s.player.Running()
	a.Digest = fmt.Sprintf("%016x", sum[0])
	a.Checked = n == k.n && s.frame.crashed == nil && s.player.Digest() == v.digests[h-1]
	if n == k.n && s.frame.crashed == nil && !a.Checked {
		return nil, fmt.Errorf("replaying host %d alone gave a different digest than the run", h)
	}
	a.Records, a.Bytes = s.disk.Size()
	for _, x := range s.views {
		a.Views = append(a.Views, viewState{idname.Request(x.request), int64(x.at), x.times, diagnose(x.body)})
	}
	v.inspect(a, s)
	a.Replay = fmt.Sprintf("lgos-sim replay %s --until %s --host %d", shell.Path(v.run.Name), s.frame.Key, h)
	if v.stage.External {
		a.Replay += " --allow-exec"
	}
	return a, nil
}

// describeStep adds the effects of a host's last step, and the packets that it received and sent.
func (v *Viewer) describeStep(a *hostResponse, s *hostReplay) error {
	r := v.navigate()
	a.Packet = v.receivedPacket(r, &s.frame)
	sent := v.sentPackets(r, &s.frame, s.effects)
	for i, f := range s.effects {
		text := describeEffect(f)
		a.Effects = append(a.Effects, effect{text, s.frame.cut < 0 || i < s.frame.cut, v.link(text), sent[i]})
	}
	return r.err
}

// inspect queries the process, and strips the version byte from its answer.
func (s *hostReplay) inspect(query string) []byte {
	b := s.player.Inspect(query)
	if len(b) == 0 {
		return nil
	}
	return b[1:]
}

// look returns a host's whole state, as replay --until prints it.
func (v *Viewer) look(h sim.HostID, n uint32) (string, error) {
	s, err := v.replay(h, n)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	scenarios.Look(&b, s.disk.View(s.player, len(v.stage.Hosts), v.stage.Hosts[h-1].Liar != ""), h, v.builds[h-1])
	return b.String(), nil
}
