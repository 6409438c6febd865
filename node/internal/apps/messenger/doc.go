// Package messenger adds rooms, calls, files and voice to chat (APP-MESSENGER). docs/lgos/apps/messenger.md introduces it.
//
// It has two modules. Module is a projection of the graph. MediaModule has the requests that need the node's keys or
// direct frames: the graph says who may take part and where they are, and files and voice travel outside it.
//
// # Types
//
// Any writer creates each type. Everything is fixed at creation unless a writer is named.
//
//   - Room. Registers: kind; title (manager). Relations: talks_in a Channel. Deleted by: manager.
//   - RoomMembership. Registers: user, member. Relations: in_room. Deleted by: nobody.
//   - UserDevice. Registers: address, key; name (creator). Deleted by: creator.
//   - CallSession. Registers: title. Relations: in_room. Deleted by: nobody.
//   - MediaStream, one for each join. Registers: key; present_until (its node's renewals). Relations: in_call, on_device.
//     Deleted by: nobody.
//   - CallLeave. Relations: in_call. Deleted by: nobody.
//   - SharedFile. Registers: name, size, hash, chunks (the SHA-256 of each). Relations: in_room. Deleted by: creator,
//     admins.
//   - FileCopy. Relations: copy_of, on_device. Deleted by: nobody.
//   - RoomSearch. Registers: phrase, ranking, hits. Deleted by: nobody.
//
// # Views and replies
//
// Views omit what an author was not entitled to write, and links into unreadable rooms. Of several rooms that name a
// channel, the oldest by its creator has it. "limit" and "last" are at most 1,000.
//
//	ROOM     {room, title, kind, creator, member, channel, member_count, active_calls}   the last three: null, 0, 0 if unreadable
//	         under charter version 3 also {manager: user or null, barred: whether the manager has removed this user}
//	CALL     {call, title, starter, status: ringing|active|ended, participants: [{user, stream, device}], events, links}
//	EXCERPT  {message, room, author, text}
//
//	view_rooms {limit}           own rooms, then the others; each newest first
//	  {rooms: [ROOM], total, devices: [{device, name, address}], search: null or {search, phrase, ranking, hits: [EXCERPT]}}
//	  under charter version 3 also {hidden_channels: those of closed rooms that are unreadable or deleted}
//	view_room {room, last}       only {found: false} if the room is absent or unreadable; lists are oldest first
//	  ROOM and {found, members: [user], messages: [{message, author, text, thread, links}], calls: [CALL],
//	            files: [{file, name, author, size, hash, chunks, holders}], links, hints}
//	view_call {call, last}       CALL and {found, room, history: [{event: join|leave, user, clock}], hints}
//	view_room_messages {last}    {messages: [EXCERPT]}, of all rooms of which the user is a member
//
//	fetch_file  {state: running}, then {state: done|failed, data or reason and why, chunks, resumed, retried, rejected, sources}
//
// # Presence
//
// A tab may close without leaving its call. So a join is a lease of 3 minutes, which the node renews every minute with a
// stay_in_call operation. Renewals count towards quotas, and a scoped grant must permit them. When a lease expires, the
// participant's place is free again, but it still gets sound while the call has room. After a readmission or the room's
// restoration, it is listed again within a minute. Release 4 has no leases.
//
// Release 6 adds three rules:
//
//   - Neighbours exchange their times. A node whose clock is over 30 s from their median uses that median for calls.
//   - A call that nobody joins ends after 2 minutes.
//   - Calls that are started in one room concurrently, and within 30 s, are one call. Each of their ids stands for it, and
//     the room lists the first, with the others under "merged".
//
// # Files and voice
//
// A file is content. Voice, and chunks exchanged with release 4, use X25519, HKDF and AES-256-GCM, with a key per direction.
// Those chunks use the devices' keys, and go only to readers of the room. Voice uses the streams' keys, which are never
// stored.
//
// # Requests and replies of a call
//
// These requests are denied unless the user has joined the call on this node since its boot.
//
//   - speak replies {stream, first, frames, queued}: the first frame's sequence number and, from release 5 on, how many wait
//     ahead of it.
//   - send_caption replies {state: done, text, stream, seq, to}, where "to" lists the receivers' streams.
//   - translate_speech replies {state: running}, then as send_caption, or {state: failed, why}. Speech without words has no "seq".
//
// The requests play_call and listen reply as follows. The latter has no jitter buffer, and replies every 100 ms.
//
//	play_call  {state: playing|ended, stream, now,                     stream is the user's own; empty lists are left out
//	            frames: [{stream, seq, sent, arrived, at and audio, or dropped: late|skipped}],
//	            streams: [{stream, user, played, late, skipped, lost}],    totals, for the stream of the frames
//	            captions: [{stream, user, seq, text, translated}]}
//	listen     {state: listening|ended, frames: [{stream, seq, sent, arrived, audio}],
//	            streams: [{stream, user, received, lost, jitter_us}]}      loss and jitter as in RFC 3550
//
// Times are microseconds on the node's monotonic clock, and "at" is when to play a frame. "sent" is on the speaker's clock.
// It wraps at 32 bits, as "arrived" does in "listen".
//
// # The scope of a write
//
// The readers of an operation are its scope.
//
//   - A write that changes an element that a private operation created has that element's scope.
//   - One that only creates threads, messages, attachments, calls, files, links or hints, and relates one to something in a
//     closed room, has that room's.
//   - Under charter version 3, so has a private room's title. create_room signs a second operation for it, and stores both
//     or neither.
//   - A saved search is for the user alone.
//   - Under charter version 3, an answer and its grades are for the learner, the teacher and the owners.
//   - Anything else, such as add_room_member or create_task_from, is for the whole space.
//
// Readers ignore a private operation that creates a type of vertex that cannot be private, edits a text or changes an
// element outside its scope. A deleted room's channel stays closed until it gets another.
//
// Rooms use the mechanism of sealed spaces, with the kinds keys.private and "private", which also name the scope. A new
// member and its linked devices get all earlier keys, or under "sealed: joined" only those of calls and titles. After a
// removal from the room or the space, the next writer begins a new key epoch. Nobody writes under an epoch that an outsider
// began.
//
// # Sound
//
// A frame is 60 bytes for 20 ms, sent unreliably to each participant. The page uses mono Opus at 24 kbit/s. A sender catches
// up on delays of up to 100 ms.
//
// The jitter buffer aims 80 ms above the greatest delay of the last 5 to 10 s, and plays every frame within 600 ms of its
// arrival. A frame is "late" if it misses its turn, and "skipped" to shorten the delay. The page adds 40 ms for decoding. A
// stalled speaker drops quiet frames while over 2 wait, and any while over 15 do.
//
// # Captions and translation
//
// A caption has at most 2,000 bytes. It is repeated every 500 ms until shown, and given up after 20 s or behind 64 newer
// ones.
//
// A speaker can switch on a Whisper model, which translates into English on that speaker's own device, with at most three
// utterances waiting. The page turns noise suppression off, which improves translations. It ends an utterance after 15 s, or
// at a pause of 0.7 s (2 s while under 1.5 s was said). Listeners' browsers read translations aloud only with a localService
// English voice, and against echo, the listener's microphone starts no utterance while it speaks.
//
// Translations are rough, and vary with small changes of the signal. The 2 s pause was tuned on the test clip.
//
// # Limits
//
//   - Release 4 keeps 16 MiB of files in memory, and after a restart is still listed as their holder, but serves none until
//     it fetches them again. The files that it offers are not replicated, and last only on newer nodes that keep_file them.
//   - A tab is in one call at a time. The page shows a room's latest 1,000 messages, and older ones only in Chat.
//   - A change in a watched room costs time linear in its messages.
//
// # Members of a room
//
// Under charter version 3:
//
//   - When a member leaves or is removed, its concurrent writes and additions are invalidated with the reason "room",
//     unless they are final. So is all that rests on them. Its removals of others stand.
//   - A user whom the manager removes from a guild room cannot write in its channel or join again until a member adds them.
//     A member of a guild room can back-date its joining, and so appear to be the longest-serving.
//   - An expiry, a demotion or a recall ends no membership.
//   - If no member may write, an admin may delete the room, but gets no key.
//   - If the room's creation is invalidated, its messages stay in the channel, for those who have their keys.
//   - An upgrade of the space leaves members and messages as they were.
//
// Versions 1 and 2 replay the changes by (clock, id). There the creator always manages the room, a revoked user who returns
// is a member again, and a removed one can back-date additions.
//
// A write is denied as "private" if its user is outside the room, or if it mixes scopes.
//
// # Agents in a room
//
// Once a run's query has named or shown a private element, it may write only into that room. Its hints about other elements
// are encrypted for the user's devices alone, and a run with "verify" fails rather than send a job to workers. Under
// version 3 and "sealed: joined", a run that has read secret history is confined to such hints too, except for lasting work
// such as a course.
//
// # Limits of calls
//
//   - Loss counts only gaps between frames that arrived, so not audio sent before a link opens.
//   - A backlog of operations can make audio late, and so can a file that is exchanged with release 4. Release 4 shows no
//     captions.
//   - Calls are tested by playing a WAV file as the microphone and comparing loudness at both ends every 20 ms, and with
//     "speechSynthesis" replaced.
//   - No Byzantine strategy forges direct frames.
package messenger
