package appview

import (
	"cmp"
	"strings"
)

// target returns the span that leads to the element of a summary, or that says why it leads nowhere.
func target(summary Value) Span {
	switch state := summary.text("state"); {
	case state == "elsewhere":
		return Span{Text: "in another space"}
	case state == "live" && summary.id("space") != "": // the viewer's places are within one space
		return Span{Text: title(cmp.Or(summary.text("title"), summary.text("type"))) + ", in another space"}
	case state == "live":
		return Span{Text: title(cmp.Or(summary.text("title"), summary.text("type"))), To: Place{appOf(summary), summary.id("element")}}
	case state == "deleted":
		return Span{Text: "deleted", Tone: bad}
	}
	return Span{Text: "not on this host", Tone: warning}
}

func link(v Value) Link {
	return Link{Incoming: v.text("direction") == "in", Label: clip(v.text("label"), maxTitle), Type: v.text("type"), Target: target(v)}
}

// annotated returns a card with the links and hints of a part of a view.
func (r *Replica) annotated(c Card, v Value) Card {
	for _, l := range first(v.list("links")) {
		c.Links = append(c.Links, link(l))
	}
	for _, h := range first(v.list("hints")) {
		c.Hints = append(c.Hints, Hint{clip(h.text("kind"), maxTitle), r.person(h.id("author")), r.hintLines(h.get("value"))})
	}
	return c
}

// annotations returns the block with the hints and links of the element that a page is about.
func (r *Replica) annotations(v Value) Block {
	b := Block{Title: "Hints and links", Style: asRows}
	if c := r.annotated(Card{}, v); len(c.Links)+len(c.Hints) > 0 {
		b.Cards = []Card{c}
	}
	return b
}

// maxHintLines limits the lines of a hint, and the spans of a line.
const maxHintLines = 24

// hintLines lays out a hint, whose form is up to its agent: a line for each field, and for each item of a list of texts
// or of objects.
func (r *Replica) hintLines(v Value) (lines [][]Span) {
	add := func(label []Span, v Value) {
		if text, _ := v.v.(string); strings.Contains(text, "\n") {
			var parts []any
			for part := range strings.SplitSeq(text, "\n") {
				parts = append(parts, part)
			}
			v = Value{parts}
		}
		items := v.items()
		if len(items) == 0 || len(items[0].keys()) == 0 && len(items[0].String()) < 20 {
			lines = append(lines, r.inline(label, v, 0))
			return
		}
		if label != nil {
			lines = append(lines, label)
		}
		for _, item := range items[:min(len(items), maxHintLines)] {
			lines = append(lines, r.inline([]Span{plain("•")}, item, 0))
		}
	}
	for _, key := range first(v.keys()) {
		add([]Span{plain(clip(key, maxTitle) + ":")}, v.get(key))
	}
	if len(lines) == 0 {
		add(nil, v)
	}
	if len(lines) > maxHintLines {
		return append(lines[:maxHintLines], []Span{plain("…")})
	}
	return lines
}

// inline appends a value to a line. The ids in it become names and links.
func (r *Replica) inline(line []Span, v Value, depth int) []Span {
	switch id := v.asID(); {
	case len(line) > maxHintLines || depth > maxDepth:
		return line
	case len(line) == maxHintLines:
		return append(line, plain("…"))
	case len(id) == elementDigits:
		return append(line, target(r.summary(id)))
	case len(id) == identityDigits && r.host.users[[32]byte(raw(id))] != 0:
		return append(line, plain(r.person(id).Name))
	}
	separate := func(i int) {
		if i > 0 && len(line) > 0 && len(line) < maxHintLines {
			line[len(line)-1].Text += ","
		}
	}
	switch v.v.(type) {
	case []any:
		if len(v.items()) == 0 {
			return append(line, plain("none"))
		}
		for i, item := range first(v.items()) {
			separate(i)
			line = r.inline(line, item, depth+1)
		}
	case map[string]any:
		for i, key := range first(v.keys()) {
			if separate(i); len(line) < maxHintLines && len(v.id(key)) != elementDigits {
				line = append(line, plain(clip(key, maxTitle)+":"))
			}
			line = r.inline(line, v.get(key), depth+1)
		}
	default:
		line = append(line, plain(clip(cmp.Or(v.String(), "none"), 5*maxTitle)))
	}
	return line
}
