// Package kinds is the table of operation kinds. It lies below node/op, and not with the applications, because the
// journal, the rights and the encryption of a space must classify an operation without knowing what it does.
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
}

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
	"graph.edit":     {Schema: 1, Sealable: true},
	"text.edit":      {Schema: 1, Sealable: true},
	"structure.edit": {Schema: 2, Sealable: true},

	// Chat.
	"create_channel":  {Schema: 1, Sealable: true},
	"create_thread":   {Schema: 1, Sealable: true},
	"send_message":    {Schema: 1, Sealable: true},
	"edit_message":    {Schema: 1, Sealable: true},
	"delete_message":  {Schema: 1, Sealable: true},
	"add_reaction":    {Schema: 2, Sealable: true},
	"remove_reaction": {Schema: 2, Sealable: true},

	// Links and hints, which all applications share.
	"add_link":     application(),
	"remove_link":  application(),
	"post_hint":    application(),
	"dismiss_hint": application(),

	// Chat's attachments and read markers.
	"add_attachment":      application(),
	"remove_attachment":   application(),
	"mark_chat_read":      application(),
	"mark_chat_unread":    application(),
	"set_channel_project": application(),
	"archive_channel":     {Schema: 6, Sealable: true},

	// Hub.
	"create_feed":             application(),
	"configure_feed":          application(),
	"delete_feed":             application(),
	"follow_element":          application(),
	"unfollow_element":        application(),
	"mark_notifications_read": application(),
	"publish_digest":          application(),

	// Editor.
	"create_document":        application(),
	"rename_document":        application(),
	"delete_document":        application(),
	"apply_block_op":         application(),
	"lock_logical_section":   application(),
	"unlock_logical_section": application(),
	"add_comment":            application(),
	"resolve_comment":        application(),
	"delete_comment":         application(),
	"suggest_block_op":       application(),
	"accept_suggestion":      application(),
	"reject_suggestion":      application(),
	"create_branch":          application(),
	"review_branch":          application(),
	"merge_branch":           application(),
	"reject_branch":          application(),
	"save_version":           application(),
	"undo_edit":              {Schema: 5, Sealable: true},
	"redo_edit":              {Schema: 5, Sealable: true},
	"restore_blocks":         {Schema: 5, Sealable: true},
	"add_image":              {Schema: 5, Sealable: true},

	// Messenger.
	"create_room":        application(),
	"rename_room":        application(),
	"delete_room":        application(),
	"add_room_member":    application(),
	"remove_room_member": application(),
	"register_device":    application(),
	"remove_device":      application(),
	"start_call":         application(),
	"join_call":          application(),
	"stay_in_call":       {Schema: 5, Sealable: true},
	"leave_call":         application(),
	"offer_file":         application(),
	"keep_file":          application(),
	"withdraw_file":      application(),
	"create_task_from":   application(),
	"save_room_search":   application(),

	// Goals.
	"create_goal":       application(),
	"update_goal":       application(),
	"delete_goal":       application(),
	"create_milestone":  application(),
	"update_milestone":  application(),
	"delete_milestone":  application(),
	"create_task":       application(),
	"update_task":       application(),
	"delete_task":       application(),
	"create_event":      application(),
	"update_event":      application(),
	"delete_event":      application(),
	"create_resource":   application(),
	"update_resource":   application(),
	"delete_resource":   application(),
	"move_task":         application(),
	"assign_task":       application(),
	"assign_member":     {Schema: 6, Sealable: true},
	"schedule_task":     application(),
	"add_dependency":    application(),
	"remove_dependency": application(),

	// Learn.
	"create_course":       application(),
	"update_course":       application(),
	"delete_course":       application(),
	"create_module":       application(),
	"update_module":       application(),
	"delete_module":       application(),
	"create_lesson":       application(),
	"update_lesson":       application(),
	"delete_lesson":       application(),
	"create_assignment":   application(),
	"update_assignment":   application(),
	"delete_assignment":   application(),
	"build_course":        application(),
	"add_prerequisite":    application(),
	"remove_prerequisite": application(),
	"complete_lesson":     application(),
	"submit_assignment":   application(),
	"grade_submission":    application(),

	// Subscription.
	"set_profile":         application(),
	"delete_profile":      application(),
	"configure_space":     application(),
	"define_policy":       application(),
	"delete_policy":       application(),
	"define_role":         application(),
	"delete_role":         application(),
	"define_plan":         application(),
	"update_plan":         application(),
	"retire_plan":         application(),
	"record_subscription": application(),
	"cancel_subscription": application(),
	"create_invitation":   {Schema: 5, Sealable: true},
	"withdraw_invitation": {Schema: 5, Sealable: true},
	"use_invitation":      {Schema: 5, Sealable: true},

	// The trash.
	"restore_element": {Schema: 6, Sealable: true},

	// Ingestion.
	"ingest_file": application(),
}

// application returns the row of a kind that an application of schema 4 signs. Its name has no dot.
func application() Kind { return Kind{Schema: 4, Sealable: true} }

// Lookup returns the row of a kind. For an unknown kind it returns the zero Kind and false.
func Lookup(name string) (Kind, bool) {
	k, ok := table[name]
	return k, ok
}

// Names returns the names of all kinds, sorted.
func Names() []string { return slices.Sorted(maps.Keys(table)) }
