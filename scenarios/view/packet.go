package view

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// packet is a message with its decoded content.
type packet struct {
	message
	Fields []field `json:"fields"`
	Waits  string  `json:"waits,omitempty"` // of a received one: where it waited
}

// receivedPacket decodes the packet that a step received. It returns nil if the input is of another kind.
func (v *Viewer) receivedPacket(r *navigator, f *frame) *packet {
	if _, isPacket := f.In.(*step.Packet); !isPacket {
		return nil
	}
	b := r.bytes(f)
	if wire.IsFragment(b) {
		b = lastFrame(r.fragmentsUpTo(f))
	}
	m := r.received(f)
	return &packet{message: m, Fields: v.decode(b), Waits: v.index.describeWaits(f, m)}
}

// sentPackets decodes the packets of a step's executed effects, by the index of the effect.
func (v *Viewer) sentPackets(r *navigator, f *frame, effects []step.Effect) map[int]*packet {
	packets, byConn := map[int]*packet{}, map[step.Conn][][]byte{}
	for i, e := range effects {
		s, isSend := e.(*step.Send)
		if !isSend || len(packets) == len(f.sends) {
			continue
		}
		b := s.Bytes
		if wire.IsFragment(b) {
			byConn[s.Conn] = append(byConn[s.Conn], b)
			b = lastFrame(byConn[s.Conn])
		}
		packets[i] = &packet{message: r.sent(f, &f.sends[len(packets)]), Fields: v.decode(b)}
	}
	return packets
}

// maxFragmentSteps limits the search for the earlier fragments of a frame.
const maxFragmentSteps = 20_000

// fragmentsUpTo returns a step's packet, after the reliable packets before it on its connection that may belong to the
// same frame.
func (r *navigator) fragmentsUpTo(last *frame) [][]byte {
	const maxFragments = wire.MaxFrame/wire.MaxMessage + 1
	conn := last.In.(*step.Packet).Conn
	first := max(r.track(last.host).bootOf(last.n), last.n-min(last.n, maxFragmentSteps))
	var earlier []*frame
	for f := range r.fromStep(last.host, first) {
		if f.n == last.n {
			break
		}
		if p, ok := f.In.(*step.Packet); ok && p.Conn == conn && p.Channel == step.Reliable {
			earlier = append(earlier, f)
		}
	}
	var fragments [][]byte
	for _, f := range append(earlier[max(0, len(earlier)-maxFragments):], last) {
		fragments = append(fragments, r.bytes(f))
	}
	return fragments
}

// lastFrame returns the frame that the last message completes, or else that message.
func lastFrame(messages [][]byte) []byte {
	var reassembler wire.Reassembler
	var frame []byte
	for _, b := range messages {
		frame, _, _ = reassembler.Add(b) // it starts again after an invalid fragment
	}
	if frame == nil {
		return messages[len(messages)-1]
	}
	return frame
}

// decode lists the fields of a frame, as this build reads it. Other bytes are shown as they are.
func (v *Viewer) decode(b []byte) []field {
	if wire.IsFragment(b) {
		return []field{v.textField("fragment", wire.KindName(b)+"; a frame is decoded at its last fragment")}
	}
	if v.stage.External || step.IsUpdateFrame(b) {
		return []field{v.textField("bytes", formatBytes(b))}
	}
	frame, err := wire.Decode(wire.Newest, b, &wire.Holder{})
	if err != nil {
		return []field{v.textField("error", err.Error()), v.textField("bytes", formatBytes(b))}
	}
	fields, value := []field{}, reflect.ValueOf(frame).Elem()
	for _, f := range reflect.VisibleFields(value.Type()) {
		if !f.Anonymous {
			fields = append(fields, v.frameField(value.Type().Name(), f.Name, value.FieldByIndex(f.Index)))
		}
	}
	return fields
}

// frameField formats one field of a frame. Frames are read by reflection, so that a new one needs no code here.
func (v *Viewer) frameField(frame, name string, value reflect.Value) field {
	label := strings.ToLower(name)
	if names := constantNames(frame + "." + name); names != nil && value.Uint() < uint64(len(names)) {
		return v.textField(label, names[value.Uint()])
	}
	switch x := value.Interface().(type) {
	case wire.IDs:
		return v.newField(label, x.Len(), func(i int) string { return v.formatID(x.At(i)) })
	case [][]byte:
		return v.operationsField(label, x)
	case []byte:
		return v.textField(label, formatBytes(x))
	}
	if value.Kind() == reflect.Slice {
		return v.newField(label, value.Len(), func(i int) string { return v.formatValue(value.Index(i)) })
	}
	return v.textField(label, v.formatValue(value))
}

