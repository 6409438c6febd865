package byzantine

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// LaterRelease writes as a release that does not exist yet might: operations with header and body fields that no node
// knows, and operations of an unknown kind. They are all valid, so every node must admit them, and store and forward them
// unchanged (VER-4; I26).
type LaterRelease struct{}

func (*LaterRelease) Kind() string { return "later-release" }

// The actions of a LaterRelease.
const (
	unknownHeaderField = "unknown header field"
	unknownBodyField   = "unknown body field"
	unknownKind        = "unknown operation kind"
)

func (*LaterRelease) Lies() []string {
	return []string{unknownHeaderField, unknownBodyField, unknownKind}
}

func (*LaterRelease) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return laterRelease{} })
}

type laterRelease struct{ honest }

func (laterRelease) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, 3*time.Second, 5, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		p := l.newSigner(log)
		x := p.draft(draftVertex("note", "with a later header"), log.Heads()...)
		x.editHeader = func(header []byte) []byte { return withLaterFields(header, log.Genesis) }
		p.publish(unknownHeaderField, x, out)

		x = p.draft(draftVertex("note", "with a later body"))
		x.body = withLaterFields(x.draft.Body(), log.Genesis)
		p.publish(unknownBodyField, x, out)

		x = p.draft(draftVertex("poll", "of a later kind"))
		x.draft.Kind, x.header.Schema = "later.poll", 99
		p.publish(unknownKind, x, out)
	}
}

// withLaterFields adds two entries to a CBOR map whose at most 21 keys are below 23. The first holds an id, which packs
// code by their dictionary, and the second has a text as its key.
func withLaterFields(fields []byte, id op.ID) []byte {
	const key, idHead = "\x17", "\x58\x20"
	fields[0] += 2
	fields = append(append(fields, key+idHead...), id[:]...)
	return append(append(fields, cborText("later")...), cborText("field")...)
}
