package view

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"strings"
	"time"
)

// networkResponse is the network state at one time.
type networkResponse struct {
	Down   []int     `json:"down"`            // hosts that crashed
	Unborn []int     `json:"unborn"`          // hosts that have not booted yet
	Again  []int     `json:"again"`           // pairs of host and boot count, for hosts that have restarted
	Links  []uint32  `json:"links"`           // triples of the lower host, the higher host, and which has it open: 1 lower, 2 higher, 3 both
	Lies   []uint32  `json:"lies"`            // pairs of Byzantine host and its number of Byzantine actions
	Faults []int     `json:"faults"`          // indexes of the active faults
	Last   []logLine `json:"last"`            // the latest changes of the network, newest first
	Older  bool      `json:"older,omitempty"` // Last may leave some out
}

// maxChanges limits networkResponse.Last.
const maxChanges = 50

type logLine struct {
	At   int64  `json:"at"`
	Host int    `json:"host"`
	Kind string `json:"kind"`
	Text string `json:"text"`
}

func (v *Viewer) network(at time.Duration) *networkResponse {
	n := v.index.at(at)
	a := &networkResponse{Down: []int{}, Unborn: []int{}, Again: []int{}, Links: []uint32{}, Lies: []uint32{}, Faults: []int{}, Last: []logLine{}}
	for h := 1; h < len(n.boots); h++ {
		switch {
		case n.boots[h] == 0:
			a.Unborn = append(a.Unborn, h)
		case !n.up[h]:
			a.Down = append(a.Down, h)
		}
		if n.boots[h] > 1 {
			a.Again = append(a.Again, h, int(n.boots[h]))
		}
		if n.byzantineActions[h] > 0 {
			a.Lies = append(a.Lies, uint32(h), n.byzantineActions[h])
		}
	}
	for _, l := range n.links() {
		if v.run.Recording {
			l.ends = 3 // the peer's end is not known
		}
		a.Links = append(a.Links, l.a, l.b, l.ends)
	}
	for i, f := range v.run.Faults {
		if f.Begin <= int64(at) && (int64(at) < f.End || f.Begin == f.End && f.Begin == int64(at)) {
			a.Faults = append(a.Faults, i)
		}
	}
	end := v.index.upTo(at)
	i := end - 1
	for ; i >= max(0, end-4*chunkSize) && len(a.Last) < maxChanges; i-- {
		if e := v.index.entry(i); e.kind.changesNetwork() {
			a.Last = append(a.Last, logLine{e.at, int(e.host), kindNames()[e.kind], v.index.describe(e)})
		}
	}
	a.Older = i >= 0
	return a
}

// describe returns a description of an entry.
func (x *index) describe(e *entry) string {
	text := x.texts[e.text]
	switch e.kind {
	case kindBoot:
		return fmt.Sprintf("boots (boot %d)", e.ref)
	case kindConnUp:
		return fmt.Sprintf("connects to host %d", e.peer)
	case kindConnDown:
		if e.peer == 0 {
			return "fails to connect: " + text
		}
		return fmt.Sprintf("loses its connection to host %d: %s", e.peer, text)
	case kindClose:
		return fmt.Sprintf("closes its connection to host %d", e.peer)
	case kindCrash:
		return "goes down: " + text
	case kindPanic:
		return "panics: " + text
	case kindFault:
		return text
	case kindRequest:
		return "receives request " + text
	case kindReply:
		return "replies " + text
	case kindUnissued:
		return "is down and misses request " + text
	case kindJobDone:
		return cmp.Or(text, "finishes a job")
	case kindCommitFailed:
		return "cannot commit: " + text
	}
	var parts []string
	if e.ref > 0 {
		parts = append(parts, "operation "+hex.EncodeToString(x.ops[e.ref-1][:6]))
	}
	if e.peer > 0 {
		parts = append(parts, fmt.Sprintf("host %d", e.peer))
	}
	if text != "" {
		parts = append(parts, text)
	}
	return strings.Join(parts, ", ")
}
