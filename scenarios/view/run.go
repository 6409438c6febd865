package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// runResponse describes the run as a whole.
type runResponse struct {
	Name     string            `json:"name"` // as RUN was given
	Scenario string            `json:"scenario"`
	About    string            `json:"about"`
	Seed     string            `json:"seed"`
	Nodes    int               `json:"nodes"`
	Outcome  string            `json:"outcome"`
	Grade    string            `json:"grade"` // the outcome, with the scenario's expectations weighed in
	Why      string            `json:"why"`
	Digest   string            `json:"digest"`
	Build    string            `json:"build"`
	End      int64             `json:"end"`  // in nanoseconds, like all times
	Calm     int64             `json:"calm"` // from here on every fault has ended
	Inputs   uint64            `json:"inputs"`
	Entries  int               `json:"entries"`
	Tape     int64             `json:"tape"` // bytes
	Verdicts []verdictResponse `json:"verdicts"`
	Faults   []faultResponse   `json:"faults"`
	Regions  []string          `json:"regions"`
	Groups   []groupResponse   `json:"groups"`
	Hosts    []hostPlace       `json:"hosts"`
	Pace     paceResponse      `json:"pace"`
	Kinds    []string          `json:"kinds"`      // the kinds that can be searched
	Bulk     []string          `json:"bulk_kinds"` // the kinds whose search needs a host
	First    *moment           `json:"first,omitempty"`

	PacketKinds []string `json:"packet_kinds"`
	Explainable bool     `json:"explainable,omitempty"` // /api/explanation has a failure to explain

	Recording bool `json:"recording,omitempty"` // host 1 is a real node, and the other hosts are only its peers
}

type moment struct {
	At   int64 `json:"at"`
	Host int   `json:"host,omitempty"`
}

type verdictResponse struct {
	Checker  string `json:"checker"`
	Property string `json:"property,omitempty"` // id of the first violated property
	Outcome  string `json:"outcome"`
	Grade    string `json:"grade"` // the outcome, with the scenario's expectations weighed in
	Why      string `json:"why"`
	At       int64  `json:"at"`
	Event    string `json:"event,omitempty"` // the key of its step
	Host     int    `json:"host,omitempty"`  // where it went wrong

	Linked linkedText `json:"linked,omitempty"` // Why of a failure, with its operations
}

type faultResponse struct {
	Kind    string            `json:"kind"`
	Begin   int64             `json:"begin"`
	End     int64             `json:"end"`
	Args    []results.Setting `json:"args"`
	Effects []string          `json:"effects"`
	From    string            `json:"from,omitempty"` // for a partition: the hosts on one side, as a list of ranges
	To      string            `json:"to,omitempty"`
	Both    bool              `json:"both,omitempty"`  // it cuts both ways
	Hosts   string            `json:"hosts,omitempty"` // for other faults: the affected hosts
}

type groupResponse struct {
	Name   string `json:"name"`
	Role   string `json:"role"`
	Liar   string `json:"liar"`
	Kernel int    `json:"kernel"`
	Device string `json:"device"`
	Hosts  int    `json:"hosts"`
}

type hostPlace struct {
	Region int   `json:"region"`
	Group  int   `json:"group"`
	Spaces []int `json:"spaces"`
	Absent bool  `json:"absent,omitempty"`

	Builds []string `json:"builds,omitempty"` // by boot; the last one stays
}

type paceResponse struct {
	Every  int64    `json:"every"` // nanoseconds
	Inputs []uint64 `json:"inputs"`
}

// maxRegions limits the regions that are drawn separately. With more, as with measured sites, all hosts form one
// region.
const maxRegions = 12

// describe builds the response that describes the whole run.
func (v *Viewer) describe(name string, r *results.Record, plan *scenarios.PlanFile) error {
	g := r.Grade()
	v.run = runResponse{
		Name: name, Scenario: r.Scenario, About: r.About, Seed: fmt.Sprint(r.Seed), Nodes: r.Nodes, Outcome: string(r.Outcome), Grade: string(g.Outcome), Why: v.stage.NameSpaces(g.Why), Digest: r.Digest,
		Build: strings.TrimSpace(r.Build.Commit[:min(len(r.Build.Commit), 12)] + " " + r.Build.Target), End: int64(v.end), Calm: int64(plan.Plan.Calm),
	}
	v.describeIndex()
	for _, f := range r.Faults {
		v.run.Faults = append(v.run.Faults, describeFault(f))
	}
	grades := r.Grades()
	for i, x := range r.Verdicts {
		a := verdictResponse{Checker: x.Checker, Property: x.FirstViolation().Property, Outcome: string(x.Outcome), Grade: string(grades[i].Outcome), Why: v.stage.NameSpaces(x.Why), At: int64(x.At)}
		if x.Outcome == results.Fail {
			a.Linked = v.link(a.Why)
		}
		if err := v.locateViolation(&a, x.FirstViolation()); err != nil {
			return err
		}
		v.run.Verdicts = append(v.run.Verdicts, a)
		if first := v.run.First; x.Outcome == results.Fail && (first == nil || a.At < first.At) {
			v.run.First = &moment{a.At, a.Host}
		}
	}
	slices.SortStableFunc(v.run.Verdicts, failuresFirst)
	return nil
}

