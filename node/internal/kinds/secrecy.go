package kinds

// Lasting reports whether a kind builds what members go on working in: channels, rooms, calls, documents, plans, courses
// and the space's settings. Whoever joins a space later can read such operations even if its history is secret. A kind
// that is not listed is read only by the members of its time.
func Lasting(name string) bool {
	switch name {
	case "create_channel", "set_channel_project", "archive_channel", "add_link", "remove_link",
		"create_feed", "configure_feed", "delete_feed",

		"create_room", "rename_room", "delete_room", "add_room_member", "remove_room_member",
		"register_device", "remove_device", "start_call", "join_call", "stay_in_call", "leave_call",

		"create_document", "rename_document", "delete_document", "ingest_file", "add_image",
		"apply_block_op", "undo_edit", "redo_edit", "restore_blocks", "lock_logical_section", "unlock_logical_section",
		"suggest_block_op", "accept_suggestion", "reject_suggestion",
		"create_branch", "review_branch", "merge_branch", "reject_branch", "save_version",

		"create_goal", "update_goal", "delete_goal", "create_milestone", "update_milestone", "delete_milestone",
		"create_task", "create_task_from", "update_task", "delete_task", "move_task", "assign_task", "assign_member", "schedule_task",
		"create_event", "update_event", "delete_event", "create_resource", "update_resource", "delete_resource",
		"add_dependency", "remove_dependency",

		"create_course", "update_course", "delete_course", "build_course", "create_module", "update_module", "delete_module",
		"create_lesson", "update_lesson", "delete_lesson", "create_assignment", "update_assignment", "delete_assignment",
		"add_prerequisite", "remove_prerequisite",

		"set_profile", "delete_profile", "configure_space", "define_policy", "delete_policy", "define_role", "delete_role",
		"define_plan", "update_plan", "retire_plan", "record_subscription", "cancel_subscription",
		"create_invitation", "withdraw_invitation", "use_invitation":
		return true
	}
	return false
}

// PrivateType reports whether a private operation may create a type of vertex. Only some members of a space read such an
// operation, so it must add nothing to what they share with the others, such as a goal's tasks or a room's members.
func PrivateType(name string) bool {
	switch name {
	case "Thread", "Message", "Mention", "Attachment", "CallSession", "MediaStream", "CallLeave", "SharedFile", "FileCopy",
		"RoomSearch", "Reference", "Hint":
		return true
	}
	return false
}
