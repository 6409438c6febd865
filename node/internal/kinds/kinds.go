// Package kinds has the tables of operation kinds, of the applications' types of vertex, and of their registers.
// It lies below node/op, and not with the applications, because the journal, the rights and the encryption of a space
// must classify an operation without knowing what it does.
package kinds

import (
	"maps"
	"slices"
)

// Kind describes one kind of operation.
type Kind struct {
	// Schema is the schema version that introduced the kind. A node with an older schema stores and forwards such an
	// operation but does not apply it (VER-4). A released schema is frozen: nodes of one release must agree on it.
	Schema uint64
	// Sealable is set for kinds that only change the graph, which are encrypted in a sealed space (SEC-1). What every
	// replica must read, above all the rights, is never sealed.
	Sealable bool
	// SealsArgs is set for kinds that change no graph, but whose arguments tell of a task's input or output. Node release
	// 5 encrypts them in a sealed space. Older releases refuse to sign them there, and cannot read them.
	SealsArgs bool
	// Readers must be stated for every sealable kind.
	Readers Readers
}

// Readers says who can read an operation in a space whose history is secret. Zero is unstated.
type Readers uint8

// The values of Readers.
const (
	CurrentMembers Readers = iota + 1 // the members of its time
	AllMembers                        // later members too: it is lasting
	ByElements                        // it is lasting if it changes only what lasting operations created: see op.Draft.Lasting
)

// applicationSchema is the schema that introduced the applications.
const applicationSchema = 4

