package node

import (
	"bytes"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

var collaborations = flag.Uint64("collaborations", 3, "how many histories TestViewsOfDocumentsEqualThoseFromScratch plays")

// watchedView is a view to which every member subscribes.
type watchedView struct {
	name   string
	fields object
}

// firstWatched is the id of the first subscription.
const firstWatched = 100

// collaboration is three members who edit a document at random.
type collaboration struct {
	*writers
	r       *rand.Rand
	watched []watchedView
	shown   map[*peer]map[uint64][]byte // the last reply to each subscription
	created map[string][][]byte         // by request
	done    map[string]int              // the accepted requests
}

func newCollaboration(t *testing.T, seed uint64, done map[string]int) *collaboration {
	c := &collaboration{
		writers: newWritersApart(t), r: rand.New(rand.NewPCG(seed, 0)), done: done,
		shown: map[*peer]map[uint64][]byte{}, created: map[string][][]byte{},
	}
	for _, p := range c.peers {
		c.shown[p] = map[uint64][]byte{}
	}
	c.intercept = func(p *peer, e step.Effect) bool {
		r, ok := e.(*step.Reply)
		if ok && r.Request >= firstWatched {
			c.shown[p][r.Request] = r.Body
		}
		return ok
	}
	c.create(everyBlock()...)
	branch := c.write(0, "create_branch", object{"document": c.document, "title": "b"})
	c.created["create_branch"] = [][]byte{branch}
	c.share([]int{0, 1, 2})
	c.watched = []watchedView{
		{"view_documents", nil},
		{"view_document", object{"document": c.document}},
		{"view_document", object{"document": c.document, "characters": true}},
		{"view_document", object{"document": c.document, "as_of": branch}},
		{"get_document_subgraph", object{"document": c.document}},
		{"compare_versions", object{"document": c.document, "to": branch}},
	}
	for who, p := range c.peers {
		for i, v := range c.watchedBy(who) {
			fields := object{"subscribe": true}
			maps.Copy(fields, v.fields)
			p.ask(firstWatched+uint64(i), v.name, fields)
		}
	}
	return c
}

// watchedBy returns a member's subscriptions. One member only lists the document, which needs no marks.
func (c *collaboration) watchedBy(who int) []watchedView {
	if who == 1 {
		return c.watched[:1]
	}
	return c.watched
}

// attempt makes a write that may be denied.
func (c *collaboration) attempt(who int, do string, fields object) {
	created, denial := c.try(who, do, fields)
	if denial == nil {
		c.created[do] = append(c.created[do], created)
		c.done[do]++
	}
}

// recent returns one of the last elements that a request has created.
func (c *collaboration) recent(do string) []byte {
	all := c.created[do]
	if len(all) == 0 {
		return c.document
	}
	return all[len(all)-1-c.r.IntN(min(len(all), 2))]
}

// act makes one random request of a member.
func (c *collaboration) act(who int) {
	blocks := c.view(who, nil)["blocks"].([]any)
	b := blocks[c.r.IntN(len(blocks))].(object)
	for tries := 0; b["text"] == "" && tries < 6; tries++ {
		b = blocks[c.r.IntN(len(blocks))].(object)
	}
	size := utf8.RuneCountInString(b["text"].(string))
	at := c.r.IntN(size + 1)
	inText := func(more object) object {
		fields := object{"document": c.document, "block": b["block"], "at": at, "length": min(size-at, c.r.IntN(4)), "text": "né w"}
		maps.Copy(fields, more)
		return fields
	}
	anyOp := []string{"type", "type", "split", "delete", "merge"}[c.r.IntN(5)]
	href := "https://example.org/" + strings.Repeat("x", 600*c.r.IntN(2))
	switch n := c.r.IntN(30); {
	case n < 5:
		c.scribble(who, c.r)
	case n < 12:
		c.attempt(who, "apply_block_op", inText(object{"op": "type", "text": []string{"", "a", "ж b"}[c.r.IntN(3)]}))
	case n < 15:
		mark := []string{"bold", "link"}[c.r.IntN(2)]
		c.attempt(who, "apply_block_op", inText(object{"op": "annotate", "mark": mark, "href": href, "remove": n == 12}))
	case n < 17:
		c.attempt(who, "apply_block_op", inText(object{"op": anyOp, "branch": c.recent("create_branch")}))
	case n < 19:
		c.attempt(who, "suggest_block_op", inText(object{"op": anyOp, "title": "s"}))
	case n < 21:
		c.attempt(who, "accept_suggestion", object{"suggestion": c.recent("suggest_block_op")})
	case n < 22:
		c.attempt(who, "review_branch", object{"branch": c.recent("create_branch"), "verdict": "approve"})
		c.attempt(who, "merge_branch", object{"branch": c.recent("create_branch")})
	case n < 24:
		c.attempt(who, "add_comment", inText(nil))
	case n < 25:
		c.attempt(who, "add_link", object{"from": b["block"], "to": c.recent("add_comment"), "label": "see"})
	case n < 26:
		c.attempt(who, "lock_logical_section", object{"section": blocks[0].(object)["block"]})
	default:
		c.attempt(who, []string{"undo_edit", "redo_edit"}[c.r.IntN(2)], object{"document": c.document})
	}
}

// check compares a member's views with those of a new node that gets the same operations.
func (c *collaboration) check(who int, when string) {
	c.tick(50 * time.Millisecond)
	p := c.peers[who]
	apart := &stage{t: c.t, store: c.store, genesis: c.genesis, space: c.space, names: c.names, ids: c.ids}
	apart.intercept = func(*peer, step.Effect) bool { return true }
	fresh := apart.add(p.name, 5)
	fresh.boot()
	fresh.signIn(p.name)
	fresh.ask(8, "import_space", object{"bundle": p.log().Bundle()})
	for i, v := range c.watchedBy(who) {
		fresh.ask(9, v.name, v.fields)
		want := fresh.out.List[slices.IndexFunc(fresh.out.List, func(e step.Effect) bool { return isReply(nil, e) })].(*step.Reply).Body
		got := c.shown[p][firstWatched+uint64(i)]
		if !bytes.Equal(got, want) {
			c.t.Fatalf("%s: %s's %s %v is\n%q, but from scratch\n%q", when, p.name, v.name, v.fields, got, want)
		}
	}
}

// TestViewsOfDocumentsEqualThoseFromScratch plays concurrent edits, proposals and undos, and a revocation that invalidates some.
func TestViewsOfDocumentsEqualThoseFromScratch(t *testing.T) {
	const steps = 90
	done := map[string]int{}
	for seed := range *collaborations {
		c := newCollaboration(t, seed, done)
		members := 3
		for i := range steps {
			when := fmt.Sprintf("seed %d, step %d", seed, i)
			who := c.r.IntN(members)
			if i == steps*2/3 {
				c.act(2)
				c.attempt(2, "apply_block_op", c.on(2, 0, "insert", object{"content": paragraph("invalidated")}))
				c.share([]int{1, 2})
				c.check(1, when)
				c.attempt(0, "revoke", object{"who": []op.Key{keyOf("cat")}})
				members = 2
				continue
			}
			c.act(who)
			c.check(who, when)
			if c.r.IntN(4) == 0 {
				for _, changed := range c.share([]int{who, (who + 1) % members}) {
					c.check(changed, when)
				}
			}
		}
	}
	for _, do := range strings.Fields("apply_block_op accept_suggestion add_comment add_link undo_edit redo_edit revoke") {
		if done[do] == 0 {
			t.Errorf("no history has a %s", do)
		}
	}
}

func TestDeniedSuggestionLeavesNothingToTheNext(t *testing.T) {
	w := newWriters(t)
	w.peers[0].ask(firstWatched, "view_documents", object{"subscribe": true})
	w.create(paragraph("first"))
	denied := w.on(0, 0, "type", object{"title": "s", "at": 99, "text": "x"})
	w.create(paragraph("second"))
	_, denial := w.try(0, "suggest_block_op", denied)
	if denial == nil {
		t.Fatal("a position beyond the text was accepted")
	}
	w.write(0, "suggest_block_op", w.on(0, 0, "type", object{"title": "s", "text": "x"}))
}
