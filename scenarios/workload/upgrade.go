package workload

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Upgrade has owners upgrade their first space to the newest charter version, all at once. Each tries until it sees that version.
type Upgrade struct {
	Groups    []string      `yaml:"groups"`              // groups of owners
	At        time.Duration `yaml:"at"`                  // of the first try
	Retention time.Duration `yaml:"retention,omitempty"` // of the new charter; 0 means 30 days

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// Ledger counts.
const (
	chartersViewed   = "looks at the charter"
	chartersUpgraded = "charters upgraded"
)

// upgradeRetry is the time between an owner's tries.
const upgradeRetry = time.Second

func (*Upgrade) Kind() string { return "upgrade" }

func (*Upgrade) abilities(args) Abilities { return UpgradeSpaces | EraseText }

func (u *Upgrade) Deeds() (int, error) {
	if u.Retention != 0 && (u.Retention < time.Second || u.Retention > op.MaxRetention) {
		return 0, fmt.Errorf("retention: %v is not between 1s and %v", u.Retention, op.MaxRetention)
	}
	return 1, nil
}

// Claims implements Claimer. Faults may keep an owner from reaching all beacons, so it claims no upgrade.
func (*Upgrade) Claims() []string { return []string{chartersViewed} }

// Generate implements needs.Generator.
func (u *Upgrade) Generate(r *needs.Run) {
	u.Groups = []string{needs.Owners}
	u.At = r.Time("upgrade", 3*time.Second, r.Duration*2/3)
}

func (u *Upgrade) Scripts(env *Env, _ *rand.Rand) (scripts []sim.Script, err error) {
	owners, err := env.group("groups", u.Groups...)
	if err != nil {
		return nil, err
	}
	if u.At < firstOpTime || u.At >= env.Duration {
		return nil, fmt.Errorf("at: %v is not between %v and the duration, %v", u.At, firstOpTime, env.Duration)
	}
	const maxTries = 60
	var tries []time.Duration
	for at := u.At; at < env.Duration && len(tries) < maxTries; at += upgradeRetry {
		tries = append(tries, at)
	}
	for _, owner := range owners {
		if owner.Role != "owner" {
			return nil, fmt.Errorf("groups: only owners upgrade a space: give each of %q role: owner", u.Groups)
		}
		retention := sim.Arg{Name: "retention_ms", Value: strconv.FormatInt(u.Retention.Milliseconds(), 10)}
		scripts = append(scripts, script(owner, u.Kind(), owner.Spaces[0], sim.Arg{Name: "times", Value: writeTimes(tries)}, retention))
	}
	return scripts, nil
}

// upgradeClient looks at the charter, and upgrades it if it is old.
type upgradeClient struct {
	user
	fields map[string]any // of upgrade_space
	done   bool
}

func newUpgradeClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	retentionMS, err := strconv.ParseUint(a.text("retention_ms"), 10, 64)
	if err != nil {
		return nil, fmt.Errorf("retention_ms: %q is not a number", a.text("retention_ms"))
	}
	c := &upgradeClient{user: u, fields: map[string]any{"final": true}}
	if retentionMS != 0 {
		c.fields["retention_ms"] = retentionMS
	}
	return c, nil
}

func (c *upgradeClient) Wake(_ step.Now, h *sim.Hands) {
	if c.wake(h) > 0 && !c.done && !c.awaits("upgrade_space") {
		c.ask(h, "view_charter", nil)
		h.Count(chartersViewed, 1)
	}
}

func (c *upgradeClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var view struct {
		Version int `cbor:"version"`
		Newest  int `cbor:"newest"`
	}
	do := c.answered(r)
	switch {
	case do == "upgrade_space" && r.Status == step.Accepted:
		h.Count(chartersUpgraded, 1)
	case do == "upgrade_space" && r.Status == step.Shown: // some beacon was silent
		delete(c.asked, r.Request)
	case do != "view_charter" || r.Status != step.Shown || cbor.Unmarshal(r.Body, &view) != nil:
	case view.Version < view.Newest:
		c.ask(h, "upgrade_space", c.fields)
	default:
		c.done = true
	}
}