// table has a row for each kind, by name. It is never modified.
var table = map[string]Kind{
	// Spaces and rights.
	"space.create":    {Schema: 1},
	"rights.grant":    {Schema: 1},
	"rights.revoke":   {Schema: 1},
	"rights.delegate": {Schema: 1},
	"rights.recall":   {Schema: 1},
	"rights.time":     {Schema: 1},
	"rights.epoch":    {Schema: 1},

	"rights.checkpoint": {Schema: 6},
	"rights.erasure":    {Schema: 6},
	"rights.accept":     {Schema: 6},

	// Replication and encryption.
	"replica.place": {Schema: 2},
	"keys.share":    {Schema: 2},
	"sealed":        {Schema: 2},
	"keys.private":  {Schema: 5},
	"private":       {Schema: 5},

	// Compute.
	"compute.offer":  {Schema: 1},
	"compute.task":   {Schema: 1, SealsArgs: true},
	"compute.extend": {Schema: 1, SealsArgs: true},
	"compute.result": {Schema: 1, SealsArgs: true},
	"compute.accept": {Schema: 1, SealsArgs: true},

	// Private tasks.
	"compute.terms":    {Schema: 3},
	"compute.evidence": {Schema: 3, SealsArgs: true},

	// Tasks with commit-reveal.
	"compute.blind_task": {Schema: 3, SealsArgs: true},
	"compute.commitment": {Schema: 3, SealsArgs: true},
	"compute.close":      {Schema: 3, SealsArgs: true},
	"compute.reveal":     {Schema: 3, SealsArgs: true},

	// Direct edits of the graph.
	"graph.edit":     {Schema: 1, Sealable: true, Readers: ByElements},
	"text.edit":      {Schema: 1, Sealable: true, Readers: CurrentMembers},
	"structure.edit": {Schema: 2, Sealable: true, Readers: CurrentMembers},

	// Chat.
	"create_channel":  {Schema: 1, Sealable: true, Readers: AllMembers},
	"create_thread":   {Schema: 1, Sealable: true, Readers: CurrentMembers},
	"send_message":    {Schema: 1, Sealable: true, Readers: CurrentMembers},
	"edit_message":    {Schema: 1, Sealable: true, Readers: CurrentMembers},
	"delete_message":  {Schema: 1, Sealable: true, Readers: CurrentMembers},
	"add_reaction":    {Schema: 2, Sealable: true, Readers: CurrentMembers},
	"remove_reaction": {Schema: 2, Sealable: true, Readers: CurrentMembers},

	// Links and hints, which all applications share.
	"add_link":     application(AllMembers),
	"remove_link":  application(AllMembers),
	"post_hint":    application(CurrentMembers),
	"dismiss_hint": application(CurrentMembers),

	// Chat's attachments and read markers.
	"add_attachment":      application(CurrentMembers),
	"remove_attachment":   application(CurrentMembers),
	"mark_chat_read":      application(CurrentMembers),
	"mark_chat_unread":    application(CurrentMembers),
	"set_channel_project": application(AllMembers),
	"archive_channel":     {Schema: 6, Sealable: true, Readers: AllMembers},

	// Hub.
	"create_feed":             application(AllMembers),
	"configure_feed":          application(AllMembers),
	"delete_feed":             application(AllMembers),
	"follow_element":          application(CurrentMembers),
	"unfollow_element":        application(CurrentMembers),
	"mark_notifications_read": application(CurrentMembers),
	"publish_digest":          application(CurrentMembers),

	// Editor.
	"create_document":        application(AllMembers),
	"rename_document":        application(AllMembers),
	"delete_document":        application(AllMembers),
	"apply_block_op":         application(AllMembers),
	"lock_logical_section":   application(AllMembers),
	"unlock_logical_section": application(AllMembers),
	"add_comment":            application(CurrentMembers),
	"resolve_comment":        application(CurrentMembers),
	"delete_comment":         application(CurrentMembers),
	"suggest_block_op":       application(AllMembers),
	"accept_suggestion":      application(AllMembers),
	"reject_suggestion":      application(AllMembers),
	"create_branch":          application(AllMembers),
	"review_branch":          application(AllMembers),
	"merge_branch":           application(AllMembers),
	"reject_branch":          application(AllMembers),
	"save_version":           application(AllMembers),
	"undo_edit":              {Schema: 5, Sealable: true, Readers: AllMembers},
	"redo_edit":              {Schema: 5, Sealable: true, Readers: AllMembers},
	"restore_blocks":         {Schema: 5, Sealable: true, Readers: AllMembers},
	"add_image":              {Schema: 5, Sealable: true, Readers: AllMembers},

	// Messenger.
	"create_room":        application(AllMembers),
	"rename_room":        application(AllMembers),
	"delete_room":        application(AllMembers),
	"add_room_member":    application(AllMembers),
	"remove_room_member": application(AllMembers),
	"register_device":    application(AllMembers),
	"remove_device":      application(AllMembers),
	"start_call":         application(AllMembers),
	"join_call":          application(AllMembers),
	"stay_in_call":       {Schema: 5, Sealable: true, Readers: AllMembers},
	"leave_call":         application(AllMembers),
	"offer_file":         application(CurrentMembers),
	"keep_file":          application(CurrentMembers),
	"withdraw_file":      application(CurrentMembers),
	"create_task_from":   application(AllMembers),
	"save_room_search":   application(CurrentMembers),

	// Goals.
	"create_goal":       application(AllMembers),
	"update_goal":       application(AllMembers),
	"delete_goal":       application(AllMembers),
	"create_milestone":  application(AllMembers),
	"update_milestone":  application(AllMembers),
	"delete_milestone":  application(AllMembers),
	"create_task":       application(AllMembers),
	"update_task":       application(AllMembers),
	"delete_task":       application(AllMembers),
	"create_event":      application(AllMembers),
	"update_event":      application(AllMembers),
	"delete_event":      application(AllMembers),
	"create_resource":   application(AllMembers),
	"update_resource":   application(AllMembers),
	"delete_resource":   application(AllMembers),
	"move_task":         application(AllMembers),
	"assign_task":       application(AllMembers),
	"assign_member":     {Schema: 6, Sealable: true, Readers: AllMembers},
	"schedule_task":     application(AllMembers),
	"add_dependency":    application(AllMembers),
	"remove_dependency": application(AllMembers),

	// Learn.
	"create_course":       application(AllMembers),
	"update_course":       application(AllMembers),
	"delete_course":       application(AllMembers),
	"create_module":       application(AllMembers),
	"update_module":       application(AllMembers),
	"delete_module":       application(AllMembers),
	"create_lesson":       application(AllMembers),
	"update_lesson":       application(AllMembers),
	"delete_lesson":       application(AllMembers),
	"create_assignment":   application(AllMembers),
	"update_assignment":   application(AllMembers),
	"delete_assignment":   application(AllMembers),
	"build_course":        application(AllMembers),
	"add_prerequisite":    application(AllMembers),
	"remove_prerequisite": application(AllMembers),
	"complete_lesson":     application(CurrentMembers),
	"submit_assignment":   application(CurrentMembers),
	"grade_submission":    application(CurrentMembers),

	// Subscription.
	"set_profile":         application(AllMembers),
	"delete_profile":      application(AllMembers),
	"configure_space":     application(AllMembers),
	"define_policy":       application(AllMembers),
	"delete_policy":       application(AllMembers),
	"define_role":         application(AllMembers),
	"delete_role":         application(AllMembers),
	"define_plan":         application(AllMembers),
	"update_plan":         application(AllMembers),
	"retire_plan":         application(AllMembers),
	"record_subscription": application(AllMembers),
	"cancel_subscription": application(AllMembers),
	"create_invitation":   {Schema: 5, Sealable: true, Readers: AllMembers},
	"withdraw_invitation": {Schema: 5, Sealable: true, Readers: AllMembers},
	"use_invitation":      {Schema: 5, Sealable: true, Readers: AllMembers},

	// The trash.
	"restore_element": {Schema: 6, Sealable: true, Readers: ByElements},

	// Ingestion.
	"ingest_file": application(AllMembers),
}

// application returns the row of a kind that an application of schema 4 signs. Its name has no dot.
func application(readers Readers) Kind {
	return Kind{Schema: applicationSchema, Sealable: true, Readers: readers}
}

// Lasting reports whether a kind builds what members go on working in, such as channels, documents and the space's settings.
// Whoever joins a space later can read such operations even if its history is secret.
func Lasting(name string) bool { return table[name].Readers == AllMembers }

// OfApplication reports whether a kind came with the applications or later. The texts that it edits are then those of
// documents, and not of the generic graph.
func OfApplication(name string) bool { return table[name].Schema >= applicationSchema }

// Lookup returns the row of a kind. For an unknown kind it returns the zero Kind and false.
func Lookup(name string) (Kind, bool) {
	k, ok := table[name]
	return k, ok
}

// Names returns the names of all kinds, sorted.
func Names() []string { return slices.Sorted(maps.Keys(table)) }
