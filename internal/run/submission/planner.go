package submission

import (
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

const (
	paramsSize = 4 * gpu.MaxParams
	copyAlign  = 64 // a cache line
	// maxGroups bounds the bind groups that a device keeps, apart from those of the present submission.
	maxGroups = 4096
)

// planner knows the objects that an executor holds. The zero value has none.
type planner struct {
	lastID    ID
	serial    uint64 // counts the submissions
	buffers   buffers
	pipelines map[shader]ID
	groups    map[string]*group // by the pipeline and the entries
	next      *Submission
}

type shader struct{ source, entry string }

type group struct {
	Group
	used uint64 // the last submission that had it
}

// plan returns the submission of some jobs. If it is not executed without an error, the planner must be replaced.
func (p *planner) plan(jobs []Job) *Submission {
	s := &Submission{}
	if p.serial == 0 {
		s.Reset = true
		p.pipelines, p.groups = map[shader]ID{}, map[string]*group{}
	}
	p.serial++
	p.next = s
	for _, job := range jobs {
		p.add(job)
	}
	p.dropUnneeded()
	p.next = nil
	return s
}

func (p *planner) newID() ID {
	p.lastID++
	return p.lastID
}

func (p *planner) add(job Job) {
	s, program := p.next, job.Program
	s.Timed = s.Timed || job.Timed
	s.Work += job.Work
	placed := make([]*buffer, len(program.Buffers))
	for i, b := range program.Buffers {
		placed[i] = p.place(b, job)
	}
	contents, offsets := packParams(program.Passes)
	params := p.place(contents, job)
	var entries []Entry
	for i, pass := range program.Passes {
		entries = entries[:0]
		if pass.Params != nil {
			entries = append(entries, Entry{0, Range{params.ID, offsets[i], paramsSize}})
		}
		for j, b := range pass.Bind {
			if b.Buffer != gpu.None {
				entries = append(entries, Entry{j + 1, placed[b.Buffer].part(b)})
			}
		}
		group := p.group(p.pipeline(shader{program.Source, pass.Entry}), entries)
		s.Dispatches = append(s.Dispatches, Dispatch{uint32(group), pass.Groups[0], pass.Groups[1], pass.Groups[2]})
	}
	s.Reads = append(s.Reads, Copy{placed[program.Output].ID, s.ReadSize, program.Size})
	s.ReadSize += roundUp(program.Size, copyAlign)
	s.programs = append(s.programs, program)
}

// packParams puts the parameters of all passes in one buffer, so that they take one copy. It also returns their offsets.
func packParams(passes []gpu.Pass) (gpu.Buffer, []int) {
	var data []byte
	offsets := make([]int, len(passes))
	for i, pass := range passes {
		if i == 0 || !slices.Equal(pass.Params, passes[i-1].Params) {
			var block [paramsSize]byte
			for j, word := range pass.Params {
				binary.LittleEndian.PutUint32(block[4*j:], word)
			}
			data = append(data, block[:]...)
		}
		offsets[i] = len(data) - paramsSize
	}
	return gpu.Buffer{Size: len(data), Data: data}, offsets
}

// place returns the device's buffer for one of a program, and adds the commands that give it its contents.
func (p *planner) place(b gpu.Buffer, job Job) *buffer {
	s := p.next
	placed, isNew := p.buffers.take(b, job.Operand, p.serial)
	if isNew {
		placed.ID = p.newID()
		s.Buffers = append(s.Buffers, placed.Buffer)
	} else if placed.isKept() {
		return placed
	}
	filled := len(b.Data)
	if b.Pack != nil {
		filled = b.Size
	}
	if filled > 0 {
		s.Writes = append(s.Writes, Copy{placed.ID, s.UploadSize, filled})
		s.sources = append(s.sources, b)
		s.UploadSize += roundUp(filled, copyAlign)
	}
	if filled < b.Size && (!b.Overwritten || job.Scrub) {
		s.Clears = append(s.Clears, Range{placed.ID, filled, b.Size - filled})
	}
	return placed
}

func (p *planner) pipeline(key shader) ID {
	id, ok := p.pipelines[key]
	if !ok {
		id = p.newID()
		p.pipelines[key] = id
		p.next.Pipelines = append(p.next.Pipelines, Pipeline{id, key.source, key.entry})
	}
	return id
}

func (p *planner) group(pipeline ID, entries []Entry) ID {
	key := binary.LittleEndian.AppendUint32(make([]byte, 0, 128), uint32(pipeline))
	for _, e := range entries {
		for _, word := range [...]int{e.Binding, int(e.Buffer), e.Offset, e.Size} {
			key = binary.LittleEndian.AppendUint32(key, uint32(word))
		}
	}
	g := p.groups[string(key)]
	if g == nil {
		g = &group{Group: Group{p.newID(), pipeline, slices.Clone(entries)}}
		p.groups[string(key)] = g
		p.next.Groups = append(p.next.Groups, g.Group)
	}
	g.used = p.serial
	return g.ID
}

// dropUnneeded keeps the device's objects within their limits. A bind group goes with any of its buffers.
func (p *planner) dropUnneeded() {
	dropped := p.buffers.evict(p.serial)
	tooMany := len(p.groups) > maxGroups
	if len(dropped) == 0 && !tooMany {
		return
	}
	isDropped := func(e Entry) bool { return slices.Contains(dropped, e.Buffer) }
	for key, g := range p.groups {
		if g.used != p.serial && (tooMany || slices.ContainsFunc(g.Entries, isDropped)) {
			delete(p.groups, key)
			p.next.Drop = append(p.next.Drop, g.ID)
		}
	}
	p.next.Drop = append(p.next.Drop, dropped...)
}

func roundUp(n, unit int) int { return (n + unit - 1) / unit * unit }
