package workload

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Compute has workers offer their devices and requesters submit tasks (TASK-1..4). Every second worker allows only one job
// at a time. One task in four is submitted at the same instant as the previous one, so that a worker's jobs can overlap.
type Compute struct {
	Lenders  []string      `yaml:"lenders"`            // groups of workers: their users consent to compute
	Givers   []string      `yaml:"givers"`             // groups of requesters
	Tasks    int           `yaml:"tasks"`              // total number of tasks
	Size     int           `yaml:"size,omitempty"`     // size of a task, in the compute kernel's own unit; at least 16
	Quorum   int           `yaml:"quorum,omitempty"`   // equal results needed to accept one; at least 2
	Workers  int           `yaml:"workers,omitempty"`  // workers selected at first, at least Quorum; 0 means Quorum + 1, or 2 × Quorum − 1 with commit-reveal
	Kernels  []string      `yaml:"kernels,omitempty"`  // compute kernels; empty means all
	Spoilt   float64       `yaml:"spoilt,omitempty"`   // fraction of tasks with truncated input, for which no worker has a result
	Withdraw float64       `yaml:"withdraw,omitempty"` // fraction of consents withdrawn in the second half of the run; some are given again
	Late     time.Duration `yaml:"late,omitempty"`     // delay between a worker's restart and its user's sign-in
	Once     bool          `yaml:"once,omitempty"`     // users do not repeat their consent after a restart
	Canaries bool          `yaml:"canaries,omitempty"` // the inputs of prefixsum.u32 and chat.classify hold 32 random letters, which the confidentiality checker searches for

	CommitReveal bool `yaml:"commit_reveal,omitempty"` // workers commit to their results before any is shown; needs release 3 and at least 2 × Quorum − 1 Workers

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Compute) Kind() string { return "compute" }

func (*Compute) abilities(args) Abilities { return BasicRequests }

func (c *Compute) needs() (string, uint8) {
	if c.CommitReveal {
		return "commit-reveal", 3
	}
	return "", 0
}

func (c *Compute) size() *int { return &c.Tasks }

func (c *Compute) Deeds() (int, error) {
	return c.Tasks, cmp.Or(checkRange("tasks", c.Tasks, maxTasks), checkRange("size", c.Size, maxSize), checkRange("quorum", c.Quorum, maxClients), checkRange("workers", c.Workers, maxClients))
}

// Claims implements Claimer.
func (c *Compute) Claims() []string {
	if c.Withdraw == 0 {
		return nil
	}
	return []string{Withdrawn}
}

