package appview

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

func editorApp() app {
	return app{
		name: "editor", title: "Editor", overview: "view_documents", page: editorPage,
		views: map[string]string{"view_document": "document", "get_document_subgraph": "document", "compare_versions": "document"},
		types: []string{"Branch", "Review", "Version", "SectionLock"},
	}
}

func editorPage(r *Replica, p *Page, e element) {
	all := r.view("view_documents")
	comments, proposals := 0, 0
	for _, d := range all.list("documents") {
		comments, proposals = comments+d.count("open_comments"), proposals+d.count("open_suggestions")+d.count("open_branches")
	}
	p.View = all
	p.Summary = fmt.Sprintf("%s, %s, %s", counted(all, "total", "document"), plural.Count(comments, "open comment"), plural.Count(proposals, "open proposal"))
	document := r.nearest(e, fmt.Sprint("->*:", maxDepth), "Document", firstID(all.list("documents"), "document"))
	p.Nav = []Block{list("Documents", asMenu, "No documents yet.", all.list("documents"), func(v Value) Card {
		c := entry("editor", v.id("document"), v.text("title"), document)
		c.Text = joined(counted(v, "words", "word"), when(v.int("open_comments") > 0, "", "%s", counted(v, "open_comments", "comment")).Text)
		return c
	})}
	if document != "" {
		r.document(p, e, document)
	}
}

// document shows the main line of a document or, with its differences, the line of the selected suggestion, branch or version.
func (r *Replica) document(p *Page, e element, id string) {
	request := []any{"document", raw(id)}
	otherLine := e.kind == "Suggestion" || e.kind == "Branch" || e.kind == "Version"
	if otherLine {
		request = append(request, "as_of", raw(e.id))
	}
	v := r.view("view_document", request...)
	if !v.is("exists") {
		return
	}
	if e.id != "" {
		p.View = v
	}
	p.Title = title(v.text("title"))
	p.Facts = tags(plain("by "+r.person(v.id("author")).Name), when(otherLine, warning, "as in the selected %s", strings.ToLower(e.kind)))
	if otherLine {
		changes := r.view("compare_versions", "document", raw(id), "to", raw(e.id)).list("changes")
		p.Main = []Block{list("Differences from the main line", asCards, "None.", changes, func(x Value) Card {
			tone := cmp.Or(map[string]Tone{"added": good, "removed": bad}[x.text("change")], active)
			return Card{Title: x.text("change"), Note: x.text("type"), Quote: x.text("before"), Text: x.text("after"), Tone: tone}
		})}
	}
	content := documentOf(v.get("content"))
	var linked []Value
	for _, block := range v.list("blocks") {
		if len(block.list("links")) > 0 && block.id("block") != id {
			linked = append(linked, block)
		}
	}
	for _, comment := range first(v.list("comments")) {
		if !comment.is("resolved") {
			content.highlight(blockText(v, comment.id("block")), comment.text("quote"))
		}
	}
	p.Main = append(p.Main, Block{Document: content})
	p.Nav = append(p.Nav, list("Outline", asMenu, "", v.list("sections"), func(section Value) Card {
		c := Card{ID: section.id("section"), Title: title(section.text("title")), Note: fmt.Sprint("H", section.int("level"))}
		if locks := section.list("locks"); len(locks) > 0 {
			c.Tags = tags(Span{Text: "locked by " + r.person(locks[0].id("holder")).Name, Tone: warning})
		}
		return c
	}))
	p.Side = []Block{
		r.annotations(v),
		list("Comments", asCards, "No comments.", v.list("comments"), func(x Value) Card {
			return Card{
				ID: x.id("comment"), By: r.person(x.id("author")), Quote: x.text("quote"), Text: x.text("text"),
				Tags: tags(when(x.is("resolved"), good, "resolved")),
			}
		}),
		list("Suggestions", asCards, "No suggestions.", v.list("suggestions"), r.line("suggestion")),
		list("Branches", asCards, "", v.list("branches"), r.line("branch")),
		list("Versions", asRows, "", v.list("versions"), r.line("version")),
		list("Linked blocks", asRows, "", linked, func(block Value) Card {
			return r.annotated(Card{ID: block.id("block"), Quote: clip(cmp.Or(block.text("text"), block.text("type")), maxTitle)}, block)
		}),
	}
}

func blockText(document Value, id string) string {
	for _, block := range document.list("blocks") {
		if block.id("block") == id {
			return block.text("text")
		}
	}
	return ""
}

// line returns the function that shows a suggestion, a branch or a version, whose id is in a field.
func (r *Replica) line(field string) func(Value) Card {
	return func(v Value) Card {
		c := entry("editor", v.id(field), cmp.Or(v.text("title"), field), "")
		tone := cmp.Or(map[string]Tone{"open": active, "rejected": bad}[v.text("status")], good)
		c.By = r.person(v.id("author"))
		c.Tags = tags(Span{Text: v.text("status"), Tone: tone}, when(v.int("changes") > 0, neutral, "%s", counted(v, "changes", "change")))
		c.Children = cards(v.list("reviews"), func(review Value) Card {
			return Card{By: r.person(review.id("author")), Note: review.text("verdict"), Text: review.text("text")}
		})
		return c
	}
}
