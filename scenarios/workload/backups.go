package workload

import (
	"bytes"
	"math/rand/v2"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Backups has clients export their space to a file from time to time, and import it after every restart (VM-7). Some of
// the files are truncated before the import.
type Backups struct {
	Groups     []string `yaml:"groups"`           // groups whose hosts have a client
	Operations int      `yaml:"operations"`       // total number of exports
	Watch      bool     `yaml:"watch,omitempty"`  // after a restart, watch the channels first and import at the next scheduled time
	Damage     bool     `yaml:"damage,omitempty"` // overwrite the end of every file before the import, instead of truncating some

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Backups) Kind() string { return "backups" }

func (*Backups) abilities(args) Abilities { return BasicRequests }

func (b *Backups) Deeds() (int, error) {
	return b.Operations, checkRange("operations", b.Operations, MaxDeeds)
}

func (*Backups) Claims() []string { return []string{FilesRead, BroughtBack} }

func (b *Backups) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", b.Groups...)
	if err != nil {
		return nil, err
	}
	times, err := env.sampleTimes(seats, b.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	for i, s := range seats {
		if len(times[i]) > 0 {
			list := []sim.Arg{{Name: "times", Value: writeTimes(times[i])}}
			if b.Watch {
				list = append(list, sim.Arg{Name: "watch", Value: "yes"})
			}
			if b.Damage {
				list = append(list, sim.Arg{Name: "damage", Value: "yes"})
			}
			scripts = append(scripts, script(s, "backups", s.Spaces[r.IntN(len(s.Spaces))], list...))
		}
	}
	return scripts, nil
}

// backupClient keeps an export of its space outside the host, so it survives a lost disk.
type backupClient struct {
	user
	watch  bool
	damage bool
	file   []byte
	unread bool // the file has not been imported since the last restart
}

func newBackupClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	return &backupClient{user: u, watch: a.text("watch") == "yes", damage: a.text("damage") == "yes"}, err
}

func (k *backupClient) Wake(_ step.Now, h *sim.Hands) {
	before := k.life
	due := k.wake(h)
	if k.life != before && k.file != nil {
		if k.unread = true; k.watch {
			k.ask(h, "list_channels", nil)
		}
	}
	switch {
	case k.unread && (!k.watch || due > 0):
		k.unread = false
		file := k.file
		if k.damage {
			n := 1 + h.Rand().IntN(len(file)/4)
			file = slices.Concat(file[:len(file)-n], bytes.Repeat([]byte{0xff}, n))
		} else if h.Rand().IntN(4) == 0 {
			file = file[:len(file)-1-h.Rand().IntN(len(file)/4)]
		}
		k.ask(h, "import_space", map[string]any{"bundle": file})
	case due > 0:
		k.ask(h, "view_storage", nil)
		k.ask(h, "export_space", nil)
	}
}

func (k *backupClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var v struct {
		Bundle   []byte   `cbor:"bundle"`
		New      int64    `cbor:"new"`
		Elements [][]byte `cbor:"elements"`
	}
	do := k.answered(r)
	if r.Status != step.Shown || cbor.Unmarshal(r.Body, &v) != nil {
		return
	}
	switch do {
	case "list_channels":
		for _, channel := range v.Elements {
			k.ask(h, "view_chat", map[string]any{"channel": channel, "subscribe": true})
		}
	case "export_space":
		k.file = v.Bundle
	case "import_space":
		h.Count(FilesRead, 1)
		h.Count(BroughtBack, v.New)
	}
}
