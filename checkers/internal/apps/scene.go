package apps

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// ID is the id of an element.
type ID = decode.ElementID

// Scene is a reference state and the user who looks at it. Its methods see only the applications' elements: those of
// chat's first types, and those that an operation of AppSchema created. Lists are in order of creation.
type Scene struct {
	History *model.History
	Graph   *views.Graph
	User    decode.Key     // for whom Key acts
	Key     decode.Key     // the signed-in identity: the user, or one of its linked devices
	Role    int            // of Key; 0 for none
	Limits  *truth.Limits  // of the host's build, in the scene of a request
	Release truth.Release  // likewise
	blocks  BlockReader    // likewise; nil if summaries do not read documents
	write   *model.Request // that the host decided in the scene, or nil

	countsLost bool // Uncommitted includes the writes that were never stored

	// Wall is the host's wall clock when it rendered a view or decided a write, to within WallError.
	Wall, WallError time.Duration
	timeInDoubt     bool // Passed was asked about a time within that error

	Others       OtherSpaces // nil if the view must show nothing of them
	otherInDoubt bool        // a link leads into one that is not certain
}

// Passed reports whether the host's clock has reached a time, in Unix milliseconds.
func (s *Scene) Passed(unixMS int64) bool {
	now, doubt := s.Wall.Milliseconds(), s.WallError.Milliseconds()
	s.timeInDoubt = s.timeInDoubt || now-doubt < unixMS && unixMS <= now+doubt
	return now >= unixMS
}

// PassedOnSharedClock is Passed for the median of the host's clock and its neighbours'. Only a fault makes the two differ.
func (s *Scene) PassedOnSharedClock(unixMS int64) bool {
	s.timeInDoubt = s.timeInDoubt || s.History.Truth.HasClockFaults()
	return s.Passed(unixMS)
}

// Uncommitted returns the writes whose operations the host had signed, but not yet applied or given up, when it decided a
// write. It leaves out those that were never stored, which justify no denial. It is only for the scene of that write.
func (s *Scene) Uncommitted() (all []*model.Request) {
	r := s.write
	for _, o := range r.Pending {
		q := s.History.RequestOf(o)
		if q == nil || q.Signed != o || q.Space != r.Space {
			continue
		}
		givenUp := q.FirstStatus == step.Denied && q.RepliedAt <= r.DecidedAt
		if !givenUp && (o.Stored() || s.countsLost) {
			all = append(all, q)
		}
	}
	return all
}

// SceneOf returns what an identity sees in a set of operations under a release, or nil if the set is nil or the specs reject it.
func SceneOf(h *model.History, set *model.OpSet, r truth.Release, key decode.Key) *Scene {
	if set == nil {
		return nil
	}
	graph, err := views.GraphOf(h, set, set.StateSeenBy(key, r, set.VoidIDs()))
	if err != nil {
		return nil
	}
	return NewScene(h, graph, key)
}

// NewScene returns the scene of a signed-in identity.
func NewScene(h *model.History, g *views.Graph, key decode.Key) *Scene {
	s := &Scene{History: h, Graph: g, User: g.Set.Authz.UserOf(key), Key: key}
	s.Role = s.RoleOf(key)
	return s
}

// takeBuild gives a scene the build of another one's host.
func (s *Scene) takeBuild(from *Scene) {
	s.Limits, s.Release, s.blocks = from.Limits, from.Release, from.blocks
}

// Schema returns the highest schema that the host knows. It is only for the scene of a request.
func (s *Scene) Schema() uint8 { return s.Graph.State.Schema() }

// Limit returns a limit of the host's build. It is only for the scene of a request.
func (s *Scene) Limit(limit truth.Limit) int { return truth.LimitOf(s.Limits, limit) }

// RoleOf returns a user's role, or 0.
func (s *Scene) RoleOf(user decode.Key) int {
	authz := s.Graph.Set.Authz
	return authz.RoleIn(authz.RightsOps)(user)
}

// RoleName returns the name by which views show a role.
func RoleName(role int) string {
	if role == 0 {
		return "none"
	}
	return model.RoleName(role)
}

