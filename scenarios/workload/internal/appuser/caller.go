package appuser

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Counts of calls.
const (
	AudioPlayed      = "batches of audio played"
	CaptionsSeen     = "captions seen"
	TranslationsSeen = "translated captions seen"
)

const (
	voiceFrameBytes  = 60
	speechFrameBytes = 640 // of PCM, for the same 20 ms
	maxVoiceFrames   = 500 // in one request
)

// Caller is a user who takes part in the one call of a private room, and says something in each move. The simulator has no
// codec, so its frames are random bytes of the right number and size.
type Caller struct {
	Speech []byte // what it says, as the input of Job
	Job    string // translates Speech; if it is empty, the user types its captions

	begun   bool
	joining bool
	call    []byte // that it has joined
}

// Move enters the call, if this is the first move of a boot, and otherwise speaks.
func (u *Caller) Move(s *Session) {
	switch {
	case !u.begun:
		u.begun = true
		s.Write("register_device", Fields{"name": "headset"}, func([]byte) { u.awaitRoom(s) })
	case u.call == nil:
	case u.Job == "":
		speakFor(s, u.call, 50+s.Rand().IntN(100))
		for range 1 + s.Rand().IntN(2) {
			typeCaption(s, u.call)
		}
	default:
		speakFor(s, u.call, min(len(u.Speech)/speechFrameBytes, maxVoiceFrames))
		s.Request("translate_speech", Fields{"call": u.call, "speech": u.Speech, "job": u.Job}, func(r *step.Reply) bool {
			return Decode(r.Body).Text("state") != "running"
		})
	}
}

const callRoomTitle = "Conference"

// awaitRoom waits for the room, which the first user opens if it sees none, and then for its call.
func (u *Caller) awaitRoom(s *Session) {
	mayOpen := s.First
	var watched bool
	s.Request("view_rooms", Fields{"subscribe": true, "limit": 1000}, func(r *step.Reply) bool {
		for _, room := range Decode(r.Body).Maps("rooms") {
			if !watched && room.Text("title") == callRoomTitle && room.Bool("member") {
				watched = true
				u.awaitCall(s, room.Bytes("room"))
			}
		}
		if mayOpen && !watched {
			openCallRoom(s)
		}
		mayOpen = false
		return r.Status != step.Shown
	})
}

func openCallRoom(s *Session) {
	s.Write("create_channel", Fields{"name": callRoomTitle}, func(channel []byte) {
		s.Write("create_room", Fields{"title": callRoomTitle, "kind": "private", "channel": channel}, func(room []byte) {
			for _, other := range s.Others {
				s.Write("add_room_member", Fields{"room": room, "user": other}, nil)
			}
			s.Write("start_call", Fields{"room": room, "title": "weekly" + s.Canary()}, nil)
		})
	})
}

func (u *Caller) awaitCall(s *Session, room []byte) {
	s.Request("view_room", Fields{"room": room, "subscribe": true}, func(r *step.Reply) bool {
		calls := Decode(r.Body).Maps("calls")
		if len(calls) > 0 && !u.joining && s.Now() < s.Calm() {
			u.joining = true
			call := calls[0].Bytes("call")
			s.Write("join_call", Fields{"call": call}, func([]byte) {
				u.call = call
				playCall(s, call, func() { u.call = nil })
				// With this the checkers see what reaches the jitter buffer.
				s.Request("listen", Fields{"call": call}, func(r *step.Reply) bool { return Decode(r.Body).Text("state") != "listening" })
			})
		}
		return r.Status != step.Shown
	})
}

// playCall plays a call until it ends. Release 4 denies that.
func playCall(s *Session, call []byte, ended func()) {
	s.Request("play_call", Fields{"call": call}, func(r *step.Reply) bool {
		v := Decode(r.Body)
		if len(v.Maps("frames")) > 0 {
			s.Count(AudioPlayed)
		}
		for _, caption := range v.Maps("captions") {
			s.Count(CaptionsSeen)
			if caption.Bool("translated") {
				s.Count(TranslationsSeen)
			}
		}
		if v.Text("state") == "playing" {
			return false
		}
		ended()
		return true
	})
}

func speakFor(s *Session, call []byte, frames int) {
	s.Read("speak", Fields{"call": call, "audio": randomMedia(s, frames*voiceFrameBytes)}, func(View) {})
}

// typeCaption sends a caption that begins like no other text, so that the checkers can look for it.
func typeCaption(s *Session, call []byte) {
	s.Read("send_caption", Fields{"call": call, "text": fmt.Sprintf("%016x is the code", s.Rand().Uint64())}, func(View) {})
}
