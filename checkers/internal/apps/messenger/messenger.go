// Package messenger describes the application Messenger, and checks its rooms, calls, files and voice (APP-MESSENGER).
package messenger

import (
	"cmp"
	"crypto/sha256"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

const (
	creatorOrAdmin  = model.ItsCreator | model.AdminsAndUp
	maxParticipants = 8
	chunkBytes      = 16384
	maxFileBytes    = 2_000_000
)

// App describes the requests that sign operations, and the views.
func App() apps.App {
	last := apps.Fields{"last": apps.IntRange(1, 1000)}
	app := apps.Projection{
		Name: "messenger", Types: rules(), Writes: writes(), Invariants: invariants(), NewOracle: newPresenceOracle, Conceals: concealed,
		Meanings: apps.Meanings{
			"room": "the room",
			"call": "the call",
			"file": "the file",
			"user": "the user's identity",
		},
		Views: map[string]apps.ViewSpec{
			"view_rooms": {
				About: "Lists the rooms that the user may know of, the user's devices and the latest search. " +
					"Needs release 4.",
				Meanings:  apps.Meanings{"limit": "the most rooms to show; 50 by default"},
				ForAgents: true,
				Optional:  apps.Fields{"limit": last["last"]}, Render: viewRooms,
			},
			"view_room": {
				About:     "Shows a room's members, messages, calls and files to those who may read it.",
				Meanings:  apps.Meanings{"last": "how many of each to show; 50 by default"},
				ForAgents: true,
				Required:  apps.Fields{"room": apps.ElementID}, Optional: last, Render: viewRoom,
			},
			"view_call": {
				About:     "Shows a call's participants and its history of joins and leaves.",
				Meanings:  apps.Meanings{"last": "how many events to show; 50 by default"},
				ForAgents: true,
				Required:  apps.Fields{"call": apps.ElementID}, Optional: last, Render: viewCall,
			},
			"view_room_messages": {
				About:     "Shows the latest messages of all rooms of which the user is a member. Needs release 4.",
				Meanings:  apps.Meanings{"last": "how many to show; 50 by default"},
				ForAgents: true,
				Optional:  last, Render: viewRoomMessages,
			},
		},
	}.App()
	app.Kinds[apps.StayInCall] = model.Kind{Schema: apps.PromiseSchema, Sealable: true}
	return app
}

func rules() map[string]model.VertexRules {
	// immutable describes a type that anyone creates. relations alternates their names and the types of their targets.
	immutable := func(registers []string, relations ...string) model.VertexRules {
		r := model.VertexRules{Relations: map[string]model.RelationRules{}}
		r.Create, r.Props = apps.By(model.AnyWriter), apps.Registers(nil, model.CreatingOp, registers...)
		for pair := range slices.Chunk(relations, 2) {
			r.Relations[pair[0]] = model.RelationRules{Target: pair[1], Permissions: model.Permissions{Create: apps.By(model.CreatingOp)}}
		}
		return r
	}
	room, device := immutable([]string{"kind"}, "talks_in", "Channel"), immutable([]string{"address", "key"})
	room.Delete, room.Props = apps.By(model.ItsCreator), apps.Registers(room.Props, model.ItsCreator, "title")
	room.Delete = append(room.Delete, model.Permit{Who: model.AnyWriter, Third: true}) // model.Rooms narrows these to the manager
	room.Props["title"] = append(room.Props["title"], model.Permit{Who: model.AnyWriter, Third: true, Codes: []uint64{model.SetRegister}})
	device.Delete, device.Props = apps.By(model.ItsCreator), apps.Registers(device.Props, model.ItsCreator, "name")
	file := immutable([]string{"name", "size", "hash", "chunks"}, "in_room", "Room")
	file.Delete = apps.By(creatorOrAdmin)
	stream := immutable([]string{"key"}, "in_call", "CallSession", "on_device", "UserDevice")
	stream.Props["present_until"] = []model.Permit{{Who: model.ItsCreator, Kinds: []string{apps.StayInCall}, Codes: []uint64{model.SetRegister}}}
	return map[string]model.VertexRules{
		"Room": room, "UserDevice": device, "SharedFile": file,
		"RoomMembership": immutable([]string{"user", "member"}, "in_room", "Room"),
		"CallSession":    immutable([]string{"title"}, "in_room", "Room"),
		"MediaStream":    stream,
		"CallLeave":      immutable(nil, "in_call", "CallSession"),
		"FileCopy":       immutable(nil, "copy_of", "SharedFile", "on_device", "UserDevice"),
		"RoomSearch":     immutable([]string{"phrase", "ranking", "hits"}),
	}
}

func writes() map[string]apps.WriteSpec {
	id, title := apps.ElementID, apps.TextOf(1, 200)
	names := func(field string, types ...string) map[string][]string { return map[string][]string{field: types} }
	room, call := names("room", "Room"), names("call", "CallSession")
	to := func(relation, field string) apps.Mutation {
		return apps.Mutation{model.CreateRelation, relation, 0, apps.Field(field)}
	}
	onDevice := apps.Mutation{model.CreateRelation, "on_device", 0, apps.Anything{}}
	membership := func(add bool) apps.WriteSpec {
		return apps.WriteSpec{
			Required: apps.Fields{"room": id, "user": apps.Identity}, Names: room,
			Denial: func(s *apps.Scene, f apps.Values) string {
				r, user := f.Element("room"), f.Identity("user")
				return unless(mayChange(s, r, user, add) && isMember(s, r, user) != add, "the user may not make this change, or it changes nothing")
			},
			Says: apps.Creates("RoomMembership", []string{"user"}, apps.Mutation{model.SetRegister, 0, "member", add}, to("in_room", "room")),
		}
	}
	return map[string]apps.WriteSpec{
		"create_room": {
			About: "Creates a room whose conversation is one of the user's channels. Needs release 4.",
			Meanings: apps.Meanings{
				"channel": "a channel that the user created and that has no room",
				"kind":    "private, team or guild",
				"title":   "title of the room",
			},
			Required: apps.Fields{"title": title, "kind": apps.OneOf("private", "team", "guild"), "channel": id},
			Names:    names("channel", "Channel"), Denial: channelUnavailable,
			Says: saysCreateRoom,
		},
		"rename_room": {
			About:    "Changes a room's title. Its manager may.",
			Meanings: apps.Meanings{"title": "the new title"},
			Required: apps.Fields{"room": id, "title": title}, Names: room, Says: saysRenameRoom,
			Denial: notManager,
		},
		"delete_room": {
			About:    "Deletes a room, and under charter version 3 its encrypted messages. Its manager may, or an admin if it has none.",
			Required: apps.Fields{"room": id}, Names: room, Denial: mayNotDelete,
			Says: apps.Mutations(apps.Mutation{model.DeleteElement, apps.Field("room")}),
		},
		"add_room_member": membership(true).Described(
			"Adds a member to a room. Who may depends on the kind of room.", nil),
		"remove_room_member": membership(false).Described(
			"Removes a member from a room. The room's manager and that member may.", nil),
		"register_device": {
			About:    "Adds this node to the user's devices, for calls and files, or renames it. Needs release 4.",
			Meanings: apps.Meanings{"name": "name of the device"},
			Required: apps.Fields{"name": title}, Effect: deviceRegistered,
		},
		"remove_device": apps.Deletion("device", model.ItsCreator, "UserDevice").Described(
			"Removes one of the user's devices, which ends its calls and its access to files.",
			apps.Meanings{"device": "the device"}),
		"start_call": {
			About:    "Starts a call in a room. Its members may.",
			Meanings: apps.Meanings{"title": "title of the call"},
			Required: apps.Fields{"room": id, "title": title}, Names: room, Denial: notMember,
			Says: apps.Creates("CallSession", []string{"title"}, to("in_room", "room")),
		},
		"join_call": {
			About:    "Joins a call on this device, in place of any earlier join by the user.",
			Required: apps.Fields{"call": id}, Names: call, Denial: mayNotJoin, Effect: onOwnDevice,
			Says: apps.Creates("MediaStream", nil, apps.Mutation{model.SetRegister, 0, "key", apps.Anything{}}, to("in_call", "call"), onDevice),
		},
		"leave_call": {
			About:    "Leaves a call.",
			Required: apps.Fields{"call": id},
			Names:    call,
			Denial:   notInCall,
			Says:     apps.Creates("CallLeave", nil, to("in_call", "call")),
		},
		"offer_file": {
			About:    "Shares a file in a room. From release 5 on it is stored on this device, and replicated until it is durable.",
			Meanings: apps.Meanings{"data": "the content, up to 2,000,000 bytes or to the operator's limit", "name": "name of the file"},
			Required: apps.Fields{"room": id, "name": title, "data": nonEmptyBytes(apps.MaxLargeFile)}, Names: room,
			Denial: func(s *apps.Scene, f apps.Values) string {
				if why := apps.FileTooLarge(s, f, maxFileBytes); why != "" {
					return why
				}
				return notMember(s, f)
			},
			MayDeny: apps.AboveDefaultLimit(maxFileBytes), Effect: fileOffered,
		},
		"keep_file": {
			About:    "Announces that this device serves a file that it has fetched, and keeps that from being evicted.",
			Required: apps.Fields{"file": id}, Names: names("file", "SharedFile"), Effect: onOwnDevice,
			Denial: mayNotKeep,
			Says:   apps.Creates("FileCopy", nil, to("copy_of", "file"), onDevice),
		},
		"withdraw_file": apps.Deletion("file", creatorOrAdmin, "SharedFile").Described(
			"Withdraws a file. Its creator and admins may.", nil),
		"create_task_from": {
			About:    "Creates a task with a link to a message or a call. Needs release 4.",
			Meanings: apps.Meanings{"source": "the message or the call", "title": "title of the task"},
			Required: apps.Fields{"source": id, "title": title}, Names: names("source", "Message", "CallSession"), Effect: taskMade,
			Denial: func(s *apps.Scene, f apps.Values) string {
				return unless(!concealed(s, f.Element("source")), "its source is in a room that the user may not read")
			},
		},
		"save_room_search": {
			About: "Saves the hits of a search, which view_rooms shows to this user alone. Needs release 4.",
			Meanings: apps.Meanings{
				"hits":    "up to 16 messages, the best first",
				"phrase":  "what was searched for",
				"ranking": "lexical or semantic",
			},
			ForAgents: true,
			Required:  apps.Fields{"phrase": apps.TextOf(1, 400), "ranking": apps.OneOf("lexical", "semantic"), "hits": hitList},
			Says:      apps.Creates("RoomSearch", []string{"phrase", "ranking", "hits"}),
		},
	}
}

// unless returns a complaint if a condition does not hold, and otherwise "".
func unless(holds bool, complaint string) string {
	if holds {
		return ""
	}
	return complaint
}

func nonEmptyBytes(most int) apps.Validator {
	return func(raw cbor.RawMessage) string {
		if why := apps.BytesUpTo(most)(raw); why != "" {
			return why
		}
		return unless(len(apps.As[[]byte](raw)) > 0, "is empty")
	}
}

func hitList(raw cbor.RawMessage) string {
	if why := apps.ListOf(apps.ElementID)(raw); why != "" {
		return why
	}
	hits := apps.As[[]cbor.RawMessage](raw)
	return unless(hits != nil && len(hits) <= 16, "is not a list of at most 16 hits")
}

func channelUnavailable(s *apps.Scene, f apps.Values) string {
	channel := f.Element("channel")
	return unless(s.Creator(channel) == s.User && roomOfChannel(s, channel) == apps.ID{}, "the channel is another user's, or has a room")
}

func notMember(s *apps.Scene, f apps.Values) string {
	return unless(isMember(s, f.Element("room"), s.User), "the user is not a member of the room")
}

func mayNotJoin(s *apps.Scene, f apps.Values) string {
	room, counts := roomOf(s, f.Element("call"))
	if !counts || !isMember(s, room, s.User) {
		return "the call is not in one of the user's rooms"
	}
	others := slices.DeleteFunc(participants(s, f.Element("call")), func(e apps.ID) bool { return s.Creator(e) == s.User })
	return unless(len(others) < maxParticipants, "the call is full")
}

func mayNotKeep(s *apps.Scene, f apps.Values) string {
	file := f.Element("file")
	if sizeOf(s, file) == 0 { // as in a room that was restored after the file's erasure
		return "the file has no valid size and hashes"
	}
	room, counts := roomOf(s, file)
	return unless(counts && isMember(s, room, s.User), "the file is not in one of the user's rooms")
}

func notInCall(s *apps.Scene, f apps.Values) string {
	call := f.Element("call")
	return unless(shows(s, call, "CallSession") && s.Is(lastEventOf(s, callHistory(s, call), s.User), "MediaStream"), "the user is not in the call")
}

func deviceRegistered(_, after *apps.Scene, f apps.Values, o *model.Operation) string {
	return unless(slices.ContainsFunc(after.All("UserDevice"), func(d apps.ID) bool {
		return after.Creator(d) == after.User && usable(after, d) && after.Text(d, "name") == f.Text("name") && isOnHost(after, d, o)
	}), "that does not list this host among the user's devices")
}

// isOnHost reports whether a device has the address of the host that signed an operation.
func isOnHost(s *apps.Scene, device apps.ID, o *model.Operation) bool {
	return addressOf(s, device) == uint64(cmp.Or(s.History.Truth.Host(o.Host).Address, uint32(o.Host)))
}

func onOwnDevice(_, after *apps.Scene, _ apps.Values, o *model.Operation) string {
	device, ok := deviceOf(after, model.ElementOf(o, 0))
	return unless(ok && isOnHost(after, device, o), "that does not name the user's device on this host")
}

func fileOffered(_, after *apps.Scene, f apps.Values, o *model.Operation) string {
	file, data := model.ElementOf(o, 0), apps.As[[]byte](f["data"])
	var chunks []byte
	for at := 0; at < len(data) && len(data) <= maxFileBytes; at += chunkBytes {
		sum := sha256.Sum256(data[at:min(at+chunkBytes, len(data))])
		chunks = append(chunks, sum[:]...)
	}
	room := placeOf(after, file)
	whole := decode.Key(sha256.Sum256(data))
	return unless(room == f.Element("room") && after.Text(file, "name") == f.Text("name") && sizeOf(after, file) == len(data) &&
		slices.Equal(bytesAt(after, file, "hash"), whole[:]) && slices.Equal(bytesAt(after, file, "chunks"), chunks) && countHolders(after, file) == 1,
		"that does not announce the file's name, size, hashes and holder")
}

func taskMade(_, after *apps.Scene, f apps.Values, o *model.Operation) string {
	task := model.ElementOf(o, 0)
	links := after.Links(task)
	return unless(after.Is(task, "Task") && after.Text(task, "title") == f.Text("title") && after.Text(task, "status") == "todo" &&
		len(links) == 1 && links[0]["element"] == f.Element("source"), "that does not create a task with a link to its source")
}