// origin returns the operation that created an element, and the creating mutation. ok is false if no application did.
func (s *Scene) origin(e ID) (o *model.Operation, made model.Change, ok bool) {
	if o = s.History.Ops[CreatorOf(e[:])]; o == nil || int(e[32]) >= len(o.Changes()) {
		return nil, made, false
	}
	made = o.Changes()[e[32]]
	return o, made, s.History.Vocabulary.SchemaOf(o.Kind) >= AppSchema || isFirstChatType(made.Name)
}

func isFirstChatType(name string) bool {
	return slices.Contains([]string{"Channel", "Thread", "Message", "Mention", "in_channel", "in_thread", "mentions"}, name)
}

// Type returns the type of a live vertex, or "".
func (s *Scene) Type(e ID) string {
	kind, relation, schema := s.Graph.Origin(e)
	if relation || schema < AppSchema && !isFirstChatType(kind) {
		return ""
	}
	return kind
}

// ofApp reports whether an application created an element.
func (s *Scene) ofApp(e ID) bool {
	kind, _, schema := s.Graph.Origin(e)
	if kind != "" {
		return schema >= AppSchema || isFirstChatType(kind)
	}
	_, _, ok := s.origin(e)
	return ok
}

// Is reports whether an element is a live vertex of one of some types, or of any if none is given.
func (s *Scene) Is(e ID, types ...string) bool {
	kind := s.Type(e)
	return kind != "" && (len(types) == 0 || slices.Contains(types, kind))
}

// All returns the live vertices of a type.
func (s *Scene) All(vertexType string) []ID {
	return slices.DeleteFunc(slices.Clone(s.Graph.ByType(vertexType)), func(e ID) bool { return !s.Is(e) })
}

// Out returns the live relations of a type from an element to live vertices of some types, or of any.
func (s *Scene) Out(from ID, relation string, types ...string) []ID {
	return slices.DeleteFunc(s.Graph.Outgoing(from, relation), func(r ID) bool {
		return !s.ofApp(r) || !s.Is(s.Graph.Target(r), types...)
	})
}

// In is like Out for the relations that lead to an element.
func (s *Scene) In(to ID, relation string, types ...string) []ID {
	return slices.DeleteFunc(s.Graph.Incoming(to, relation), func(r ID) bool {
		return !s.ofApp(r) || !s.Is(s.Graph.Source(r), types...)
	})
}

// Targets returns the distinct targets of Out, each at the place of its oldest relation.
func (s *Scene) Targets(from ID, relation string, types ...string) []ID {
	return distinct(s.Out(from, relation, types...), s.Graph.Target)
}

// Sources returns the distinct sources of In, likewise.
func (s *Scene) Sources(to ID, relation string, types ...string) []ID {
	return distinct(s.In(to, relation, types...), s.Graph.Source)
}

func distinct(relations []ID, end func(ID) ID) (all []ID) {
	for _, r := range relations {
		if !slices.Contains(all, end(r)) {
			all = append(all, end(r))
		}
	}
	return all
}

// Target returns the target of the newest relation in Out.
func (s *Scene) Target(from ID, relation string, types ...string) (target ID, found bool) {
	for _, r := range s.Out(from, relation, types...) {
		target, found = s.Graph.Target(r), true
	}
	return target, found
}

// Creator returns the user who created a live element.
func (s *Scene) Creator(e ID) decode.Key { return s.Graph.Creator(e).User }

// Clock returns the logical clock of a live element's creation.
func (s *Scene) Clock(e ID) uint64 { return s.Graph.Creator(e).Header.Clock }

// Text returns a register's text, or "".
func (s *Scene) Text(e ID, prop string) string { return As[string](s.Graph.Register(e, prop)) }

// Int returns a register's integer, or 0, clamped to lo..hi.
func (s *Scene) Int(e ID, prop string, lo, hi int64) int64 {
	return max(lo, min(hi, As[int64](s.Graph.Register(e, prop))))
}

// OneOf returns a register's text if it is among some words, or else the first of those.
func (s *Scene) OneOf(e ID, prop string, words ...string) string {
	if word := s.Text(e, prop); slices.Contains(words, word) {
		return word
	}
	return words[0]
}

