package workload

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// rawRequest is a request of the negative workload. If do is empty, only the first half of its encoding is sent.
type rawRequest struct {
	do     string
	fields map[string]any
}

// The node's limits, in bytes unless noted. They are repeated here, not imported, so that a change in the node is noticed.
const (
	maxNameBytes       = 256
	maxTextBytes       = 4000
	maxEmojiBytes      = 32
	maxValueBytes      = 4096
	maxMentions        = 32 // users
	maxKernelNameBytes = 128
	maxInputBytes      = 32 << 10
	maxWorkers         = 64 << 10 // workers of one task
	maxDepth           = 13       // nesting depth of a value's arrays and maps
)

// missingElement returns the id of an element that does not exist.
func missingElement() []byte { return append(bytes.Repeat([]byte{0xee}, 32), 0) }

// textOfSize returns a text of n bytes that has fewer than n characters.
func textOfSize(n int) string { return strings.Repeat("x", n%2) + strings.Repeat("é", n/2) }

// valueOfSize returns a text whose CBOR encoding takes n bytes, 3 of them for the head.
func valueOfSize(n int) string { return textOfSize(n - 3) }

// rawCBOR returns values that encode to the given hexadecimal strings.
func rawCBOR(encoded ...string) []any {
	var all []any
	for _, x := range encoded {
		b, err := hex.DecodeString(x)
		if err != nil {
			panic(err)
		}
		all = append(all, cbor.RawMessage(b))
	}
	return all
}

// nestedArrays returns the hexadecimal encoding of n nested arrays.
func nestedArrays(n int) string { return strings.Repeat("81", n-1) + "80" }

// validValues returns a value of every form (RFC 8949, appendix A): integers at the bounds of each width, floats of 16, 32
// and 64 bits, empty values, and the deepest nesting allowed.
func validValues() []any {
	return rawCBOR("00", "17", "1818", "18ff", "190100", "1a00010000", "1bffffffffffffffff", "20", "3b7fffffffffffffff",
		"f90000", "f98000", "f93e00", "f90001", "f97bff", "f97c00", "f9fc00", "f97e00", "fa47c35000", "fa3f801000", "fa38002000", "fa33000000", "fa7f7fffff", "fb3ff199999999999a", "fb7e37e43c8800759c",
		"f4", "f5", "f6", "40", "60", "80", "a0", "a201026161f5", "62c3a9", nestedArrays(maxDepth))
}

// randomValue returns one of validValues, or a number near the range limits of 16-bit and 32-bit floats.
func randomValue(r *rand.Rand) any {
	if forms := validValues(); r.IntN(2) == 0 {
		return forms[r.IntN(len(forms))]
	}
	edges := []int{-150, -127, -25, -15, 15, 127}
	digits := r.IntN(25)
	return math.Ldexp(1+float64(r.IntN(1<<digits))/float64(int(1)<<digits), edges[r.IntN(len(edges))]+r.IntN(4)-1)
}

// invalidValues returns values that no operation may contain: non-minimal encodings, unsorted maps, and types that the
// graph does not have.
func invalidValues() []any {
	return rawCBOR("1817", "1900ff", "1a0000ffff", "1b00000000ffffffff", "3b8000000000000000", "fa3fc00000", "fb3ff8000000000000", "fa7f800000", "f97e01", "fa7fc00000",
		"f7", "f820", "c100", "61ff", "a261610201f5", "a201020103", "a14000", nestedArrays(maxDepth+1))
}

// fakeIdentities returns n distinct identity keys that belong to no user.
func fakeIdentities(n int) [][]byte {
	var all [][]byte
	for i := range n {
		all = append(all, bytes.Repeat([]byte{byte(i + 1)}, 32))
	}
	return all
}

