package confidentiality

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// canaryMark precedes a canary, 32 random bytes in a text that a client writes.
const canaryMark = "canary:"

// secretBytes is the size of a key and of a canary.
const secretBytes = 32

// secret is 32 random bytes that must stay with those who may have them.
type secret struct {
	name     string         // for messages
	owner    sim.HostID     // the host whose key or text it is; 0 for the key of an epoch
	request  *model.Request // the request that wrote a canary; nil for a key
	betrayed bool           // a Byzantine host has sent the canary in plaintext

	// For a text in a closed room. Whether its writer knew of the room is decided at the end.
	write      *roomWrite
	plainSpace bool // only the room protects it
}

// disclosure is a canary that a host showed to the identity that was signed in.
type disclosure struct {
	*secret
	reader decode.Key
	host   sim.HostID
}

// sighting is the first reply or job with a disclosure.
type sighting struct {
	at      time.Duration
	event   string
	request uint64 // 0 for a job
}

// shownIn starts a violation in which a disclosure should not have happened.
func (c *Checker) shownIn(d disclosure) report.Violation {
	first := c.disclosed[d]
	return report.At(first.at, d.host, d.owner).Event(first.event).Request(first.request).Ops(d.request.Op)
}

// trackKey starts searching for a key of a host. The format describes it.
func (c *Checker) trackKey(key []byte, format string, h sim.HostID) {
	c.scanner.Add(&secret{name: fmt.Sprintf(format, h), owner: h}, key)
}

// trackEpochKey starts searching for the data key that an operation shares, if it is an honest key share.
func (c *Checker) trackEpochKey(o *model.Operation) {
	if o == nil || !o.Honest || o.KeyShare == nil {
		return
	}
	if epoch := o.KeyShare.Epoch; epoch.Key != nil && !c.trackedEpochs[epoch] {
		c.trackedEpochs[epoch] = true
		c.scanner.Add(&secret{name: "the key of epoch " + decode.ShortID(epoch.Name)}, epoch.Key)
	}
}

// trackCanaries starts searching for the canaries of a request to a sealed space or a closed room.
func (c *Checker) trackCanaries(r *model.Request) {
	s := c.History.SpaceByID[r.Space]
	if s == nil {
		return
	}
	write := c.roomWriteOf(r)
	if !s.Sealed() && write == nil {
		return
	}
	for _, rest := range bytes.Split(r.Body, []byte(canaryMark))[1:] {
		if len(rest) >= secretBytes {
			c.canaries++
			name := fmt.Sprintf("the text of request %d (%s) of host %d", r.ID, r.Kind, r.Host)
			c.scanner.Add(&secret{name: name, owner: r.Host, request: r, write: write, plainSpace: !s.Sealed()}, rest[:secretBytes])
			if write != nil {
				write.hasCanary = true
			}
		}
	}
}

// noteBetrayals records the canaries that a Byzantine host sends in plaintext. Honest hosts cannot tell them from other bytes.
// If one of those had leaked such a canary to it, that was reported before.
func (c *Checker) noteBetrayals(e *sim.Event) {
	sent, ok := e.Effect.(*step.Send)
	if ok {
		c.scanner.Search(sent.Bytes, func(s *secret, _ string) { s.betrayed = s.request != nil })
	}
}

// failLeak reports that a secret was found, or keeps that for the end if only a room protects the secret.
func (c *Checker) failLeak(prop *report.Property, s *secret, where report.Violation, format string, args ...any) {
	if s.betrayed {
		prop.Skip("published by a Byzantine member")
	} else if !s.plainSpace {
		prop.Fail(where, format, args...)
	} else if s.write.leak == "" {
		s.write.leak = fmt.Sprintf(format, args...)
		s.write.leakedAt = where
	}
}

// leakedBy starts a violation in which a host, or the process if that is 0, exposed the secret. The request of a
// canary is set only if it was made to the first host, as the field demands.
func (s *secret) leakedBy(h sim.HostID, at time.Duration) report.Violation {
	v := report.At(at, h, s.owner)
	if s.request != nil && (h == 0 || h == s.owner) {
		v = v.Request(s.request.ID)
	}
	return v
}

// checkNoLeak checks that no secret is in the parts of something that a host emitted.
func (c *Checker) checkNoLeak(prop *report.Property, e *sim.Event, place string, parts ...[]byte) {
	c.checkNoLeakAt(prop, e, func() string { return place }, parts...)
}

// checkNoLeakAt is checkNoLeak for a place that costs more to describe than to search.
func (c *Checker) checkNoLeakAt(prop *report.Property, e *sim.Event, place func() string, parts ...[]byte) {
	prop.Check()
	for _, b := range parts {
		c.scanner.Search(b, func(s *secret, form string) {
			c.failLeak(prop, s, s.leakedBy(e.Host, e.Key.At).Event(e.ID()), "host %d put %s into %s, %s", e.Host, s.name, place(), form)
		})
	}
}

// checkRecords searches the records of a commit. The device key is the only secret that a disk must hold.
func (c *Checker) checkRecords(e *sim.Event, records []step.Record) {
	for _, r := range records {
		if r.Key != "device" || len(r.Value) != 32 {
			place := func() string { return fmt.Sprintf("the disk record %.12q", r.Key) }
			c.checkNoLeakAt(c.props.noLeakOnDisk, e, place, []byte(r.Key), r.Value)
		} else if !c.deviceKeys[string(r.Value)] {
			c.checkNoLeak(c.props.noLeakOnDisk, e, "the record of its device key", r.Value)
			c.deviceKeys[string(r.Value)] = true
			c.trackKey(r.Value, "the device key of host %d", e.Host)
		}
	}
}

