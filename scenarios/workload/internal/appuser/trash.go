package appuser

import "strings"

// Counts in the ledger.
const (
	trashSeen = "deleted elements seen in the trash"
	restored  = "elements restored"
)

// TrashMove deletes something of any application, and looks into the trash. In half of the moves it restores something there.
func TrashMove(s *Session) {
	if s.Rand().IntN(3) > 0 {
		deleteAny(s)
	}
	look := s.Read
	if s.Rand().IntN(4) == 0 {
		look = s.Watch
	}
	look("view_trash", Fields{}, func(v View) {
		item, found := Pick(s, v.Maps("items"))
		if !found {
			return
		}
		s.Count(trashSeen)
		if s.Rand().IntN(2) == 0 {
			s.Write("restore_element", Fields{"element": item.Bytes("element")}, func([]byte) { s.Count(restored) })
		}
	})
}

// deleteAny deletes a vertex of the first of some random types that the space has. It ignores whose that is, so some requests
// are denied.
func deleteAny(s *Session) {
	types := []string{
		"Channel", "Thread", "Message", "Attachment", "Feed", "Document", "Comment", "Room", "SharedFile",
		"Goal", "Milestone", "Task", "Event", "Resource", "Course", "Module", "Lesson", "Assignment",
	}
	s.Rand().Shuffle(len(types), func(i, k int) { types[i], types[k] = types[k], types[i] })
	deleteFirst(s, types[:len(types)/2])
}

func deleteFirst(s *Session, types []string) {
	if len(types) == 0 {
		return
	}
	s.Read("query", Fields{"query": types[0] + " | first 50"}, func(v View) {
		chosen, found := Pick(s, get[[]any](v, "elements"))
		if !found {
			deleteFirst(s, types[1:])
			return
		}
		request, field := deletionOf(types[0])
		element, _ := chosen.([]byte)
		s.Write(request, Fields{field: element}, func([]byte) { s.Read("view_trash", Fields{}, func(View) {}) })
	})
}

// deletionOf returns the request that deletes a type of vertex, and the field that names it.
func deletionOf(vertexType string) (request, field string) {
	switch vertexType {
	case "Channel", "Thread":
		return "graph_delete", "element"
	case "Attachment":
		return "remove_attachment", "attachment"
	case "SharedFile":
		return "withdraw_file", "file"
	}
	field = strings.ToLower(vertexType)
	return "delete_" + field, field
}
