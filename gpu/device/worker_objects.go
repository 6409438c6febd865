//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"maps"
	"slices"

	"github.com/cogentcore/webgpu/wgpu"

	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// objects holds what the submissions have created and not yet dropped.
type objects struct {
	buffers   map[submission.ID]*wgpu.Buffer
	pipelines map[submission.ID]*wgpu.ComputePipeline
	groups    map[submission.ID]bindGroup
}

type bindGroup struct {
	*wgpu.BindGroup
	pipeline *wgpu.ComputePipeline
}

// update destroys and creates the objects that a submission names.
func (c *card) update(s *submission.Commands) error {
	o := &c.objects
	if s.Reset {
		o.reset()
	}
	o.drop(s.Drop)
	const usage = wgpu.BufferUsageStorage | wgpu.BufferUsageUniform | wgpu.BufferUsageCopyDst | wgpu.BufferUsageCopySrc
	for _, b := range s.Buffers {
		made, err := c.device.CreateBuffer(&wgpu.BufferDescriptor{Size: uint64(b.Size), Usage: usage})
		if err != nil {
			return err
		}
		o.buffers[b.ID] = made
	}
	for _, p := range s.Pipelines {
		made, err := c.newPipeline(p)
		if err != nil {
			return err
		}
		o.pipelines[p.ID] = made
	}
	for _, g := range s.Groups {
		made, err := c.newGroup(g)
		if err != nil {
			return err
		}
		o.groups[g.ID] = made
	}
	return nil
}

func (o *objects) reset() {
	o.drop(slices.Collect(maps.Keys(o.groups)))
	o.drop(slices.Collect(maps.Keys(o.buffers)))
	for _, p := range o.pipelines {
		p.Release()
	}
	*o = objects{map[submission.ID]*wgpu.Buffer{}, map[submission.ID]*wgpu.ComputePipeline{}, map[submission.ID]bindGroup{}}
}

func (o *objects) drop(ids []submission.ID) {
	for _, id := range ids {
		if g, ok := o.groups[id]; ok {
			g.Release()
			delete(o.groups, id)
		}
		if b, ok := o.buffers[id]; ok {
			b.Release()
			delete(o.buffers, id)
		}
	}
}

func (c *card) newPipeline(p submission.Pipeline) (*wgpu.ComputePipeline, error) {
	module, err := c.compile(p.Source)
	if err != nil {
		return nil, err
	}
	defer module.Release()
	return c.device.CreateComputePipeline(&wgpu.ComputePipelineDescriptor{Compute: wgpu.ProgrammableStageDescriptor{Module: module, EntryPoint: p.Entry}})
}

func (c *card) newGroup(g submission.Group) (bindGroup, error) {
	pipeline := c.objects.pipelines[g.Pipeline]
	layout := pipeline.GetBindGroupLayout(0)
	defer layout.Release()
	entries := make([]wgpu.BindGroupEntry, len(g.Entries))
	for i, e := range g.Entries {
		entries[i] = wgpu.BindGroupEntry{Binding: uint32(e.Binding), Buffer: c.objects.buffers[e.Buffer], Offset: uint64(e.Offset), Size: uint64(e.Size)}
	}
	made, err := c.device.CreateBindGroup(&wgpu.BindGroupDescriptor{Layout: layout, Entries: entries})
	return bindGroup{made, pipeline}, err
}
