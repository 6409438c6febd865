// Package chat is the application Chat (APP-CHAT), in two modules. Module has the channels, threads and messages of every
// node release; node/app/chat, which is exported, drafts and renders them. InboxModule has what schema 4 introduced.
//
// # Types
//
// Release 4 adds four immutable types, which any writer may create:
//
//   - Attachment. Registers: name, media_type, size, hash. Relation: attached_to a Message. Deleted by: its creator, admins.
//   - ChatReadMarker. Registers: channel, thread, clock, through. Deleted by: nobody.
//   - ChatUnreadMark. Relation: marks_unread a Message. Deleted by: nobody.
//   - ChatProject. Registers: name. Relation: project_of a Channel. Deleted by: its creator, admins.
//
// Only attachments by the message's author are shown. A channel's project is the live Goal that it linked last, or else its
// newest ChatProject. Of a message's several channels or threads the oldest relation counts, except in view_chat.
//
// # Views
//
// "limit" and "last" are at most 1,000, and "before" and "after" 500. † marks what needs release 5.
//
//	message:     {message, channel, thread (or null), author, clock, time †, text, edited, unread, mentions: [identity],
//	              reactions: [{emoji, count, mine}], attachments: [{attachment, name, media_type, size, hash}], links, hints}
//	counts:      count (of messages), unread, unread_mentions
//	project:     {goal (or null), name}
//	channel:     {channel, name, project (or null), counts…, latest: {message, author, clock, text} (or null), hints}
//
//	view_inbox:  {unread, unread_mentions, channel_count,
//	              channels: [channel],      the `limit` with the latest messages, latest first; empty ones last
//	              projects: [{goal, name, channels (how many), unread, unread_mentions}]}   in the order of their first channel
//
//	view_channel: {channel, found: false}, unless the channel is live and `thread`, if given, is a live thread in it; otherwise
//	             {found: true, channel…, links,
//	              threads: [{thread, title, counts…, links, hints}],   the newest 100, oldest first
//	              participants: [{who, count}], participant_count,      the authors; the first 100 by identity
//	              messages: [message]}      the `last` before the latest `skip`, of `thread` or else of the whole channel
//
//	view_message: {message, found: false}, unless the message is in a live channel, and in the live `thread` if that is given; otherwise
//	             {message, found: true, messages: [message],   it, with its neighbours in `thread` or else in the whole channel
//	              earlier, later}                              how many more there are on either side
//
//	view_chat_participant: {who,            the signed-in user by default
//	              channels: [{channel, name, sent, mentioned}],   counts, for the channels in which either is above 0
//	              sent: [message], mentioned: [message]}          the `last` of each, across channels
//
//	view_chat_project: {unread, unread_mentions, channels: [channel], messages: [message]}
//	                                        of the project `goal`, or else `name`; without either, of the channels in no project
//
// "time" is the author's unverified wall clock, in Unix milliseconds; with a wrong clock it does not follow the order.
// latest.text has at most 80 characters, and "size" is clamped to 0..2^50. Reactions are in the byte order of their emoji;
// spellings with and without a variation selector are one reaction. A register of the wrong type reads as empty or 0. A
// channel's counts include its threads.
//
// # The archive
//
// From release 6 and charter version 3 on, a channel's creator and admins can archive_channel and reopen it; the newest
// ChannelArchival of theirs counts. view_archive shows {enabled, channels: [{channel, creator, archived}]}. New messages and
// threads are denied.
//
// # Editing mentions
//
// "mentions" in edit_message replaces the message's list, and the last writer wins. The list is in the operation's
// arguments, so queries and nodes before release 5 see only the original mentions. Hub notifies an added user, but a read
// message stays read.
//
// # Indexes and cost
//
// The node keeps an index while one of these views is subscribed; otherwise each request builds one. BenchmarkWatchedChannel
// in package node measures the time from a packet to the new view. The cost of subscribing, deleting a message, adding a
// channel's hint and marking as read grows with the channel.
//
// # In the page
//
// A message takes up to 10 files. PNG, JPEG, GIF and WebP of up to 50 megapixels are recognized by their bytes and shown;
// anything else, SVG too, is only downloaded. Reading a channel also marks its threads as read, so their counts of new
// replies last only until a reload.
//
// # Read and unread
//
// A marker covers the messages of its channel or thread that are in its causal past, up to "through", even those not yet
// shown or decrypted. mark_chat_unread wins over a concurrent marker. With over 64 concurrent heads, a marker may leave
// messages unread; mark again.
//
// An attachment that is added by "size" and "hash" cannot be fetched.
//
// # The agent
//
// "triage {channel, thread}" reads the last 100 messages. It posts the hint "summary", "{text, topics, classes, messages}",
// with up to three messages picked by SumBasic. The latest three unclassified questions, tasks and problems get the hint
// "class": "question", "task" or "problem".
package chat
