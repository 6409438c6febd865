package apps

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// effectiveKey is the key of the result of Effective among a graph's cached views.
type effectiveKey struct{}

// Effective returns the operations that take effect in a graph, ascending by (clock, id). The result must not be modified.
func Effective(g *views.Graph) []*model.Operation {
	ops, cached := g.Rendered[effectiveKey{}].([]*model.Operation)
	if !cached {
		ops = g.Set.Effective(g.State)
		slices.SortFunc(ops, func(a, b *model.Operation) int {
			return cmp.Or(cmp.Compare(a.Header.Clock, b.Header.Clock), bytes.Compare(a.ID[:], b.ID[:]))
		})
		g.Rendered[effectiveKey{}] = ops
	}
	return ops
}

// IfNotDeleted returns the scene that the user would have if no vertex of a type had been deleted, or nil if it cannot
// be rebuilt. An operation that does more than such a deletion stays.
func (s *Scene) IfNotDeleted(vertexType string) *Scene {
	return s.IfNoneDeleted(func(e ID) bool { return s.DeletedType(e) == vertexType })
}

// IfNoneDeleted is IfNotDeleted for any deleted elements.
func (s *Scene) IfNoneDeleted(among func(ID) bool) *Scene {
	var deletions []*model.Operation
	for _, o := range Effective(s.Graph) {
		changes := o.Changes()
		if len(changes) == 1 && changes[0].Code == model.DeleteElement && among(changes[0].Element) {
			deletions = append(deletions, o)
		}
	}
	if len(deletions) == 0 {
		return s
	}
	return s.Without(deletions)
}

// Without returns the scene in which some operations have no effect, or nil if it cannot be rebuilt.
func (s *Scene) Without(ops []*model.Operation) *Scene {
	set := s.Graph.Set
	state := set.StateWithout(s.Graph.State, ops)
	graph, err := views.GraphOf(s.History, set, state)
	if err != nil {
		return nil
	}
	intact := NewScene(s.History, graph, s.Key)
	intact.takeBuild(s)
	return intact
}

// DeletedType returns the type of a deleted vertex, or "".
func (s *Scene) DeletedType(e ID) string {
	if s.State(e) != "deleted" {
		return ""
	}
	_, made, _ := s.origin(e)
	return made.Name
}

// AllOut is like Out, but also has the relations to vertices that are not live.
func (s *Scene) AllOut(from ID, relation string) []ID {
	return Where(s.Graph.Outgoing(from, relation), s.ofApp)
}

// HintsEver returns the live and the dismissed hints about an element, in the order of their relations to it.
func (s *Scene) HintsEver(e ID) []ID {
	sources := distinct(Where(s.Graph.Incoming(e, "about"), s.ofApp), s.Graph.Source)
	return Where(sources, func(hint ID) bool { return s.Is(hint, "Hint") || s.DeletedType(hint) == "Hint" })
}

// HintKind returns the kind of one of HintsEver. That of a dismissed hint is the last that its creation wrote.
func (s *Scene) HintKind(hint ID) (kind string) {
	o, _, _ := s.origin(hint)
	for _, c := range o.Changes() {
		if c.Code == model.SetRegister && c.Element == hint && c.Name == "kind" {
			kind = As[string](c.Value)
		}
	}
	return kind
}
