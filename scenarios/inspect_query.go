package scenarios

import (
	"encoding/hex"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/output/cbortext"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// CheckQuery returns the syntax error in a query, if any, so that it can be reported before the run.
func CheckQuery(text string) error {
	_, err := graph.ParseQuery(text)
	return err
}

// Query runs a query in each space of a host and prints the result: a line per element with its properties, or a number.
// It returns how many elements and numbers it printed.
func Query(out io.Writer, v sim.View, h sim.HostID, text string) (found int, err error) {
	spaces := v.Inspect(h, step.InspectSpaces)
	if len(spaces) == 0 {
		return 0, fmt.Errorf("host %d is down at that time, or does not run a node", h)
	}
	for spaces = spaces[1:]; len(spaces) >= 32; spaces = spaces[32:] {
		id := hex.EncodeToString(spaces[:32])
		answer := v.Inspect(h, step.InspectQuery+" "+id+hex.EncodeToString([]byte(text)))
		if len(answer) == 0 {
			return found, fmt.Errorf("host %d does not support queries", h)
		}
		var total float64
		if cbor.Unmarshal(answer[1:], &total) == nil {
			found++
			fmt.Fprintf(out, "space %.12s  %s\n", id, strconv.FormatFloat(total, 'f', -1, 64))
			continue
		}
		var ids [][]byte
		if err := cbor.Unmarshal(answer[1:], &ids); err != nil {
			return found, fmt.Errorf("host %d returned a malformed result: %w", h, err)
		}
		found += len(ids)
		fmt.Fprintf(out, "space %.12s  %d elements\n", id, len(ids))
		if err := printElements(out, v.Inspect(h, step.InspectState+" "+id), ids); err != nil {
			return found, err
		}
	}
	return found, nil
}

// printElements prints the given elements of a canonical state, in order.
func printElements(out io.Writer, state []byte, ids [][]byte) error {
	var all []struct {
		_        struct{} `cbor:",toarray"`
		ID       []byte
		Type     string
		From, To []byte
		Deleted  bool
		Props    map[string]map[string]cbor.RawMessage
		Meta     map[string]cbor.RawMessage
	}
	if err := cbor.Unmarshal(state[1:], &all); err != nil {
		return err
	}
	at := map[string]int{}
	for i := range all {
		at[string(all[i].ID)] = i
	}
	for _, id := range ids {
		e := &all[at[string(id)]]
		words := []string{fmt.Sprintf("  %x…%02x %s", id[:4], id[32], e.Type)}
		if e.From != nil {
			words = append(words, fmt.Sprintf("%x…%02x -> %x…%02x", e.From[:4], e.From[32], e.To[:4], e.To[32]))
		}
		say := func(name string, value cbor.RawMessage) error {
			text, err := cbortext.Diagnose(value)
			words = append(words, name+"="+text)
			return err
		}
		for _, prop := range slices.Sorted(maps.Keys(e.Props)) {
			for _, kind := range slices.Sorted(maps.Keys(e.Props[prop])) {
				if err := say(prop, e.Props[prop][kind]); err != nil {
					return err
				}
			}
		}
		for _, name := range slices.Sorted(maps.Keys(e.Meta)) {
			if err := say(name, e.Meta[name]); err != nil {
				return err
			}
		}
		fmt.Fprintln(out, strings.Join(words, "  "))
	}
	return nil
}
