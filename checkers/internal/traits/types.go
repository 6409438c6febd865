// Package traits states how a node must treat the applications' types of vertex and kinds of operation. The node has its own
// tables, with which the tests of checkers/internal/apps/all compare these. Package prose declares which fields must be erased.
package traits

import (
	"maps"
	"slices"
)

// Type has the traits of a type of vertex. The zero value of each is unstated.
type Type struct {
	App         string // under which views show it, or NoApp
	Privacy     Privacy
	Deletion    Deletion
	Placeholder string // the kind of operation whose invalidated creations leave one, or AnyKind, or NoPlaceholder
	PartOf      []Whole
}

// Special values of the fields of Type and Whole.
const (
	NoApp         = "none"
	NoPlaceholder = "none"
	AnyKind       = "any" // of an application
	AnyType       = "any"
)

// Privacy says who may see a vertex that refers to something in a private room.
type Privacy uint8

// The values of Privacy.
const (
	Public  Privacy = iota + 1 // the whole space
	Private                    // the room's members
)

// Deletion says whether a deleted vertex can be restored.
type Deletion uint8

// The values of Deletion.
const (
	NoTrash     Deletion = iota + 1 // never
	Trash                           // until its text is erased
	SharedTrash                     // even after that, since others may have written in it
)

// Whole is a type of vertex whose deletion takes a part along.
type Whole struct {
	Type     string // or AnyType
	Relation string // between the two
	IsWork   bool   // a plain member must not take another user's part away
}

func standalone() []Whole { return []Whole{} }

func work(relation, whole string) []Whole { return []Whole{{whole, relation, true}} }

func part(relation string, wholes ...string) (all []Whole) {
	for _, whole := range wholes {
		all = append(all, Whole{Type: whole, Relation: relation})
	}
	return all
}

// types has a row for each type. It is never modified.
var types = map[string]Type{
	// Links and hints.
	"Reference": {NoApp, Private, NoTrash, NoPlaceholder, standalone()},
	"Hint":      {NoApp, Private, NoTrash, NoPlaceholder, part("about", AnyType)},

	// Chat.
	"Channel":         {"chat", Public, SharedTrash, "create_channel", standalone()},
	"Thread":          {"chat", Private, Trash, NoPlaceholder, work("in_channel", "Channel")},
	"Message":         {"chat", Private, Trash, NoPlaceholder, work("in_channel", "Channel")},
	"Mention":         {"chat", Private, NoTrash, NoPlaceholder, standalone()},
	"Attachment":      {"chat", Private, Trash, NoPlaceholder, part("attached_to", "Message")},
	"ChannelArchival": {NoApp, Public, NoTrash, NoPlaceholder, standalone()},
	"ChatProject":     {NoApp, Public, NoTrash, NoPlaceholder, part("project_of", "Channel")},
	"ChatReadMarker":  {NoApp, Public, NoTrash, NoPlaceholder, standalone()},
	"ChatUnreadMark":  {NoApp, Public, NoTrash, NoPlaceholder, standalone()},

	// Hub. An ActivityItem is derived, and never stored.
	"ActivityItem": {"hub", Public, NoTrash, NoPlaceholder, standalone()},
	"Notification": {"hub", Public, NoTrash, NoPlaceholder, standalone()},
	"Feed":         {"hub", Public, Trash, NoPlaceholder, standalone()},
	"Digest":       {"hub", Public, NoTrash, NoPlaceholder, standalone()},

	// Editor.
	"Document":      {"editor", Public, SharedTrash, AnyKind, standalone()},
	"Section":       {"editor", Public, NoTrash, NoPlaceholder, part("block_of", "Document", "Block")},
	"Block":         {"editor", Public, NoTrash, NoPlaceholder, part("block_of", "Document", "Block")},
	"Comment":       {"editor", Public, Trash, NoPlaceholder, work("comment_on", "Document")},
	"Suggestion":    {"editor", Public, NoTrash, NoPlaceholder, work("proposal_for", "Document")},
	"Branch":        {NoApp, Public, NoTrash, "create_branch", work("proposal_for", "Document")},
	"Review":        {NoApp, Public, NoTrash, NoPlaceholder, part("review_of", "Branch")},
	"Version":       {NoApp, Public, NoTrash, NoPlaceholder, work("version_of", "Document")},
	"SectionLock":   {NoApp, Public, NoTrash, NoPlaceholder, standalone()},
	"DocumentImage": {NoApp, Public, NoTrash, NoPlaceholder, work("image_of", "Document")},

	// Messenger.
	"Room":           {"messenger", Public, SharedTrash, NoPlaceholder, standalone()},
	"RoomMembership": {NoApp, Public, NoTrash, NoPlaceholder, part("in_room", "Room")},
	"UserDevice":     {NoApp, Public, NoTrash, NoPlaceholder, standalone()},
	"CallSession":    {"messenger", Private, NoTrash, NoPlaceholder, part("in_room", "Room")},
	"MediaStream":    {"messenger", Private, NoTrash, NoPlaceholder, standalone()},
	"CallLeave":      {NoApp, Private, NoTrash, NoPlaceholder, standalone()},
	"SharedFile":     {NoApp, Private, Trash, NoPlaceholder, part("in_room", "Room")},
	"FileCopy":       {NoApp, Private, NoTrash, NoPlaceholder, standalone()},
	"RoomSearch":     {NoApp, Private, NoTrash, NoPlaceholder, standalone()},

	// Goals.
	"Goal":      {"goals", Public, Trash, AnyKind, standalone()},
	"Milestone": {"goals", Public, Trash, AnyKind, standalone()},
	"Task":      {"goals", Public, Trash, AnyKind, standalone()},
	"Event":     {"goals", Public, Trash, AnyKind, standalone()},
	"Resource":  {"goals", Public, Trash, AnyKind, standalone()},

	// Learn. A ProgressRecord is private only as coursework, which has a rule of its own.
	"Course":     {"learn", Public, SharedTrash, AnyKind, standalone()},
	"Module":     {"learn", Public, SharedTrash, AnyKind, part("part_of", "Course")},
	"Lesson":     {"learn", Public, SharedTrash, AnyKind, part("part_of", "Module")},
	"Assignment": {"learn", Public, SharedTrash, AnyKind, part("part_of", "Lesson")},
	"ProgressRecord": {"learn", Public, NoTrash, AnyKind, slices.Concat(
		part("part_of", "Assignment"), part("completed_by", "Assignment"), part("grades", "ProgressRecord"),
	)},

	// Subscription.
	"UserIdentity":  {"subscription", Public, Trash, NoPlaceholder, standalone()},
	"Space":         {"subscription", Public, NoTrash, NoPlaceholder, standalone()},
	"Role":          {"subscription", Public, NoTrash, NoPlaceholder, standalone()},
	"Policy":        {"subscription", Public, NoTrash, NoPlaceholder, standalone()},
	"Plan":          {"subscription", Public, NoTrash, NoPlaceholder, standalone()},
	"Subscription":  {"subscription", Public, NoTrash, NoPlaceholder, standalone()},
	"Cancellation":  {NoApp, Public, NoTrash, NoPlaceholder, standalone()},
	"Invitation":    {NoApp, Public, NoTrash, NoPlaceholder, standalone()},
	"InvitationUse": {NoApp, Public, NoTrash, NoPlaceholder, standalone()},
}

// Of returns the row of a type of vertex. Those of the generic graph have the zero Type.
func Of(name string) Type { return types[name] }

// Names returns the names of all types, sorted.
func Names() []string { return slices.Sorted(maps.Keys(types)) }
