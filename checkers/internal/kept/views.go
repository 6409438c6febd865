package kept

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// reader is a user at a host.
type reader struct {
	host sim.HostID
	user decode.Key
}

// ask returns the view that a reader would get for a request, or nil.
func (r reader) ask(v sim.View, space decode.Key, fields map[string]any) replycbor.Item {
	fields["space"] = space[:]
	answer := v.Inspect(r.host, fmt.Sprintf("%s %x%x%x", step.InspectViewAs, space[:], r.user[:], []byte(apps.EncodeView(fields))))
	if len(answer) < 2 || step.Status(answer[1]) != step.Shown {
		return nil
	}
	return answer[2:]
}

// view is the prose in all pages of a view.
type view struct {
	texts    map[label]bool
	body     string // of a document: the text of its blocks, without white space
	found    bool   // it says that its element exists
	isCutOff bool   // a list may have more items than it can show

	cutsTitles bool // it shows only the beginning of a long text
}

// label is a text of a card, with an element that the card names. Each text also has a label without an element, and each
// element one without a text.
type label struct {
	element decode.ElementID
	text    string
}

// read returns what a reader is shown for a query.
func (r reader) read(v sim.View, space decode.Key, q prose.Query) *view {
	x := &view{texts: map[label]bool{}, cutsTitles: q.IsCut}
	for page := 0; page == 0 || x.isCutOff && q.Skip != ""; page++ {
		reply := r.ask(v, space, q.Fields(page))
		longest := x.add(reply)
		x.isCutOff = q.Most > 0 && longest >= q.Most
		x.found = x.found || entry(reply, "found").IsTrue()
		var body strings.Builder
		for block := range entry(reply, "blocks").Items() {
			body.Write(entry(block, "text").Text())
		}
		x.body = withoutSpace(body.String())
	}
	return x
}

// add records the cards in a part of a view, and returns the length of its longest list.
func (x *view) add(part replycbor.Item) (longest int) {
	items := 0
	for item := range part.Items() {
		items++
		longest = max(longest, items, x.add(item))
	}
	elements, texts := []decode.ElementID{{}}, []string{""}
	for key, value := range part.Entries() {
		switch name := string(key.Text()); {
		case name == "content" || name == "blocks" || name == "hints":
		case len(value.Bytes()) == len(decode.ElementID{}):
			elements = append(elements, decode.ElementID(value.Bytes()))
		case len(value.Text()) > 0:
			texts = append(texts, string(value.Text()))
		case value.IsList() || value.IsMap():
			longest = max(longest, x.add(value))
		}
	}
	for _, e := range elements {
		for _, text := range texts {
			x.texts[label{e, text}] = true
		}
	}
	return longest
}

// shows reports whether a view has a token, or what entitled users have made of it. titleLength is the limit of its host.
func (x *view) shows(t *prose.Token, f *prose.Fate, titleLength int) bool {
	switch {
	case t.Kind.Body && f.Split:
		return hasInOrder(x.body, withoutSpace(t.Text))
	case t.Kind.Body:
		return strings.Contains(x.body, withoutSpace(t.Text))
	case f.Merged:
		return x.texts[label{element: t.Element}]
	}
	has := func(text string) bool {
		if x.cutsTitles && utf8.RuneCountInString(text) > titleLength {
			text = string([]rune(text)[:titleLength])
		}
		return x.texts[label{t.Element, text}]
	}
	return slices.ContainsFunc(f.Successors, has) || has(t.Text)
}

// hasInOrder reports whether a text has all characters of another in their order, with any others between them.
func hasInOrder(text, characters string) bool {
	for _, c := range characters {
		i := strings.IndexRune(text, c)
		if i < 0 {
			return false
		}
		text = text[i+utf8.RuneLen(c):]
	}
	return true
}

// withoutSpace drops white space, which an editor may turn into the ends of blocks and lines.
func withoutSpace(text string) string {
	return strings.Join(strings.FieldsFunc(text, unicode.IsSpace), "")
}

// entry returns the value of a key in a map, or nil.
func entry(x replycbor.Item, name string) replycbor.Item {
	for key, value := range x.Entries() {
		if string(key.Text()) == name {
			return value
		}
	}
	return nil
}

// losses is what view_invalidated shows a user.
type losses struct {
	role    string                    // "" if the host did not answer
	reasons map[decode.Key]string     // by operation
	causes  map[decode.Key]decode.Key // likewise; zero if it names none
}

const lossesPerPage = 200

func (r reader) readLosses(v sim.View, space decode.Key) losses {
	all := losses{reasons: map[decode.Key]string{}, causes: map[decode.Key]decode.Key{}}
	for offset, count := uint64(0), uint64(1); offset < count; offset += lossesPerPage {
		reply := r.ask(v, space, map[string]any{"do": "view_invalidated", "limit": lossesPerPage, "offset": offset})
		all.role = string(entry(reply, "role").Text())
		count, _ = entry(reply, "count").Uint()
		for write := range entry(reply, "writes").Items() {
			id := decode.ToKey(entry(write, "op").Bytes())
			all.reasons[id] = string(entry(write, "reason").Text())
			all.causes[id] = decode.ToKey(entry(write, "cause").Bytes())
		}
	}
	return all
}
