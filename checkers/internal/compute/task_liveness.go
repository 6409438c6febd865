package compute

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxOutput is the longest output that a result may hold.
const maxOutput = 32 << 10

// diligence judges what became of the tasks of one space by the end (TASK-1, TASK-3): whoever is drawn and willing computes,
// a requester accepts what a quorum says, while there is none asks on until all are asked, and shows the person what came. It
// says nothing of a host that was down, booted or lost its disk too late, nor where an offer is void: then what a host knew of
// the others when it drew is not known here.
type diligence struct {
	*Checker
	space  *model.Space
	hall   *model.AuthzResult
	end    sim.End
	sets   map[sim.HostID]*model.OpSet
	lent   map[decode.Key][]*model.Operation // offers, by device
	doubts bool                              // an offer is void
}

// effort is a result for a task by a device.
type effort struct{ task, device decode.Key }

func (c *Checker) diligence(s *model.Snapshot, n int, members container.Bitset, end sim.End) *diligence {
	d := &diligence{Checker: c, space: c.Spaces[n], end: end, sets: map[sim.HostID]*model.OpSet{}, lent: map[decode.Key][]*model.Operation{}}
	d.hall = d.space.AuthorizeSet(members).Strictest()
	for i := range s.Replicas {
		if k := &s.Replicas[i]; k.Space == d.space && k.Set != nil {
			d.sets[k.Host] = k.Set
		}
	}
	for _, i := range members.Members() {
		if o := d.space.Ops[i]; o.Kind == "compute.offer" {
			d.lent[o.Chain.Device] = append(d.lent[o.Chain.Device], o)
			d.doubts = d.doubts || d.hall.IsVoid(o)
		}
	}
	return d
}

// settled is set at a host for so long that it knows all that the others did until then, and has its disk since an instant.
func (d *diligence) settled(h sim.HostID, since time.Duration) bool {
	return d.Truth.Host(h).Honest && d.end.View.Up(h) && d.Truth.Due(0, d.boots[h]) <= d.end.At && !d.MayHaveLostDisk(h, since) && d.sets[h] != nil
}

// due tells whether everybody should know an operation by the end.
func (d *diligence) due(o *model.Operation) bool {
	since := o.AdmittedAt
	if o.Honest {
		since = o.At + d.Truth.Node.DiskStrict
	}
	return d.Truth.Due(since, 0) <= d.end.At
}

// may tells whether an identity may write at the end.
func (d *diligence) may(who decode.Key) bool {
	return d.hall.RoleIn(d.hall.RightsOps)(who) >= model.RoleMember
}

// judge says what is wrong with a task that nobody accepted an answer for, or nothing.
func (d *diligence) judge(t *model.Operation) string {
	own := d.sets[t.Host]
	ta, ok := model.DecodeArgs[model.TaskArgs](d.CBOR, t)
	if !ok || d.doubts || !d.settled(t.Host, t.At) || !own.Members.Has(t.Index) || !d.due(t) || !d.may(t.Author) {
		return ""
	}
	if ref := d.reference(ta.Kernel, ta.Input); ref.err != nil || len(ref.out) > maxOutput {
		return ""
	}
	d.open++
	drawn := d.drawn(d.space, d.hall, own.Members, t, ta.Workers)
	asked := append([]*model.Operation{t}, d.extensions(t, own.Members)...)
	return cmp.Or(d.quorum(t, &ta, own, drawn), d.idle(t, asked, drawn), d.patience(t, own, drawn), d.hope(t, own))
}

// quorum says that a quorum of equal results is there and was not accepted.
func (d *diligence) quorum(t *model.Operation, ta *model.TaskArgs, own *model.OpSet, drawn map[decode.Key]bool) string {
	first := map[decode.Key]*model.Operation{} // by identity
	for _, i := range own.Members.Members() {
		o := d.space.Ops[i]
		if o.Kind != "compute.result" || !drawn[o.Chain.Device] || d.hall.IsVoid(o) || !d.space.PastOf(o).Has(t.Index) {
			continue
		}
		if a, ok := model.DecodeArgs[model.ResultArgs](d.CBOR, o); !ok || decode.ToKey(a.Task) != t.ID {
			continue
		}
		if p := first[o.Author]; p == nil || cmp.Or(cmp.Compare(o.Header.Clock, p.Header.Clock), bytes.Compare(o.ID[:], p.ID[:])) < 0 {
			first[o.Author] = o
		}
	}
	voices := map[string]uint64{}
	for _, who := range decode.SortedKeys(first) {
		o := first[who]
		a, _ := model.DecodeArgs[model.ResultArgs](d.CBOR, o)
		if !d.due(o) {
			return "" // it may overturn the others
		}
		if voices[string(a.Output)]++; voices[string(a.Output)] >= ta.Quorum {
			return fmt.Sprintf("%d workers that were drawn for it gave one output, and it asks for %d", voices[string(a.Output)], ta.Quorum)
		}
	}
	return ""
}

