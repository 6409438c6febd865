package script

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Env is what steps and assertions can refer to.
type Env struct {
	Duration      time.Duration // steps come before it
	Wall0         time.Duration // the time on a correct wall clock at the start
	Groups        []string
	Spaces        []Space
	Roles         []string // from role number 1 upward
	MetricSources []string // the kinds of faults and the added checkers, whose metrics are not known in advance
	Hosts         []Host   // host h is Hosts[h-1]; nil while a file is validated
	StepsMayFail  bool     // the run varies the story, so an assertion that needs the result of a failed step is not checked
	External      bool     // the hosts run other programs than LGOS nodes

	Open func(path string) ([]byte, error) // reads a file that a step names; nil while a file is validated
}

// Space is one space of the run.
type Space struct {
	Name   string
	ID     [32]byte
	Sealed bool
}

// Host is one host and its user.
type Host struct {
	ID             sim.HostID
	Group          string
	Seed, Identity [32]byte
	Spaces         []string // that it replicates
	Honest         bool
	HasRole        bool
	Absent         bool // it does not take part

	NeedsSignIn bool                                // it may run another build, whose views are only those of a user who is signed in
	LacksView   func(life uint32, view string) bool // whether a boot runs another build that cannot be asked for the view; may be nil
	Schema      func(life uint32) uint8             // the highest that the node of a boot knows; may be nil
}

// String names the host in a message.
func (h *Host) String() string { return fmt.Sprintf("host %d (%s)", h.ID, h.Group) }

// hosts returns the hosts of a group, or the host with a number. Without Env.Hosts it returns one stand-in.
func (e *Env) hosts(name string) (list []*Host, err error) {
	n, err := strconv.Atoi(name)
	switch isGroup := slices.Contains(e.Groups, name); {
	case !isGroup && err != nil:
		return nil, fmt.Errorf("%s", suggest.Unknown("group", name, e.Groups))
	case !isGroup && n < 1:
		return nil, fmt.Errorf("there is no host %d; hosts are numbered from 1", n)
	case e.Hosts == nil:
		return []*Host{{ID: 1}}, nil
	case !isGroup && n > len(e.Hosts):
		return nil, fmt.Errorf("there is no host %d; the run has %d", n, len(e.Hosts))
	case !isGroup:
		return []*Host{&e.Hosts[n-1]}, nil
	}
	for i := range e.Hosts {
		if e.Hosts[i].Group == name {
			list = append(list, &e.Hosts[i])
		}
	}
	return list, nil
}

// host is hosts for a name that must stand for exactly one.
func (e *Env) host(name string) (*Host, error) {
	list, err := e.hosts(name)
	if err != nil {
		return nil, err
	}
	if len(list) != 1 {
		return nil, fmt.Errorf("group %q has %d hosts; name a group with count: 1, or a host number", name, len(list))
	}
	return list[0], nil
}

func (e *Env) space(name string) (*Space, error) {
	var names []string
	for i := range e.Spaces {
		if e.Spaces[i].Name == name {
			return &e.Spaces[i], nil
		}
		names = append(names, e.Spaces[i].Name)
	}
	return nil, fmt.Errorf("%s", suggest.Unknown("space", name, names))
}
