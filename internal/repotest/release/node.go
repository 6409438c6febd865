package release

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// storedDisk is a node's disk, with what the node needs beside it to open its spaces.
type storedDisk struct {
	Release  uint8             // of the node that wrote it
	Identity []byte            // seed of the user's identity key
	Genesis  map[string][]byte // founding operations, by the name of the space
	Records  []step.Record
}

func loadDisk(dir string) (*storedDisk, error) {
	b, err := readGzip(filepath.Join(dir, diskFile))
	if err != nil {
		return nil, err
	}
	d := new(storedDisk)
	return d, json.Unmarshal(b, d)
}

func (d *storedDisk) save(dir string) error {
	b, err := json.Marshal(d)
	if err != nil {
		return err
	}
	return writeGzip(filepath.Join(dir, diskFile), b)
}

// loneNode is a node without peers, on a disk that completes every commit at once.
type loneNode struct {
	*node.Node
	store  *op.Store
	spaces map[string]op.SpaceID
	next   step.Conn
}

// boot starts a node on the given records and signs the disk's user in.
func (d *storedDisk) boot(records []step.Record) (*loneNode, error) {
	n := &loneNode{store: op.NewStore(8 << 20), spaces: map[string]op.SpaceID{}, next: 1}
	config := node.Config{Store: n.store, Kernel: kernel.Release(d.Release), Fanout: 2, Period: time.Second, Receipts: 1, Index: true}
	for name, genesis := range sorted(d.Genesis) {
		o, err := n.store.Open(genesis)
		if err != nil {
			return nil, fmt.Errorf("founding operation of %s: %w", name, err)
		}
		n.spaces[name] = o.Space
		config.Spaces = append(config.Spaces, node.Space{Genesis: genesis})
	}
	n.Node = node.New(config)
	n.step(&step.Boot{Life: 9, Entropy: [32]byte{9}, Disk: records})
	_, err := n.ask("sign_in", "", map[string]any{"seed": d.Identity})
	return n, err
}

// step gives the node an input, completes the commits that follow from it, and returns the replies.
func (n *loneNode) step(in step.Input) (replies []step.Reply) {
	for queue := []step.Input{in}; len(queue) > 0; queue = queue[1:] {
		out := step.Effects{NextConn: n.next}
		n.Step(step.Now{}, queue[0], &out)
		n.next = out.NextConn
		for _, e := range out.List {
			switch e := e.(type) {
			case *step.Commit:
				queue = append(queue, &step.Committed{ID: e.ID, Strict: e.Strict})
			case *step.Reply:
				replies = append(replies, *e)
			}
		}
	}
	return replies
}

// ask makes a request about a space and returns the last reply.
func (n *loneNode) ask(do, space string, fields map[string]any) (reply map[string]any, err error) {
	id := n.spaces[space]
	fields["do"], fields["space"] = do, id[:]
	body, err := cbor.Marshal(fields)
	if err != nil {
		return nil, err
	}
	return n.request(do, body)
}

// request is ask for an encoded request.
func (n *loneNode) request(do string, body []byte) (reply map[string]any, err error) {
	replies := n.step(&step.Request{ID: 1, Body: body})
	if len(replies) == 0 {
		return nil, fmt.Errorf("%s: the node did not reply", do)
	}
	last := replies[len(replies)-1] // a fetch first reports that it is running
	if err = replycbor.Unmarshal(last.Body, &reply); err == nil && last.Status == step.Denied {
		err = fmt.Errorf("%s: denied: %v", do, reply["why"])
	}
	return reply, err
}

// inspector is a node, alone or in a simulation.
type inspector func(query string) []byte

// ask returns the answer to an Inspect query, without its layout byte.
func (inspect inspector) ask(query string, arg []byte) []byte {
	answer := inspect(strings.TrimSpace(query + " " + hex.EncodeToString(arg)))
	return answer[min(1, len(answer)):]
}

// space returns a space's operations, rights and visible elements.
func (inspect inspector) space(id op.SpaceID) (map[string]any, error) {
	var elements []cbor.RawMessage
	if err := cbor.Unmarshal(inspect.ask(step.InspectState, id[:]), &elements); err != nil {
		return nil, fmt.Errorf("state of space %x: %w", id[:4], err)
	}
	ops := inspect.ask(step.InspectOps, id[:])
	return map[string]any{
		"operations": len(ops) / len(op.ID{}), "operation ids": ops, "elements": elements, "index": inspect.ask(step.InspectIndex, id[:]),
		"heads": inspect.ask(step.InspectHeads, id[:]), "invalidated": inspect.ask(step.InspectVoid, id[:]), "rights": inspect.ask(step.InspectRights, id[:]),
	}, nil
}

// readDisk boots a node on the stored disk. It returns the node's spaces, its applications' views, and the device key that
// signs its next write.
func readDisk(dir string) (any, error) {
	d, err := loadDisk(dir)
	if err != nil {
		return nil, err
	}
	n, err := d.boot(d.Records)
	if err != nil {
		return nil, err
	}
	all := map[string]any{}
	for name, id := range sorted(n.spaces) {
		if all[name], err = inspector(n.Inspect).space(id); err != nil {
			return nil, err
		}
		storage, err := n.ask("view_storage", name, map[string]any{})
		if err != nil {
			return nil, err
		}
		all[name+" storage"] = fmt.Sprintf("%v damaged, %v missing", storage["damaged"], storage["missing"])
	}
	if d.Release >= wire.V4 {
		if all["views"], err = n.views(); err != nil {
			return nil, err
		}
	}
	reply, err := n.ask("graph_create", plainSpace, map[string]any{"type": "note"})
	if err != nil {
		return nil, err
	}
	id, _ := reply["op"].([]byte)
	written, err := n.store.Open(inspector(n.Inspect).ask(step.InspectOp, id))
	if err != nil {
		return nil, fmt.Errorf("the node's next write: %w", err)
	}
	all["device key"] = written.Device
	return all, nil
}

// readSpaces imports the exported spaces into a node with an empty disk.
func readSpaces(dir string) (any, error) {
	d, err := loadDisk(dir)
	if err != nil {
		return nil, err
	}
	n, err := d.boot(nil)
	if err != nil {
		return nil, err
	}
	all := map[string]any{}
	for name, id := range sorted(n.spaces) {
		file, err := os.ReadFile(filepath.Join(dir, name+spaceSuffix))
		if err != nil {
			return nil, err
		}
		err = n.importSpace(name, file)
		if err != nil {
			return nil, err
		}
		if all[name], err = inspector(n.Inspect).space(id); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// importSpace imports an exported space, which must be undamaged.
func (n *loneNode) importSpace(name string, bundle []byte) error {
	reply, err := n.ask("import_space", name, map[string]any{"bundle": bundle})
	if damage, ok := reply["damage"]; ok {
		return fmt.Errorf("the export of the %s space: %v", name, damage)
	}
	return err
}

// sorted iterates over a map in the order of its keys.
func sorted[V any](m map[string]V) iter.Seq2[string, V] {
	return func(yield func(string, V) bool) {
		for _, k := range slices.Sorted(maps.Keys(m)) {
			if !yield(k, m[k]) {
				return
			}
		}
	}
}
