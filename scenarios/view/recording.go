package view

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// peerTable numbers the peers of a real node from 2, in the order of their appearance. Real addresses are not dense.
type peerTable struct {
	addresses []step.Addr
	byAddress map[step.Addr]uint32
	byConn    map[step.Conn]uint32
}

func (t *peerTable) number(a step.Addr) uint32 {
	if _, known := t.byAddress[a]; !known && a != 0 {
		t.addresses = append(t.addresses, a)
		t.byAddress[a] = uint32(recording.Host) + uint32(len(t.addresses))
	}
	return t.byAddress[a]
}

// OpenRecording replays the recording of a tab or a beacon, up to the first step that differs, and indexes it. The
// recorded node is host 1, and its peers are hosts without steps. The name is that of the file.
func OpenRecording(name string, in io.Reader) (*Viewer, error) {
	x, err := newIndex()
	if err != nil {
		return nil, err
	}
	x.begin(1)
	x.peers = &peerTable{byAddress: map[step.Addr]uint32{}, byConn: map[step.Conn]uint32{}}
	r, err := recording.Replay(in, recording.Options{Each: x.recordedStep})
	if err == nil && r.Last == nil {
		err = errors.New("the recording holds no whole step, so there is nothing to show")
	}
	if err == nil && r.Panic != nil {
		x.Observe(&sim.Event{Key: r.Last.Key, Kind: sim.OnPanic, Host: recording.Host, What: r.Panic.Message})
	}
	if err = cmp.Or(err, x.finish()); err != nil {
		x.close()
		return nil, err
	}
	v := newViewer(x, []sim.HostDigest{r.Digest}, r.Last.Key.At)
	v.stageRecording(r)
	v.describeRecording(name, r)
	return v, nil
}

func (x *index) recordedStep(e *recording.Entry, effects []step.Effect) error {
	x.Input(recording.Host, &e.Taken)
	x.boot[recording.Host] = 0 // a recording's times are those of the node's own clock
	if up, ok := e.In.(*step.ConnUp); ok {
		x.peers.byConn[up.Conn] = x.hostOf(up.Peer)
	}
	if p, ok := e.In.(*step.Packet); ok {
		x.notePacketKind(p.Bytes)
	}
	for _, f := range effects {
		x.Observe(&sim.Event{Key: e.Key, Host: recording.Host, Now: e.Now, Effect: f})
	}
	return x.Err()
}

// stageRecording lists the recorded node and its peers as the hosts of a run.
func (v *Viewer) stageRecording(r *recording.Result) {
	s := &r.Setup
	self := scenarios.StageHost{Group: fmt.Sprint("address ", s.Address), Role: "recorded", Spaces: []int{0}}
	if user := r.Node.Inspect(step.InspectUser); len(user) == 1+len(self.Identity) {
		self.Identity = op.Key(user[1:])
		v.hostByIdentity[self.Identity] = int(recording.Host)
	}
	v.stage = &scenarios.Stage{
		Hosts:  []scenarios.StageHost{self},
		Spaces: []scenarios.StageSpace{{Name: cmp.Or(s.Name, "space"), ID: op.SpaceID(s.Space)}},
	}
	for _, a := range v.index.peers.addresses {
		peer := scenarios.StageHost{Group: fmt.Sprint("address ", a)}
		if slices.Contains(s.Services(), a) {
			peer.Role = "signaling service"
		} else if slices.Contains(s.Beacons, a) {
			peer.Role = "beacon"
		}
		v.stage.Hosts = append(v.stage.Hosts, peer)
		v.index.tape.tracks = append(v.index.tape.tracks, track{})
	}
	v.builds = make([][]string, len(v.stage.Hosts))
	header := r.Header
	v.newProcess = func(sim.HostID) func(uint32) sim.Process {
		return func(uint32) sim.Process {
			p, _ := header.NewProcess() // the replay has checked the setup
			return p
		}
	}
}

// describeRecording builds the response that describes the whole recording. Its verdicts say whether the replay had the
// recorded digests, and whether the node panicked. The page opens at the last step, where either would be.
func (v *Viewer) describeRecording(name string, r *recording.Result) {
	v.run = runResponse{
		Name: name, Scenario: filepath.Base(name), About: "Careful: " + recording.Warning + ".", Nodes: len(v.stage.Hosts),
		Outcome: string(results.Pass), Digest: r.Digest.String(), End: int64(v.end), Recording: true,
		Build: cmp.Or(r.Commit[:min(len(r.Commit), 12)], "unknown commit") + " " + r.Target,
		First: &moment{int64(v.end), int(recording.Host)},
	}
	v.describeIndex()
	verdict := func(checker string, outcome results.Outcome, why string) {
		v.run.Verdicts = append(v.run.Verdicts, verdictResponse{
			Checker: checker, Outcome: string(outcome), Grade: string(outcome), Why: why,
			At: int64(v.end), Event: r.Last.Key.String(), Host: int(recording.Host),
		})
		if outcome == results.Fail {
			v.run.Outcome = string(outcome)
		}
	}
	if r.Differs != nil {
		verdict("replay", results.Fail, fmt.Sprintf(
			"this build differs from the recording at input %d, where the page ends; lgos-sim replay names the cause", r.Steps))
	} else {
		verdict("replay", results.Pass, fmt.Sprintf("every step has its recorded digest; %s", r.End))
	}
	if r.Panic != nil {
		verdict("no-panic", results.Fail, r.Panic.Error())
	}
	v.run.Grade = v.run.Outcome
}
