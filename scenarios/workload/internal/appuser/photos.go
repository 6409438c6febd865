package appuser

// maxPhotoBytes is several times what an author offers to all holders at once.
const maxPhotoBytes = 300_000

// PhotoMove attaches a large file to a message in one of the most active channels, or opens one that is there.
func PhotoMove(s *Session) {
	s.Watch("view_inbox", Fields{"limit": 8}, func(inbox View) {
		channels := inbox.Maps("channels")
		if len(channels) == 0 {
			return
		}
		channel := channels[s.Rand().IntN(min(len(channels), 2))].Bytes("channel")
		if s.Rand().IntN(3) == 0 {
			sharePhoto(s, channel)
			return
		}
		s.Watch("view_channel", Fields{"channel": channel, "last": chatPage}, func(v View) { chatOpenAttachment(s, v.Maps("messages")) })
	})
}

func sharePhoto(s *Session, channel []byte) {
	s.Write("send_message", Fields{"channel": channel, "text": "a photo" + s.Canary()}, func(message []byte) {
		s.Write("add_attachment", Fields{
			"message": message, "name": "photo.jpg" + s.Canary(), "media_type": "image/jpeg", "data": fileData(s, maxPhotoBytes),
		}, nil)
	})
}
