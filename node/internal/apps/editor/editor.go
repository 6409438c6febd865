package editor

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The types of vertices beside those of package document, each followed by its relations.
const (
	commentType = "Comment"
	commentOn   = "comment_on"

	suggestionType = "Suggestion"
	branchType     = "Branch"
	proposalFor    = "proposal_for"
	changeTo       = "change_to"   // its operation edits the document on behalf of the proposal
	acceptedIn     = "accepted_in" // its operation accepts the changes in its causal past
	rejectedIn     = "rejected_in"

	reviewType = "Review"
	reviewOf   = "review_of"

	versionType = "Version"
	versionOf   = "version_of"

	lockType = "SectionLock"
	lockOn   = "lock_on"
)

// Module returns the module.
func Module() module.Module {
	return kit.App{Name: "editor", Types: types(), Writes: writes(), Views: views()}.Module()
}

func types() []kit.Type {
	fixed := func(name, to string) kit.Relation { return kit.Relation{Name: name, To: to, Create: kit.AtCreation()} }
	proposal := func(name string, changers module.Who) kit.Type {
		return kit.Type{Name: name, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), "title"), Relations: []kit.Relation{
			fixed(proposalFor, document.DocumentType), {Name: changeTo, To: document.DocumentType, Create: changers},
			{Name: acceptedIn, To: document.DocumentType, Create: kit.Anyone()}, {Name: rejectedIn, To: document.DocumentType, Create: kit.Anyone()},
		}}
	}
	return []kit.Type{
		{
			Name: document.DocumentType, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(), Registers: kit.Registers(kit.Anyone(), document.Title),
			Rules: []module.Rule{
				{Prop: document.Body, Codes: []op.Code{op.Text, op.TextMark}, By: kit.Anyone()},
				{Prop: document.LongMarks, Codes: []op.Code{op.SetAdd}, By: kit.Anyone()},
			},
		},
		{
			Name: document.SectionType, Create: kit.Anyone(), Delete: kit.Anyone(), Relations: []kit.Relation{fixed(document.BlockOf, "")},
			Registers: append(kit.Registers(kit.AtCreation(), document.NodeProp), kit.Registers(kit.Anyone(), document.Title)...),
		},
		{
			Name: document.BlockType, Create: kit.Anyone(), Relations: []kit.Relation{fixed(document.BlockOf, "")},
			Registers: kit.Registers(kit.AtCreation(), document.NodeProp),
		},
		{
			Name: commentType, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(), Relations: []kit.Relation{fixed(commentOn, document.DocumentType)},
			Registers: append(kit.Registers(kit.AtCreation(), "text", "from", "to"), kit.Registers(kit.Anyone(), "resolved")...),
		},
		proposal(suggestionType, kit.AtCreation()),
		proposal(branchType, kit.Anyone()),
		{
			Name: reviewType, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), "verdict", "text"),
			Relations: []kit.Relation{fixed(reviewOf, branchType)},
		},
		{
			Name: versionType, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), "title"),
			Relations: []kit.Relation{fixed(versionOf, document.DocumentType)},
		},
		{Name: lockType, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(), Relations: []kit.Relation{fixed(lockOn, document.SectionType)}},
	}
}

