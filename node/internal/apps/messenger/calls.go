package messenger

import (
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// publicKey is an X25519 key.
type publicKey = [32]byte

// endpoint is one end of direct frames: a UserDevice, or a MediaStream with the address of its device.
type endpoint struct {
	element, device op.Element
	user            op.Key
	signer          op.Key // the identity that registered the device: its user, or a key that is linked to that user
	address         step.Addr
	key             publicKey
	call            op.Element // that a stream names; its user may have asked for another that is merged with it
}

// deviceAt returns the endpoint of a live device that has an address and a key.
func deviceAt(s *kit.Space, e op.Element) (endpoint, bool) {
	address, key := kit.Decode[uint64](s, e, "address"), kit.Decode[[]byte](s, e, "key")
	if s.TypeOf(e) != deviceType || address == 0 || address > math.MaxUint32 || len(key) != len(publicKey{}) {
		return endpoint{}, false
	}
	return endpoint{element: e, device: e, user: s.Creator(e), signer: s.Signer(e), address: step.Addr(address), key: publicKey(key)}, true
}

// deviceOf returns the device of a stream or of a file's copy, if the same user created both.
func deviceOf(s *kit.Space, e op.Element) (endpoint, bool) {
	target, _ := s.Target(e, onDevice, deviceType)
	device, ok := deviceAt(s, target)
	return device, ok && device.user == s.Creator(e)
}

// ownDevices returns the user's devices.
func ownDevices(s *kit.Space) (all []endpoint) {
	for _, e := range s.All(deviceType) {
		if s.Creator(e) != s.Me {
			continue
		}
		if device, ok := deviceAt(s, e); ok {
			all = append(all, device)
		}
	}
	return all
}

// callLog is the replay of a call's joins and leaves.
type callLog struct {
	history      []op.Element // the streams and leaves that count
	participants []endpoint   // in order of their latest joins
	audience     []endpoint   // those, and as far as there is room the ones whose leases have expired: a wrong clock must not cut voice
	present      []op.Key     // users who have joined and not left, whether or not they can still take part
}

// replayCall replays a call in a room. A join counts if its user was a member then, and replaces that user's earlier one. A
// leave counts if its user was present. A present user takes part while it is a member, its device is live, its lease
// has not expired and the call has room for it.
func replayCall(s *kit.Space, room, call op.Element) *callLog {
	return kit.Memo(s, "call log", call, func() *callLog {
		r := rosterOf(s, room) // inside the memo, which depends on it
		log, latest := &callLog{}, map[op.Key]op.Element{}
		for _, e := range callEvents(s, room, call) {
			user := s.Creator(e)
			_, present := latest[user]
			switch joins := s.TypeOf(e) == streamType; {
			case joins && r.counts(s, e):
				latest[user] = e
			case !joins && present:
				delete(latest, user)
			default:
				continue
			}
			log.history = append(log.history, e)
		}
		var silent []endpoint
		for _, e := range log.history {
			user := s.Creator(e)
			if latest[user] != e {
				continue
			}
			log.present = append(log.present, user)
			p, live := deviceOf(s, e)
			key := kit.Decode[[]byte](s, e, "key")
			if !live || len(key) != len(p.key) || !r.has(user) {
				continue
			}
			p.element, p.key = e, publicKey(key)
			p.call, _ = s.Target(e, inCall, callType)
			if expired(s, e) {
				silent = append(silent, p)
			} else if len(log.participants) < maxParticipants {
				log.participants = append(log.participants, p)
			}
		}
		log.audience = slices.Concat(log.participants, lastOf(silent, maxParticipants-len(log.participants)))
		return log
	})
}

func (c *callLog) state(s *kit.Space, call op.Element) string {
	switch {
	case len(c.participants) > 0:
		return "active"
	case len(c.history) > 0 || !rings(s, call):
		return "ended"
	}
	return "ringing"
}

func startCall(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if err := requireMember(s, rosterOf(s, a.Element("room"))); err != nil {
		return err
	}
	call := d.Create(callType)
	d.SetGiven(call, a, "title")
	d.Relate(call, inRoom, a.Element("room"))
	if feature.Ringing.InSchema(s.Schema()) {
		d.Args = codec.Encode(startArgs{s.NowMS()})
	}
	return nil
}

// joinCall publishes a key that exists only in this boot's memory, so recorded frames cannot be read after a restart.
func (m *media) joinCall(s *kit.Space, a kit.Args, d *kit.Draft) error {
	call := a.Element("call")
	r := readable(s, call, callType)
	if err := requireMember(s, r); err != nil {
		return err
	}
	others := slices.DeleteFunc(slices.Clone(replayCall(s, r.room, call).participants), func(p endpoint) bool { return p.user == s.Me })
	if len(others) == maxParticipants {
		return step.DenyAppRule.Errorf("the call is full: it has %d participants", maxParticipants)
	}
	device, err := m.thisDevice(s)
	if err != nil {
		return err
	}
	stream := d.Create(streamType)
	d.Set(stream, "key", m.callKey(call).PublicKey().Bytes())
	d.Relate(stream, inCall, call)
	d.Relate(stream, onDevice, device.element)
	m.beginLease(s, call, d)
	return nil
}

func leaveCall(s *kit.Space, a kit.Args, d *kit.Draft) error {
	call := a.Element("call")
	r := readable(s, call, callType)
	if r == nil {
		return errNoAccess("call")
	}
	if !slices.Contains(replayCall(s, r.room, call).present, s.Me) {
		return step.DenyNoChange.Errorf("you are not in the call")
	}
	d.Relate(d.Create(leaveType), inCall, call)
	return nil
}