// describeIndex adds to the response what the index and the stage say.
func (v *Viewer) describeIndex() {
	v.run.Inputs, v.run.Entries, v.run.Tape, v.run.Kinds = v.Inputs(), v.index.entries(), v.Tape(), kindNames()
	v.run.Verdicts, v.run.Faults = []verdictResponse{}, []faultResponse{}
	for _, k := range bulkKinds() {
		if k != "" {
			v.run.Bulk = append(v.run.Bulk, k)
		}
	}
	v.run.PacketKinds = append([]string{}, v.index.packetKinds...)
	slices.Sort(v.run.PacketKinds)
	v.run.Explainable = v.explanations != nil
	v.listHosts()
	v.pace()
}

// failuresFirst orders verdicts by unexpected outcomes, then expected failures, each earliest first.
func failuresFirst(a, b verdictResponse) int {
	rank := func(outcome string) int { return -slices.Index(results.Outcomes(), results.Outcome(outcome)) }
	return cmp.Or(cmp.Compare(rank(a.Grade), rank(b.Grade)), cmp.Compare(rank(a.Outcome), rank(b.Outcome)), cmp.Compare(a.At, b.At))
}

// listHosts lists regions, groups and hosts.
func (v *Viewer) listHosts() {
	for i := range v.stage.Hosts {
		if s := v.stage.Hosts[i].Site; s != "" && !slices.Contains(v.run.Regions, s) {
			v.run.Regions = append(v.run.Regions, s)
		}
	}
	slices.Sort(v.run.Regions)
	if n := len(v.run.Regions); n == 0 || n > maxRegions {
		v.run.Regions = []string{"all hosts"}
	}
	groups := map[string]int{}
	for i := range v.stage.Hosts {
		h := &v.stage.Hosts[i]
		g, ok := groups[h.Group]
		if !ok {
			g = len(v.run.Groups)
			groups[h.Group] = g
			v.run.Groups = append(v.run.Groups, groupResponse{h.Group, h.Role, h.Liar, int(h.Kernel), h.Device, 0})
		}
		v.run.Groups[g].Hosts++
		v.run.Hosts = append(v.run.Hosts, hostPlace{max(0, slices.Index(v.run.Regions, h.Site)), g, append([]int{}, h.Spaces...), h.Absent, untilLastChange(v.builds[i])})
	}
}

// untilLastChange drops the repetitions of the last name.
func untilLastChange(names []string) []string {
	for len(names) > 1 && names[len(names)-1] == names[len(names)-2] {
		names = names[:len(names)-1]
	}
	return names
}

// maxBins limits the resolution of the activity histogram.
const maxBins = 480

func (v *Viewer) pace() {
	per := max(1, (int(v.end/paceEvery)+maxBins)/maxBins)
	v.run.Pace = paceResponse{int64(paceEvery) * int64(per), []uint64{}}
	for i, n := range v.index.pace {
		if i%per == 0 {
			v.run.Pace.Inputs = append(v.run.Pace.Inputs, 0)
		}
		v.run.Pace.Inputs[len(v.run.Pace.Inputs)-1] += uint64(n)
	}
}

// describeFault converts a fault window, including the sides of a partition.
func describeFault(f results.Fault) faultResponse {
	a := faultResponse{Kind: f.Kind, Begin: int64(f.Begin), End: int64(f.End), Args: f.Args, Effects: []string{}}
	for _, e := range f.Effects {
		a.Effects = append(a.Effects, fmt.Sprintf("%s %s", results.Integer(e.N), e.Name))
	}
	for _, arg := range f.Args {
		if _, err := netsim.ParseHosts(arg.Value); err != nil {
			continue
		}
		switch arg.Name {
		case "from":
			a.From = arg.Value
		case "to":
			a.To = arg.Value
		case "hosts", "host":
			a.Hosts = arg.Value
		}
	}
	a.Both = f.Kind != "one-way-cut"
	if a.Args == nil {
		a.Args = []results.Setting{}
	}
	return a
}

// locateViolation finds the host and the step of a violation. Without an event, the host is the first that the
// violation names.
func (v *Viewer) locateViolation(a *verdictResponse, x results.Violation) error {
	key, err := ParseEvent(x.Event)
	if err != nil {
		if len(x.Hosts) > 0 && x.Hosts[0] > 0 && x.Hosts[0] <= v.run.Nodes {
			a.Host = x.Hosts[0]
		}
		return nil
	}
	h, err := v.hostOfStep(key)
	if err == nil && h != 0 {
		a.Event, a.Host = key.String(), int(h)
	}
	return err
}
