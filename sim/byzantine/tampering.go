package byzantine

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Tamperer alters one field in a third of its messages about tasks, receipts and votes, and signs the result correctly. So each
// such message passes every check of its receiver but the one for that field. Of an operation it publishes an altered copy just before
// the original. In a sealed space it cannot alter encrypted operations, or what it sends as a requester (SEC-2, SEC-3).
type Tamperer struct {
	Messages string `yaml:"messages,omitempty"` // which it alters: private-tasks, task-operations (public tasks, terms and evidence), receipts (of peers and beacons), or votes (also certificates); by default all
}

// The values of Tamperer.Messages.
const (
	ofPrivateTasks   = "private-tasks"
	ofTaskOperations = "task-operations"
	ofReceipts       = "receipts"
	ofVotes          = "votes"
)

func tamperedMessages() []string {
	return []string{ofPrivateTasks, ofTaskOperations, ofReceipts, ofVotes}
}

// alteredField returns the name of the Byzantine action on some messages.
func alteredField(messages string) string {
	return "altered field of " + strings.ReplaceAll(messages, "-", " ")
}

func (*Tamperer) Kind() string { return "tamperer" }

func (s *Tamperer) Lies() (actions []string) {
	for _, messages := range tamperedMessages() {
		if s.alters(messages) {
			actions = append(actions, alteredField(messages))
		}
	}
	return actions
}

func (s *Tamperer) alters(messages string) bool { return s.Messages == "" || s.Messages == messages }

// Check returns an error if a field is out of range.
func (s *Tamperer) Check() error {
	if s.Messages != "" && !slices.Contains(tamperedMessages(), s.Messages) {
		return fmt.Errorf("messages: %q is not one of %s; leave it out to alter all of them", s.Messages, strings.Join(tamperedMessages(), ", "))
	}
	return nil
}

// Generate implements needs.Generator.
func (s *Tamperer) Generate(r *needs.Run) {
	s.Messages = needs.Pick(r, "messages", tamperedMessages()...)
	switch s.Messages {
	case ofPrivateTasks:
		lendAttackers(r, "tasks")
	case ofTaskOperations:
		r.Exclude(needs.Sealed)
		lendAttackers(r, "compute")
	case ofReceipts:
		if r.OneIn("of a peer", 2) {
			r.Exclude(needs.Beacons) // peers send receipts only in a space without beacons
			break
		}
		r.Require(needs.Beacons)
		r.Attackers.Seat = needs.Beacon
	case ofVotes:
		r.RequireWork("finality")
		r.Attackers.Seat = needs.Beacon
	}
	if r.AttackersPlay(needs.Workers) && r.OneIn("requester", 3) {
		r.Attackers.Parts = append(r.Attackers.Parts, needs.Requesters)
	}
}

func (s *Tamperer) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &tamperer{Tamperer: *s, identity: ed25519.NewKeyFromSeed(env.Identity[:])} })
}

type tamperer struct {
	honest
	Tamperer
	identity ed25519.PrivateKey
	editor   *fieldEditor // nil until its first message
}

// picks reports whether to alter a message.
func (t *tamperer) picks(l *wrapper, messages string) bool {
	if !t.alters(messages) {
		return false
	}
	if t.editor == nil {
		t.editor = newFieldEditor(l.env.Seed.Stream(fmt.Sprintf("tamperer/%d/%d", l.env.Host, l.lastIncarnation)))
	}
	return t.editor.random.IntN(3) == 0
}

func (t *tamperer) input(l *wrapper, in step.Input) step.Input {
	l.receivedTask(in) // which learns the cipher of an assignment
	return in
}

func (t *tamperer) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	switch e := e.(type) {
	case *step.Note:
		if e.Kind == step.NoteSaved {
			t.publishAlteredCopy(l, e.Op, out)
		}
	case *step.Send:
		messages, frame := t.alterFrame(l, e)
		if frame != nil {
			noteByzantine(out, alteredField(messages), out.Send(e.Conn, e.Channel, frame))
			return true
		}
	}
	return false
}

// alterFrame returns the frame to send instead of the node's and its kind, or nil.
func (t *tamperer) alterFrame(l *wrapper, send *step.Send) (messages string, frame []byte) {
	if m, _, _ := l.sentTask(send); m != nil && t.picks(l, ofPrivateTasks) {
		return ofPrivateTasks, t.alterTaskMessage(l, m)
	}
	switch f := l.decode(send.Bytes).(type) {
	case *wire.Receipt:
		if t.picks(l, ofReceipts) {
			return ofReceipts, t.alterReceipt(send.Bytes[0], f)
		}
	case *wire.Answer:
		if t.picks(l, ofReceipts) {
			return ofReceipts, t.alterAnswer(send.Bytes[0], f)
		}
	case *wire.Direct:
		if status := votesIn(f); status != nil && t.picks(l, ofVotes) {
			return ofVotes, t.alterVotes(f.Space, status)
		}
	}
	return "", nil
}

