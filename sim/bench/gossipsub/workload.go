// Package gossipsub repeats a run of whole LGOS nodes with go-libp2p-pubsub, over QUIC on simnet.
// BenchmarkGossipSubBesideLibp2p in scenarios/bench records the run, starts TestReplay and compares the results.
//
// The files that import libp2p need the build tag libp2p, so that vetting the module neither downloads nor compiles it.
package gossipsub

import (
	"errors"
	"fmt"
	"time"
)

// Workload is a recorded run. Hosts are numbered from 0, and times count from the start of the run. scenarios/bench
// writes the same JSON.
type Workload struct {
	Seed      uint64
	Hosts     []Host
	Links     []Link
	Messages  []Message // in order of time
	Heartbeat time.Duration
	End       time.Duration
	Up, Down  int // rates of every host in bit/s; 0 means unlimited
}

// Host is one node of the recorded run.
type Host struct {
	Boot    time.Duration
	Anchors []int // peers that get the application-specific score bonus
}

// Link is an interval in which two hosts had each other in their active views.
type Link struct {
	From, To int           // From asked for the link
	Latency  time.Duration // one way, in both directions
	Up, Down time.Duration // Down is the workload's End if the link lasts
}

// Message is one broadcast.
type Message struct {
	Host  int
	At    time.Duration
	Bytes int // including the author and the signature
}

// Result is what a replay measured. scenarios/bench reads the same JSON.
type Result struct {
	Delays       [][]float64   // for each message, the seconds until each other host received it
	Copies       []int         // for each message, how many copies all hosts received
	Bytes        []int         // for each message, its size when signed
	SetUpCPU     time.Duration // until the first message
	BroadcastCPU time.Duration // from the first message to the end, without shutting the hosts down
}

// Validate returns an error if the workload cannot be replayed.
func (w *Workload) Validate() error {
	if len(w.Messages) == 0 || w.Heartbeat <= 0 {
		return errors.New("workload: it needs messages and a heartbeat interval")
	}
	if w.Up < 0 || w.Down < 0 {
		return errors.New("workload: a rate is negative")
	}
	unknown := func(h int) bool { return h < 0 || h >= len(w.Hosts) }
	for i, h := range w.Hosts {
		for _, a := range h.Anchors {
			if unknown(a) {
				return fmt.Errorf("workload: host %d has the unknown anchor %d", i, a)
			}
		}
	}
	for i, l := range w.Links {
		if unknown(l.From) || unknown(l.To) || l.From == l.To || l.Latency <= 0 || l.Up > l.Down || l.Down > w.End {
			return fmt.Errorf("workload: link %d is invalid: %+v", i, l)
		}
	}
	for i, m := range w.Messages {
		if unknown(m.Host) || m.At >= w.End || i > 0 && m.At < w.Messages[i-1].At {
			return fmt.Errorf("workload: message %d is invalid or out of order: %+v", i, m)
		}
	}
	return nil
}