// idle says which device was drawn, is willing, and gave no result.
func (d *diligence) idle(t *model.Operation, asked []*model.Operation, drawn map[decode.Key]bool) string {
	for _, o := range asked {
		if !d.due(o) {
			return ""
		}
	}
	for _, device := range decode.SortedKeys(drawn) {
		offers := d.lent[device]
		if len(offers) == 0 || d.tried[effort{t.ID, device}] {
			continue
		}
		h := offers[0].Host
		if !d.settled(h, offers[0].At) || d.broken[h] || d.running[h] > 0 || !d.may(offers[0].Author) || !d.willing(h) {
			continue
		}
		knows := true
		for _, o := range asked {
			knows = knows && d.sets[h].Members.Has(o.Index)
		}
		if knows {
			return fmt.Sprintf("device %s of host %d was drawn for it, its user allows it, nothing runs there, and it gave no result", decode.ShortID(device), h)
		}
	}
	return ""
}

// willing tells that the user's last word in this space was yes, and that the host confirmed it and goes by it.
func (d *diligence) willing(h sim.HostID) bool {
	said, known := d.told[h]
	r := d.last[consenting{h, d.space.ID}]
	return r != nil && r.On && r.FirstStatus == step.Accepted && (!known || said)
}

// tasks judges all tasks of honest requesters in the space.
func (d *diligence) tasks(members container.Bitset) {
	accepted := map[decode.Key]*model.Operation{}
	for _, i := range members.Members() {
		if o := d.space.Ops[i]; o.Kind == "compute.accept" {
			if a, ok := model.DecodeArgs[model.AcceptArgs](d.CBOR, o); ok {
				if t := d.Ops[decode.ToKey(a.Task)]; t != nil && t.Chain.Device == o.Chain.Device && accepted[t.ID] == nil {
					accepted[t.ID] = o
				}
			}
		}
	}
	for _, i := range members.Members() {
		t := d.space.Ops[i]
		if t.Kind != "compute.task" || !t.Honest || d.hall.IsVoid(t) {
			continue
		}
		why := ""
		if a := accepted[t.ID]; a != nil {
			why = cmp.Or(d.late(t, a), d.answered(t, a))
		} else {
			why = d.judge(t)
		}
		why = cmp.Or(why, d.asksOn(t, d.extensions(t, members)), d.lazy(t))
		if why != "" {
			d.Fail(t.At, "", "task %s of host %d was not attended to: %s", t, t.Host, why)
		}
	}
}

// deaf judges that a host goes by its user's word once she allows computing again, and once she forbids it, for which she needs no
// right (TASK-2). What a host of several spaces says of consent may be of another; and where a disk lost what she said before, that
// may come back from others as the later word.
func (d *diligence) deaf() {
	for _, h := range slices.Sorted(maps.Keys(d.sets)) {
		r := d.last[consenting{h, d.space.ID}]
		if r == nil || r.FirstStatus != step.Accepted && !strings.HasPrefix(r.DenialReason, step.RefuseRights) || r.HostDown && !d.lasts(r) || r.RepliedAt+model.ViewRefreshDelay > d.end.At || len(d.Truth.Host(h).Spaces) > 1 {
			continue
		}
		said, known := d.told[h]
		if !r.On && said {
			d.Fail(r.RepliedAt, r.Event, "host %d was told by its user at %v that it may not compute for others, and says that it may", h, r.RepliedAt)
		}
		if r.On && r.FirstStatus == step.Accepted && (known || r.HostDown) && !said && !d.doubts && d.settled(h, 0) && d.may(d.Truth.Host(h).Identity) {
			d.Fail(r.RepliedAt, r.Event, "host %d was told by its user at %v that it may compute for others, and says that it may not", h, r.RepliedAt)
		}
	}
}

// lasts tells whether a yes must outlive the tab in which it was said (NODE-2). A host in doubt may refuse: one that had no time to
// strike an earlier no from its disk, or whose disk may have refused or lost a commit.
func (d *diligence) lasts(r *model.Request) bool {
	return r.On && d.kept(r, r.HostDownAt-(r.RepliedAt-r.At)) && !d.Truth.UnderFault(r.Host, 0, d.end.At, "full-disk", "power-loss")
}

// watch keeps what only the events tell.
func (c *Checker) watch(e *sim.Event) {
	switch e.Kind {
	case sim.OnBoot:
		c.boots[e.Host] = e.Key.At
	case sim.OnJobDone:
		if e.Input.(*step.JobDone).Err != "" {
			c.broken[e.Host] = true // it has no device, or one that cannot do some job
		}
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind == step.NoteApplied || n.Kind == step.NoteAuthored {
			c.heard(e, n)
		}
	case sim.OnReply:
		switch out := e.Effect.(*step.Reply); out.Status {
		case step.Shown:
			c.shown[model.RequestID{Host: e.Host, ID: out.Request}] = true
		case step.Denied:
			c.hopeless[model.RequestID{Host: e.Host, ID: out.Request}] = e.Key.At
		}
	}
}

// heard keeps who signed a result, committed or not, and when the host of a task first knew what is said of it.
func (c *Checker) heard(e *sim.Event, n *step.Note) {
	o := c.LastNotedOp
	if o == nil || o.Kind != "compute.result" && o.Kind != "compute.extend" {
		return
	}
	a, ok := model.DecodeArgs[model.ResultArgs](c.CBOR, o) // both name their task first
	if !ok {
		return
	}
	task := decode.ToKey(a.Task)
	if n.Kind == step.NoteAuthored {
		if o.Kind == "compute.result" {
			c.tried[effort{task, o.Chain.Device}] = true
		}
	} else if t := c.Ops[task]; t != nil && t.Host == e.Host && c.came[o.ID] == 0 {
		c.came[o.ID] = e.Key.At
	}
}
