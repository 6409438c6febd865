package node

import (
	"encoding/binary"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/graphapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// InspectScrubbing is a query for a driver whose store keeps replaced data. After the layout, its answer has one byte: 1 while
// the node is removing erased text from its records, and 0 once those commits are done.
const InspectScrubbing = "scrubbing"

// Inspect answers a query from a checker or a tool, or returns nil if the query is invalid or names nothing that the node
// has. It changes nothing that a peer or a client could observe.
func (n *Node) Inspect(query string) []byte {
	if query == step.InspectLimits {
		return append([]byte{step.InspectLayout}, codec.Encode(n.cfg.Kernel.Limits())...)
	}
	if n.journal == nil || n.opening != nil {
		return nil
	}
	name, arg, _ := strings.Cut(query, " ")
	raw, err := hex.DecodeString(arg)
	if err != nil {
		return nil
	}
	answer := []byte{step.InspectLayout}
	switch name {
	case step.InspectSpaces:
		var ids []op.SpaceID
		for _, l := range n.journal.Logs() {
			ids = append(ids, l.ID)
		}
		slices.SortFunc(ids, op.SpaceID.Compare)
		for i := range ids {
			answer = append(answer, ids[i][:]...)
		}
		return answer
	case step.InspectOp:
		return n.inspectOp(answer, raw)
	case step.InspectFrame:
		return inspectFrame(answer, n.cfg.Kernel.Max, raw)
	case step.InspectVersion:
		return append(answer, n.cfg.Kernel.Max, uint8(n.cfg.Kernel.Schema))
	case step.InspectBlamed:
		for _, k := range n.journal.Blamed() {
			answer = append(answer, k[:]...)
		}
		return answer
	case step.InspectUser:
		user := n.keys.Identity()
		return append(answer, user[:]...)
	case step.InspectShelf, step.InspectParts:
		return n.inspectRemoteCache(answer, name == step.InspectParts)
	case InspectScrubbing:
		if n.journal.Scrubbing() {
			return append(answer, 1)
		}
		return append(answer, 0)
	case step.InspectQueues:
		return n.inspectQueues(answer)
	case step.InspectWaits:
		return n.inspectWaits(answer, raw)
	case step.InspectNextCall:
		return n.inspectNextCall(answer)
	}
	var text []byte
	if (name == step.InspectQuery || name == step.InspectView || name == step.InspectViewAs) && len(raw) > 32 {
		raw, text = raw[:32], raw[32:]
	}
	if len(raw) != 32 {
		return nil
	}
	log := n.journal.Log(op.SpaceID(raw))
	if log == nil {
		return nil
	}
	switch name {
	case step.InspectOps:
		return n.cfg.Store.WithScratch(log.InspectUsing)
	case step.InspectLacks:
		return appendLacks(answer, log)
	case step.InspectState:
		return n.cfg.Store.WithScratch(n.graphs[log].InspectUsing)
	case step.InspectIndex:
		return n.graphs[log].AppendIndex(answer)
	case step.InspectQuery:
		return inspectQuery(answer, n.graphs[log], string(text))
	case step.InspectView:
		return n.inspectView(answer, log, n.keys.Identity(), text)
	case step.InspectViewAs:
		const userBytes = len(op.Key{})
		if len(text) < userBytes {
			return nil
		}
		return n.inspectView(answer, log, op.Key(text[:userBytes]), text[userBytes:])
	case step.InspectRights:
		return n.rights.Inspect(log)
	case step.InspectVoid:
		return appendIDs(answer, n.rights.Void(log))
	case step.InspectPassive:
		for _, p := range n.overlay.Holders(log.ID) {
			answer = binary.BigEndian.AppendUint32(answer, uint32(p))
		}
		return answer
	case step.InspectHeads:
		return appendIDs(answer, log.Heads())
	}
	return nil
}

func appendIDs(b []byte, ids []op.ID) []byte {
	for i := range ids {
		b = append(b, ids[i][:]...)
	}
	return b
}

// appendLacks appends the payloads that the copies of a log's operations lack.
func appendLacks(b []byte, log *journal.Log) []byte {
	for _, e := range log.Entries {
		if lacking := e.Op.LackingPayloads(); lacking != nil {
			b = append(append(b, e.Op.ID[:]...), byte(len(lacking)))
			b = append(b, lacking...)
		}
	}
	return b
}

// inspectQuery appends the result of a graph query as CBOR: its elements, its total, or the text of its error.
func inspectQuery(answer []byte, g *graph.Graph, text string) []byte {
	var result any
	if view, err := graphapi.Query(g, text); err != nil {
		result = err.Error()
	} else if total, ok := view["total"]; ok {
		result = total
	} else {
		result = view["elements"]
	}
	b, err := cbor.Marshal(result)
	if err != nil {
		return nil
	}
	return append(answer, b...)
}

// inspectFrame appends what the codec of a protocol version reads from a frame.
func inspectFrame(answer []byte, protocol uint8, frame []byte) []byte {
	reading := struct {
		Class, Error string
		Fields       wire.Frame
	}{Class: wire.KindName(frame)}
	var err error
	if reading.Fields, err = wire.Decode(protocol, frame, new(wire.Holder)); err != nil {
		reading.Error = err.Error()
	}
	b, err := cbor.Marshal(reading)
	if err != nil {
		return nil
	}
	return append(answer, b...)
}

// inspectOp appends the bytes of the operation with the given id.
func (n *Node) inspectOp(answer, raw []byte) []byte {
	if len(raw) != 32 {
		return nil
	}
	for _, l := range n.journal.Logs() {
		if e, ok := l.Get(op.ID(raw)); ok {
			return append(answer, e.Op.Bytes...)
		}
	}
	return nil
}

// inspectRemoteCache appends the heads of the fetched spaces: of the priority subgraphs if parts is set, else of the
// whole copies.
func (n *Node) inspectRemoteCache(answer []byte, parts bool) []byte {
	if n.remoteSpaces != nil {
		for _, c := range n.remoteSpaces.Copies() {
			if (c.Part != nil) == parts {
				answer = appendIDs(answer, c.Log.Heads())
			}
		}
	}
	return answer
}

// inspectQueues appends a line for each queue of each layer: its name, its length, and its bound or "-".
func (n *Node) inspectQueues(answer []byte) []byte {
	report := func(name string, length, bound int) {
		answer = strconv.AppendInt(append(append(answer, name...), ' '), int64(length), 10)
		if bound == 0 {
			answer = append(answer, " -\n"...)
		} else {
			answer = append(strconv.AppendInt(append(answer, ' '), int64(bound), 10), '\n')
		}
	}
	layers := [...]interface{ Queues(step.Gauge) }{
		n.journal, n.overlay, n.signaler, n.broadcast, n.reconciler, n.replica, n.quorums, n.beacon, n.remoteSpaces, &n.pageServer,
		&n.tasks,
	}
	for _, layer := range layers {
		layer.Queues(report)
	}
	report("rights.identities", n.rights.IndexedIdentities(n.journal.Logs()), 0)
	report("node.views", len(n.subscriptions), maxSubscriptions)
	return answer
}
