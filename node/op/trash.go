package op

// Restorable reports whether a deleted vertex of an application's type goes to the trash. Those that stand for a right or a
// setting, such as devices, locks, invitations and roles, stay deleted. Replicas must agree on this list.
func Restorable(vertexType string) bool {
	switch vertexType {
	case "Channel", "Thread", "Message", "Attachment", "Feed", "Document", "Comment", "Room", "SharedFile",
		"Goal", "Milestone", "Task", "Event", "Resource", "Course", "Module", "Lesson", "Assignment", "UserIdentity":
		return true
	}
	return false
}

// HoldsWork reports whether a kind of operation creates, with a vertex of some type, a container in which any member may
// write, and without which no view shows what they wrote. Replicas must agree on this too.
func HoldsWork(kind, vertexType string) bool {
	const firstWithApplications = 4
	switch vertexType {
	case "Channel":
		return kind == CreateChannel
	case "Branch":
		return kind == "create_branch"
	case "Document", "Goal", "Milestone", "Task", "Event", "Resource", "Course", "Module", "Lesson", "Assignment", "ProgressRecord":
		schema, _ := SchemaOf(kind)
		return schema >= firstWithApplications
	}
	return false
}