// boundaryRequests returns valid requests that are exactly at a limit.
func (c *negativeClient) boundaryRequests(h *sim.Hands) []rawRequest {
	t := c.fixtures
	emoji := fmt.Sprintf("%d.%d.", h.Life(), c.validSent)
	return []rawRequest{
		{"create_channel", map[string]any{"name": textOfSize(maxNameBytes)}},
		{"create_thread", map[string]any{"channel": t["shelf"], "title": textOfSize(maxNameBytes)}},
		{"send_message", map[string]any{"channel": t["desk"], "text": textOfSize(maxTextBytes)}},
		{"send_message", map[string]any{"channel": t["shelf"], "thread": t["thread"], "text": "x", "mentions": fakeIdentities(maxMentions)}},
		{"send_message", map[string]any{"channel": t["desk"], "text": "to nobody", "mentions": fakeIdentities(0)}},
		{"edit_message", map[string]any{"message": t["mine"], "text": textOfSize(maxTextBytes)}},
		{"add_reaction", map[string]any{"message": t["mine"], "emoji": emoji + textOfSize(maxEmojiBytes-len(emoji))}},
		{"view_chat", map[string]any{"channel": t["desk"], "last": uint32(math.MaxUint32)}},
		{"graph_set", map[string]any{"element": t["page"], "prop": "title", "value": valueOfSize(maxValueBytes)}},
		{"graph_add", map[string]any{"element": t["page"], "prop": "tags", "value": valueOfSize(maxValueBytes)}},
		{"graph_meta", map[string]any{"element": t["page"], "key": "colour", "value": valueOfSize(maxValueBytes)}},
		{"graph_count", map[string]any{"element": t["page"], "prop": "votes", "delta": int64(math.MinInt64)}},
		{"graph_count", map[string]any{"element": t["page"], "prop": "votes", "delta": int64(math.MaxInt64)}},
		{"graph_count", map[string]any{"element": t["page"], "prop": "votes"}},
		{"graph_relate", map[string]any{"type": "follows", "from": t["page"], "to": t["page"]}},
		{"graph_move", map[string]any{"type": "follows", "from": t["page"], "to": t["page"]}},
		{"grant", map[string]any{"who": fakeIdentities(1), "role": 1}}, // no real user is affected
		{"grant", map[string]any{"who": fakeIdentities(2), "role": 3}},
		{"consent", map[string]any{"on": false, "max": uint64(math.MaxInt64)}},
		{"submit_task", map[string]any{"kernel": textOfSize(maxKernelNameBytes), "input": make([]byte, maxInputBytes), "quorum": 1, "workers": 1}},
		{"view_text", map[string]any{"element": t["page"], "prop": "body"}},
		{"view_set", map[string]any{"element": t["page"], "prop": "tags"}},
		{"graph_assign", map[string]any{"element": t["page"], "prop": "due", "value": valueOfSize(maxValueBytes)}},
		{"map_put", map[string]any{"element": t["page"], "prop": "cells", "value": valueOfSize(maxValueBytes)}}, // with the empty key
		{"map_remove", map[string]any{"element": t["page"], "prop": "cells", "key": "never put"}},
		{"tree_move", map[string]any{"element": t["page"], "prop": "outline", "child": t["desk"], "parent": t["page"], "value": valueOfSize(maxValueBytes)}},
		{"tree_remove", map[string]any{"element": t["page"], "prop": "outline", "child": t["mine"]}},
		{"list_insert", map[string]any{"element": t["page"], "prop": "steps", "value": valueOfSize(maxValueBytes)}},
	}
}

