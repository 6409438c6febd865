package view

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// compareResponse lists the differences between two hosts, or between one before and after a step.
type compareResponse struct {
	Left     side         `json:"left"`
	Right    side         `json:"right"`
	Sections []difference `json:"sections"` // empty if a side is not running
}

// side is one of the two states.
type side struct {
	Step       stepRef `json:"step"`                  // the last that the host has taken
	NotRunning string  `json:"not_running,omitempty"` // why it has no state
}

// difference compares one kind of entries, such as the operations of a space.
type difference struct {
	Title string          `json:"title"`
	Same  int             `json:"same"` // entries that are equal
	Rows  []differenceRow `json:"rows"`
	More  int             `json:"more,omitempty"` // rows that were left out
}

// differenceRow is an entry with two values. An empty value means that the side lacks the entry.
type differenceRow struct {
	Name  linkedText `json:"name"`
	Left  string     `json:"left"`
	Right string     `json:"right"`
}

// maxRows limits the rows of one difference.
const maxRows = 200

// hostState is a copy of a host's state: the values of its entries, by name.
type hostState struct {
	side
	spaces map[op.SpaceID]spaceEntries
	local  map[string]string // queues and blamed devices
}

type spaceEntries struct{ operations, state, roles map[string]string }

func (v *Viewer) serveCompare(q url.Values) (any, error) {
	h, err := v.hostParam(q)
	if err != nil {
		return nil, err
	}
	if h == 0 || !q.Has("with") {
		return nil, badRequest("host, with: give a host, and with=HOST or with=before")
	}
	n, at, err := v.momentParams(q, h)
	if err != nil {
		return nil, err
	}
	if q.Get("with") == "before" {
		return v.compareStep(h, n)
	}
	other, err := v.parseHost("with", q.Get("with"))
	if err != nil {
		return nil, err
	}
	otherN, err := v.locate(other, at, nil)
	if err != nil {
		return nil, err
	}
	left, err := v.stateOf(h, n, at)
	if err != nil {
		return nil, err
	}
	right, err := v.stateOf(other, otherN, at)
	if err != nil {
		return nil, err
	}
	return v.compare(left, right), nil
}

// momentParams returns the step of a host that a request selects, and the time that it asks about.
func (v *Viewer) momentParams(q url.Values, h sim.HostID) (n uint32, at time.Duration, err error) {
	namesStep := q.Has("event") || q.Has("n")
	if !namesStep {
		if at, err = v.timeParam(q, "at"); err != nil {
			return 0, 0, err
		}
	}
	if n, err = v.stepParam(q, h, at); err != nil || !namesStep {
		return n, at, err
	}
	r := v.navigate()
	at = r.frame(h, n).Key.At
	return n, at, r.err
}

// compareStep compares a host before and after its n-th step.
func (v *Viewer) compareStep(h sim.HostID, n uint32) (*compareResponse, error) {
	before, err := v.stateOf(h, max(n, 1)-1, v.end)
	if err != nil {
		return nil, err
	}
	after, err := v.stateOf(h, n, -1) // even if the host went down afterwards
	if err != nil {
		return nil, err
	}
	return v.compare(before, after), nil
}

// stateOf copies a host's state after its n-th step, unless it went down by the given time.
func (v *Viewer) stateOf(h sim.HostID, n uint32, at time.Duration) (*hostState, error) {
	state := &hostState{side: side{Step: stepRef{Host: int(h)}}, spaces: map[op.SpaceID]spaceEntries{}, local: map[string]string{}}
	if n == 0 {
		state.NotRunning = "has taken no step yet"
		return state, nil
	}
	s, err := v.replay(h, n)
	if err != nil {
		return nil, err
	}
	state.Step = refOf(&s.frame)
	switch crash := s.frame.crashed; {
	case crash != nil && crash.key.At <= at:
		state.NotRunning = fmt.Sprintf("is down (%s at %s)", crash.mode, crash.key.At)
	case s.player.Opening():
		state.NotRunning = "is still opening its disk"
	case !s.player.Up():
		state.NotRunning = "has panicked"
	}
	if state.NotRunning != "" {
		return state, nil
	}
	for id := range slices.Chunk(s.inspect(step.InspectSpaces), len(op.SpaceID{})) {
		if len(id) == len(op.SpaceID{}) {
			state.spaces[op.SpaceID(id)] = v.entriesOf(s, op.SpaceID(id))
		}
	}
	for _, q := range queues(s) {
		state.local["queue "+q.Name] = q.Text
	}
	for key := range slices.Chunk(s.inspect(step.InspectBlamed), len(op.Key{})) {
		state.local["device "+abbreviate(key)] = "blamed"
	}
	return state, nil
}

