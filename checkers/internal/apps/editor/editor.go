// Package editor describes the application for documents (APP-EDITOR). It rebuilds each line of a document from the
// specification of texts, character by character.
package editor

import (
	"maps"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

const creatorOrAdmin = model.ItsCreator | model.AdminsAndUp

// App describes the application.
func App() apps.App {
	line, limit := apps.Validator(apps.ElementID), apps.IntRange(1, 1000)
	document := apps.Fields{"document": apps.ElementID}
	app := apps.Projection{
		Name: "editor", Types: types(), Writes: writes(), Invariants: invariants(), Defect: lineDefect,
		Meanings: apps.Meanings{
			"document":   "the document",
			"op":         "insert, delete, split, merge, annotate or type; from release 5 also " + strings.Join(strings.Fields(laterOps), ", "),
			"block":      "the block",
			"at":         "a position in the block's text, in characters",
			"length":     "how many characters to mark, or to replace",
			"text":       "for type: the text to insert",
			"content":    "as a text of ProseMirror JSON: for insert, a block, or a doc or a list with several; for retype, wrap and reparent, the new type or containers; for insert_column, a row with the cells",
			"last":       "for delete, wrap, indent, outdent and reparent: a later sibling, up to which all blocks change; for annotate: a later paragraph or heading, in which the range ends after length characters",
			"to":         "for move: the new sibling; for reparent: the new container",
			"edits":      "the user's own edits, by the ids of their operations",
			"before":     "for insert, insert_column and move: before the block, not after it",
			"mark":       "for annotate: link, bold, code, italic, strike or underline",
			"href":       "for annotate: where a link leads",
			"remove":     "for annotate: remove the mark",
			"branch":     "the branch",
			"suggestion": "the suggestion",
			"comment":    "the comment",
		},
		Views: map[string]apps.ViewSpec{
			"view_documents": {
				About:     "Lists the documents, with their sizes and what is open in them. Needs release 4.",
				Meanings:  apps.Meanings{"limit": "how many of the newest to show; 50 by default"},
				ForAgents: true,
				Optional:  apps.Fields{"limit": limit}, Render: viewDocuments,
			},
			"view_document": {
				About: "Shows a document as ProseMirror JSON, with its blocks, sections, comments, proposals and versions.",
				Meanings: apps.Meanings{
					"as_of": "a version, a branch or a suggestion, to show instead of the main line",
					"limit": "how many of the newest comments, suggestions, branches and versions to show; 50 by default",
				},
				ForAgents: true,
				Required:  document, Optional: apps.Fields{"as_of": line, "limit": limit}, Render: viewDocument,
				Conditional: []string{"blocks[].placeholder", "blocks[].characters", "blocks[].start", "comments[].ends"},
			},
			"get_document_subgraph": {
				About:     "Shows the vertices and relations of a document's main line.",
				ForAgents: true,
				Required:  document, Render: subgraph,
			},
			"view_deleted_blocks": {
				About:    "Lists the deletions of blocks, with the text that restore_blocks would bring back. Needs release 5.",
				Meanings: apps.Meanings{"limit": "how many of the newest to show; 50 by default"},
				Since:    changesSchema,
				Required: document, Optional: apps.Fields{"limit": limit}, Render: viewDeletedBlocks,
			},
			"compare_versions": {
				About: "Lists the blocks that differ between two lines of a document.",
				Meanings: apps.Meanings{
					"from": "a version, a branch or a suggestion; the main line by default",
					"to":   "the line to compare it with; the main line by default",
				},
				ForAgents: true,
				Required:  document, Optional: apps.Fields{"from": line, "to": line}, Render: comparison,
			},
		},
	}.App()
	app.Blocks = shownBlock
	return app
}

func types() map[string]model.VertexRules {
	type relations = map[string]model.RelationRules
	to := func(target string, who model.Actors) model.RelationRules {
		return model.RelationRules{Permissions: model.Permissions{Create: apps.By(who)}, Target: target}
	}
	vertex := func(deleters model.Actors, props map[string][]model.Permit, r relations) model.VertexRules {
		v := model.VertexRules{Permissions: model.Permissions{Create: apps.By(model.AnyWriter), Props: props}, Relations: r}
		if deleters != 0 {
			v.Delete = apps.By(deleters)
		}
		return v
	}
	fixed := func(names ...string) map[string][]model.Permit {
		return apps.Registers(map[string][]model.Permit{}, model.CreatingOp, names...)
	}
	proposal := func(changers model.Actors) model.VertexRules {
		return vertex(0, fixed("title"), relations{
			"proposal_for": to("Document", model.CreatingOp), "change_to": to("Document", changers),
			"accepted_in": to("Document", model.AnyWriter), "rejected_in": to("Document", model.AnyWriter),
		})
	}
	content := map[string][]model.Permit{
		"body":       {{Who: model.AnyWriter, Codes: []uint64{model.EditText, model.MarkText}}},
		"long_marks": {{Who: model.AnyWriter, Codes: []uint64{model.AddValue}}},
	}
	contained := relations{"block_of": to("", model.CreatingOp)}
	image := vertex(0, fixed("hash"), relations{"image_of": to("Document", model.CreatingOp)})
	image.FromSchema = model.ContentSchema
	return map[string]model.VertexRules{
		"DocumentImage": image,

		"Document": vertex(creatorOrAdmin, apps.Registers(content, model.AnyWriter, "title"), nil),
		"Section":  vertex(model.AnyWriter, apps.Registers(fixed("node"), model.AnyWriter, "title"), contained),
		"Block":    vertex(0, fixed("node"), contained),
		"Comment": vertex(creatorOrAdmin, apps.Registers(fixed("text", "from", "to"), model.AnyWriter, "resolved"),
			relations{"comment_on": to("Document", model.CreatingOp)}),
		"Suggestion":  proposal(model.CreatingOp),
		"Branch":      proposal(model.AnyWriter),
		"Review":      vertex(0, fixed("verdict", "text"), relations{"review_of": to("Branch", model.CreatingOp)}),
		"Version":     vertex(0, fixed("title"), relations{"version_of": to("Document", model.CreatingOp)}),
		"SectionLock": vertex(creatorOrAdmin, nil, relations{"lock_on": to("Section", model.CreatingOp)}),
	}
}

func writes() map[string]apps.WriteSpec {
	type names = map[string][]string
	id, title, position, content := apps.Validator(apps.ElementID), apps.TextOf(1, 200), apps.IntRange(0, 1<<30), apps.TextOf(1, 16<<10)
	inDocument, titled := names{"document": {"Document"}}, apps.Fields{"document": id, "title": title}
	with := func(a, b apps.Fields) apps.Fields {
		maps.Copy(b, a)
		return b
	}
	blockOp := apps.Fields{"document": id, "block": id, "op": apps.OneOf(strings.Fields("insert delete split merge annotate type " + laterOps)...)}
	details := apps.Fields{
		"at": position, "length": position, "text": apps.TextOf(0, 16<<10), "content": content, "before": apps.Boolean,
		"mark": apps.OneOf(markNames()...), "href": apps.TextOf(1, 2048), "remove": apps.Boolean, "last": id, "to": id,
	}
	attached := func(vertexType, relation string) apps.WriteSpec {
		return apps.WriteSpec{
			Required: titled, Names: inDocument,
			Says: apps.Creates(vertexType, []string{"title"}, apps.Mutation{model.CreateRelation, relation, 0, apps.Field("document")}),
		}
	}
	return map[string]apps.WriteSpec{
		"create_document": {
			About: "Creates a document. Needs release 4.",
			Meanings: apps.Meanings{
				"title":   "its title",
				"content": "its first content, as a text of ProseMirror JSON",
			},
			Required: apps.Fields{"title": title},
			Optional: apps.Fields{"content": content},
			Denial:   badDocument,
			Effect:   created,
		},
		"rename_document": {
			About:    "Changes a document's title.",
			Meanings: apps.Meanings{"title": "the new title"},
			Required: titled, Names: inDocument, Says: apps.Sets("document", "title"),
		},
		"delete_document": apps.Deletion("document", creatorOrAdmin, "Document").Described(
			"Deletes a document. Its creator and admins may.", nil),
		"apply_block_op": {
			About: "Edits a block of a document, in the main line or in a branch.",
			Meanings: apps.Meanings{
				"branch": "the open branch to edit instead of the main line",
				"target": "for annotate: the element that a link leads to, which also gets a Reference from the block",
			},
			Required: blockOp, Optional: with(details, apps.Fields{"branch": id, "target": id}),
			Names: names{"document": {"Document"}, "branch": {"Branch"}, "target": nil}, Denial: badBlockOp, Effect: edited,
			Defect: splitDefect,
		},
		"suggest_block_op": {
			About:    "Proposes an edit of a block, which is hidden until it is accepted.",
			Meanings: apps.Meanings{"title": "what the suggestion is about"},
			Required: with(blockOp, apps.Fields{"title": title}),
			Optional: details,
			Names:    inDocument,
			Denial:   badBlockOp,
			Effect:   edited,
			Defect:   splitDefect,
		},
		"undo_edit": toggling(undo).Described("Takes back edits of the user's own, by default the newest. Needs release 5.", nil),
		"redo_edit": toggling(redo).Described("Makes undone edits count again, by default those of the last undo. Needs release 5.", nil),
		"restore_blocks": {
			About:    "Takes back any user's deletion of blocks. Needs release 5.",
			Meanings: apps.Meanings{"edit": "the deletion, as view_deleted_blocks names it"},
			Since:    changesSchema, Required: apps.Fields{"document": id, "edit": apps.BytesOf(32)}, Names: inDocument,
			Denial: noDeletion, Effect: restored,
		},
		"add_image": addImage(),
		"lock_logical_section": {
			About:    "Shows others that the user works on a section. It prevents no edit.",
			Meanings: apps.Meanings{"section": "the section"},
			Required: apps.Fields{"section": id}, Denial: badLock, Effect: locked,
		},
		"unlock_logical_section": apps.Deletion("lock", creatorOrAdmin, "SectionLock").Described(
			"Releases a lock. Its holder and admins may.", apps.Meanings{"lock": "the lock"}),
		"add_comment": {
			About: "Comments on a range of a block's text. The comment follows that text through edits.",
			Meanings: apps.Meanings{
				"at":     "where the range begins, in characters",
				"length": "its length",
				"text":   "the comment",
			},
			Required: apps.Fields{"document": id, "block": id, "at": position, "length": position, "text": apps.TextOf(1, 2000)},
			Names:    inDocument, Denial: badComment, Effect: commented,
		},
		"resolve_comment": {
			About:    "Resolves a comment, or opens it again.",
			Meanings: apps.Meanings{"resolved": "whether it is resolved"},
			Required: apps.Fields{"comment": id, "resolved": apps.Boolean}, Names: names{"comment": {"Comment"}}, Says: apps.Sets("comment", "resolved"),
		},
		"delete_comment": apps.Deletion("comment", creatorOrAdmin, "Comment").Described(
			"Deletes a comment. Its author and admins may.", nil),
		"accept_suggestion": decision("suggestion", "Suggestion", "accepted").Described(
			"Makes an open suggestion part of its document.", nil),
		"reject_suggestion": decision("suggestion", "Suggestion", "rejected").Described(
			"Closes an open suggestion without its edit.", nil),
		"create_branch": attached("Branch", "proposal_for").Described(
			"Opens a line of edits that are hidden until they are merged.",
			apps.Meanings{"title": "what the branch is for"}),
		"review_branch": {
			About:    "Reviews another user's open branch, replacing the user's earlier review.",
			Meanings: apps.Meanings{"verdict": "approve or request_changes", "text": "a remark"},
			Required: apps.Fields{"branch": id, "verdict": apps.OneOf("approve", "request_changes")}, Optional: apps.Fields{"text": apps.TextOf(0, 2000)},
			Names: names{"branch": {"Branch"}}, Denial: badReview,
			Says: apps.Creates("Review", []string{"verdict", "text"}, apps.Mutation{model.CreateRelation, "review_of", 0, apps.Field("branch")}),
		},
		"merge_branch": decision("branch", "Branch", "merged").Described(
			"Makes the edits of an approved branch that this node has part of its document.", nil),
		"reject_branch": decision("branch", "Branch", "rejected").Described(
			"Closes an open branch without its edits.", nil),
		"save_version": attached("Version", "version_of").Described(
			"Names the present state of a document's main line.", apps.Meanings{"title": "the name"}),
	}
}