// invalidRequests returns requests that the node must deny.
func (c *negativeClient) invalidRequests() []rawRequest {
	all := slices.Concat(c.invalidChatRequests(), c.invalidGraphRequests(), c.invalidStructureRequests(), invalidTaskRequests())
	page, self := c.fixtures["page"], c.self
	for _, patches := range []any{nil, []any{}, []any{[]any{0, 0, ""}}, []any{[]any{c.length + 1, 0, "x"}}, []any{[]any{-1, 0, "x"}},
		[]any{[]any{c.length, 1, ""}}, []any{[]any{0, -1, "x"}}, []any{[]any{"0", 0, "x"}}, []any{[]any{0, 0, "fits"}, []any{c.length + 5, 0, "x"}}} {
		if len(c.edits) == 0 { // otherwise the length is unknown
			all = append(all, rawRequest{"edit_text", map[string]any{"element": page, "prop": "body", "patches": patches}})
		}
	}
	fits := []any{[]any{0, 0, "x"}}
	all = append(all,
		rawRequest{"edit_text", map[string]any{"element": missingElement(), "prop": "body", "patches": fits}},
		rawRequest{"edit_text", map[string]any{"element": page[:32], "prop": "body", "patches": fits}},
		rawRequest{"edit_text", map[string]any{"element": page, "prop": "body", "patches": fits, "version": [][]byte{self[:31]}}},
		rawRequest{"edit_text", map[string]any{"element": page, "prop": "body", "patches": fits, "version": [][]byte{missingElement()[:32]}}},
		rawRequest{"watch_text", map[string]any{"element": page[:32], "prop": "body"}},
		rawRequest{"watch_text", map[string]any{"prop": "body"}},
		rawRequest{"", map[string]any{"text": "half a request"}},
		rawRequest{"shout", map[string]any{"text": "hello"}},
		rawRequest{"sign_in", map[string]any{"seed": self[:31]}},
		rawRequest{"create_channel", map[string]any{"name": "elsewhere", "space": missingElement()[:32]}},
		rawRequest{"graph_create", map[string]any{"type": "sketch", "space": c.space[:31]}},
		rawRequest{"graph_create", map[string]any{"type": "sketch", "space": append(c.space[:32:32], 0)}},
		rawRequest{"find", map[string]any{"type": "sketch", "space": nil}},
		rawRequest{"list_channels", map[string]any{"space": missingElement()[:32]}},
	)
	for _, role := range []any{0, 4, 5, 256, -1, "admin"} {
		all = append(all, rawRequest{"grant", map[string]any{"who": fakeIdentities(1), "role": role}})
	}
	return append(all,
		rawRequest{"grant", map[string]any{"who": fakeIdentities(0), "role": 2}},
		rawRequest{"grant", map[string]any{"who": append(fakeIdentities(1), self[:31]), "role": 2}},
		rawRequest{"grant", map[string]any{"role": 2}},
		rawRequest{"revoke", map[string]any{"who": fakeIdentities(0)}},
		rawRequest{"revoke", map[string]any{"who": [][]byte{missingElement()}}},
	)
}