// constantNames names the values of a field that is an enumeration. It returns nil for other fields.
func constantNames(field string) []string {
	switch field {
	case "Progress.State":
		return []string{wire.NeedCells: "need cells", wire.More: "more", wire.Done: "done", wire.Refused: "refused"}
	case "Sounding.Stage":
		return []string{wire.Ping: "ping", wire.Echo: "echo", wire.Radius: "radius", wire.Probe: "probe", wire.ProbeEcho: "probe echo"}
	case "Ask.Topic":
		return []string{wire.TopicOps: "operations", wire.TopicElement: "element", wire.TopicHeads: "heads"}
	}
	return nil
}

// operationsField lists operations, of which some may be in packs.
func (v *Viewer) operationsField(label string, encoded [][]byte) field {
	ops, damaged := op.Loose(encoded)
	if damaged > 0 {
		label += " (from a damaged pack)"
	}
	return v.newField(label, len(ops), func(i int) string { return v.formatOperation(ops[i]) })
}

func (v *Viewer) formatValue(value reflect.Value) string {
	switch x := value.Interface().(type) {
	case [32]byte:
		return v.formatID(x)
	case [16]byte:
		return abbreviate(x[:])
	case [33]byte:
		return fmt.Sprintf("%s.%d", abbreviate(x[:]), x[32])
	case step.Addr:
		return v.formatAddress(x)
	case wire.Payload:
		return fmt.Sprintf("%s, hops %d", v.formatOperation(x.Op), x.Hops)
	}
	if value.Kind() != reflect.Struct {
		return fmt.Sprint(value.Interface())
	}
	var parts []string
	for i := range value.NumField() {
		text := v.formatValue(value.Field(i))
		if value.Field(i).Kind() == reflect.Struct {
			text = "(" + text + ")"
		}
		parts = append(parts, strings.ToLower(value.Type().Field(i).Name)+" "+text)
	}
	return strings.Join(parts, ", ")
}

// formatID returns the name of a space, or abbreviates another id.
func (v *Viewer) formatID(id [32]byte) string {
	return cmp.Or(v.spaceName(id), abbreviate(id[:]))
}

// spaceName returns the scenario's name for a space, or "" if it has none.
func (v *Viewer) spaceName(id op.SpaceID) string {
	for _, s := range v.stage.Spaces {
		if s.ID == id {
			return s.Name
		}
	}
	return ""
}

func (v *Viewer) formatAddress(a step.Addr) string {
	switch {
	case a == 0:
		return "none"
	case v.run.Recording:
		return fmt.Sprint("address ", a)
	}
	return fmt.Sprint("host ", sim.HostOf(a))
}

// formatOperation names an encoded operation, or one that a packet refers to by its id.
func (v *Viewer) formatOperation(b []byte) string {
	if len(b) == len(op.ID{}) {
		return "reference to " + abbreviate(b)
	}
	o, err := v.ops.OpenPart(b)
	if err != nil {
		return fmt.Sprintf("invalid operation of %d B (%v)", len(b), err)
	}
	return fmt.Sprintf("%s (%s), clock %d", abbreviate(o.ID[:]), cmp.Or(o.Kind, "without its body"), o.Clock)
}

// maxBytesShown limits the opaque bytes that a field shows.
const maxBytesShown = 1024

// formatBytes shows opaque bytes as text, as CBOR or in hexadecimal.
func formatBytes(b []byte) string {
	isControl := func(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) }
	text := string(b)
	switch {
	case utf8.Valid(b) && !slices.ContainsFunc([]rune(text), isControl):
	case cbor.Wellformed(b) == nil:
		text = diagnose(b)
	default:
		text = fmt.Sprintf("%x", b[:min(len(b), maxBytesShown)])
	}
	if len(text) > maxBytesShown {
		return fmt.Sprintf("%s … (%d B)", strings.ToValidUTF8(text[:maxBytesShown], ""), len(b))
	}
	return text
}
