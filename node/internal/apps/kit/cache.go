package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// cache holds what the applications of one node have read from one space, and their memos. It is valid for one graph, user
// and role.
type cache struct {
	graph *graph.Graph
	watch *graph.Watch
	user  op.Key
	key   op.Key
	role  op.Role

	elements []*element
	table    crdt.Table // of the elements, by id
	last     *element   // the one that was found last
	types    map[string]*typeList
	scopes   []*scope
	indexes  []Index

	log        cell // changes with every operation
	operations int
	rights     cell
	revision   uint64 // of the rights, if a memo has read them
	heights    heights
	checkpoint *finality.Point // the latest that the indexes have seen
	rooms      roomRights

	linked     []*linkedSpace // the other spaces into which a link was followed
	linkedByID map[op.SpaceID]*linkedSpace

	computing *memo
	emptyList []byte // encoded
}

// scope is one application's part of a cache.
type scope struct {
	app       string
	memos     map[string]any // the *typedMemo of each name that is about no element
	clock     cell
	deadlines deadlines
}

// typeList caches Space.All.
type typeList struct {
	cell
	valid    bool
	vertices []op.Element
}

func newCache(s *Space) *cache {
	return &cache{
		graph: s.graph, watch: s.graph.Subscribe(nil, nil), user: s.Me, key: s.Key, role: s.Role, types: map[string]*typeList{},
		emptyList: s.Encode([]int{}),
	}
}

func (c *cache) scopeOf(app string) *scope {
	for _, x := range c.scopes {
		if x.app == app {
			return x
		}
	}
	x := &scope{app: app, memos: map[string]any{}}
	c.scopes = append(c.scopes, x)
	return x
}

// hashOf spreads the elements of one operation, so that the table can tell them apart without reading them.
func hashOf(id *op.Element) uint64 {
	const golden = 0x9e3779b97f4a7c15
	return crdt.Hash((*[32]byte)(id[:32])) + uint64(id.Index())*golden
}

// find returns what is cached about an element, or nil.
func (c *cache) find(id *op.Element) *element {
	if c.last != nil && c.last.id == *id {
		return c.last
	}
	at, found := c.table.Find(hashOf(id), func(at uint32) bool { return c.elements[at].id == *id })
	if !found {
		return nil
	}
	c.last = c.elements[at]
	return c.last
}

// element is find, but adds an element that is not cached.
func (c *cache) element(id *op.Element) *element {
	x := c.find(id)
	if x == nil {
		x = &element{id: *id, status: statusOf(c.graph, id)}
		c.table.Add(hashOf(id), func(at uint32) uint64 { return hashOf(&c.elements[at].id) })
		c.elements = append(c.elements, x)
	}
	return x
}

// update invalidates what has changed since the last call.
func (c *cache) update(s *Space) {
	c.graph.Drain()
	c.updateRights(s)
	c.updateRooms(s)
	c.updateHeights(s)
	c.updateLinked(s)
	s.scope.updateClock(s)
	changed := c.watch.Take()
	if len(changed) > 0 || c.operations != s.log.Count() {
		c.operations = s.log.Count()
		c.log.invalidate()
	}
	for i := range changed {
		c.refreshStatus(&changed[i])
	}
	for i := range changed { // afterwards, since it may cache a new element, which would then seem unchanged
		x := c.find(&changed[i])
		if x != nil {
			x.refreshParts(c)
		}
	}
	if c.takeCheckpoint(s) || len(changed) > 0 {
		for _, index := range c.indexes {
			index.Update(s, changed)
		}
	}
}

// takeCheckpoint reports whether the indexes have yet to see the latest checkpoint, which need not change any element.
func (c *cache) takeCheckpoint(s *Space) bool {
	if len(c.indexes) == 0 {
		return false
	}
	before := c.checkpoint
	c.checkpoint = s.LatestCheckpoint(op.ID{})
	return c.checkpoint != before
}

// refreshStatus compares an element's status with the graph.
func (c *cache) refreshStatus(id *op.Element) {
	now := statusOf(c.graph, id)
	x := c.find(id)
	if x == nil { // so no list has it
		c.invalidateType(now.liveType())
		return
	}
	if before := x.status; before != now {
		x.status = now
		x.statusCell.invalidate()
		c.invalidateType(before.liveType())
		c.invalidateType(now.liveType())
	}
}

func (c *cache) invalidateType(vertexType string) {
	list := c.types[vertexType]
	if list != nil {
		list.valid = false
		list.invalidate()
	}
}