func (c *negativeClient) invalidChatRequests() (all []rawRequest) {
	t, self := c.fixtures, c.self
	add := func(do string, fields map[string]any) { all = append(all, rawRequest{do, fields}) }
	for _, name := range []any{"", textOfSize(maxNameBytes + 1), 7} {
		add("create_channel", map[string]any{"name": name})
		add("create_thread", map[string]any{"channel": t["desk"], "title": name})
	}
	add("create_channel", map[string]any{"title": "a name, I thought"})
	add("create_channel", map[string]any{"name": "one too many", "channel": t["desk"]})
	add("create_thread", map[string]any{"title": "of no channel"})
	for _, text := range []any{"", textOfSize(maxTextBytes + 1), []byte("x")} {
		add("send_message", map[string]any{"channel": t["desk"], "text": text})
		add("edit_message", map[string]any{"message": t["mine"], "text": text})
	}
	for _, channel := range [][]byte{missingElement(), t["mine"], t["desk"][:32], {}} {
		add("send_message", map[string]any{"channel": channel, "text": "to whom?"})
		add("create_thread", map[string]any{"channel": channel, "title": "where?"})
	}
	for _, thread := range [][]byte{t["thread"], missingElement(), t["desk"], {}} { // the first belongs to the other channel
		add("send_message", map[string]any{"channel": t["desk"], "thread": thread, "text": "astray"})
	}
	for _, whom := range [][][]byte{fakeIdentities(maxMentions + 1), {self[:31]}, append(fakeIdentities(1), missingElement())} {
		add("send_message", map[string]any{"channel": t["desk"], "text": "hello", "mentions": whom})
	}
	add("send_message", map[string]any{"channel": t["desk"]})
	add("send_message", map[string]any{"channel": t["desk"], "text": "x", "emoji": liked})
	for _, message := range [][]byte{t["theirs"], t["thrown"], missingElement(), t["desk"], t["mine"][:32], {}} {
		if message == nil {
			continue // no message of another user has been seen yet
		}
		add("edit_message", map[string]any{"message": message, "text": "not so"})
		add("delete_message", map[string]any{"message": message})
		if !bytes.Equal(message, t["theirs"]) {
			add("add_reaction", map[string]any{"message": message, "emoji": liked})
		}
	}
	add("edit_message", map[string]any{"message": t["mine"]})
	add("delete_message", map[string]any{"message": t["mine"], "text": "this one"})
	for _, emoji := range []any{liked, "", textOfSize(maxEmojiBytes + 1), 7} { // the first is already there
		add("add_reaction", map[string]any{"message": t["mine"], "emoji": emoji})
	}
	for _, emoji := range []any{"🤷", "", textOfSize(maxEmojiBytes + 1)} { // the first was never added
		add("remove_reaction", map[string]any{"message": t["mine"], "emoji": emoji})
	}
	add("add_reaction", map[string]any{"message": t["mine"]})
	add("view_chat", map[string]any{"channel": t["desk"][:32]})
	add("view_chat", map[string]any{"last": 8})
	add("view_chat", map[string]any{"channel": t["desk"], "last": -1})
	add("view_chat", map[string]any{"channel": t["desk"], "last": int64(1 << 32)})
	add("view_chat", map[string]any{"channel": t["desk"], "thread": t["thread"]})
	return all
}

func (c *negativeClient) invalidStructureRequests() (all []rawRequest) {
	page, desk := c.fixtures["page"], c.fixtures["desk"]
	add := func(do, prop string, fields map[string]any) {
		if fields["element"] == nil {
			fields["element"] = page
		}
		fields["prop"] = prop
		all = append(all, rawRequest{do, fields})
	}
	for _, e := range [][]byte{missingElement(), page[:32], c.fixtures["thrown"]} {
		add("graph_assign", "due", map[string]any{"element": e, "value": "x"})
		add("map_put", "cells", map[string]any{"element": e, "key": "a1", "value": "x"})
		add("map_remove", "cells", map[string]any{"element": e, "key": "a1"})
		add("tree_move", "outline", map[string]any{"element": e, "child": desk, "parent": page, "value": 1})
		add("tree_move", "outline", map[string]any{"child": e, "parent": page, "value": 1})
		add("tree_move", "outline", map[string]any{"child": desk, "parent": e, "value": 1})
		add("tree_remove", "outline", map[string]any{"child": e})
		add("list_insert", "steps", map[string]any{"element": e, "value": "x"})
		add("view_list", "steps", map[string]any{"element": e})
		add("view_tree", "outline", map[string]any{"element": e})
	}
	add("tree_move", "outline", map[string]any{"child": desk, "parent": desk, "value": 1})
	add("tree_move", "outline", map[string]any{"child": page, "parent": desk, "value": 1})
	add("tree_remove", "outline", map[string]any{"child": page})
	add("list_insert", "steps", map[string]any{"value": "x", "behind": page[:32]})
	for _, value := range []any{nil, valueOfSize(maxValueBytes + 1)} {
		for _, x := range []rawRequest{{"graph_assign", map[string]any{}}, {"map_put", map[string]any{"key": "a1"}}, {"tree_move", map[string]any{"child": desk, "parent": page}}, {"list_insert", map[string]any{}}} {
			if value != nil {
				x.fields["value"] = value
			}
			add(x.do, "due", x.fields)
		}
	}
	for _, length := range []any{0, -1, "all"} {
		add("mark_text", "body", map[string]any{"length": length, "key": "bold", "value": true})
	}
	add("mark_text", "body", map[string]any{"length": 1, "key": "bold"})
	add("graph_assign", "", map[string]any{"value": "x"})
	add("map_put", "cells", map[string]any{"key": 7, "value": "x"})
	for _, do := range []string{"list_move", "list_set", "list_remove"} {
		add(do, "steps", map[string]any{"value": "x"})
	}
	return all
}

