package view

import (
	"encoding/hex"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// operationResponse describes an operation, and its way through the network in the whole run.
type operationResponse struct {
	ID     string   `json:"id"`
	Kind   string   `json:"kind,omitempty"`
	Fields []field  `json:"fields"`
	Signed *stepRef `json:"signed,omitempty"`

	// FirstSent is set if no host reported the signing, as a Byzantine one need not. It is the earliest step known to have sent it.
	FirstSent *stepRef `json:"first_sent,omitempty"`

	Hosts []*holder `json:"hosts"` // in the order in which it reached them, then the others that replicate its space
}

func (v *Viewer) serveOperation(q url.Values) (any, error) {
	ref, err := v.findOperation(q.Get("op"))
	if err != nil {
		return nil, err
	}
	id, r := v.index.ops[ref-1], v.navigate()
	holders := r.holdersOf(ref)
	encoded, err := v.bytesOf(ref, holders)
	if err != nil {
		return nil, err
	}
	a := &operationResponse{ID: id.String(), Signed: signingStep(holders)}
	if o, err := v.ops.OpenPart(encoded); err == nil {
		a.Kind, a.Fields = o.Kind, v.operationFields(o)
		v.addReplicas(holders, o.Space)
	} else if encoded == nil {
		a.Fields = []field{v.textField("content", "no host revealed it")}
	} else {
		a.Fields = []field{v.textField("error", err.Error()), v.textField("bytes", formatBytes(encoded))}
	}
	a.Hosts = r.tracePath(holders, encoded, a.Signed)
	if a.Signed == nil {
		a.FirstSent = firstSender(a.Hosts)
	}
	return a, r.err
}

// findOperation returns the number in the index of the operation whose id has a prefix.
func (v *Viewer) findOperation(prefix string) (uint32, error) {
	prefix = strings.ToLower(prefix)
	if prefix == "" || strings.Trim(prefix, "0123456789abcdef") != "" {
		return 0, badRequest("op: %q is not the beginning of an operation's id in hexadecimal", prefix)
	}
	var matches []uint32
	for _, ref := range v.index.operations {
		if strings.HasPrefix(v.index.ops[ref-1].String(), prefix) {
			matches = append(matches, ref)
		}
	}
	switch len(matches) {
	case 0:
		return 0, notFound("op: no host signed, applied, buffered or refused an operation whose id begins with %s", prefix)
	case 1:
		return matches[0], nil
	}
	return 0, badRequest("op: the ids of %d operations begin with %s; give more digits", len(matches), prefix)
}

// maxHoldersAsked limits the replays in the search for an operation's bytes.
const maxHoldersAsked = 4

// bytesOf returns an encoded operation, or nil. If no note had it, a host that applied it is replayed.
func (v *Viewer) bytesOf(ref uint32, holders map[sim.HostID]*holder) ([]byte, error) {
	if place, noted := v.index.encoded[ref]; noted {
		return v.index.tape.read(place)
	}
	asked := 0
	for _, h := range inOrder(holders) {
		i := slices.IndexFunc(h.Changes, func(c change) bool { return c.State == stateApplied })
		if i < 0 || asked == maxHoldersAsked {
			continue
		}
		asked++
		s, err := v.replay(sim.HostID(h.Host), h.Changes[i].Step.N)
		if err != nil {
			return nil, err
		}
		for s.player.Opening() && s.n < v.index.tape.tracks[h.Host].n { // it answers once it has read its disk
			if err := s.advance(s.n + 1); err != nil {
				return nil, err
			}
		}
		if b := s.inspect(step.InspectOp + " " + v.index.ops[ref-1].String()); b != nil {
			return slices.Clone(b), nil
		}
	}
	return nil, nil
}

// addReplicas adds the hosts that replicate a space, so that those who never mention the operation are listed too.
func (v *Viewer) addReplicas(holders map[sim.HostID]*holder, space op.SpaceID) {
	isSpace := func(i int) bool { return v.stage.Spaces[i].ID == space }
	for i := range v.stage.Hosts {
		host, h := &v.stage.Hosts[i], sim.HostID(i+1)
		replicates := !host.Absent && !host.Nodeless && slices.ContainsFunc(host.Spaces, isSpace)
		if replicates && holders[h] == nil {
			holders[h] = &holder{Host: int(h), Changes: []change{}}
		}
	}
}

func (v *Viewer) operationFields(o *op.Operation) []field {
	parents := slices.Clone(o.Deps)
	if !o.Prev.IsZero() {
		parents = slices.Insert(parents, 0, o.Prev)
	}
	fields := []field{
		v.textField("space", v.formatID(o.Space)),
		v.textField("position", fmt.Sprintf("clock %d, seq %d of device %s", o.Clock, o.Seq, abbreviate(o.Device[:]))),
		v.textField("size", results.Integer(len(o.Bytes))+" B"),
		v.newField("parents", len(parents), func(i int) string { return abbreviate(parents[i][:]) }),
	}
	if len(o.Args) > 0 {
		fields = append(fields, v.textField("arguments", v.abbreviateIDs(diagnose(o.Args))))
	}
	if n := len(o.Mutations); n > 0 {
		fields = append(fields, v.newField("mutations", n, func(i int) string { return formatMutation(&o.Mutations[i]) }))
	}
	if o.Fault != "" {
		fields = append(fields, v.textField("invalid", o.Fault))
	}
	return fields
}

// abbreviateIDs shortens the run's operations in CBOR's diagnostic notation, so that they become links.
func (v *Viewer) abbreviateIDs(text string) string {
	return cborIDPattern.ReplaceAllStringFunc(text, func(literal string) string {
		id, _ := hex.DecodeString(literal[2 : len(literal)-1]) // the pattern admits nothing else
		if ref, known := v.index.operations[shortID(id)]; known && v.index.ops[ref-1] == op.ID(id) {
			return abbreviate(id)
		}
		return literal
	})
}

func formatMutation(m *op.Mutation) string {
	parts := []string{m.Code.String(), m.Type, formatElement(m.Element), m.Prop, m.Key}
	if m.From != (op.Element{}) || m.To != (op.Element{}) {
		parts = append(parts, "from", formatElement(m.From), "to", formatElement(m.To))
	}
	if len(m.Value) > 0 {
		parts = append(parts, diagnose(m.Value))
	}
	if m.Delta != 0 {
		parts = append(parts, fmt.Sprintf("%+d", m.Delta))
	}
	for _, e := range m.Edits {
		if e.Text != "" {
			parts = append(parts, fmt.Sprintf("inserts %q", e.Text))
		} else if !e.Insert && e.N > 0 {
			parts = append(parts, fmt.Sprintf("deletes %d", e.N))
		}
	}
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " ")
}

// formatElement names an element by the operation that created it and its index there. It returns "" for none.
func formatElement(e op.Element) string {
	if e == (op.Element{}) {
		return ""
	}
	return fmt.Sprintf("%s.%d", abbreviate(e[:]), e.Index())
}

// signingStep returns the step that signed the operation, or nil if no host reported it.
func signingStep(holders map[sim.HostID]*holder) *stepRef {
	for _, h := range inOrder(holders) {
		for i := range h.Changes {
			if h.Changes[i].State == stateSigned {
				return &h.Changes[i].Step
			}
		}
	}
	return nil
}

// firstSender returns the earliest step from which a host received the operation. It returns nil if the first host had
// it without a packet, as from its disk.
func firstSender(hosts []*holder) *stepRef {
	var first *message
	for _, h := range hosts {
		if m := h.Received; m != nil && m.From.N > 0 && (first == nil || m.Sent < first.Sent) {
			first = m
		}
	}
	if first == nil || hosts[0].reachedAt() < first.From.At {
		return nil
	}
	return &first.From
}
