package compute

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// An address is borrowed if a Byzantine worker's terms name it in place of their author's. Nothing ties an address to a device, so
// no requester can notice that. A task that goes to such an address may be meant for either device.

// borrowedAddress is the reason for skipping a case that depends on which of the two is meant.
const borrowedAddress = "not covered: the job may be for another device that names this address"

// noteAddress records the address in an operation of a Byzantine host, if it is borrowed.
func (v *privateTasks) noteAddress(author sim.HostID, o *model.Operation) {
	s := v.History.SpaceByID[decode.ToKey(o.Header.Space)]
	if s == nil || o.Kind != model.TermsKind {
		return
	}
	if terms, _ := v.History.TermsOf(o); sim.HostID(terms.Addr) != author {
		put(&v.rosterOf(s).borrowed, sim.HostID(terms.Addr), true)
	}
}

// noteSentAddresses looks for terms that a strategy has signed without its node. No note announces those, and the history would
// learn them only at the next sample.
func (v *privateTasks) noteSentAddresses(e *sim.Event, frame []byte) {
	sender := e.Host
	if v.History.Truth.Host(sender).Honest || !bytes.Contains(frame, []byte(model.TermsKind)) {
		return
	}
	for raw := range decode.OpsIn(frame) {
		o := v.History.OpenOp(raw)
		isOwn := decode.ToKey(o.Header.Identity) == v.History.ActorAt(sender, e.Key.At) // so it begins a chain, and is not relayed
		if o.RefuseReason == "" && isOwn {
			v.noteAddress(sender, o)
		}
	}
}
