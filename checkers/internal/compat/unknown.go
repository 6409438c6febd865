package compat

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The highest keys of an operation's header and body that any release knows.
const (
	lastHeaderField = 12
	lastBodyField   = 2
)

// soughtPerBoot is how many unknown operations are looked for on a disk. Each costs a scan of it.
const soughtPerBoot = 48

// unknownOps are the operations whose kind or fields some release of the run does not know.
type unknownOps struct {
	list                        []*opRecord
	recovered, recoveredByOther int
}

// classify finds out whether an operation is unknown to any release of the run.
func (c *Checker) classify(o *opRecord) {
	var parts [][]byte
	if c.History.CBOR.Unmarshal(o.op.Bytes, &parts) == nil && len(parts) == 3 {
		o.unknownFields = c.hasFieldAbove(parts[0], lastHeaderField) || c.hasFieldAbove(parts[1], lastBodyField)
	}
	if o.unknownFields || !c.knowsKind(o.op, c.oldestSchema) {
		c.unknown.list = append(c.unknown.list, o)
	}
}

// hasFieldAbove reports whether a CBOR map has a key other than 0 to last.
func (c *Checker) hasFieldAbove(encoded []byte, last uint8) bool {
	numbered := decode.NumberedFields(encoded)
	var fields map[uint8]cbor.RawMessage
	if c.History.CBOR.Unmarshal(numbered, &fields) != nil {
		return false
	}
	for key := last + 1; key < 24; key++ {
		if fields[key] != nil {
			return true
		}
	}
	return len(numbered) < len(encoded)
}

// knowsKind reports whether a schema has an operation's kind. The history names a sealed operation by its content.
func (c *Checker) knowsKind(o *model.Operation, schema uint8) bool {
	return c.History.Vocabulary.Projects(o, schema) && (o.Sealed == nil || schema >= c.History.Vocabulary.SchemaOf("sealed"))
}

func (c *Checker) isUnknown(o *opRecord, r *release) bool {
	return o.op != nil && (o.unknownFields || !c.knowsKind(o.op, r.Schema))
}

// describeUnknown names the operations that a release does not know for the same reason as o.
func (c *Checker) describeUnknown(o *opRecord, r *release) string {
	switch {
	case c.knowsKind(o.op, r.Schema):
		return "operations with fields that it does not know"
	case o.op.Sealed != nil:
		return "sealed operations, which it does not know,"
	}
	return describeKind(o.op) + ", which it does not know,"
}

// onBuffered remembers who sent an operation that waits for its parents.
func (c *Checker) onBuffered(e *sim.Event, h *hostState, n *step.Note) {
	if _, expected := h.onDisk[n.Op]; expected && c.cause(e) == nil {
		c.props.unknownRecovered.Skip("parents not on the disk")
		delete(h.onDisk, n.Op)
	}
	if h.carriers == nil {
		h.carriers = map[decode.Key]*release{}
	}
	if _, known := h.carriers[n.Op]; !known {
		h.carriers[n.Op] = nil
		if p := c.cause(e); p != nil {
			h.carriers[n.Op] = p.release
		}
	}
}

// recordCarrier credits the release from which a host got an operation that it has admitted. The host has verified the
// signature, so the operation arrived byte for byte.
func (c *Checker) recordCarrier(e *sim.Event, h *hostState, o *opRecord) {
	carrier, buffered := h.carriers[o.id]
	if buffered {
		delete(h.carriers, o.id)
	} else if p := c.cause(e); p != nil {
		carrier = p.release
	}
	if carrier != nil {
		o.useBy(carrier).passedOn++
	}
}

// crossings counts the operations that were passed on by a release that does not know them, and the links that they
// crossed in this way.
type crossings struct{ kinds, fields, hops int }

func (c *Checker) countCrossings() (n crossings) {
	for _, o := range c.unknown.list {
		var kind, fields bool
		for _, u := range o.uses {
			if u.passedOn > 0 && c.isUnknown(o, u.release) {
				n.hops += u.passedOn
				kind, fields = kind || !c.knowsKind(o.op, u.release.Schema), o.unknownFields
			}
		}
		if kind {
			n.kinds++
		}
		if fields {
			n.fields++
		}
	}
	c.props.unknownUnchanged.CheckN(n.hops)
	return n
}

// findUnknownOnDisk lists the operations on a booting host's disk that its release, or that of its last boot, does not
// know. It looks for their signatures, which every record format holds as they are.
func (c *Checker) findUnknownOnDisk(e *sim.Event, h *hostState, before *release) {
	c.learnAdmitted()
	sought := slices.DeleteFunc(slices.Clone(c.unknown.list), func(o *opRecord) bool {
		return !c.isUnknown(o, h.release) && !c.isUnknown(o, before)
	})
	p := c.props.unknownRecovered
	disk := c.classifyRecords(e, h)
	h.onDisk = map[decode.Key]bool{}
	stride := len(sought)/soughtPerBoot + 1
	for i, o := range sought {
		switch {
		case (i+int(e.Host))%stride != 0:
			p.Skip("not sampled")
		case holds(disk.readable, o):
			h.onDisk[o.id] = before != h.release
		case holds(disk.damaged, o): // the operations of a pack depend on each other
			p.Skip("its record is damaged")
		case holds(disk.newer, o):
			p.Skip("its record has a newer format")
		}
	}
}