// checkReply checks that a reply contains no key, and records the canaries that it shows.
func (c *Checker) checkReply(e *sim.Event, request uint64, body []byte) {
	c.props.noKeysInReplies.Check()
	c.scanner.Search(body, func(s *secret, form string) {
		if d := (disclosure{s, c.History.SignedIn(e.Host), e.Host}); s.request == nil {
			c.props.noKeysInReplies.Fail(report.On(e, e.Host, s.owner), "host %d put %s into a reply, %s", e.Host, s.name, form)
		} else if _, known := c.disclosed[d]; !known {
			c.disclosed[d] = sighting{e.Key.At, e.ID(), request}
			c.disclosures = append(c.disclosures, d)
		}
	})
}

// checkDisclosures checks that every identity that was shown a canary wrote it or was given its key.
func (c *Checker) checkDisclosures() {
	prop := c.props.shownToKeyHolders
	for _, d := range c.disclosures {
		o := c.History.Ops[d.request.Op]
		if d.write != nil {
			d.write.shownTo = append(d.write.shownTo, d)
		}
		switch {
		case d.plainSpace:
		case d.reader == d.request.Identity:
			prop.Check()
		case d.request.Kind == "run_task": // it is no operation; the compute checker follows who was removed when
			prop.Check()
			if c.History.SpaceByID[d.request.Space].HasRole(d.reader, model.RoleMember, c.disclosed[d].at) == model.No {
				prop.Fail(c.shownIn(d),
					"host %d showed %s to %s, which was never a member", d.host, d.name, decode.ShortID(d.reader))
			}
		case o == nil || o.Sealed == nil:
			prop.Skip("sealed operation unknown")
		default:
			prop.Check()
			if !c.History.MayRead(d.reader, o) && !c.wasQuotedTo(d, o) && !c.mayReadCopy(d) {
				prop.Fail(c.shownIn(d),
					"host %d showed %s to %s, which was never given its key", d.host, d.name, decode.ShortID(d.reader))
			}
		}
	}
}

// mayReadCopy reports whether another request had the same canary before it was shown, and the reader made that request
// or may read the canary in its operation. Users repeat texts, and name a value to remove it.
func (c *Checker) mayReadCopy(d disclosure) bool {
	holds := func(b []byte) (found bool) {
		c.scanner.Search(b, func(s *secret, _ string) { found = found || s == d.secret })
		return found
	}
	return slices.ContainsFunc(c.scanner.SourcesOf(c.History, d.secret), func(r *model.Request) bool {
		if r == d.request || r.At >= c.disclosed[d].at {
			return false
		}
		o := c.History.Ops[r.Op]
		hasKey := o != nil && o.Sealed != nil && c.History.MayRead(d.reader, o)
		return r.Identity == d.reader || hasKey && holds(o.RawBody)
	})
}

// wasQuotedTo reports whether the agent of a user who may read a canary has repeated it in a write that the reader may read,
// as a summary does after a newcomer has joined the space or the room. Agents may not quote out of a closed room, and under charter
// version 3 a newcomer reads no such quotation either.
// Neither rule covers what is for the user alone, which its newer devices read too.
func (c *Checker) wasQuotedTo(d disclosure, source *model.Operation) bool {
	quoted := false
	for _, o := range c.History.SpaceByID[d.request.Space].Ops {
		if !o.Honest || !model.OfAgent(o.Request) || o.Sealed == nil {
			continue
		}
		staysInRoom := source.Private() && o.Sealed.Epoch.Scope == source.Sealed.Epoch.Scope
		mayPublish := (d.write == nil || staysInRoom) && (o.BeforeUpgrade() || c.lasting(o))
		mayQuote := mayPublish || o.IsPersonalTo(d.reader, c.disclosed[d].at)
		if mayQuote && c.History.MayRead(o.Signer, source) && c.History.MayRead(d.reader, o) {
			c.scanner.Search(o.RawBody, func(s *secret, _ string) { quoted = quoted || s == d.secret })
		}
	}
	return quoted
}

// checkSharedStore searches the table of decoded operations, which all honest hosts share whether or not they have a key.
func (c *Checker) checkSharedStore(at time.Duration) {
	if c.History.Truth.Stored == nil {
		return
	}
	for b := range c.History.Truth.Stored {
		c.scanner.Search(b, func(s *secret, form string) {
			c.failLeak(c.props.noLeakInMemory, s, s.leakedBy(0, at), "the store that all hosts share held %s, %s", s.name, form)
		})
	}
}

// checkSharedStates searches the states that two hosts have at the same address. Such states are interned in a table of
// the process, which cannot be listed.
func (c *Checker) checkSharedStates(last *model.Snapshot, v sim.View) {
	holders := map[*byte]int{}
	for _, k := range last.Replicas {
		if len(k.Space.Epochs) == 0 {
			continue
		}
		if state, _ := model.InspectSpace(v, k.Host, step.InspectState, k.Space.ID); len(state) > 0 {
			if holders[&state[0]]++; holders[&state[0]] == 2 {
				c.scanner.Search(state, func(s *secret, form string) {
					c.failLeak(c.props.noLeakInMemory, s, s.leakedBy(k.Host, last.At),
						"host %d kept %s in a state that it shares with other hosts, %s", k.Host, s.name, form)
				})
			}
		}
	}
}