func (c *negativeClient) invalidGraphRequests() (all []rawRequest) {
	page := c.fixtures["page"]
	add := func(do string, fields map[string]any) { all = append(all, rawRequest{do, fields}) }
	add("graph_create", map[string]any{"type": ""})
	add("graph_create", map[string]any{"type": 7})
	for _, e := range [][]byte{missingElement(), page[:32], {}, c.fixtures["thrown"]} {
		add("graph_set", map[string]any{"element": e, "prop": "title", "value": "x"})
		add("graph_count", map[string]any{"element": e, "prop": "votes", "delta": 1})
		add("graph_meta", map[string]any{"element": e, "key": "colour", "value": "x"})
		add("graph_delete", map[string]any{"element": e})
		add("graph_relate", map[string]any{"type": "follows", "from": e, "to": page})
		add("graph_relate", map[string]any{"type": "follows", "from": page, "to": e})
		add("graph_move", map[string]any{"type": "follows", "from": page, "to": e})
		add("view_text", map[string]any{"element": e, "prop": "body"})
		add("view_set", map[string]any{"element": e, "prop": "tags"})
	}
	for _, do := range []string{"graph_set", "graph_add", "graph_remove"} {
		add(do, map[string]any{"element": page, "prop": "", "value": "x"})
		add(do, map[string]any{"element": page, "prop": "tags"})
		add(do, map[string]any{"element": page, "prop": "tags", "value": valueOfSize(maxValueBytes + 1)})
	}
	for _, value := range invalidValues() {
		add("graph_set", map[string]any{"element": page, "prop": "title", "value": value})
	}
	add("graph_meta", map[string]any{"element": page, "prop": "colour", "value": "x"})
	add("graph_meta", map[string]any{"element": page, "key": "colour"})
	add("graph_meta", map[string]any{"element": page, "key": "colour", "value": valueOfSize(maxValueBytes + 1)})
	add("graph_count", map[string]any{"element": page, "delta": 1})
	add("graph_count", map[string]any{"element": page, "prop": "votes", "delta": uint64(1 << 63)})
	add("graph_count", map[string]any{"element": page, "prop": "votes", "delta": "one"})
	for _, do := range []string{"graph_relate", "graph_move"} {
		add(do, map[string]any{"type": "", "from": page, "to": page})
		add(do, map[string]any{"type": "follows", "to": page})
	}
	add("graph_move", map[string]any{"type": "leads_nowhere", "from": page, "to": page})
	return all
}

func invalidTaskRequests() (all []rawRequest) {
	for _, x := range []struct {
		field string
		value any
	}{
		{"kernel", nil}, {"kernel", ""}, {"kernel", textOfSize(maxKernelNameBytes + 1)}, {"input", make([]byte, maxInputBytes+1)}, {"input", "words"},
		{"quorum", 0}, {"quorum", 3}, {"quorum", -1}, {"workers", 0}, {"workers", maxWorkers + 1}, {"reward", 1},
	} {
		task := map[string]any{"kernel": "hash", "input": []byte("x"), "quorum": 2, "workers": 2}
		task[x.field] = x.value
		all = append(all, rawRequest{"submit_task", task})
	}
	return append(all, rawRequest{"consent", map[string]any{}}, rawRequest{"consent", map[string]any{"on": 1}}, rawRequest{"consent", map[string]any{"on": false, "max": -1}}, rawRequest{"consent", map[string]any{"on": false, "for": "ever"}})
}
