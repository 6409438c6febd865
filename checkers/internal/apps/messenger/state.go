package messenger

import (
	"cmp"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Before charter version 3, each question about a room replays its memberships from the start. See also room_rights.go.

func precedes(s *apps.Scene, a, b apps.ID) bool {
	return s.Clock(a) < s.Clock(b) || s.Clock(a) == s.Clock(b) && string(a[:]) < string(b[:])
}

func inOrder(s *apps.Scene, all []apps.ID) []apps.ID {
	slices.SortFunc(all, func(a, b apps.ID) int {
		if precedes(s, a, b) {
			return -1
		}
		return 1
	})
	return all
}

// under returns the vertices of some types that belong to a parent by their newest relation of a type, oldest first.
func under(s *apps.Scene, parent apps.ID, relation string, types ...string) (all []apps.ID) {
	for _, e := range s.Sources(parent, relation, types...) {
		if target, _ := s.Target(e, relation); target == parent {
			all = append(all, e)
		}
	}
	return inOrder(s, all)
}

func bytesAt(s *apps.Scene, e apps.ID, prop string) []byte {
	return apps.As[[]byte](s.Graph.Register(e, prop))
}

func kindOf(s *apps.Scene, room apps.ID) string {
	return s.OneOf(room, "kind", "private", "team", "guild")
}

// entitled reports whether an author may add or remove a user, given the members, before charter version 3.
func entitled(s *apps.Scene, room apps.ID, members []decode.Key, author, user decode.Key, add bool) bool {
	return model.MayChangeOldRoom(kindOf(s, room), s.Creator(room), members, author, user, add)
}

// membershipsKey is the key of a room's memberships in a graph's cache.
type membershipsKey apps.ID

// membershipsOf returns the changes of a room's members, oldest first.
func membershipsOf(s *apps.Scene, room apps.ID) []apps.ID {
	all, cached := s.Graph.Rendered[membershipsKey(room)].([]apps.ID)
	if !cached {
		all = under(s, room, "in_room", "RoomMembership")
		s.Graph.Rendered[membershipsKey(room)] = all
	}
	return all
}

// membersBefore returns a room's members when an element was created or, for the zero element, now.
func membersBefore(s *apps.Scene, room, e apps.ID) []decode.Key {
	members := []decode.Key{s.Creator(room)}
	everAdded := slices.Clone(members)
	for _, change := range membershipsOf(s, room) {
		key, add := bytesAt(s, change, "user"), apps.As[bool](s.Graph.Register(change, "member"))
		if len(key) != 32 || e != (apps.ID{}) && !precedes(s, change, e) || !entitled(s, room, members, s.Creator(change), decode.Key(key), add) {
			continue
		}
		members = slices.DeleteFunc(members, func(k decode.Key) bool { return k == decode.Key(key) })
		if add {
			members, everAdded = append(members, decode.Key(key)), append(everAdded, decode.Key(key))
		}
	}
	slices.SortFunc(members, func(a, b decode.Key) int { return slices.Index(everAdded, a) - slices.Index(everAdded, b) })
	return members
}

func membersOf(s *apps.Scene, room apps.ID) []decode.Key {
	if r := rightsOf(s, room); r != nil {
		return r.Members()
	}
	return membersBefore(s, room, apps.ID{})
}

func isMember(s *apps.Scene, room apps.ID, user decode.Key) bool {
	if r := rightsOf(s, room); r != nil {
		return r.Has(user)
	}
	return slices.Contains(membersOf(s, room), user)
}

func mayRead(s *apps.Scene, room apps.ID, user decode.Key) bool {
	return kindOf(s, room) == "guild" || isMember(s, room, user)
}

func byMember(s *apps.Scene, room, e apps.ID) bool {
	if r := rightsOf(s, room); r != nil {
		return r.HadAuthor(s.Graph.Creator(e))
	}
	return slices.Contains(membersBefore(s, room, e), s.Creator(e))
}

// roomOfChannel returns the room of a channel, or zero.
func roomOfChannel(s *apps.Scene, channel apps.ID) (room apps.ID) {
	for _, r := range slices.Backward(under(s, channel, "talks_in", "Room")) {
		if s.Creator(r) == s.Creator(channel) {
			room = r
		}
	}
	return room
}

// placeOf returns the room that an element is or lies in, or zero.
func placeOf(s *apps.Scene, e apps.ID) (room apps.ID) {
	switch s.Type(e) {
	case "Room":
		room = e
	case "Channel":
		room = roomOfChannel(s, e)
	case "CallSession", "SharedFile":
		room, _ = s.Target(e, "in_room", "Room")
	case "Message", "Thread":
		if channel, ok := s.Target(e, "in_channel", "Channel"); ok {
			room = roomOfChannel(s, channel)
		}
	}
	return room
}

// roomOf returns the same, and whether a member created the element.
func roomOf(s *apps.Scene, e apps.ID) (room apps.ID, counts bool) {
	room = placeOf(s, e)
	return room, room != apps.ID{} && byMember(s, room, e)
}

// concealed reports whether an element lies in a room that the user may not read.
func concealed(s *apps.Scene, e apps.ID) bool {
	room := placeOf(s, e)
	return room != apps.ID{} && !mayRead(s, room, s.User)
}

// shows reports whether an element has a type and is a valid part of a room that the user may read.
func shows(s *apps.Scene, e apps.ID, vertexType string) bool {
	room, counts := roomOf(s, e)
	return s.Is(e, vertexType) && counts && mayRead(s, room, s.User)
}

// contents returns the valid elements of a type in some rooms.
func contents(s *apps.Scene, vertexType string, rooms ...apps.ID) []apps.ID {
	return inOrder(s, slices.DeleteFunc(s.All(vertexType), func(e apps.ID) bool {
		room := placeOf(s, e)
		return !slices.Contains(rooms, room) || !byMember(s, room, e)
	}))
}

func addressOf(s *apps.Scene, device apps.ID) uint64 {
	return apps.As[uint64](s.Graph.Register(device, "address"))
}

// usable reports whether a device is live and can be reached.
func usable(s *apps.Scene, device apps.ID) bool {
	return s.Is(device, "UserDevice") && addressOf(s, device) > 0 && addressOf(s, device) < 1<<32 && len(bytesAt(s, device, "key")) == 32
}

// deviceOf returns the usable device that a stream or a copy names, if that is its creator's.
func deviceOf(s *apps.Scene, e apps.ID) (apps.ID, bool) {
	device, _ := s.Target(e, "on_device", "UserDevice")
	return device, usable(s, device) && s.Creator(device) == s.Creator(e)
}

// lastEventOf returns a user's last event in a history, or zero.
func lastEventOf(s *apps.Scene, history []apps.ID, user decode.Key) (last apps.ID) {
	for _, e := range history {
		if s.Creator(e) == user {
			last = e
		}
	}
	return last
}

// callHistory returns the joins of members, and the leaves that follow a join.
func callHistory(s *apps.Scene, call apps.ID) (history []apps.ID) {
	room := placeOf(s, call)
	for _, e := range callEvents(s, call) {
		if s.Is(e, "MediaStream") && byMember(s, room, e) || s.Is(e, "CallLeave") && s.Is(lastEventOf(s, history, s.Creator(e)), "MediaStream") {
			history = append(history, e)
		}
	}
	return history
}

// participants returns the streams of those who take part in a call.
func participants(s *apps.Scene, call apps.ID) []apps.ID {
	streams := apps.Where(joined(s, call), func(e apps.ID) bool { return !expired(s, e) })
	return streams[:min(len(streams), maxParticipants)]
}

// audience returns the streams between which voice may pass. From schema 5 on, clocks decide which of them have a place.
func audience(s *apps.Scene, call apps.ID) []apps.ID {
	if s.Schema() < apps.PromiseSchema {
		return participants(s, call)
	}
	return joined(s, call)
}

// expired reports whether a stream has a lease, in the arguments of its join or from a renewal, that has run out.
func expired(s *apps.Scene, stream apps.ID) bool {
	type args struct {
		Until int64 `cbor:"0,keyasint"`
	}
	first := apps.As[args](s.Graph.Creator(stream).Args).Until
	renewed := s.Int(stream, "present_until", 0, math.MaxInt64)
	return s.Schema() >= apps.PromiseSchema && first > 0 && passed(s, cmp.Or(renewed, first))
}

// joined returns the streams of the members who have joined a call on a live device, and have not left.
func joined(s *apps.Scene, call apps.ID) (streams []apps.ID) {
	room := placeOf(s, call)
	history := callHistory(s, call)
	for _, e := range history {
		_, reachable := deviceOf(s, e)
		if reachable && lastEventOf(s, history, s.Creator(e)) == e && len(bytesAt(s, e, "key")) == 32 && isMember(s, room, s.Creator(e)) {
			streams = append(streams, e)
		}
	}
	return streams
}

// sizeOf returns the size of a file, or 0 if its registers are inconsistent.
func sizeOf(s *apps.Scene, file apps.ID) int {
	size, hashes := int(s.Int(file, "size", 0, 1<<30)), len(bytesAt(s, file, "chunks"))
	isLarge := size > maxFileBytes && size <= apps.MaxLargeFile && hashes == 0
	if isLarge && feature.LargeFiles.InCharter(s.Graph.Set.Space.CharterVersion()) && len(bytesAt(s, file, "hash")) == 32 {
		return size
	}
	covered := hashes / 32 * chunkBytes
	if size > maxFileBytes || len(bytesAt(s, file, "hash")) != 32 || hashes%32 != 0 || size > covered || size <= covered-chunkBytes {
		return 0
	}
	return size
}

func countHolders(s *apps.Scene, file apps.ID) int {
	room := placeOf(s, file)
	devices := map[apps.ID]bool{}
	for _, held := range under(s, file, "copy_of", "FileCopy") {
		if device, ok := deviceOf(s, held); ok && isMember(s, room, s.Creator(held)) {
			devices[device] = true
		}
	}
	return len(devices)
}
