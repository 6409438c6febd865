// Package lens migrates the graph when it is read (VER-3, I27).
//
// Signed operations cannot be rewritten, and older releases must keep reading new ones. So a property keeps its stored
// form, a last-writer-wins register, and a later schema sees it through a lens. Every lens must obey three laws:
//   - get/put: writing back what Get returned, after all other writes, does not change what Get returns;
//   - put/get: after such a write of any value that Put accepts, Get returns that value;
//   - Get depends only on the set of effective writes and their causal order, not on their order of arrival.
//
// The last law holds for any Get that is a function of its History.
//
// # A message's text in schema 4
//
// edit_message stores the whole new text and nothing else, so a Byzantine author has no second copy in which to say
// something different. Up to schema 3 the last writer wins. Later schemas merge concurrent edits word by word, old nodes'
// too. Views, queries and the canonical state show the merged text. A graph task uses its requester's schema.
//
// A head is an effective edit that no other follows. Old and new releases can show different texts while a message has
// several heads, until an edit follows them all. An author can cause this on purpose, by leaving an edit out of the causal
// past. If an older release makes that edit, the changes that it never showed are lost. v0.1 also shows forbidden edits.
//
// An edit overwrites changes that reached its node after the client read the message. Positions, cursors and marks do not
// apply to messages.
//
// If both sides replace one word differently, both replacements are shown. The last writer still wins if the merged text
// would be empty or longer than 4,000 bytes, or needs over 64 merges. node/internal/lens/text.go defines the merge.
//
// The scenarios "concurrent-edits", "contested-edits" and "sealed-edits" test this lens.
package lens
