package appuser

import "bytes"

// CurateMove archives or reopens a channel, whoever created it, or mentions a user in one of the user's comments.
func CurateMove(s *Session) {
	if s.Rand().IntN(2) == 0 {
		mentionInComment(s)
		return
	}
	s.Watch("view_archive", Fields{}, func(v View) {
		if row, found := Pick(s, v.Maps("channels")); found {
			fields := Fields{"channel": row.Bytes("channel"), "archived": !row.Bool("archived")}
			s.Write("archive_channel", fields, func([]byte) { s.Count("channels archived or reopened") })
		}
	})
}

// mentionInComment also links the comments of others, which mentions nobody. The user then looks at its own notifications.
func mentionInComment(s *Session) {
	s.Read("view_access", Fields{}, func(v View) {
		for _, member := range v.Maps("members") {
			if bytes.Equal(member.Bytes("user"), s.Me) && member.Bytes("profile") == nil {
				s.Write("set_profile", Fields{"name": "commenter" + s.Canary()}, nil)
			}
		}
	})
	s.Find(func(document []byte) {
		s.Read("view_document", Fields{"document": document}, func(v View) {
			fields := editorRange(s, v)
			fields["text"] = editorWords(s, 4) + s.Canary()
			s.Write("add_comment", fields, func(comment []byte) { s.Link(comment, "mentions", "UserIdentity") })
			if other, found := Pick(s, v.Maps("comments")); found {
				s.Link(other.Bytes("comment"), "mentions", "UserIdentity")
			}
		})
	}, "Document")
	s.Watch("view_hub", Fields{}, func(v View) {
		for _, n := range v.Maps("notifications") {
			if n.Text("reason") == "mention" && n.Text("type") == "Comment" {
				s.Count("mentions in comments seen")
			}
		}
	})
}
