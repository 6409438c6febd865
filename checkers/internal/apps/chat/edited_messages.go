package chat

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// editedMessage is one edited message in one replica's state.
type editedMessage struct {
	*model.Register
	state     *apps.State
	heads     []*model.Edit
	got, want *model.StateElement // in the replica and in the reference
}

func (m *editedMessage) shown() cbor.RawMessage { return m.got.Props["text"]["register"] }

func (m *editedMessage) violation() report.Violation {
	v := report.At(m.state.At, m.state.Host).Space(m.state.Space.ID)
	ids := make([]decode.Key, len(m.heads))
	for i, e := range m.heads {
		ids[i] = e.Op.ID
	}
	return v.Ops(ids...)
}

// checkEditedMessages checks the edited messages of a replica, in the old form or the new one (VER-3, VER-4; I27).
func (c *oracle) checkEditedMessages(s *apps.State) {
	wanted := map[decode.ElementID]bool{}
	for _, r := range s.Reference.Edited {
		wanted[r.Element] = true
	}
	if len(wanted) == 0 {
		return
	}
	want, _, err := model.DecodeElements(s.Reference.Want, wanted)
	got := want
	if err == nil && !bytes.Equal(s.Got, s.Reference.Want) {
		got, _, err = model.DecodeElements(s.Got, wanted)
	}
	for _, r := range s.Reference.Edited {
		m := &editedMessage{r, s, model.Heads(r.Edits), got[r.Element], want[r.Element]}
		switch {
		case m.want != nil && (m.want.Type != "Message" || r.Prop != "text"): // another application's lens
		case err != nil || m.want == nil || m.got == nil || m.got.Deleted:
			c.props.editsReadable.Skip("message not in the state") // strong convergence fails
		default:
			c.checkMigratedText(m)
			c.checkNothingLost(m)
			c.checkEditReadable(m)
		}
	}
}

// checkMigratedText compares the text that a node of schema 4 shows with the reference.
func (c *oracle) checkMigratedText(m *editedMessage) {
	if m.state.Schema < mergingSchema {
		return
	}
	p := c.props.migratedText
	if p.Check(); !bytes.Equal(m.shown(), m.New) {
		p.Fail(m.violation().Diverged().Want("%s", model.DiagnoseCBOR(m.New)).Got("%s", model.DiagnoseCBOR(m.shown())),
			"host %d showed a text of message %.6x that does not follow from its %d edits, of which no other follows %d",
			m.state.Host, m.Element, len(m.Edits), len(m.heads))
	}
}

// checkNothingLost checks that the new form has every other field of the old one, and every word that only concurrent
// edits wrote. It does not use the reference's merge.
func (c *oracle) checkNothingLost(m *editedMessage) {
	if m.state.Schema < mergingSchema {
		return
	}
	fields := c.props.lensKeepsFields
	fields.Check()
	for _, name := range slices.Sorted(maps.Keys(m.want.Props)) {
		want, got := decode.Encode(m.want.Props[name]), decode.Encode(m.got.Props[name])
		if name != "text" && !bytes.Equal(want, got) || m.got.Props[name] == nil {
			fields.Fail(m.violation().Want("%s", model.DiagnoseCBOR(want)).Got("%s", model.DiagnoseCBOR(got)),
				"host %d lost or changed the field %q of the edited message %.6x", m.state.Host, name, m.Element)
		}
	}
	if len(m.heads) < 2 {
		return
	}
	p := c.props.concurrentEditsKept
	if !m.mustMerge() {
		p.Skip("beyond the limits of a merge")
		return
	}
	p.Check()
	shown, _ := asText(m.shown())
	before := m.supersededTexts()
	for _, e := range m.heads {
		text, _ := asText(e.Value)
		for word := range strings.FieldsSeq(text) {
			if isPlainWord(word) && !strings.Contains(before, word) && !strings.Contains(shown, word) {
				p.Fail(m.violation().Want("a text with %q", word).Got("%q", shown),
					"host %d lost a word that operation %s, one of %d concurrent edits, added to message %.6x",
					m.state.Host, e.Op, len(m.heads), m.Element)
				return
			}
		}
	}
}

// isPlainWord reports whether no merge can split a run of characters without spaces.
func isPlainWord(word string) bool {
	return !strings.ContainsFunc(word, func(r rune) bool { return r >= 0x2e80 && r <= 0x9fff })
}

// mustMerge reports whether the concurrent edits are certainly within the limits beyond which the last writer wins.
func (m *editedMessage) mustMerge() bool {
	size := 0
	for _, e := range m.heads {
		text, ok := asText(e.Value)
		if size += len(text) + 1; !ok {
			return false
		}
	}
	return size <= maxText && len(m.heads) <= mergeBudget+1
}

// supersededTexts returns the texts that some edit follows, one on each line.
func (m *editedMessage) supersededTexts() string {
	initial, _ := asText(m.Initial)
	texts := []string{initial}
	for _, e := range m.Edits {
		if !slices.Contains(m.heads, e) {
			text, _ := asText(e.Value)
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, "\n")
}

// checkEditReadable checks that a replica shows the text that a client asked for, whichever releases wrote and read it. An
// older release shows the last writer's, and schema 4 that of an edit that follows all others.
func (c *oracle) checkEditReadable(m *editedMessage) {
	o, p := m.heads[0].Op, c.props.editsReadable
	if m.state.Schema >= mergingSchema && len(m.heads) > 1 {
		return
	}
	want := m.heads[0].Value                    // all that is known of a Byzantine author's edit
	isWhole := m.state.Set.Lacks.Of(o.ID) == "" // the edits in a deleted channel are erased
	if r := c.History.RequestOf(o); o.Honest && isWhole && r != nil && r.Kind == "edit_message" {
		var fields struct {
			Text cbor.RawMessage `cbor:"text"`
		}
		if c.History.CBOR.Unmarshal(r.Body, &fields) != nil {
			p.Skip(apps.SkipUndecodable)
			return
		}
		if text, ok := asText(fields.Text); ok {
			want = decode.Encode(text)
		}
	}
	if p.Check(); !bytes.Equal(m.shown(), want) {
		p.Fail(m.violation().Want("%s", model.DiagnoseCBOR(want)).Got("%s", model.DiagnoseCBOR(m.shown())),
			"host %d, which reads schema %d, did not show the text that the last edit, operation %s, gave message %.6x",
			m.state.Host, m.state.Schema, o, m.Element)
	}
}
