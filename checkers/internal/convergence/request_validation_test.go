package convergence

import (
	"bytes"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestRequestSchemas changes one field of a well-formed request at a time, to values just within and outside its limits.
func TestRequestSchemas(t *testing.T) {
	e, k := bytes.Repeat([]byte{1}, 33), bytes.Repeat([]byte{2}, 32)
	type fields = map[string]any
	missing := struct{}{}
	text := func(n int) string { return strings.Repeat("é", n/2) + strings.Repeat("x", n%2) }
	keys := func(n int) (all [][]byte) {
		for range n {
			all = append(all, k)
		}
		return all
	}
	values := []any{nil, text(4093)}
	bad := []any{missing, text(4094)}
	ids := []any{missing, e[:32], "x", 7}
	for do, c := range map[string]struct{ wellFormed, fits, fails fields }{
		"create_channel": {fields{"name": "x"}, fields{"name": text(256)}, fields{"name": []any{"", text(257), 7, k}, "title": "x"}},
		"create_thread":  {fields{"channel": e, "title": "x"}, fields{"title": text(256)}, fields{"channel": ids, "title": []any{missing, "", text(257)}, "name": "x"}},
		"send_message": {fields{"channel": e, "text": "x"}, fields{"text": text(4000), "thread": e, "mentions": []any{keys(0), keys(32)}},
			fields{"channel": ids, "text": []any{missing, "", text(4001)}, "thread": k, "mentions": []any{keys(33), [][]byte{e}}, "emoji": "x"}},
		"edit_message":    {fields{"message": e, "text": "x"}, fields{"text": text(4000)}, fields{"message": ids, "text": []any{"", text(4001)}}},
		"delete_message":  {fields{"message": e}, nil, fields{"message": []any{k, 7}, "text": "x"}},
		"add_reaction":    {fields{"message": e, "emoji": "x"}, fields{"emoji": text(32)}, fields{"emoji": []any{missing, "", text(33)}}},
		"remove_reaction": {fields{"message": e, "emoji": "x"}, fields{"emoji": text(32)}, fields{"emoji": []any{missing, "", text(33)}}},
		"view_chat":       {fields{"channel": e}, fields{"last": []any{0, uint32(math.MaxUint32)}, "subscribe": true}, fields{"last": []any{-1, 1 << 32}, "subscribe": 1, "thread": e}},
		"find":            {fields{}, fields{"type": ""}, fields{"type": 7}},
		"list_channels":   {fields{}, fields{"type": 7}, nil},
		"graph_create":    {fields{"type": "x"}, fields{"other": 7}, fields{"type": []any{"", 7}}},
		"graph_relate":    {fields{"type": "x", "from": e, "to": e}, nil, fields{"type": []any{missing, ""}, "from": ids, "to": ids}},
		"graph_move":      {fields{"type": "x", "from": e, "to": e}, nil, fields{"type": []any{missing, ""}, "from": ids, "to": ids}},
		"graph_delete":    {fields{"element": e}, nil, fields{"element": []any{k, 7}}},
		"graph_set":       {fields{"element": e, "prop": "x", "value": 1}, fields{"value": values}, fields{"element": ids, "prop": []any{missing, ""}, "value": bad}},
		"graph_add":       {fields{"element": e, "prop": "x", "value": 1}, fields{"value": values}, fields{"value": bad}},
		"graph_remove":    {fields{"element": e, "prop": "x", "value": 1}, fields{"value": values}, fields{"value": bad}},
		"graph_meta":      {fields{"element": e, "key": "x", "value": 1}, fields{"value": values}, fields{"key": []any{missing, ""}, "value": bad}},
		"graph_count":     {fields{"element": e, "prop": "x"}, fields{"delta": []any{math.MinInt64, math.MaxInt64}}, fields{"prop": "", "delta": []any{uint64(1 << 63), "x"}}},
		"view_text":       {fields{"element": e, "prop": "x"}, nil, fields{"element": ids}},
		"view_set":        {fields{"element": e, "prop": "x"}, nil, fields{"element": ids}},
		"watch_text":      {fields{"element": e, "prop": "x"}, nil, fields{"element": ids}},
		"edit_text": {fields{"element": e, "patches": []any{[]any{0, 0, "x"}}}, fields{"version": [][]byte{k}, "patches": []any{[]any{[]any{0, 1, ""}}}},
			fields{"element": ids, "version": [][]byte{e}, "patches": []any{missing, []any{}, []any{[]any{0, 0, ""}}, []any{[]any{-1, 0, "x"}}, []any{[]any{0, -1, "x"}}}}},
		"grant":   {fields{"who": keys(1), "role": 2}, fields{"role": []any{1, 3, 4}}, fields{"who": []any{missing, keys(0), [][]byte{e}}, "role": []any{missing, 0, 5, 256, -1}}},
		"revoke":  {fields{"who": keys(1), "role": 9}, nil, fields{"who": []any{missing, keys(0), [][]byte{e}}}},
		"sign_in": {fields{"seed": k}, nil, fields{"seed": []any{missing, k[:31]}}},
		"shout":   {nil, nil, fields{"text": "x"}},
	} {
		s := checktest.New(t, alone, nil)
		try := func(fails bool, name string, value any) {
			body := fields{"do": do, "space": s.Space[:]}
			for f, v := range c.wellFormed {
				body[f] = v
			}
			if body[name] = value; value == missing || name == "" {
				delete(body, name)
			}
			why, wellFormed := validateRequest(s.Oracle, all.Catalog(), &model.Request{RequestID: model.RequestID{Host: 3}, Kind: do, Space: decode.ToKey(s.Space[:]), Body: decode.Encode(body)})
			if (why != "") != fails || !fails && !wellFormed && do != "sign_in" {
				t.Errorf("%s with %s %.40v: sound %v, %q", do, name, value, wellFormed, why)
			}
		}
		if c.wellFormed != nil && do != "sign_in" {
			try(false, "", nil)
			try(true, "space", s.Space[:31])
			try(true, "space", missing)
		}
		for fails, list := range map[bool]fields{false: c.fits, true: c.fails} {
			for name, value := range list {
				all, several := value.([]any)
				if !several {
					all = []any{value}
				}
				for _, v := range all {
					try(fails, name, v)
				}
			}
		}
	}
	b := checktest.New(t, alone, nil).Oracle
	for _, body := range [][]byte{nil, {0x80}, {0xa1, 0x62, 'd'}} {
		if why, _ := validateRequest(b, all.Catalog(), &model.Request{Body: body}); why != "it is not a map" {
			t.Errorf("%x: %q", body, why)
		}
	}
	if why, _ := validateRequest(b, all.Catalog(), &model.Request{RequestID: model.RequestID{Host: 3}, Kind: "find", Space: decode.Key{1}, Body: decode.Encode(fields{"do": "find", "space": append([]byte{1}, make([]byte, 31)...)})}); why != "the host does not replicate the space" {
		t.Errorf("a strange space: %q", why)
	}
}

// TestRequestValidation plays replies to requests that are valid or invalid given the host's state.
func TestRequestValidation(t *testing.T) {
	type fields = map[string]any
	deny := func(s *checktest.Fixture, h sim.HostID, do string, f fields) {
		f["do"] = do
		s.Reply(h, s.Ask(h, f), step.Denied, fields{"code": step.DenyInvalid, "why": "no"})
	}
	accept := func(s *checktest.Fixture, h sim.HostID, do, kind string, f fields, mutations ...any) decode.ElementID {
		f["do"] = do
		request := s.Ask(h, f)
		w := s.Publish(h, request, s.Signers[h-1].Write(s.Space, kind, nil, mutations, s.Heads...))
		return decode.ElementID(append(w.ID[:], 0))
	}
	channel := func(s *checktest.Fixture, name string) decode.ElementID {
		return accept(s, 3, "create_channel", "create_channel", fields{"name": name}, []any{0, "Channel"}, []any{3, 0, "name", name})
	}
	thread := func(s *checktest.Fixture, in decode.ElementID) decode.ElementID {
		return accept(s, 3, "create_thread", "create_thread", fields{"channel": in[:], "title": "t"}, []any{0, "Thread"}, []any{3, 0, "title", "t"}, []any{1, "in_channel", 0, in[:]})
	}
	message := func(s *checktest.Fixture, h sim.HostID, in decode.ElementID) decode.ElementID {
		return accept(s, h, "send_message", "send_message", fields{"channel": in[:], "text": "m"}, []any{0, "Message"}, []any{3, 0, "text", "m"}, []any{1, "in_channel", 0, in[:]})
	}
	edit := func(s *checktest.Fixture, h sim.HostID, m decode.ElementID) {
		accept(s, h, "edit_message", "edit_message", fields{"message": m[:], "text": "n"}, []any{3, m[:], "text", "n"}, []any{3, m[:], "edited", true})
	}
	react := func(s *checktest.Fixture, m decode.ElementID) {
		s.Signers[2].Schema = 2
		who := s.Signers[2].ID()
		accept(s, 3, "add_reaction", "add_reaction", fields{"message": m[:], "emoji": "+"}, []any{4, m[:], "reactions", []any{"+", who[:]}})
		s.Signers[2].Schema = 1
	}
	page := func(s *checktest.Fixture) decode.ElementID {
		e := accept(s, 3, "graph_create", "graph.edit", fields{"type": "page"}, []any{0, "page"})
		accept(s, 3, "edit_text", "text.edit", fields{"element": e[:], "prop": "body", "patches": []any{[]any{0, 0, "né"}}}, []any{7, e[:], "body", []any{[]any{0, nil, nil, "né"}}})
		return e
	}
	patch := func(e decode.ElementID, at, out int) fields {
		return fields{"element": e[:], "prop": "body", "patches": []any{[]any{at, out, "x"}}}
	}
	const spurious, invalid = "no-spurious-denial", "invalid-requests-denied"
	for name, c := range map[string]struct {
		property, detail string // empty if there is no violation
		play             func(*checktest.Fixture)
	}{
		"invalid, signed": {invalid, "signed operation", func(s *checktest.Fixture) { channel(s, "") }},
		"denied after signing": {"no-write-on-denial", "", func(s *checktest.Fixture) {
			request := s.Ask(3, fields{"do": "graph_create", "type": "page"})
			s.Sign(3, request, s.Signers[2].Write(s.Space, "graph.edit", nil, []any{[]any{0, "page"}}, s.Heads...))
			s.Reply(3, request, step.Denied, fields{"code": step.DenyInvalid, "why": "no"})
		}},
		"invalid, shown": {invalid, "did not deny", func(s *checktest.Fixture) {
			s.Reply(3, s.Ask(3, fields{"do": "view_text", "element": "here"}), step.Shown, fields{"text": ""})
		}},
		"invalid, denied late": {"immediate-denial", "took 1ms to deny", func(s *checktest.Fixture) {
			request := s.Ask(3, fields{"do": "create_channel", "name": ""})
			s.Now += time.Millisecond
			s.Reply(3, request, step.Denied, fields{"code": step.DenyInvalid, "why": "no"})
		}},
		"invalid, denied without a word": {"denial-reason", "", func(s *checktest.Fixture) {
			s.Reply(3, s.Ask(3, fields{"do": "create_channel", "name": ""}), step.Denied, nil)
		}},
		"invalid, unanswered":          {invalid, "never denied", func(s *checktest.Fixture) { s.Ask(3, fields{"do": "watch_text", "element": "here"}) }},
		"invalid, denied":              {"", "", func(s *checktest.Fixture) { deny(s, 3, "create_channel", fields{"name": ""}) }},
		"valid, denied":                {spurious, "", func(s *checktest.Fixture) { deny(s, 3, "create_channel", fields{"name": "plaza"}) }},
		"valid, denied before sign-in": {"", "", func(s *checktest.Fixture) { deny(s, 4, "create_channel", fields{"name": "plaza"}) }},
		"an edit of one's own denied": {spurious, "", func(s *checktest.Fixture) {
			m := message(s, 3, channel(s, "c"))
			deny(s, 3, "edit_message", fields{"message": m[:], "text": "x"})
		}},
		"an edit of a message that another host made denied": {"", "", func(s *checktest.Fixture) {
			m := message(s, 4, channel(s, "c"))
			deny(s, 3, "add_reaction", fields{"message": m[:], "emoji": "x"})
		}},
		"another's message edited":     {invalid, "another user's", func(s *checktest.Fixture) { edit(s, 3, message(s, 4, channel(s, "c"))) }},
		"another's edited by an admin": {"", "", func(s *checktest.Fixture) { edit(s, 2, message(s, 4, channel(s, "c"))) }},
		"a channel for a message":      {invalid, "is a Channel, not a Message", func(s *checktest.Fixture) { edit(s, 3, channel(s, "c")) }},
		"what nobody made":             {invalid, "nobody ever created element", func(s *checktest.Fixture) { message(s, 3, decode.ElementID{9}) }},
		"what was deleted": {invalid, "was already deleted", func(s *checktest.Fixture) {
			m := message(s, 3, channel(s, "c"))
			accept(s, 3, "delete_message", "delete_message", fields{"message": m[:]}, []any{2, m[:]})
			edit(s, 3, m)
		}},
		"a thread of another channel": {invalid, "in another channel", func(s *checktest.Fixture) {
			a, b := channel(s, "a"), channel(s, "b")
			x := thread(s, a)
			accept(s, 3, "send_message", "send_message", fields{"channel": b[:], "thread": x[:], "text": "m"}, []any{0, "Message"}, []any{3, 0, "text", "m"}, []any{1, "in_channel", 0, b[:]}, []any{1, "in_thread", 0, x[:]})
		}},
		"a thread of the channel denied": {spurious, "", func(s *checktest.Fixture) {
			a := channel(s, "a")
			x := thread(s, a)
			deny(s, 3, "send_message", fields{"channel": a[:], "thread": x[:], "text": "m"})
		}},
		"a reaction twice": {invalid, "already added this reaction", func(s *checktest.Fixture) {
			m := message(s, 3, channel(s, "c"))
			react(s, m)
			react(s, m)
		}},
		"a reaction denied": {spurious, "", func(s *checktest.Fixture) {
			m := message(s, 3, channel(s, "c"))
			deny(s, 3, "add_reaction", fields{"message": m[:], "emoji": "+"})
		}},
		"a reaction denied that was taken back": {spurious, "", func(s *checktest.Fixture) {
			m := message(s, 3, channel(s, "c"))
			react(s, m)
			s.Reply(3, s.Ask(3, fields{"do": "remove_reaction", "message": m[:], "emoji": "+"}), step.Accepted, nil)
			s.Now++
			deny(s, 3, "add_reaction", fields{"message": m[:], "emoji": "+"})
		}},
		"a reaction taken back that nobody gave": {invalid, "never added this reaction", func(s *checktest.Fixture) {
			m := message(s, 3, channel(s, "c"))
			s.Reply(3, s.Ask(3, fields{"do": "remove_reaction", "message": m[:], "emoji": "+"}), step.Accepted, nil)
		}},
		"an edit at the end denied": {spurious, "", func(s *checktest.Fixture) { deny(s, 3, "edit_text", patch(page(s), 2, 0)) }},
		"an edit behind it denied":  {"", "", func(s *checktest.Fixture) { deny(s, 3, "edit_text", patch(page(s), 3, 0)) }},
		"an edit behind it": {invalid, "0 characters at 3 of a text that has 2", func(s *checktest.Fixture) {
			f := patch(page(s), 3, 0)
			f["do"] = "edit_text"
			s.Reply(3, s.Ask(3, f), step.Accepted, nil)
		}},
		"a version that nobody made": {invalid, "of its version", func(s *checktest.Fixture) {
			f := patch(page(s), 0, 0)
			f["do"], f["version"] = "edit_text", [][]byte{make([]byte, 32)}
			s.Reply(3, s.Ask(3, f), step.Accepted, nil)
		}},
		"a relation turned denied": {spurious, "", func(s *checktest.Fixture) {
			e := page(s)
			accept(s, 3, "graph_relate", "graph.edit", fields{"type": "r", "from": e[:], "to": e[:]}, []any{1, "r", e[:], e[:]})
			deny(s, 3, "graph_move", fields{"type": "r", "from": e[:], "to": e[:]})
		}},
		"a relation turned denied that was deleted": {"", "", func(s *checktest.Fixture) {
			e := page(s)
			r := accept(s, 3, "graph_relate", "graph.edit", fields{"type": "r", "from": e[:], "to": e[:]}, []any{1, "r", e[:], e[:]})
			accept(s, 3, "graph_delete", "graph.edit", fields{"element": r[:]}, []any{2, r[:]})
			deny(s, 3, "graph_move", fields{"type": "r", "from": e[:], "to": e[:]})
		}},
		"an edit of what was shown denied": {spurious, "", func(s *checktest.Fixture) {
			e := page(s)
			s.Reply(3, s.Ask(3, fields{"do": "view_text", "element": e[:], "prop": "title"}), step.Shown, fields{"text": "as others wrote it"})
			deny(s, 3, "edit_text", fields{"element": e[:], "prop": "title", "patches": []any{[]any{18, 0, "x"}}})
		}},
		"a value for what was listed at the same instant denied": {spurious, "", func(s *checktest.Fixture) {
			m := message(s, 4, channel(s, "c"))
			s.Reply(3, s.Ask(3, fields{"do": "find"}), step.Shown, fields{"elements": [][]byte{m[:]}})
			deny(s, 3, "graph_relate", fields{"type": "quotes", "from": m[:], "to": m[:]})
		}},
		"a direct edit of another user's message accepted": {invalid, "the application forbids", func(s *checktest.Fixture) {
			m := message(s, 4, channel(s, "c"))
			s.Reply(3, s.Ask(3, fields{"do": "graph_set", "element": m[:], "prop": "text", "value": "forged"}), step.Accepted, nil)
		}},
		"the renaming of the user's own channel denied": {spurious, "", func(s *checktest.Fixture) {
			c := channel(s, "c")
			deny(s, 3, "graph_set", fields{"element": c[:], "prop": "name", "value": "d"})
		}},
		"a relation turned that nobody made": {invalid, "nobody ever created a relation", func(s *checktest.Fixture) {
			e := page(s)
			s.Reply(3, s.Ask(3, fields{"do": "graph_move", "type": "r", "from": e[:], "to": e[:]}), step.Accepted, nil)
		}},
		"an edit of a visitor's own denied": {spurious, "", func(s *checktest.Fixture) {
			visits := func(who int) {
				s.Reply(3, s.Ask(3, fields{"do": "sign_in", "seed": s.Signers[who].Identity.Seed()}), step.Shown, nil)
			}
			visits(3)
			m := message(s, 3, channel(s, "c"))
			deny(s, 3, "edit_message", fields{"message": m[:], "text": "x"})
		}},
		"an edit of a visitor's denied": {"", "", func(s *checktest.Fixture) {
			m := message(s, 3, channel(s, "c"))
			s.Reply(3, s.Ask(3, fields{"do": "sign_in", "seed": s.Signers[3].Identity.Seed()}), step.Shown, nil)
			deny(s, 3, "edit_message", fields{"message": m[:], "text": "x"})
		}},
		"257 watched channels": {invalid, "already has 256 such subscriptions", func(s *checktest.Fixture) {
			for range 257 {
				s.Reply(3, s.Ask(3, fields{"do": "view_chat", "channel": make([]byte, 33), "subscribe": true}), step.Shown, fields{"channel": make([]byte, 33), "name": nil})
			}
		}},
		"256 watched texts, one denied": {spurious, "", func(s *checktest.Fixture) {
			for n := range 256 {
				if n == 255 {
					deny(s, 3, "watch_text", fields{"element": make([]byte, 33)})
				} else {
					s.Ask(3, fields{"do": "watch_text", "element": make([]byte, 33)})
				}
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := checktest.New(t, alone, nil)
			s.Reply(3, s.Ask(3, fields{"do": "sign_in", "seed": s.Signers[2].Identity.Seed()}), step.Shown, nil)
			c.play(s)
			d := convergenceOf(s)
			d.History.TakeSnapshot(s.Now, s, true)
			d.checkRequests(sim.End{At: s.Now, View: s})
			if v := firstViolation(d); strings.TrimPrefix(v.Property, "convergence/") != c.property || !strings.Contains(v.What, c.detail) {
				t.Errorf("%q\nwant property %q with %q", d.FirstViolation, c.property, c.detail)
			}
		})
	}
}
