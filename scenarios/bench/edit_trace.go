package bench

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// editTrace is a recorded editing history. Each transaction was made against exactly its parents and their ancestors.
// One without parents follows the previous transaction.
type editTrace struct {
	Txns []struct {
		Parents  []int   `json:"parents"`
		Agent    agent   `json:"agent"`
		SeqStart *uint64 `json:"seqStart"` // orders the concurrent transactions of one agent; without it, the file does
		Span     []int   `json:"span"`     // character range; if set, each parent is the last character of a span
		Patches  []patch `json:"patches"`
		Ops      []patch `json:"ops"`
	} `json:"txns"`
	EndContent string `json:"endContent"`

	name   string
	linear bool               // each agent's transactions are causally ordered
	past   []func(i int) bool // per transaction: whether it saw transaction i; nil if it saw all earlier ones
	chain  []op.Header        // per transaction: device, incarnation and seq
}

type patch crdt.Patch

func (p *patch) UnmarshalJSON(b []byte) error {
	fields := []any{&p.Pos, &p.Del, &p.Insert}
	if err := json.Unmarshal(b, &fields); err != nil || len(fields) != 3 || slices.Contains(fields, nil) {
		return fmt.Errorf("a patch is not [position, deleted, inserted]: %.60s", b)
	}
	return nil
}

// maxTraceBytes limits the uncompressed size of a file.
const maxTraceBytes = 256 << 20

