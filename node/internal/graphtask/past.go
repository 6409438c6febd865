package graphtask

import (
	"crypto/ed25519"
	"errors"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/enforce"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/stamps"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// pastState is a second replica of a space, in memory, that has only the causal past of one version. It has its own
// journal, rights and verdicts, since a later revocation, fork or operation changes those of the node's replica. The
// operations themselves are shared.
type pastState struct {
	source   *journal.Log // the node's replica
	schema   uint64
	epochs   []op.Epoch  // under which it decrypts operations
	erased   int         // payloads that source had erased when this was last used
	readable readableLog // log, with those operations
	journal  *journal.Journal
	log      *journal.Log
	rights   *rights.Rights
	enforcer *enforce.Enforcer
	graph    *graph.Graph
	discard  step.Effects // of that journal, which has no disk and no peers
}

// errErasedSince means that no replica will have the state of a version again.
var errErasedSince = errors.New("a later checkpoint has erased text of the version")

// completeStateAt is stateAt for a replica that has every payload of the version, except those erased within it. Any other
// replica would compute another output than its peers, and be convicted.
func (w *Worker) completeStateAt(log *journal.Log, version []op.ID, schema uint64, epochs []op.Epoch) (*graph.Graph, error) {
	if !feature.Erasure.InCharter(log.Charter().Version) {
		return w.stateAt(log, version, schema, epochs), nil
	}
	erasures := w.cfg.Erasures(log)
	if slices.ContainsFunc(erasures.Withheld(), func(i uint32) bool { return log.In(log.Op(i), version) }) {
		return nil, tasks.ErrNotYet
	}
	if w.last != nil && w.last.erased != erasures.Count() {
		w.Forget(log) // it may still show the erased text
	}
	state, p := w.stateAt(log, version, schema, epochs), w.last
	if p == nil || p.graph != state { // it is the node's own
		return state, nil
	}
	p.erased = erasures.Count()
	if len(p.rights.Erasures(p.log).Withheld()) > 0 {
		return nil, errErasedSince
	}
	return state, nil
}

// stateAt returns the state of a version that the log has. It is valid until the next call or the log's next change.
func (w *Worker) stateAt(log *journal.Log, version []op.ID, schema uint64, epochs []op.Epoch) *graph.Graph {
	if !module.Sealed(log) && schema == w.cfg.Schema && slices.Equal(version, log.Heads()) && !w.cfg.Current(log).HasPrivate() {
		return w.cfg.Current(log)
	}
	p := w.last
	if p != nil && !slices.Equal(p.epochs, epochs) {
		p = nil
	}
	if p != nil && p.source == log && p.schema == schema && slices.Equal(version, p.log.Heads()) {
		return p.graph
	}
	if p == nil || p.source != log || p.schema != schema || !p.precedes(version) {
		p = w.newPastState(log, schema)
		p.epochs = epochs
		w.last = p
	}
	w.cfg.Charge(op.CostLookup * time.Duration(log.Count()))
	for e := range log.Past(version) {
		if !p.log.Has(e.Op) {
			w.cfg.Charge(costReplay + costMutation*time.Duration(len(e.Op.Mutations)))
			p.admit(e.Op, w.decrypt(log, e, epochs))
		}
	}
	return p.graph
}

// newPastState returns the state of a space's genesis.
func (w *Worker) newPastState(source *journal.Log, schema uint64) *pastState {
	p := &pastState{source: source, schema: schema, rights: rights.New()}
	p.journal = journal.New(journal.Config{Store: w.cfg.Store}, p.rights, noSigner{})
	var err error
	if p.log, err = p.journal.Found(source.Op(0).Bytes); err != nil {
		panic(err) // the node's own journal accepted this genesis
	}
	known := func(o *op.Operation) bool { return o.Knows(schema) }
	p.readable = readableLog{p.log, map[uint32]*op.Operation{}}
	p.graph = graph.Over(p.readable, known)
	p.graph.ReadThrough(w.cfg.Router.Lenses(schema), lens.OrderOf(p.log))
	p.graph.ReadAs(schema)
	p.enforcer = enforce.New(w.cfg.Router.Rules(), enforce.Space{Log: p.log, Plain: p.readable, Rights: p.rights, Known: known})
	genesis := p.journal.Boot(&step.Boot{Entropy: w.cfg.Salt}, &p.discard)[0]
	p.apply(genesis)
	return p
}

// precedes reports whether all its operations are in the causal past of a version, so that it can be extended to that.
func (p *pastState) precedes(version []op.ID) bool {
	return !slices.ContainsFunc(p.log.Heads(), func(id op.ID) bool {
		e, _ := p.log.Get(id)
		return !p.source.In(e.Op, version)
	})
}

// admit adds an operation of the node's replica, whose parents it has. plain is its decrypted form, or nil.
func (p *pastState) admit(o, plain *op.Operation) {
	admitted := p.journal.ReceiveOpened(p.log, 0, o, &p.discard)
	if len(admitted) != 1 {
		panic("graphtask: an admitted operation is refused within its own causal past")
	}
	if plain != nil {
		p.readable.plain[admitted[0].Index] = plain
	}
	p.apply(admitted[0])
}

// apply passes an entry to the rights, the domain rules and the graph.
func (p *pastState) apply(e *journal.Entry) {
	p.discard.Reset()
	byRights := p.rights.Admitted(p.log, e)
	byRules := p.enforcer.Admitted(e)
	if e.Op.IsUpgrade() {
		var byCharter []uint32
		p.enforcer, byCharter = p.enforcer.AfterUpgrade(e)
		byRules = append(byRules, byCharter...)
	}
	stamps.FollowCharter(p.graph, p.log, p.rights.Checkpoints)
	p.graph.UpdateTimes()
	for _, i := range slices.Concat(byRights, byRules) {
		if x := p.log.Entry(i); p.isVoid(x) {
			p.graph.SetVoid(x.Op)
		} else {
			p.graph.Revive(x.Op, *p.log.Author(x))
		}
	}
	p.graph.Apply(p.readable.Op(e.Index), *p.log.Author(e), p.isVoid(e))
}

func (p *pastState) isVoid(e *journal.Entry) bool {
	return p.rights.IsVoid(p.log, e.Index) || p.enforcer.Forbidden(e.Index)
}

// noSigner is the journal.Signer of a journal that signs nothing.
type noSigner struct{}

func (noSigner) Device() ed25519.PrivateKey { return make(ed25519.PrivateKey, ed25519.PrivateKeySize) }
func (noSigner) Identity() op.Key           { return op.Key{} }
func (noSigner) Certificate() [64]byte      { return [64]byte{} }