func (v *Viewer) entriesOf(s *hostReplay, space op.SpaceID) spaceEntries {
	inspect := func(query string) []byte { return s.inspect(query + " " + space.String()) }
	e := spaceEntries{operations: map[string]string{}, state: stateEntries(inspect(step.InspectState)), roles: map[string]string{}}
	for id := range slices.Chunk(inspect(step.InspectOps), len(op.ID{})) {
		e.operations[abbreviate(id)] = "applied"
	}
	for id := range slices.Chunk(inspect(step.InspectVoid), len(op.ID{})) {
		e.operations[abbreviate(id)] = "invalidated"
	}
	for _, r := range v.roles(inspect(step.InspectRights)) {
		if r.Host > 0 {
			e.roles[fmt.Sprint("user of host ", r.Host)] = r.Role
		} else {
			e.roles["identity "+r.Identity] = r.Role
		}
	}
	return e
}

// stateEntries splits a canonical state into an entry for each element, one for each of its properties, and one for its
// metadata. The values are CBOR, except those of the elements, which cannot be mistaken for it.
func stateEntries(canonical []byte) map[string]string {
	const id, typeName, deleted, props, meta = 0, 1, 4, 5, 6
	var list [][]cbor.RawMessage
	if err := stateDecoder.Unmarshal(canonical, &list); err != nil && len(canonical) > 0 {
		return map[string]string{"the whole state": string(canonical)}
	}
	entries := map[string]string{}
	for _, x := range list {
		var element op.Element
		var kind string
		var properties map[string]cbor.RawMessage
		if len(x) <= meta || cbor.Unmarshal(x[id], &element) != nil {
			continue
		}
		_ = cbor.Unmarshal(x[typeName], &kind) // an element of no type has only its id as a name
		name := formatElement(element) + " " + kind
		entries[name] = "present"
		if bytes.Equal(x[deleted], []byte{cborTrue}) {
			entries[name] = "deleted"
		}
		if stateDecoder.Unmarshal(x[props], &properties) != nil {
			properties = map[string]cbor.RawMessage{"(properties)": x[props]}
		}
		for property, value := range properties {
			entries[name+": "+property] = string(value)
		}
		if !bytes.Equal(x[meta], []byte{cborEmptyMap}) {
			entries[name+" (metadata)"] = string(x[meta])
		}
	}
	return entries
}

const (
	cborTrue     = 0xf5
	cborEmptyMap = 0xa0
)

// stateDecoder admits the sizes of a large space, which the library's defaults do not.
var stateDecoder, _ = cbor.DecOptions{MaxArrayElements: 1 << 30, MaxMapPairs: 1 << 30, MaxNestedLevels: 1024}.DecMode()

func (v *Viewer) compare(left, right *hostState) *compareResponse {
	a := &compareResponse{Left: left.side, Right: right.side, Sections: []difference{}}
	if left.NotRunning != "" || right.NotRunning != "" {
		return a
	}
	asIs := func(value string) string { return value }
	for _, id := range unionOfKeys(left.spaces, right.spaces, op.SpaceID.Compare) {
		name, l, r := v.formatID(id), left.spaces[id], right.spaces[id]
		a.Sections = append(a.Sections,
			v.differ("Operations of "+name, l.operations, r.operations, asIs),
			v.differ("State of "+name, l.state, r.state, formatStateValue),
			v.differ("Roles in "+name, l.roles, r.roles, asIs))
	}
	a.Sections = append(a.Sections, v.differ("Queues and blamed devices", left.local, right.local, asIs))
	return a
}

func formatStateValue(value string) string {
	if value == "" || value == "present" || value == "deleted" {
		return value
	}
	return diagnose([]byte(value))
}

// differ lists the entries whose values differ. It formats only those.
func (v *Viewer) differ(title string, left, right map[string]string, format func(string) string) difference {
	d := difference{Title: title, Rows: []differenceRow{}}
	for _, name := range unionOfKeys(left, right, cmp.Compare) {
		switch {
		case left[name] == right[name]:
			d.Same++
		case len(d.Rows) == maxRows:
			d.More++
		default:
			d.Rows = append(d.Rows, differenceRow{v.link(name), format(left[name]), format(right[name])})
		}
	}
	return d
}

func unionOfKeys[K comparable, V any](a, b map[K]V, compare func(K, K) int) []K {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.SortFunc(keys, compare)
	return slices.Compact(keys)
}
