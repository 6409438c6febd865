package journal

import "github.com/lifegraph-os/lgos-sim/node/op"

// Attribution says on whose behalf a delegate signed an entry. It is a function of the entry's causal past.
type Attribution struct {
	Principal *op.Key // the issuer of the delegations on which the author's right rests
	AsDevice  bool    // the author is a linked device of that user
}

// Attribute records the attribution of an entry. The Judge calls it before the entry is applied.
func (l *Log) Attribute(entry uint32, a Attribution) {
	if l.attributions == nil {
		l.attributions = map[uint32]Attribution{}
	}
	l.attributions[entry] = a
}

// User returns the user for whom an admitted entry acts: its author, unless that is a linked device.
func (l *Log) User(e *Entry) *op.Key {
	a := l.attributions[e.Index]
	if a.AsDevice {
		return a.Principal
	}
	return l.Author(e)
}

// Principal returns the only issuer of delegations to an admitted entry's author, if that has no grant of its own, or the
// user of a linked device. Otherwise it returns nil.
func (l *Log) Principal(e *Entry) *op.Key { return l.attributions[e.Index].Principal }
