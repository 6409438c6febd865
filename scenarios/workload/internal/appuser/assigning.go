package appuser

// AssignMove gives a task to a user, with or without a role, and records some days spent on it. The user then looks at the
// board and at its own notifications.
func AssignMove(s *Session) {
	s.Find(func(task []byte) {
		user, _ := Pick(s, append([][]byte{s.Me}, s.Others...))
		s.Write("assign_member", Fields{"task": task, "user": user}, func([]byte) {
			s.Count("tasks assigned to users")
			s.Write("update_task", Fields{"task": task, "spent": s.Rand().IntN(6)}, nil)
			s.Read("view_kanban", Fields{"limit": 6}, func(View) {})
		})
	}, "Task")
	s.Read("view_hub", Fields{}, func(View) {})
}