// Forbids says why the user is not among those who may change a live element, or returns "".
func (s *Scene) Forbids(who model.Actors, e ID) string {
	if who&model.AnyWriter != 0 || who&model.ItsCreator != 0 && s.Creator(e) == s.User ||
		who&model.AdminsAndUp != 0 && s.Role >= model.RoleAdmin || who&model.OwnersOnly != 0 && s.Role == model.RoleOwner {
		return ""
	}
	return fmt.Sprintf("this %s may not change %s %.6x", RoleName(s.Role), s.Type(e), e)
}

// SectionOf returns the live Section that stands for a heading, or else the heading. From schema 5 on, a leaf with text may
// have one whose block_of leads to it.
func (s *Scene) SectionOf(heading ID) ID {
	o, _, _ := s.origin(heading)
	sections := s.Sources(heading, "block_of", "Section")
	if s.Schema() < 5 || s.Is(heading, "Section") || s.State(heading) == "missing" || len(sections) == 0 || int(heading[32])+1 >= len(o.Changes()) {
		return heading
	}
	node := As[Values](o.Changes()[heading[32]+1].Value)
	if !slices.Contains([]string{"paragraph", "heading", "codeBlock"}, node.Text("type")) {
		return heading
	}
	return sections[0]
}

// AppOf returns the application that shows a type, or "".
func AppOf(vertexType string) string {
	app := traits.Of(vertexType).App
	if app == traits.NoApp {
		return ""
	}
	return app
}

// State returns whether a vertex is live, deleted or missing.
func (s *Scene) State(e ID) string {
	if s.Is(e) {
		return "live"
	}
	if _, made, ok := s.origin(e); ok && made.Code == model.CreateNode && s.Graph.Deleted(e) {
		return "deleted"
	}
	return "missing"
}

// Summary returns the description of an element of any application.
func (s *Scene) Summary(e ID) Object {
	if s.summarizesFromDocument(e) {
		b := s.blocks(s, e)
		return Object{"element": e, "state": b.State, "type": b.Type, "app": AppOf(b.Type), "title": s.asTitle(b.Heading)}
	}
	state, kind, title := s.ShownState(e), "", ""
	if state == "live" {
		kind, title = s.Type(e), s.Title(e)
	}
	return Object{"element": e, "state": state, "type": kind, "app": AppOf(kind), "title": title}
}

// Title returns the beginning of a live vertex's title, name or text, or "".
func (s *Scene) Title(e ID) string {
	if !s.Is(e) {
		return ""
	}
	return s.asTitle(cmp.Or(s.Text(e, "title"), s.Text(e, "name"), s.Text(e, "text")))
}

func (s *Scene) asTitle(text string) string {
	title := []rune(text)
	return string(title[:min(len(title), s.Limit(truth.TitleLength))])
}

// Links returns the links from an element and those to it.
func (s *Scene) Links(e ID) (links []Object) {
	add := func(direction, near, far string) {
		for _, reference := range s.Sources(e, near, "Reference") {
			var other ID
			relations := s.Graph.Outgoing(reference, far)
			if i := slices.IndexFunc(relations, s.ofApp); i >= 0 {
				other = s.Graph.Target(relations[i])
			}
			var link Object
			if other == (ID{}) && direction == "out" {
				link = s.farLink(reference)
			}
			if link == nil {
				link = s.Summary(other)
				link["label"] = s.Text(reference, "label")
			}
			link["reference"], link["direction"] = reference, direction
			links = append(links, link)
		}
	}
	add("out", "link_from", "link_to")
	add("in", "link_to", "link_from")
	return links
}

// Hints returns the newest hint of each kind about an element, newest first. From schema 5 on, a dismissed hint still hides
// older ones.
func (s *Scene) Hints(e ID) (hints []Object) {
	for _, hint := range s.HintsEver(e) {
		kind := s.HintKind(hint)
		if s.Is(hint) || s.Schema() >= PromiseSchema {
			hints = slices.DeleteFunc(hints, func(older Object) bool { return older["kind"] == kind })
		}
		if !s.Is(hint) {
			continue
		}
		hints = slices.Insert(hints, 0, Object{"hint": hint, "kind": kind, "author": s.Creator(hint), "value": s.Graph.Register(hint, "value")})
	}
	return hints
}
