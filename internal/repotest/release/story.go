package release

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// storyScenario makes on purpose what the workloads of diskScenario make only by chance: a demotion under a charter of
// version 2, a private room with two key epochs, a restructured document, and content records. Ann reads them all at the end.
const storyScenario = `name: stored-story
about: A private room, a document, files and a demotion.
duration: 30s
network: {kind: fixed, latency: 20ms}
spaces: [plain]
charters: [{space: plain, version: 2}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: admin}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: pay}, as: pay}
  - {by: ann, do: create_room, with: {title: Pay, kind: private, channel: $pay}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {at: 6s, by: bob, do: send_message, with: {channel: $pay, text: under the first key}}
  - {at: 8s, by: ann, do: remove_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: send_message, with: {channel: $pay, text: under the second key}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: list, media_type: text/plain, data: 70617920736c6970}, as: list}
  - {by: ann, do: create_document, with: {title: Plan, content: First}, as: plan}
  - {by: ann, do: view_document, with: {document: $plan}, as: one}
  - {by: ann, do: apply_block_op, with: {document: $plan, block: $one.blocks.0.block, op: split, at: 3}}
  - {by: ann, do: view_document, with: {document: $plan}, as: two}
  - {by: ann, do: apply_block_op, with: {document: $plan, block: $two.blocks.0.block, op: move, to: $two.blocks.1.block}}
  - {by: ann, do: apply_block_op, with: {document: $plan, block: $two.blocks.1.block, op: wrap, content: '{"type":"blockquote"}'}}
  - {by: ann, do: add_image, with: {document: $plan, data: 89504e470d0a1a0a}}
  - {by: ann, do: demote, with: {who: bob, role: member}}
  - {by: ann, do: view_room, with: {room: $room}}
  - {by: ann, do: fetch_attachment, with: {attachment: $list}}
  - {by: ann, do: fetch_image, with: {document: $plan, src: 'sha256:4c4b6a3be1314ab86138bef4314dde022e600960d8689a2c8f8631802d20dab6'}}
`

// storyResults gives, for each read of storyScenario, the key of its reply that holds the user's data.
var storyResults = map[string]string{"view_room": "messages", "view_document": "content", "fetch_attachment": "data", "fetch_image": "data"}

// storedStory is Ann's disk after storyScenario.
type storedStory struct {
	Disk  storedDisk
	Reads map[string][]byte // the bodies of her requests, by their names in storyResults
}

func writeStory(dir string) error {
	s, err := scenarios.Parse("storyScenario", []byte(storyScenario))
	if err != nil {
		return err
	}
	hosts := []sim.HostID{1, 2, 3}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Record: hosts})
	if err != nil {
		return err
	}
	grade := o.Record.Grade()
	if grade.Outcome != results.Pass {
		return fmt.Errorf("storyScenario: %s", grade.Why)
	}
	reads := map[sim.HostID]map[string][]byte{}
	for _, host := range hosts {
		reads[host], err = storyReads(o.Result.Recordings[host])
		if err != nil {
			return err
		}
	}
	ann := slices.MaxFunc(hosts, func(a, b sim.HostID) int { return cmp.Compare(len(reads[a]), len(reads[b])) })
	story := storedStory{Reads: reads[ann], Disk: storedDisk{Release: wire.Newest, Records: o.World.Disk(ann)}}
	story.Disk.Genesis, err = foundingOperations(func(query string) []byte { return o.World.Inspect(ann, query) }, len(s.Spaces))
	if err != nil {
		return err
	}
	story.Disk.Identity, err = identity(o.Result.Recordings[ann])
	if err != nil {
		return err
	}
	b, err := json.Marshal(story)
	if err != nil {
		return err
	}
	return writeGzip(filepath.Join(dir, storyFile), b)
}

// storyReads returns the last request of each name in storyResults that a recorded host received.
func storyReads(rec *sim.Recording) (map[string][]byte, error) {
	reads := map[string][]byte{}
	err := play(rec, func(_ step.Now, in step.Input) {
		var body struct {
			Do string `cbor:"do"`
		}
		r, ok := in.(*step.Request)
		if ok && cbor.Unmarshal(r.Body, &body) == nil && storyResults[body.Do] != "" {
			reads[body.Do] = slices.Clone(r.Body)
		}
	})
	return reads, err
}

// readStory boots the newest node on Ann's disk, without peers, and repeats her reads.
func readStory(dir string) (any, error) {
	b, err := readGzip(filepath.Join(dir, storyFile))
	if err != nil {
		return nil, err
	}
	var story storedStory
	err = json.Unmarshal(b, &story)
	if err != nil {
		return nil, err
	}
	story.Disk.Release = wire.Newest
	n, err := story.Disk.boot(story.Disk.Records)
	if err != nil {
		return nil, err
	}
	genesis, err := n.store.Open(story.Disk.Genesis[plainSpace])
	if err != nil {
		return nil, err
	}
	all := map[string]any{"charter version": genesis.Charter.Version.Number()}
	for name, body := range sorted(story.Reads) {
		reply, err := n.request(name, body)
		if err != nil {
			return nil, err
		}
		all[name] = reply[storyResults[name]]
		if all[name] == nil {
			return nil, fmt.Errorf("%s: the reply has no %s: %v", name, storyResults[name], reply)
		}
	}
	all["space"], err = inspector(n.Inspect).space(genesis.Space)
	return all, err
}