// readTraces reads a trace from josephg/editing-traces, or a list of traces as in the conformance data of
// josephg/egwalker-paper. The file may be gzipped.
func readTraces(file string) ([]*editTrace, error) {
	b, err := bounded.ReadFile(file, bounded.Limit{Bytes: maxTraceBytes, Of: "an editing trace"})
	if err != nil {
		return nil, err
	}
	if bytes.HasPrefix(b, []byte{0x1f, 0x8b}) {
		z, err := gzip.NewReader(bytes.NewReader(b))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		if b, err = io.ReadAll(io.LimitReader(z, maxTraceBytes+1)); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	if len(b) > maxTraceBytes {
		return nil, fmt.Errorf("%s: over %d bytes", file, maxTraceBytes)
	}
	b = bytes.TrimPrefix(b, []byte("\ufeff"))
	var all []*editTrace
	if bytes.HasPrefix(bytes.TrimSpace(b), []byte("[")) {
		err = json.Unmarshal(b, &all)
	} else {
		all = []*editTrace{{}}
		err = json.Unmarshal(b, all[0])
	}
	if err != nil {
		return nil, fmt.Errorf("%s: not a trace: %w", file, err)
	}
	name := filepath.Base(file)
	name = name[:len(name)-len(filepath.Ext(name))]
	name = name[:len(name)-len(filepath.Ext(name))]
	for n, h := range all {
		if h == nil || len(h.Txns) == 0 {
			return nil, fmt.Errorf("%s: history %d: txns: there are none", file, n)
		}
		if h.name = name; len(all) > 1 {
			h.name = fmt.Sprintf("%s %d", name, n)
		}
		if err := h.computeCausality(); err != nil {
			return nil, fmt.Errorf("%s: history %d: %w", file, n, err)
		}
	}
	return all, nil
}

// computeCausality works out which transactions each one saw, and converts character parents to transaction indexes.
func (h *editTrace) computeCausality() error {
	const most = 4096 // limit for storing each transaction's ancestors as a set
	ends, agents, keys := map[int]int{}, map[agent]int{}, h.agentKeys()
	counts := make([][]int, len(h.Txns)) // version vector of each transaction, including itself
	written := []int{}
	linear := true
	h.past, h.chain = make([]func(int) bool, len(h.Txns)), make([]op.Header, len(h.Txns))
	for i := range h.Txns {
		x := &h.Txns[i]
		x.Patches = append(x.Patches, x.Ops...)
		byCharacter := x.Span != nil && x.Parents != nil
		if i > 0 && x.Parents == nil {
			x.Parents = []int{i - 1}
		}
		a, known := agents[x.Agent]
		if !known {
			a = len(agents)
			agents[x.Agent] = a
			written = append(written, 0)
		}
		counts[i] = make([]int, len(agents))
		for k, p := range x.Parents {
			if byCharacter {
				end, ok := ends[p]
				if !ok {
					return fmt.Errorf("txns[%d].parents: %d is not the last character of an earlier span", i, p)
				}
				p, x.Parents[k] = end, end
			}
			if p < 0 || p >= i {
				return fmt.Errorf("txns[%d].parents: %d is not an earlier transaction", i, p)
			}
			for k, n := range counts[p] {
				counts[i][k] = max(counts[i][k], n)
			}
		}
		linear = linear && counts[i][a] == written[a]
		counts[i][a]++
		written[a]++
		h.chain[i] = op.Header{Device: keys[x.Agent], Seq: uint64(written[a])}
		if len(x.Span) == 2 {
			ends[x.Span[1]-1] = i
		}
	}
	if h.linear = linear; linear {
		for i := range h.Txns {
			known := 0
			for _, n := range counts[i] {
				known += n
			}
			if known <= i { // it did not see every earlier transaction
				h.past[i] = func(k int) bool {
					b := agents[h.Txns[k].Agent]
					return b < len(counts[i]) && int(h.chain[k].Seq) <= counts[i][b]
				}
			}
		}
		return nil
	}
	if len(h.Txns) > most {
		return fmt.Errorf("an agent has concurrent transactions, and the trace has more than %d", most)
	}
	knew := make([]map[int]bool, len(h.Txns))
	for i := range h.Txns {
		knew[i] = map[int]bool{}
		for _, p := range h.Txns[i].Parents {
			knew[i][p] = true
			for q := range knew[p] {
				knew[i][q] = true
			}
		}
		h.past[i] = func(k int) bool { return knew[i][k] }
		h.chain[i].Incarnation, h.chain[i].Seq = uint64(i), 1
		if seq := h.Txns[i].SeqStart; (seq == nil) != (h.Txns[0].SeqStart == nil) {
			return fmt.Errorf("txns[%d].seqStart: give it for all transactions or for none", i)
		} else if seq != nil {
			h.chain[i].Incarnation = *seq
		}
	}
	return nil
}

// writes makes each transaction on one replica, against the version that it saw, and returns the text and the
// operations. It uses the CRDT alone: nothing is encoded, hashed or signed, and ids are synthetic.
func (h *editTrace) writes() (*crdt.Text, []crdt.Write, error) {
	text, all := new(crdt.Text), make([]crdt.Write, 0, len(h.Txns))
	authors := map[op.Key]*op.Key{}
	var patches []crdt.Patch
	for i := range h.Txns {
		patches = patches[:0]
		for _, p := range h.Txns[i].Patches {
			patches = append(patches, crdt.Patch(p))
		}
		var in func(o *op.Operation) bool
		if h.past[i] != nil {
			in = func(o *op.Operation) bool { return h.past[i](int(o.Clock) - 1) }
		}
		edits, err := text.Edit(in, patches)
		if err != nil {
			return nil, nil, fmt.Errorf("%s: txns[%d]: %w", h.name, i, err)
		}
		o := &op.Operation{Header: h.chain[i], Known: true, Mutations: []op.Mutation{{Code: op.Text, Edits: edits}}}
		o.Clock, o.ID = uint64(i)+1, syntheticID(uint64(i))
		resolveOwnAnchors(o)
		if authors[o.Device] == nil {
			authors[o.Device] = &o.Device
		}
		w := crdt.Write{Op: o, Author: authors[o.Device]}
		text.Apply(w)
		all = append(all, w)
	}
	return text, all, h.compareText(text.String(), "")
}

// syntheticID expands a number into a hash-like id, using splitmix64.
func syntheticID(n uint64) (id op.ID) {
	for i := 0; i < len(id); i += 8 {
		n += 0x9e3779b97f4a7c15
		z := (n ^ n>>30) * 0xbf58476d1ce4e5b9
		z = (z ^ z>>27) * 0x94d049bb133111eb
		binary.BigEndian.PutUint64(id[i:], z^z>>31)
	}
	return id
}

// resolveOwnAnchors resolves anchors to the operation's own characters, as opening a signed operation would.
func resolveOwnAnchors(o *op.Operation) {
	var offset uint32
	for k := range o.Mutations[0].Edits {
		e := &o.Mutations[0].Edits[k]
		for _, a := range []*op.Anchor{&e.Left, &e.Right, &e.At} {
			if a.Op.IsZero() && !a.Nil {
				a.Op = o.ID
			}
		}
		if e.Insert {
			e.Offset = offset
			offset += e.N
		}
	}
}
