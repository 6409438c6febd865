// Package hub shows the activity of all applications as feeds, notifications and priorities (APP-HUB). Activity is derived
// from the journal. Only the settings of feeds, read marks and the digests of beacons are stored.
//
// # Types
//
// Any writer creates these:
//
//   - A Feed has "name", "members", "events", digest_seconds and "follows" relations, which can change, and a fixed "scope".
//   - A Notification has the "items" that its creator has read.
//   - A Digest has "totals", the number of events in its causal past by APP/EVENT.
//
// # Events
//
// Only effective operations that the user can decrypt give events. A subject is a vertex that another application shows,
// except a mention.
//
//   - node_created: an operation creates subjects. Those of one type are one item, with their "count".
//   - node_updated: an operation changes an older subject or one of its relations; one item for each subject. The detail is
//     the first property, the relation's type, or "deleted".
//   - relation_created: an operation adds a relation from an older subject, or links a subject to a "target". The detail is
//     the relation's type, or "link".
//   - agent_event: an operation creates a Hint about a subject. The detail is the hint's kind.
//
// A vertex is filed under the older one to which its creation relates it, preferring in_thread, then part_of, then the first
// relation, then a tree's root. Its project is the topmost subject within 8 such steps.
//
//   - A "personal" feed is shown to its creator. It has the events under followed elements, and the creator's own, and those
//     that mention the creator or are under what the creator made.
//   - A "team" feed is shown to its creator and members. It has the events under followed elements, and those by its creator
//     and members.
//   - A "guild" feed is shown to everyone with a role. It has the events under followed elements, and all others.
//
// A notification is another user's event that mentions the user ("mention"), gives the user a task ("assigned"), is under
// what the user created ("created"), or is under what one of the user's listed own or team feeds follows ("followed").
//
// From release 5 on, lists have only a user's newest update of one property (except of messages) or of one document's
// blocks, while totals count every event. Mentions follow their message's edits and deletion, and other notifications never
// displace unread mentions. From release 6 on, a comment mentions a user if its author links it to that user's profile with
// the label "mentions", until that link is removed.
//
// From release 6 on, a message is one notification. The start of a thread, its link to a message and a message's attachments
// are events, but no notifications. An event about a message is also "read" if it is in the causal past of one of the user's
// Chat markers that covers the message, unless it is an edit that adds a mention of the user. Marking a message as unread
// again does not change the Hub.
//
// # Views
//
//	item       item (id), event, kind (of the operation), author, clock, time (the author's wall clock, ms), detail, count,
//	           app, type (both also for a deleted subject), subject (summary), project (summary), target (summary or null)
//	activity   items        [item], newest first by (clock, id)
//	           more         whether older items exist
//	           by_project   [{project (summary), count}]       The lists from here on are about the newest 128 events
//	           by_type      [{app, type, count}]               from the top of the page. Groups and priorities have the
//	           by_agent     [{author, agent, count}]           8 largest first, ties in any order.
//	           priorities   [{subject (summary), score}]       agent is a hint's kind, or "" for a user.
//	           digests      [{digest, author, clock, exact, total, events}], newest first
//	           pending      the events that no digest covers
//	view_hub   role, the fields of activity, and
//	           totals         {"chat/node_created": 12, …} for the whole space
//	           feeds          [{feed (summary), scope, creator}]: the user's newest 8, then the newest 8 others shown to the user
//	           notifications  [item with reason and read], newest first
//	           unread         among 100 notifications
//	view_feed  role, feed (summary), visible; if visible, the fields of activity and
//	           scope, creator, members, events, digest_seconds, follows [summary], links, hints
//
// # Digests and priorities
//
// When there is activity that no digest covers, a beacon with "service: true" signs one. It first waits 1 to 1.5 times the
// shortest digest_seconds of any feed. It needs a role or a scoped grant for Digest. In a sealed space it must be a member,
// and so can read.
//
// "total" is the reader's own count of the events in a digest's causal past, and "exact" says whether the digest states the
// same totals. One that is not exact covers nothing. An event counts in the oldest exact digest that follows it. Hub
// considers the newest 24 digests, at most 8 per author.
//
// An event adds to its subject's "score" 64 for a creation, 48 for an agent's output, 32 for a relation or 16 for an update.
// That doubles if it mentions the user, and halves for each later digest with "events", up to four. analyze_priorities
// multiplies scores by PageRank.
//
// # Limits
//
//   - A feed has at most 32 members, 32 followed elements and 100 items per page, in one space.
//   - Moving an element does not refile its events.
//   - Any writer can lower the scores of older events by signing digests.
//   - A digest signed with over 64 heads is not exact. Releases 4 and 5 regard each other's digests as not exact if those
//     follow an operation kind of release 5.
//   - A view's cost grows with the user's read mentions. The first after a boot, sign-in or late key reads the whole log.
//
// # The agent
//
// "digest {feed}" reads a feed and up to 3 of its documents. It posts the hint "digest": "{headline, keywords, highlights:
// [{about, title, type}], documents: [{document, title, sentences}]}".
package hub