// checkRecovered checks that an operation that was on the disk at boot did not have to come from a peer again.
func (c *Checker) checkRecovered(e *sim.Event, h *hostState, o *opRecord) {
	changed, expected := h.onDisk[o.id]
	if !expected {
		return
	}
	delete(h.onDisk, o.id)
	if c.props.unknownRecovered.Check(); c.cause(e) != nil {
		what := describeKind(o.op)
		if c.isUnknown(o, h.release) {
			what = c.describeUnknown(o, h.release)
		}
		c.props.unknownRecovered.Fail(report.On(e, e.Host).Ops(o.id),
			"%s does not read %s back from its disk: host %d had to fetch %s again", h.release, what, e.Host, o.op)
		return
	}
	if c.unknown.recovered++; changed {
		c.unknown.recoveredByOther++
	}
}

// checkUnknownSpread checks the unknown operations that a replica lacks at the end although it has their parents.
// Whether it should have them is for convergence to say; a release is blamed only if none of its nodes ever admitted, or
// passed on, an operation of that sort.
func (c *Checker) checkUnknownSpread(s *model.Snapshot, end sim.End) {
	kept, forwarded := c.props.unknownKept, c.props.unknownForwarded
	if end.Cut != "" {
		kept.SkipN(skipRunCut, len(c.unknown.list))
		forwarded.SkipN(skipRunCut, len(c.unknown.list))
		return
	}
	union, handled := c.History.CoreUnion(s), c.handledSorts()
	for _, k := range s.Replicas {
		h := &c.hosts[k.Host]
		if !c.History.Truth.InCore(k.Host) {
			kept.SkipN(truth.SkipOutsideCore, len(c.unknown.list))
			forwarded.SkipN(truth.SkipOutsideCore, len(c.unknown.list))
			continue
		}
		if k.Set == nil || h.bootedAt > c.History.Truth.Calm && c.History.Truth.Due(0, h.bootedAt) > end.At {
			continue
		}
		for _, o := range c.unknown.list {
			x := c.History.Ops[o.id]
			if x.Space != k.Space || x.Index < 0 || !union[k.Space.Number].Has(x.Index) || !c.isDue(x, end) {
				continue
			}
			lacks := !k.Set.Members.Has(x.Index) &&
				!slices.ContainsFunc(x.Parents, func(p *model.Operation) bool { return !k.Set.Members.Has(p.Index) })
			where := func() report.Violation { return report.At(s.At, k.Host, x.Host).Ops(o.id).Space(k.Space.ID).Missing(0) }
			if c.isUnknown(o, h.release) {
				if kept.Check(); lacks && !handled[c.sortOf(o, h.release)].admitted() {
					kept.Fail(where(), "%s drops %s without refusing them: at the end host %d lacks %s", h.release, c.describeUnknown(o, h.release), k.Host, x)
					continue
				}
			}
			for _, u := range o.uses {
				if !u.admitted() || !c.isUnknown(o, u.release) {
					continue
				}
				if forwarded.Check(); lacks && handled[c.sortOf(o, u.release)].passedOn == 0 {
					forwarded.Fail(where(), "%s never passes %s on: at the end host %d lacks %s", u.release, c.describeUnknown(o, u.release), k.Host, x)
				}
			}
		}
	}
}

// isDue reports whether every replica should have an operation at the end.
func (c *Checker) isDue(o *model.Operation, end sim.End) bool {
	since := o.AdmittedAt
	if o.Honest {
		since = o.At + c.History.Truth.Node.DiskStrict
	}
	return c.History.Truth.Due(since, 0) <= end.At
}

// unknownSort is the operations that a release does not know for one reason.
type unknownSort struct {
	release *release
	what    string
}

func (c *Checker) sortOf(o *opRecord, r *release) unknownSort {
	return unknownSort{r, c.describeUnknown(o, r)}
}

// handledSorts sums up what each release did with each sort of unknown operation.
func (c *Checker) handledSorts() map[unknownSort]use {
	sums := map[unknownSort]use{}
	for _, o := range c.unknown.list {
		for _, u := range o.uses {
			if c.isUnknown(o, u.release) {
				sort := c.sortOf(o, u.release)
				sums[sort] = use{u.release, max(sums[sort].admitter, u.admitter), sums[sort].passedOn + u.passedOn}
			}
		}
	}
	return sums
}

// oldestSchemaOf returns the lowest schema that an honest host may run.
func oldestSchemaOf(t truth.Index) uint8 {
	oldest := uint8(255)
	for i := range t.Hosts {
		for _, r := range truth.ReleasesOf(&t.Hosts[i]) {
			if t.Hosts[i].Honest {
				oldest = min(oldest, r.Schema)
			}
		}
	}
	return oldest
}
