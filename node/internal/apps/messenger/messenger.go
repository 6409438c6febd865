package messenger

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Types of vertices. Channel and Message are chat's, and Task is that of goals.
const (
	roomType       = "Room"
	membershipType = "RoomMembership" // one addition or removal of a member
	deviceType     = "UserDevice"
	callType       = "CallSession"
	streamType     = "MediaStream" // one join of a call
	leaveType      = "CallLeave"
	fileType       = "SharedFile"
	copyType       = "FileCopy"
	searchType     = "RoomSearch"
	channelType    = "Channel"
	messageType    = "Message"
	taskType       = "Task"
)

// Types of relations.
const (
	talksIn   = "talks_in"
	inRoom    = "in_room"
	inCall    = "in_call"
	onDevice  = "on_device"
	copyOf    = "copy_of"
	inChannel = "in_channel"
	inThread  = "in_thread"
)

// Kinds of room.
const (
	private = "private"
	team    = "team"
	guild   = "guild"
)

// Limits.
const (
	maxParticipants = 8 // each sends its voice to all others
	maxHits         = 16
	maxListed       = 1000
	defaultListed   = limits.PageItems
)

func titleField() kit.Field { return kit.Text(1, 200) }

func types() []kit.Type {
	fixed := func(name, to string) kit.Relation { return kit.Relation{Name: name, To: to, Create: kit.AtCreation()} }
	record := func(name string, registers []string, relations ...kit.Relation) kit.Type {
		return kit.Type{Name: name, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), registers...), Relations: relations}
	}
	room := record(roomType, []string{"kind"}, fixed(talksIn, channelType))
	room.Delete, room.Registers = kit.Creator(), append(room.Registers, kit.Registers(kit.Creator(), "title")...)
	room.Rules = []module.Rule{ // package enforce narrows these to the room's manager
		{Codes: []op.Code{op.Delete}, By: kit.Anyone(), Charter: feature.RoomRights.Charter()},
		{Codes: []op.Code{op.Register}, Prop: "title", By: kit.Anyone(), Charter: feature.RoomRights.Charter()},
	}
	device := record(deviceType, []string{"address", "key"})
	device.Delete, device.Registers = kit.Creator(), append(device.Registers, kit.Registers(kit.Creator(), "name")...)
	file := record(fileType, []string{"name", "size", "hash", "chunks"}, fixed(inRoom, roomType))
	file.Delete = kit.CreatorOrAdmin()
	stream := record(streamType, []string{"key"}, fixed(inCall, callType), fixed(onDevice, deviceType))
	// Only a kind that older releases do not apply may write it, so all agree on which operations are forbidden.
	stream.Rules = []module.Rule{{Codes: []op.Code{op.Register}, Prop: presentUntil, By: kit.Creator(), Kinds: []string{kit.StayInCall}}}
	return []kit.Type{
		room, device, file,
		record(membershipType, []string{"user", "member"}, fixed(inRoom, roomType)),
		record(callType, []string{"title"}, fixed(inRoom, roomType)),
		stream,
		record(leaveType, nil, fixed(inCall, callType)),
		record(copyType, nil, fixed(copyOf, fileType), fixed(onDevice, deviceType)),
		record(searchType, []string{"phrase", "ranking", "hits"}),
	}
}

const appName = "messenger"

// Module returns the module of the requests that need only the graph.
func Module() module.Module {
	room, call, count := kit.Element(roomType), kit.Element(callType), kit.Int(1, maxListed).Optional()
	hits := kit.Custom("a list of at most 16 element ids", func(ids [][]byte) bool {
		return len(ids) <= maxHits && len(elementsOf(ids)) == len(ids)
	})
	return kit.App{
		Name: appName, Types: types(),
		Writes: map[string]kit.Write{
			"create_room": {
				Fields: kit.Fields{"title": titleField(), "kind": kit.OneOf(private, team, guild), "channel": kit.Element(channelType)},
				Draft:  createRoom,
			},
			"rename_room":        {Fields: kit.Fields{"room": room, "title": titleField()}, Draft: renameRoom},
			"delete_room":        {Fields: kit.Fields{"room": room}, Draft: deleteRoom},
			"add_room_member":    {Fields: kit.Fields{"room": room, "user": kit.Identity()}, Draft: changeMembership(true)},
			"remove_room_member": {Fields: kit.Fields{"room": room, "user": kit.Identity()}, Draft: changeMembership(false)},
			"remove_device":      kit.Deletion("device", deviceType),
			"start_call":         {Fields: kit.Fields{"room": room, "title": titleField()}, Draft: startCall},
			"leave_call":         {Fields: kit.Fields{"call": call}, Draft: leaveCall},
			"withdraw_file":      kit.Deletion("file", fileType),
			"create_task_from":   {Fields: kit.Fields{"source": kit.Element(messageType, callType), "title": titleField()}, Draft: createTaskFrom},
			"save_room_search": {
				Fields: kit.Fields{"phrase": kit.Text(1, 400), "ranking": kit.OneOf("lexical", "semantic"), "hits": hits},
				Draft:  saveSearch,
			},
		},
		Views: map[string]kit.View{
			"view_rooms":         {Fields: kit.Fields{"limit": count}, Render: viewRooms},
			"view_room":          {Fields: kit.Fields{"room": room, "last": count}, Render: viewRoom},
			"view_call":          {Fields: kit.Fields{"call": call, "last": count}, Render: viewCall},
			"view_room_messages": {Fields: kit.Fields{"last": count}, Render: viewRoomMessages},
		},
	}.Module()
}

// createTaskFrom creates a task that links to the message or the call that it came from.
func createTaskFrom(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if hidden(s, a.Element("source")) {
		return errNoAccess("source")
	}
	task := d.Create(taskType)
	d.Set(task, "title", a.Text("title"))
	d.Set(task, "status", "todo")
	d.Link(task, a.Element("source"), "made from")
	return nil
}

// saveSearch stores only the ids of the hits. Views resolve them for as long as the user may read them.
func saveSearch(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	d.SetGiven(d.Create(searchType), a, "phrase", "ranking", "hits")
	return nil
}

// elementsOf returns those of some byte strings that are element ids.
func elementsOf(ids [][]byte) (all []op.Element) {
	for _, id := range ids {
		if len(id) == len(op.Element{}) {
			all = append(all, op.Element(id))
		}
	}
	return all
}