func (c *Compute) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	workers, err := env.group("lenders", c.Lenders...)
	if err != nil {
		return nil, err
	}
	requesters, err := env.group("givers", c.Givers...)
	if err != nil {
		return nil, err
	}
	requesters = slices.DeleteFunc(requesters, func(s Seat) bool { return s.Liar != "" })
	if c.Tasks <= 0 || len(requesters) == 0 {
		return nil, fmt.Errorf("tasks: need at least one task and one honest giver, got %d and %d", c.Tasks, len(requesters))
	}
	if c.Withdraw < 0 || c.Withdraw > 1 {
		return nil, fmt.Errorf("withdraw: %v is not a fraction in 0..1", c.Withdraw)
	}
	if c.Spoilt < 0 || c.Spoilt > 1 {
		return nil, fmt.Errorf("spoilt: %v is not a fraction in 0..1", c.Spoilt)
	}
	if c.Late < 0 || c.Late > time.Hour {
		return nil, fmt.Errorf("late: %v is not in 0s..1h", c.Late)
	}
	quorum := max(c.Quorum, 2)
	asked := max(cmp.Or(c.Workers, quorum+1), quorum)
	if least := 2*quorum - 1; c.CommitReveal && c.Workers == 0 {
		asked = least
	} else if c.CommitReveal && asked < least {
		return nil, fmt.Errorf("workers: with commit_reveal a quorum of %d needs at least %d workers, got %d", quorum, least, c.Workers)
	}
	kernels := c.Kernels
	if len(kernels) == 0 {
		for _, k := range gpu.All() {
			kernels = append(kernels, k.Name)
		}
	}
	withTolerance := "" // one of the kernels, if any
	for _, name := range kernels {
		k, ok := env.Kernels.Find(name)
		if !ok {
			return nil, fmt.Errorf("kernels: there is no compute kernel %q", name)
		}
		if name == gpu.CosineTopK || k.Compare.Tolerance > 0 {
			withTolerance = name
		}
	}
	var scripts []sim.Script
	for i, s := range workers {
		if s.Device == "" {
			return nil, fmt.Errorf("lenders: host %d has no device to lend: give its group one, as in device: laptop", s.Host)
		}
		if s.Device == "fused" && withTolerance != "" {
			return nil, fmt.Errorf("kernels: these tasks need equal bytes, but host %d rounds %s differently: name other kernels", s.Host, withTolerance)
		}
		for k, space := range s.Spaces {
			n := i*len(s.Spaces) + k
			times := []time.Duration{firstOpTime/2 + time.Duration(r.Int64N(int64(firstOpTime)))}
			if int(float64(n+1)*c.Withdraw) > int(float64(n)*c.Withdraw) { // evenly spaced, so that a small group gets its share too
				half := max(env.Duration/2, 1)
				withdrawn := half + time.Duration(r.Int64N(int64(half)))
				if times = append(times, withdrawn); i%4 < 2 { // these consent again
					times = append(times, withdrawn+time.Duration(r.Int64N(int64(max(env.Duration-withdrawn, 1)))))
				}
			}
			x := script(s, "compute", space, sim.Arg{Name: "most", Value: fmt.Sprint(i % 2)}, sim.Arg{Name: "times", Value: writeTimes(times)})
			if c.Late > 0 {
				x.Args = append(x.Args, sim.Arg{Name: "late", Value: c.Late.String()})
			}
			if c.Once {
				x.Args = append(x.Args, sim.Arg{Name: "once", Value: "yes"})
			}
			scripts = append(scripts, x)
		}
	}
	first := 3 * firstOpTime
	var g Seat
	var space [32]byte
	var at time.Duration
	for n := range c.Tasks {
		if err := env.poll(n); err != nil {
			return nil, err
		}
		if n == 0 || r.IntN(4) > 0 {
			g = requesters[r.IntN(len(requesters))]
			space = g.Spaces[r.IntN(len(g.Spaces))]
			at = first + time.Duration(r.Int64N(int64(max(env.Duration-first, 1))))
		}
		k, _ := env.Kernels.Find(kernels[r.IntN(len(kernels))])
		input := k.Random(r, max(c.Size, 16))
		if int(float64(n+1)*c.Spoilt) > int(float64(n)*c.Spoilt) {
			input = input[:len(input)-1]
		}
		x := script(g, "compute", space,
			sim.Arg{Name: "kernel", Value: k.Name},
			sim.Arg{Name: "input", Value: hex.EncodeToString(input)},
			sim.Arg{Name: "quorum", Value: fmt.Sprint(quorum)},
			sim.Arg{Name: "workers", Value: fmt.Sprint(asked)},
			sim.Arg{Name: "times", Value: writeTimes([]time.Duration{at})})
		if c.CommitReveal {
			x.Args = append(x.Args, sim.Arg{Name: "commit_reveal", Value: "yes"})
		}
		if c.Canaries {
			x.Args = append(x.Args, sim.Arg{Name: "canaries", Value: "yes"})
		}
		scripts = append(scripts, x)
	}
	return scripts, nil
}

// computeClient either submits one task or, if kernel is empty, toggles its consent at each scheduled time.
type computeClient struct {
	user
	kernel          string
	input           []byte
	quorum, workers int
	most            int // jobs at a time; 0 leaves that to the node
	on, once        bool
	commitReveal    bool

	open []uint64 // the requests whose task has no result yet, which mostly comes after the reply durable
}

func newComputeClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	c := &computeClient{user: u, kernel: a.text("kernel"), once: a.text("once") == "yes", commitReveal: a.text("commit_reveal") == "yes"}
	if c.kernel == "" {
		if a.text("most") != "" { // absent in the plans of older builds
			c.most, err = a.number("most")
		}
		return c, err
	}
	if c.input, err = hex.DecodeString(strings.TrimSpace(a.text("input"))); err != nil {
		return nil, fmt.Errorf("input: %w", err)
	}
	if c.quorum, err = a.number("quorum"); err != nil {
		return nil, err
	}
	c.workers, err = a.number("workers")
	return c, err
}

func (c *computeClient) Wake(_ step.Now, h *sim.Hands) {
	life := c.life
	due := c.wake(h)
	if c.kernel == "" && c.on && !c.once && life != c.life && life != 0 {
		c.ask(h, "consent", map[string]any{"on": true, "max": c.most})
	}
	for ; due > 0; due-- {
		if c.kernel != "" {
			input := withCanary(c.kernel, c.input, c.canary(h))
			task := map[string]any{"kernel": c.kernel, "input": input, "quorum": c.quorum, "workers": c.workers}
			if c.commitReveal {
				task["commit_reveal"] = true
			}
			if id, issued := c.ask(h, "submit_task", task); issued {
				c.open = append(c.open, id)
			}
			continue
		}
		c.on = !c.on
		if _, issued := c.ask(h, "consent", map[string]any{"on": c.on, "max": c.most}); issued && !c.on {
			h.Count(Withdrawn, 1)
		}
	}
}

func (c *computeClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	c.answered(r)
	if i := slices.Index(c.open, r.Request); i >= 0 && r.Status == step.Shown {
		c.open = slices.Delete(c.open, i, i+1)
		h.Count("tasks answered", 1)
	}
}