func writes() map[string]kit.Write {
	doc, title := kit.Element(document.DocumentType), kit.Text(1, document.MaxTitle)
	block, position := kit.Bytes(len(op.Element{}), len(op.Element{})), kit.Int(0, 1<<30)
	content, expect := kit.Text(1, maxContentBytes).Optional(), kit.Bytes(0, maxExpectBytes).Optional()
	blockOp := func(more kit.Fields) kit.Fields {
		maps.Copy(more, kit.Fields{
			"document": doc, "op": kit.OneOf(slices.Concat(firstOps(), laterOps())...), "block": block,
			"last": block.Optional(), "to": block.Optional(),
			"at": position.Optional(), "length": position.Optional(), "text": kit.Text(0, maxContentBytes).Optional(),
			"content": content, "before": kit.Bool().Optional(), "expect": expect,
			"mark": kit.OneOf(document.MarkTypes()...).Optional(), "href": kit.Text(1, 2048).Optional(), "remove": kit.Bool().Optional(),
		})
		return more
	}
	return map[string]kit.Write{
		"create_document": {Fields: kit.Fields{"title": title, "content": content}, Draft: createDocument},
		"rename_document": {Fields: kit.Fields{"document": doc, "title": title}, Draft: sets("document", "title")},
		"delete_document": kit.Deletion("document", document.DocumentType),
		"apply_block_op": {
			Fields: blockOp(kit.Fields{"branch": kit.Element(branchType).Optional(), "target": kit.Element().Optional()}),
			Draft:  applyBlockOp,
		},

		"lock_logical_section":   {Fields: kit.Fields{"section": block}, Draft: lockSection},
		"unlock_logical_section": kit.Deletion("lock", lockType),

		"add_comment": {
			Fields: kit.Fields{"document": doc, "block": block, "at": position, "length": position, "text": kit.Text(1, 2000), "expect": expect},
			Draft:  addComment,
		},
		"resolve_comment": {Fields: kit.Fields{"comment": kit.Element(commentType), "resolved": kit.Bool()}, Draft: sets("comment", "resolved")},
		"delete_comment":  kit.Deletion("comment", commentType),

		"suggest_block_op":  {Fields: blockOp(kit.Fields{"title": title}), Draft: suggestBlockOp},
		"accept_suggestion": decision("suggestion", suggestionType, acceptedIn),
		"reject_suggestion": decision("suggestion", suggestionType, rejectedIn),

		"create_branch": {Fields: kit.Fields{"document": doc, "title": title}, Draft: attaches(branchType, proposalFor)},
		"review_branch": {
			Fields: kit.Fields{"branch": kit.Element(branchType), "verdict": kit.OneOf(requestChanges, approve), "text": kit.Text(0, 2000).Optional()},
			Draft:  reviewBranch,
		},
		"merge_branch":  decision("branch", branchType, acceptedIn),
		"reject_branch": decision("branch", branchType, rejectedIn),
		"save_version":  {Fields: kit.Fields{"document": doc, "title": title}, Draft: attaches(versionType, versionOf)},
	}
}

func views() map[string]kit.View {
	doc, line, limit, flag := kit.Element(), kit.Element().Optional(), kit.Int(1, 1000).Optional(), kit.Bool().Optional()
	return map[string]kit.View{
		"view_document": {
			Fields: kit.Fields{"document": doc, "as_of": line, "limit": limit, "characters": flag, "starts": flag}, Render: viewDocument,
		},
		"view_documents":        {Fields: kit.Fields{"limit": limit}, Render: viewDocuments},
		"get_document_subgraph": {Fields: kit.Fields{"document": doc}, Render: documentSubgraph},
		"compare_versions":      {Fields: kit.Fields{"document": doc, "from": line, "to": line}, Render: compareVersions},
	}
}

// sets returns the draft that writes one field to the element that another names.
func sets(element, field string) func(*kit.Space, kit.Args, *kit.Draft) error {
	return func(_ *kit.Space, a kit.Args, d *kit.Draft) error {
		d.SetGiven(a.Element(element), a, field)
		return nil
	}
}

// attaches returns the draft that creates a vertex with a title, and relates it to the document.
func attaches(vertexType, relation string) func(*kit.Space, kit.Args, *kit.Draft) error {
	return func(_ *kit.Space, a kit.Args, d *kit.Draft) error {
		attach(a, d, vertexType, relation)
		return nil
	}
}

func attach(a kit.Args, d *kit.Draft, vertexType, relation string) op.Element {
	e := d.Create(vertexType)
	d.SetGiven(e, a, "title")
	d.Relate(e, relation, a.Element("document"))
	return e
}
