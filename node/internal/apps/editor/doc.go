// Package editor is the application for rich-text documents, with comments, suggestions, branches and versions
// (APP-EDITOR). Package document has the format of their content.
//
// # Edits
//
// A missing cell is shown as a placeholder, which an edit makes real.
//
// Without "edits", undo_edit takes back the user's newest edit that still counts, also after a restart, and redo_edit
// repeats the last undo's edits unless the user has edited since. An undone split is merged back. An inserted block or table
// stays while it has another user's text.
//
// # Suggestions, branches and versions
//
// A suggestion cannot be accepted once the main line has changed in or next to its text, unless it inserts whole blocks or
// changes no character. A branch is seen on top of the current main line. Proposed edits are in the same "body" as all
// others, and readers hide them. A version is the main line in its operation's causal past. Merging needs another user's
// approval after the branch's last change, and no standing request for changes. A branch with text in a deleted block cannot
// be approved.
//
// From charter version 3 on, a branch is in conflict with a merged branch, accepted suggestion or direct edit that changes
// the same or neighbouring text, unless its edit was made on top of that. Its merge is denied; reject it and branch again.
// Before version 3, both count. Of concurrent acceptances, the one that a checkpoint covers first counts, or else the older.
//
// # Views
//
//	view_documents {limit}
//	  total, documents: [{document, title, author, words, open_comments, open_suggestions, open_branches, links, hints}]
//	view_document {document, as_of, limit}
//	  document, exists, title, author, links, hints
//	  content      ProseMirror JSON, with all attributes, as TipTap's getJSON gives it
//	  blocks       [{block, type, parent, text, links}], containers too, in reading order; a placeholder also has placeholder: true
//	  sections     [{section, title, level, locks: [{lock, holder}]}] in reading order; the first lock holds
//	  comments     [{comment, author, text, resolved, block, quote}]; block is null once the quoted text is gone
//	  suggestions  [{suggestion, title, author, status: open | accepted | rejected | superseded}]
//	  branches     [{branch, title, author, status: open | merged | rejected | conflict, changes, unmerged,
//	                 reviews: [{review, author, verdict, text}]}]
//	  versions     [{version, title, author}]
//	view_deleted_blocks {document, limit}
//	  document, exists, deletions: [{edit, author, blocks: [{block, type, text}]}], with the text that restoring brings back
//	get_document_subgraph {document}
//	  document, exists, vertices: [{vertex, type, text}], relations: [{from, type, to}], both in any order
//	compare_versions {document, from, to}
//	  document, exists, changes: [{block, type, change: removed | added | edited | formatted | moved, before, after}]
//	view_carets {}
//	  carets: [{user, document, caret}], of the other users
//
// "exists" is false if the document or the line is absent. Changes list the removed leaves first. A leaf is "moved" if it
// has other containers or follows another leaf. A view nests up to 64 levels of CBOR, above some decoders' default.
//
// # Interactive clients
//
// These optional fields guard against edits that arrive between a view and a request. Scenarios and the oracle do not know
// them.
//
//   - "characters: true" in view_document gives each block "characters", its text's identities in runs of 16 bytes: the
//     first 8 of the inserting operation's id, then offset and length, both big-endian. Comments get "ends", the runs of
//     their first and last character. Unless "starts" is false, leaves get "start", their position in merge order, with one
//     character between leaves.
//   - "expect" in apply_block_op, suggest_block_op and add_comment holds the "characters" of the block as last seen; for
//     "annotate" or "delete" with "last", those of all blocks up to that one. If they differ now, the denial is "not-found".
//
// # Carets
//
// A user has one caret per space, which lasts 30 s. It is flooded in signed direct frames of the topic "caret", without
// retries, over at most 3 links, so it reaches only part of a large overlay. A node sends at most 4 a second, accepts 8 a
// second from each of 256 users, and ignores those 2 minutes off its clock. A caret that would have to wait for a link is
// dropped there, so a slow host may show an old position until the next move or renewal.
//
// In a sealed space, carets are padded and encrypted under the key of the document's creation, so a removed member that is
// still connected can read those in documents that it could read. Beacons see who sends one and when.
//
// # Concurrent and forged writes
//
// Typing, marks and comments follow their text through changes of structure, and equal changes of structure happen once.
//
//   - Typing into a block being deleted, also by a proposal that wins only later: the text goes too; restore_blocks recovers
//     it.
//   - A new block beside one being deleted: it stays, except in a deleted row, column or table.
//   - A merge into a block being deleted: the merged block stays as it was.
//   - Two types, parents or places for one block: the later wins, unless it makes a cycle.
//   - Accepted suggestions for the same or neighbouring text: the later is "superseded".
//   - Such merges of branches: the later shows "conflict", and its edits count as undone. Text that others typed into its
//     blocks stays.
//   - An edit of a branch during its merge: it stays "unmerged".
//   - Acceptance and rejection: accepted.
//   - "code" and another mark: only "code" shows.
//   - A leaf in an invalid container: it is shown at the top level.
//   - A forged marker or an invalid attribute: the marker reads as U+FFFD, and the attribute as its default.
//
// # Older nodes
//
// Documents of v0.2 open unchanged, except that ragged tables get placeholders. Nodes of v0.2 and release 4 share documents
// with newer ones and lose no writes. They deny the "op"s from "retype" on. Until upgraded, they show undone edits, and each
// block's first type, container and place, at most 10 containers deep. They accept outdated proposals, and text typed into a
// block that they concurrently delete joins the previous one. A user whose policy does not permit long_marks makes edits as
// these older nodes do.
//
// # In the page
//
// The page's editor has these limits:
//
//   - Comments and suggestions cover only a selection's first block, in the main line.
//   - Edits of a branch cannot be undone.
//   - Comparisons name changes of formatting and images without showing them.
//   - Images must be PNG, JPEG, GIF or WebP of up to 50 megapixels. Those in pasted HTML are left out.
//
// # Checks
//
// "go test ./node -run TipTap" loads 16 concurrently edited documents in TipTap 3.35.4 and applies 12 random commands. Each
// must load unchanged, and another node must return the edited JSON, except that newlines outside code become hard breaks.
//
// # Limits
//
//   - The parser takes 16 MiB and 20 containers around a leaf; a list is two, and a table three. It refuses unknown types
//     and attributes.
//   - One request takes 16 KiB of content with a weight of 220: 4 per block and 2 per marked range. It wraps about 60
//     blocks, marks about 250, or undoes 100 edits. A new column has placeholders below row 27.
//   - A table with spanning cells gets no placeholders, and its columns change cell by cell.
//   - "merge", "move" and "reparent" do not cross a cell's border, and cells do not move.
//   - Reviews, and undoing only one's own edits, bind only honest nodes, since any writer may edit the main line anyway.
//   - Typing and marking in the main line read only their block, though views copy the rest. Other edits copy the tree of
//     blocks. Views of branches, suggestions and versions, and edits of branches, read the whole document. Positions refer
//     to the state after the user's earlier edits.
//
// # Types
//
// Any writer creates each type. Properties and relations are fixed unless stated otherwise. Any writer deletes a section,
// and creators and admins delete documents, comments and locks. Nobody deletes the other types.
//
//   - Document. Registers: title, body and long_marks, all by any writer.
//   - Block, and Section for a heading. Registers: node; a section's title by any writer. Relations: block_of.
//   - Comment. Registers: text, from, to; resolved by any writer. Relations: comment_on.
//   - Suggestion and Branch. Registers: title. Relations: proposal_for, change_to; accepted_in, rejected_in and a branch's
//     change_to by any writer.
//   - Review. Registers: verdict, text. Relations: review_of.
//   - Version. Registers: title. Relations: version_of.
//   - SectionLock. Relations: lock_on.
//   - DocumentImage. Registers: hash. Relations: image_of.
//
// In a link or in the Hub, a heading has the type Section and its text as the title. Any other block has the type Block and
// none. Nodes up to v0.7 show the section's own "title" instead, which only direct edits update. It is erased once it
// differs from the heading.
//
// # The operations of apply_block_op
//
// Positions count code points, a hard break is a newline, and blocks keep their ids. With "last", a later sibling, an "op"
// covers all blocks from "block" to that one.
//
//   - type (at, length, text) replaces a range.
//   - insert (content, before) adds a block, or those of a "doc", as siblings after or before the block. Beside an item, it
//     adds the items of a list.
//   - delete (last) removes the blocks with all that they contain.
//   - split (at) starts a block of the same type in the same container; at the end of a heading, a paragraph.
//   - merge appends the text to the leaf before it, but not across the border of a cell.
//   - annotate (at, length, mark, remove, last; for a link, href or target) marks a range. Here "last" is any later
//     paragraph or heading, and the range ends after its first "length" characters; code blocks in it are passed over. A
//     "target" becomes the "href" "lgos:ID" and a Reference from the block.
//   - retype (content with only type and attrs) changes attributes, or the type among paragraph, heading and code block,
//     the two lists, or the two cells.
//   - wrap (last; content, an empty quote or list) puts the blocks into the quote, or each into an item of the list.
//   - unwrap gives the blocks in a quote, a list or an item to the container around that.
//   - indent and outdent (last) put items into the sublist of the item before them, or after the item around their list. At
//     the top, outdent unwraps.
//   - reparent (last, to, content) is the general form of these four. The blocks go into the container "to", which is
//     around them or next to them, and there into "content", a chain of new quotes, lists and items. The reading order
//     stays; a container that is interrupted is cut in two.
//   - move (to, before) makes the block the sibling after or before "to".
//   - insert_column (before; content, a row with the column's cells from the top) adds a column beside the cell "block".
//   - delete_column removes the column of the cell "block".
//
// Nodes of v0.2 and release 4 deny those from retype on.
//
// # The agent
//
// "writer {document, block}" posts the hints "outline", "[{title, level, words, keywords}]", and "completion", "{block,
// text}": up to 8 words from the document's 4-grams.
//
// # The checker intent
//
// The editor's oracle reads the same format as the node, so it would miss a mistake in the design of that format. The
// checker intent knows only clients' requests and views, and follows characters that were typed only once, as in
// "shared-document". It knows which characters a request meant only if the host showed the document just before, or the
// block is unedited. Otherwise it accepts every possible meaning. It checks a table's columns only at the end, and only if
// users inserted and deleted whole rows and columns.
package editor
