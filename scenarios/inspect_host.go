package scenarios

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/cbortext"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Look prints a host's state: its boot number, disk usage, node release and queues, and the heads and state of each space.
// It also names the build of each boot so far. The builds are those of Outcome.Builds.
func Look(out io.Writer, v sim.View, h sim.HostID, builds []string) {
	if h == 0 || int(h) > v.Hosts() {
		fmt.Fprintf(out, "there is no host %d\n", h)
		return
	}
	disk, size := v.Disk(h), 0
	for _, r := range disk {
		size += len(r.Key) + len(r.Value)
	}
	state := "up"
	if !v.Up(h) {
		state = "down"
	}
	if o, ok := v.(interface{ Opening(sim.HostID) bool }); ok && o.Opening(h) {
		state = "opening its disk"
	}
	if v.Liar(h) {
		state += ", Byzantine"
	}
	fmt.Fprintf(out, "host %d   %s, life %d; disk: %d records, %d bytes\n", h, state, v.Life(h), len(disk), size)
	if len(builds) > 0 {
		fmt.Fprintf(out, "build    %s\n", describeBoots(builds[:min(len(builds), max(1, int(v.Life(h))))]))
	}
	ask := func(query string) []byte {
		b := v.Inspect(h, query)
		if len(b) == 0 {
			return nil
		}
		return b[1:] // skip the format version
	}
	if b := ask(step.InspectVersion); len(b) == 2 {
		fmt.Fprintf(out, "kernel   protocol %d, schema %d\n", b[0], b[1])
	}
	spaces := ask(step.InspectSpaces)
	for ; len(spaces) >= 32; spaces = spaces[32:] {
		id := hex.EncodeToString(spaces[:32])
		fmt.Fprintf(out, "space    %s: %d operations, %d of them void\n", id, len(ask(step.InspectOps+" "+id))/32, len(ask(step.InspectVoid+" "+id))/32)
		for heads := ask(step.InspectHeads + " " + id); len(heads) >= 32; heads = heads[32:] {
			fmt.Fprintf(out, "  head   %x\n", heads[:32])
		}
		for _, q := range []string{step.InspectRights, step.InspectState} {
			text := strings.Join(elementLines(ask(q+" "+id)), "\n         ")
			fmt.Fprintf(out, "  %-6s %s\n", q, text)
		}
	}
	for b := ask(step.InspectBlamed); len(b) >= 32; b = b[32:] {
		fmt.Fprintf(out, "blamed   %x\n", b[:32])
	}
	if q := ask(step.InspectQueues); len(q) > 0 {
		fmt.Fprintf(out, "queues\n  %s\n", strings.ReplaceAll(strings.TrimSpace(string(q)), "\n", "\n  "))
	}
}

// elementLines formats the CBOR of a replica's state or rights, with a line for each element unless it is short.
func elementLines(b []byte) []string {
	const width = 100
	text, err := cbortext.Diagnose(b)
	if err != nil {
		return []string{hex.EncodeToString(b)}
	}
	return cbortext.Lines(text, width)
}

// ReplayHost replays one recorded host in isolation. It returns the resulting digest and, if that differs from the
// recorded one, the first event that differs.
func (p *PlanFile) ReplayHost(rec *sim.Recording) (sim.HostDigest, string, error) {
	b, err := prepare(p.Scenario, p.Settings, &p.Plan, p.Jobs)
	err = cmp.Or(CheckExec(p.Scenario), err)
	if err != nil {
		return sim.HostDigest{}, "", err
	}
	defer b.closePrograms()
	if rec.Host == 0 || int(rec.Host) > len(b.config.Seats) {
		return sim.HostDigest{}, "", fmt.Errorf("the recording is of host %d, the plan has hosts 1..%d", rec.Host, len(b.config.Seats))
	}
	return sim.ReplayHost(rec, b.config.Seats[rec.Host-1].New)
}

// ParseHosts parses host lists in plan syntax, such as 3 or 2-4, for a run with the given number of nodes. An error names
// the flag.
func ParseHosts(flag string, lists []string, nodes int) ([]sim.HostID, error) {
	var all netsim.HostSet
	for _, text := range lists {
		hosts, err := netsim.ParseHosts(text)
		if err == nil && hosts.Len() == 0 {
			err = fmt.Errorf("it names no host")
		}
		if err != nil {
			return nil, fmt.Errorf("%s %s: %w", flag, text, err)
		}
		if top := hosts.Max(); int(top) > nodes {
			return nil, fmt.Errorf("%s %s: there is no host %d; the run has %d", flag, text, top, nodes)
		}
		for h := range hosts.All() {
			all.Add(h)
		}
	}
	return slices.Collect(all.All()), nil
}
