package appuser

const brokenLinksSeen = "links seen whose other end was gone"

// linksRoutine links the elements of all applications, annotates them, and tidies up links whose other end is gone.
func linksRoutine() Routine {
	return Routine{App: "links", New: func() func(*Session) { return linksMove }}
}

func linksMove(s *Session) {
	s.Find(func(e []byte) {
		s.Watch("view_links", Fields{"element": e}, func(v View) {
			link, linked := Pick(s, v.Maps("links"))
			hint, hinted := Pick(s, v.Maps("hints"))
			switch choice := s.Rand().IntN(8); {
			case linked && link.Text("state") != "live":
				s.Count(brokenLinksSeen)
				s.Write("remove_link", Fields{"reference": link.Bytes("reference")}, nil)
			case linked && choice == 0:
				s.Write("remove_link", Fields{"reference": link.Bytes("reference")}, nil)
			case hinted && choice == 1:
				s.Write("dismiss_hint", Fields{"hint": hint.Bytes("hint")}, nil)
			case choice < 4:
				s.Write("post_hint", Fields{"about": e, "kind": []string{"note", "rating"}[choice%2], "value": s.Rand().IntN(5)}, nil)
			default:
				s.Link(e, "see also", "Message", "Message", "Channel", "Task", "Document", "Lesson")
			}
		})
	}, "Channel", "Channel", "Message", "Task", "Document")
}
