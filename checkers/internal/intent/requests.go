package intent

import (
	"encoding/json"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// request is a client's request about a document. Unless it was denied, it may have taken effect anywhere.
type request struct {
	do     string
	fields apps.Values
	host   sim.HostID
	life   uint32
	user   string // see client
	number int    // among the requests of all hosts

	arrival sim.Key
	changes int // of its client, at its arrival

	document *document
	basis    *view // what its host showed just before, and still held when it arrived; may be nil
	edit     *edit // if it changes content

	patched    []byte // the sum of the replies, if it subscribes with patches
	denied     bool
	operation  decode.Key // that its acceptance names
	acceptedAt int        // the number of requests before its acceptance; 0 until then
}

// proposal is a suggestion or a branch.
type proposal struct {
	document    *document
	id          id
	isBranch    bool
	acceptances []*request
	approvals   []*request
}

func (c *Checker) onRequest(e *sim.Event, in *step.Request) {
	user := c.clientOf(e.Host)
	c.requests++
	fields := apps.As[apps.Values](in.Body)
	r := &request{do: fields.Text("do"), fields: fields, host: e.Host, life: e.Life, user: user.user, number: c.requests, basis: user.current}
	r.document = c.byID[fields.Element("document")]
	r.arrival = e.Key
	r.changes = user.changes
	user.current = nil
	if apps.ChangesRights(r.do) {
		c.rightsChanged[fields.Identity("space")] = true
		return
	}
	switch r.do {
	case "sign_in":
		user.memory = map[*document]*memory{}
		user.user = string(fields["seed"])
		return
	case "erase_text", "restore_element":
		c.noteErasureRequest(r)
		return
	case "apply_block_op", "suggest_block_op":
		if r.document != nil {
			c.addEdit(r)
		}
	case "undo_edit", "redo_edit", "restore_blocks":
		if r.document != nil {
			r.document.addToggle(r)
		}
	case "accept_suggestion", "merge_branch", "review_branch":
		c.addDecision(r)
	case "create_document", "create_branch", "view_document":
	default:
		return
	}
	user.open[in.ID] = r
}

func (c *Checker) addDecision(r *request) {
	p := c.proposals[r.fields.Element("branch")]
	if r.do == "accept_suggestion" {
		p = c.proposals[r.fields.Element("suggestion")]
	}
	switch {
	case p == nil:
	case r.do != "review_branch":
		p.acceptances = append(p.acceptances, r)
	case r.fields.Text("verdict") == "approve":
		p.approvals = append(p.approvals, r)
	}
}

func (c *Checker) onReply(e *sim.Event, reply *step.Reply) {
	user := c.clientOf(e.Host)
	r := user.open[reply.Request]
	if r == nil {
		return
	}
	if reply.Status != step.Shown || !r.fields.Bool("subscribe") {
		delete(user.open, reply.Request)
	}
	switch reply.Status {
	case step.Shown:
		c.onView(e, r, reply)
	case step.Accepted:
		c.onAccepted(r, apps.As[apps.Values](reply.Body).Identity("op"))
	case step.Denied:
		// A write that its disk refused may still be stored later.
		r.denied = apps.As[apps.Values](reply.Body).Text("code") != string(step.DenyStorage)
	}
}

// onAccepted learns the ids of what a request created. They begin with the id that its reply has.
func (c *Checker) onAccepted(r *request, prefix decode.Key) {
	r.acceptedAt = c.requests
	r.operation = prefix
	var created id
	copy(created[:], prefix[:])
	if r.do == "create_document" {
		r.document = newDocument(created, r.fields.Identity("space"))
		r.edit = &edit{request: r, op: "insert", typed: textOfContent(r.fields.Text("content"))}
		r.document.add(r.edit)
		c.documents = append(c.documents, r.document)
		c.byID[created] = r.document
	}
	if r.document == nil {
		return
	}
	if r.edit != nil {
		r.document.creators[prefix] = r.edit
		c.clientOf(r.host).memoryOf(r.document).addOwn(r.edit)
		if !r.edit.changesBlocks() {
			c.clientOf(r.host).changes--
		}
	}
	switch r.do {
	case "create_branch":
		c.proposals[created] = &proposal{document: r.document, id: created, isBranch: true}
	case "suggest_block_op":
		r.edit.proposal.id = created
		c.proposals[created] = r.edit.proposal
	}
}

func (c *Checker) onView(e *sim.Event, r *request, reply *step.Reply) {
	body := reply.Body
	if r.fields.Bool("patches") {
		sum, err := replycbor.NextView(r.patched, body)
		if err != nil {
			return // convergence/app-patches reports it
		}
		r.patched, body = sum, sum
	}
	d := c.byID[r.fields.Element("document")]
	if d == nil {
		c.props.typedOnce.Skip(skipUnknownOrigin)
		return
	}
	if c.skipsExcerpt(e.Host, d) {
		return
	}
	line := d.id
	if r.fields.Has("as_of") {
		line = r.fields.Element("as_of")
	}
	v := decodeView(d, line, body)
	if v == nil {
		return
	}
	d.learnBlocks(v)
	if !r.fields.Bool("subscribe") {
		c.clientOf(e.Host).current = v
	}
	if line == d.id {
		c.newInspection(v, e.Host, e.Life, report.On(e, e.Host).Request(reply.Request)).check(r.number)
	}
}

// node is a node of ProseMirror JSON.
type node struct {
	Type    string
	Text    string
	Content []node
}

func parseContent(content string) (root node) {
	_ = json.Unmarshal([]byte(content), &root) // content that does not parse is denied
	return root
}

func textOfContent(content string) []rune { return parseContent(content).characters() }

func (n node) characters() []rune {
	text := []rune(n.Text)
	if n.Type == "hardBreak" {
		text = []rune{'\n'}
	}
	for _, child := range n.Content {
		text = append(text, child.characters()...)
	}
	return text
}

func notDenied(r *request) bool { return !r.denied }

func (p *proposal) mayBeAccepted() bool { return slices.ContainsFunc(p.acceptances, notDenied) }
