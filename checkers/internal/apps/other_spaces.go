package apps

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// OtherSpaces returns the scene of another space on the host of a view, or nil if the host does not replicate it. isCertain is
// false if the view may have been rendered from another state of that space, or that cannot be rebuilt.
type OtherSpaces func(space decode.Key) (other *Scene, isCertain bool)

const skipOtherSpaceInDoubt = "the state of a linked space is not known"

// farLink returns the link that a Reference without link_to makes into another space, or nil. Its label is then [text, space,
// element].
func (s *Scene) farLink(reference ID) Object {
	value := s.Graph.Register(reference, "label")
	parts := As[[]cbor.RawMessage](value)
	if len(parts) != 3 || !linksBetweenSpaces(s.Release) {
		return nil
	}
	label, space, e := As[string](parts[0]), As[decode.Key](parts[1]), As[ID](parts[2])
	if !bytes.Equal(value, EncodeView([]any{label, space, e})) {
		return nil
	}
	link, isCertain := s.farSummary(space, e)
	s.otherInDoubt = s.otherInDoubt || !isCertain
	link["space"], link["label"] = space, label
	return link
}

// farSummary is Summary for an element of another space.
func (s *Scene) farSummary(space decode.Key, e ID) (summary Object, isCertain bool) {
	elsewhere := Object{"element": e, "state": "elsewhere", "type": "", "app": "", "title": ""}
	if s.Others == nil {
		return elsewhere, true
	}
	other, isCertain := s.Others(space)
	if other == nil || other.Role == 0 {
		return elsewhere, isCertain
	}
	other.takeBuild(s)
	return other.Summary(e), isCertain
}

// FarLinksIn returns the links into other spaces that a reply shows.
func FarLinksIn(reply []byte) (links []Values) {
	if !bytes.Contains(reply, []byte("\x65space")) || !bytes.Contains(reply, []byte("\x69reference")) {
		return nil
	}
	As[Values](reply).Walk(func(part Values) {
		if isFarLink(part) {
			links = append(links, part)
		}
	})
	return links
}

func isFarLink(part Values) bool {
	return part.Has("space") && part.Has("reference") && part.Has("element") && part.Has("state")
}

// checkFarLinks checks what a reply shows of the targets of its links into other spaces. That it has the right links is a part of
// the whole view.
func (o *ProjectionOracle) checkFarLinks(where report.Violation, r *model.Request, s *Scene, reply []byte) {
	const form = "%s, with the title %q"
	p := o.shared.farLinks
	for _, link := range FarLinksIn(reply) {
		space, e := link.Identity("space"), link.Element("element")
		summary, isCertain := s.farSummary(space, e)
		want, got := fmt.Sprintf(form, summary["state"], summary["title"]), fmt.Sprintf(form, link.Text("state"), link.Text("title"))
		if want != got && !isCertain {
			p.Skip(skipOtherSpaceInDoubt)
			continue
		}
		p.Check()
		if want != got {
			p.Fail(where.Want("%s", want).Got("%s", got),
				"host %d misdescribed element %.6x of space %s in %s for request %d", r.Host, e, decode.ShortID(space), r.Kind, r.ID)
		}
	}
}

// namesOtherSpace reports whether a field of a write in a space names an element of another.
func (w *WriteSpec) namesOtherSpace(own decode.Key, f Values, field string) bool {
	spaceField := w.SpaceOf[field]
	return f.Has(spaceField) && f.Identity(spaceField) != own
}

// unknownSpaceField says which field of a write names a space although the release takes none, or returns "".
func (w *WriteSpec) unknownSpaceField(r truth.Release, f Values) string {
	for _, field := range slices.Sorted(maps.Values(w.SpaceOf)) {
		if f.Has(field) && !linksBetweenSpaces(r) {
			return "the host's release has no field " + field
		}
	}
	return ""
}
