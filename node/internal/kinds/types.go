package kinds

import (
	"maps"
	"slices"
)

// Type has the traits of an application's type of vertex. Replicas must agree on them, so a released row is frozen.
type Type struct {
	App      string // the application under which links and the Hub show it, or NoApp
	Privacy  Privacy
	Deletion Deletion
	// Placeholder is for a container in which any member may write, and without which no view shows what they wrote. It is the
	// kind of operation whose creations leave a placeholder if they are invalidated, or AnyKind, or NoPlaceholder.
	Placeholder string
	Parts       []PartLink // what goes with a deleted vertex, besides its hints
}

// Special values of a Type's fields, where "" is unstated.
const (
	NoApp         = "none"
	NoPlaceholder = "none"
	AnyKind       = "any" // for which OfApplication holds
)

// Privacy says whether a private operation may create a vertex. Zero is unstated.
type Privacy uint8

// The values of Privacy.
const (
	// Public vertices are visible to the whole space, even if they refer to something in a private room.
	Public Privacy = iota + 1
	// Private vertices are encrypted for the private room that they lead into. They must add nothing to what its members share
	// with the others, such as a goal's tasks or a room's members.
	Private
)

// Deletion says where a deleted vertex goes. Zero is unstated.
type Deletion uint8

// The values of Deletion.
const (
	NoTrash     Deletion = iota + 1 // it stays deleted, as a right or a setting must
	Trash                           // it can be restored until its text is erased
	SharedTrash                     // others may have written in it, so it stays in the trash even if its creator erases its text
)

// PartLink is a relation by which a vertex is a part of another.
type PartLink struct {
	Relation  string
	Types     []string // of the part; nil permits any of an application
	FromWhole bool     // the relation leads to the part
	IsWork    bool     // another user's part keeps a plain member from deleting the channel or document
}

// types has a row for each type. Rows have no keys, so a new trait must be stated in each. It is never modified.
var types = map[string]Type{
	// Links and hints.
	"Reference": {NoApp, Private, NoTrash, NoPlaceholder, nil},
	"Hint":      {NoApp, Private, NoTrash, NoPlaceholder, nil},

	// Chat.
	"Channel": {"chat", Public, SharedTrash, "create_channel", []PartLink{
		{Relation: "in_channel", Types: []string{"Thread", "Message"}, IsWork: true},
		{Relation: "project_of"},
	}},
	"Thread":          {"chat", Private, Trash, NoPlaceholder, nil},
	"Message":         {"chat", Private, Trash, NoPlaceholder, []PartLink{{Relation: "attached_to"}}},
	"Mention":         {"chat", Private, NoTrash, NoPlaceholder, nil},
	"Attachment":      {"chat", Private, Trash, NoPlaceholder, nil},
	"ChannelArchival": {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"ChatProject":     {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"ChatReadMarker":  {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"ChatUnreadMark":  {NoApp, Public, NoTrash, NoPlaceholder, nil},

	// Hub. An ActivityItem is derived, and never stored.
	"ActivityItem": {"hub", Public, NoTrash, NoPlaceholder, nil},
	"Notification": {"hub", Public, NoTrash, NoPlaceholder, nil},
	"Feed":         {"hub", Public, Trash, NoPlaceholder, nil},
	"Digest":       {"hub", Public, NoTrash, NoPlaceholder, nil},

	// Editor.
	"Document": {"editor", Public, SharedTrash, AnyKind, []PartLink{
		{Relation: "block_of"},
		{Relation: "comment_on", IsWork: true},
		{Relation: "proposal_for", IsWork: true},
		{Relation: "version_of", IsWork: true},
		{Relation: "image_of", IsWork: true},
	}},
	"Section":       {"editor", Public, NoTrash, NoPlaceholder, nil},
	"Block":         {"editor", Public, NoTrash, NoPlaceholder, []PartLink{{Relation: "block_of"}}},
	"Comment":       {"editor", Public, Trash, NoPlaceholder, nil},
	"Suggestion":    {"editor", Public, NoTrash, NoPlaceholder, nil},
	"Branch":        {NoApp, Public, NoTrash, "create_branch", []PartLink{{Relation: "review_of"}}},
	"Review":        {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"Version":       {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"SectionLock":   {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"DocumentImage": {NoApp, Public, NoTrash, NoPlaceholder, nil},

	// Messenger.
	"Room":           {"messenger", Public, SharedTrash, NoPlaceholder, []PartLink{{Relation: "in_room"}}},
	"RoomMembership": {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"UserDevice":     {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"CallSession":    {"messenger", Private, NoTrash, NoPlaceholder, nil},
	"MediaStream":    {"messenger", Private, NoTrash, NoPlaceholder, nil},
	"CallLeave":      {NoApp, Private, NoTrash, NoPlaceholder, nil},
	"SharedFile":     {NoApp, Private, Trash, NoPlaceholder, nil},
	"FileCopy":       {NoApp, Private, NoTrash, NoPlaceholder, nil},
	"RoomSearch":     {NoApp, Private, NoTrash, NoPlaceholder, nil},

	// Goals.
	"Goal":      {"goals", Public, Trash, AnyKind, nil},
	"Milestone": {"goals", Public, Trash, AnyKind, nil},
	"Task":      {"goals", Public, Trash, AnyKind, nil},
	"Event":     {"goals", Public, Trash, AnyKind, nil},
	"Resource":  {"goals", Public, Trash, AnyKind, nil},

	// Learn. A ProgressRecord is private only as coursework, which has a rule of its own.
	"Course": {"learn", Public, SharedTrash, AnyKind, []PartLink{{Relation: "part_of"}}},
	"Module": {"learn", Public, SharedTrash, AnyKind, []PartLink{{Relation: "part_of"}}},
	"Lesson": {"learn", Public, SharedTrash, AnyKind, []PartLink{{Relation: "part_of"}}},
	"Assignment": {"learn", Public, SharedTrash, AnyKind, []PartLink{
		{Relation: "part_of"},
		{Relation: "completed_by", Types: []string{"ProgressRecord"}, FromWhole: true},
	}},
	"ProgressRecord": {"learn", Public, NoTrash, AnyKind, []PartLink{{Relation: "grades"}}},

	// Subscription.
	"UserIdentity":  {"subscription", Public, Trash, NoPlaceholder, nil},
	"Space":         {"subscription", Public, NoTrash, NoPlaceholder, nil},
	"Role":          {"subscription", Public, NoTrash, NoPlaceholder, nil},
	"Policy":        {"subscription", Public, NoTrash, NoPlaceholder, nil},
	"Plan":          {"subscription", Public, NoTrash, NoPlaceholder, nil},
	"Subscription":  {"subscription", Public, NoTrash, NoPlaceholder, nil},
	"Cancellation":  {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"Invitation":    {NoApp, Public, NoTrash, NoPlaceholder, nil},
	"InvitationUse": {NoApp, Public, NoTrash, NoPlaceholder, nil},
}

// TypeOf returns the row of a type of vertex. Those of the generic graph have the zero Type.
func TypeOf(name string) Type { return types[name] }

// TypeNames returns the names of all types, sorted.
func TypeNames() []string { return slices.Sorted(maps.Keys(types)) }

// PrivateType reports whether a private operation may create a type of vertex.
func PrivateType(name string) bool { return types[name].Privacy == Private }

// PartsOf returns the links to all parts of a type of vertex.
func PartsOf(name string) []PartLink {
	return append(slices.Clip(types[name].Parts), PartLink{Relation: "about", Types: []string{"Hint"}})
}