// alterTaskMessage treats bytes, their hash and their size as one field, since a receiver would notice at once that they differ.
func (t *tamperer) alterTaskMessage(l *wrapper, original *taskMessage) []byte {
	m, ok := alterInto(t.editor, original.Type, original)
	if !ok {
		return nil
	}
	m.space, m.cipher = original.space, original.cipher
	if !bytes.Equal(m.Data, original.Data) {
		was := hashOf(original.Data)
		switch {
		case m.Claim != nil && bytes.Equal(m.Claim.Output, was):
			*m.Claim = m.Claim.withOutput(m.Data)
		case m.Job != nil && bytes.Equal(m.Job.Input, was):
			m.Job.Input, m.Job.Size = hashOf(m.Data), uint64(len(m.Data))
		case m.Type == "opened" && bytes.Equal(m.Hash, was):
			m.Hash, m.Size = hashOf(m.Data), uint64(len(m.Data))
		}
	}
	if m.Claim != nil {
		*m.Claim = m.Claim.signedBy(l.deviceKey(), m.space)
	}
	if m.Pass != nil {
		m.Pass = ed25519.Sign(t.identity, slices.Concat([]byte("lgos-task-pass-1"), m.space[:], m.To))
	}
	return m.frame()
}

// alterReceipt signs nothing, because only its link authenticates a receipt.
func (t *tamperer) alterReceipt(protocol uint8, f *wire.Receipt) []byte {
	type receipt struct {
		Space [32]byte
		IDs   [][32]byte
	}
	altered, ok := alterInto(t.editor, "receipt", &receipt{f.Space, slices.Collect(f.IDs.All())})
	if !ok {
		return nil
	}
	return wire.Append(nil, protocol, &wire.Receipt{Space: altered.Space, IDs: wire.IDsOf(altered.IDs...)})
}

// alterAnswer is alterReceipt for a beacon's list of what it has stored.
func (t *tamperer) alterAnswer(protocol uint8, f *wire.Answer) []byte {
	type answer struct {
		Number  uint64
		Epoch   [16]byte
		Partial bool
		IDs     [][32]byte
	}
	altered, ok := alterInto(t.editor, "answer", &answer{f.Number, f.Epoch, f.Partial, slices.Collect(f.IDs.All())})
	if !ok {
		return nil
	}
	return wire.Append(nil, protocol, &wire.Answer{Number: altered.Number, Epoch: altered.Epoch, Partial: altered.Partial, IDs: wire.IDsOf(altered.IDs...)})
}

// alterVotes alters the checkpoint that the voter proposes or is locked on, or else another field of its status.
func (t *tamperer) alterVotes(space op.SpaceID, status *votingStatus) []byte {
	v := &status.Votes
	switch {
	case v.Proposal != nil && t.editor.random.IntN(2) == 0:
		v.Proposal = t.editor.alter("checkpoint", v.Proposal)
		if c, ok := op.CheckpointOf(v.Proposal); ok && v.Prevote != nil {
			v.Prevote.Checkpoint = c.ID(space)
		}
	case v.Lock != nil && t.editor.random.IntN(4) == 0:
		v.Lock.Proposal = t.editor.alter("checkpoint", v.Lock.Proposal)
	default:
		var ok bool
		if status, ok = alterInto(t.editor, "status", status); !ok {
			return nil
		}
	}
	t.signVotes(space, &status.Votes)
	return votingFrame(space, status)
}

// signVotes renews the voter's own signatures.
func (t *tamperer) signVotes(space op.SpaceID, v *votes) {
	if v.Prevote != nil {
		v.Prevote.Signature = signPrevote(t.identity, v.Prevote.Checkpoint, v.Round)
	}
	if v.Lock == nil {
		return
	}
	for i, p := range v.Lock.Prevotes {
		if p.Voter == op.KeyOf(t.identity) {
			v.Lock.Prevotes[i].Signature = signPrevote(t.identity, p.Checkpoint, v.Lock.Round)
		}
	}
	if c, ok := op.CheckpointOf(v.Lock.Proposal); ok && v.Precommit != nil {
		v.Precommit = ed25519.Sign(t.identity, op.PrecommitMessage(c.ID(space), v.Round))
	}
}

// publishAlteredCopy publishes a copy of an operation that the node is about to send. The copy has the same parents, but a chain of its
// own: in the node's chain it would be an equivocation, which receivers would refuse without looking at its fields.
func (t *tamperer) publishAlteredCopy(l *wrapper, id op.ID, out *step.Effects) {
	for _, log := range l.node.Insides().Journal.Logs() {
		e, found := log.Get(id)
		if !found {
			continue
		}
		messages := messagesOfOperation(e.Op.Kind)
		if messages == "" || !t.picks(l, messages) {
			return
		}
		args := t.editor.alter(e.Op.Kind, e.Op.Args)
		if args == nil {
			return
		}
		if e.Op.Kind == op.ComputeEvidence {
			args = signRuling(l.deviceKey(), log.ID, args)
		}
		signer := l.newSigner(log)
		parents := append(slices.Clone(e.Op.Deps), e.Op.Prev)
		signer.publish(alteredField(messages), signer.draft(op.Draft{Kind: e.Op.Kind, Args: args}, parents...), out)
	}
}

// messagesOfOperation returns the value of Tamperer.Messages that covers a kind of operation, or "".
func messagesOfOperation(kind string) string {
	switch {
	case strings.HasPrefix(kind, "compute."):
		return ofTaskOperations
	case kind == op.RightsCheckpoint:
		return ofVotes
	}
	return ""
}

// signRuling returns the arguments of evidence with a new signature of the ruling, if this device was the referee.
func signRuling(device ed25519.PrivateKey, space op.SpaceID, args []byte) []byte {
	var evidence map[string]cbor.RawMessage
	var ruling taskClaim
	if cbor.Unmarshal(args, &evidence) != nil || cbor.Unmarshal(evidence["ruling"], &ruling) != nil {
		return args
	}
	if own := op.KeyOf(device); !bytes.Equal(ruling.Device, own[:]) {
		return args
	}
	evidence["ruling"] = canonical(ruling.signedBy(device, space))
	return canonical(evidence)
}
