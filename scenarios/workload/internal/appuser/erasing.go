package appuser

// EraseMove has the user's own text erased in something of the trash, or else in the deleted passages of a document.
func EraseMove(s *Session) {
	if s.Rand().IntN(2) == 0 {
		deleteAny(s)
	}
	s.Read("view_trash", Fields{}, func(v View) {
		item, found := Pick(s, v.Maps("items"))
		if found && s.Rand().IntN(4) > 0 {
			erase(s, item.Bytes("element"))
			return
		}
		s.Read("view_documents", Fields{}, func(v View) {
			document, found := Pick(s, v.Maps("documents"))
			if found {
				erase(s, document.Bytes("document"))
			}
		})
	})
}

func erase(s *Session, element []byte) {
	s.Write("erase_text", Fields{"element": element}, func([]byte) { s.Read("view_trash", Fields{}, func(View) {}) })
}
