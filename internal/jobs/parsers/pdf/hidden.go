package pdf

import (
	"encoding/binary"
	"maps"
	"math"
	"slices"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// Render modes of text.
const (
	fillMode      = 0
	invisibleMode = 3
	clipMode      = 7
)

// Sizes of a glyph, in tenths of a point.
const (
	leastLegible = 15
	leastPainted = 2
)

// maxRounds limits how often visible reads a page again.
const maxRounds = 3

// visible returns the glyphs without those that are certainly hidden, given a function that reads them again. It changes
// the page, of which only the annotations can be read afterwards.
//
// PDFium skips a character that repeats one at the same place, even a hidden one. So the page is read again without the
// objects that have hidden glyphs, for at most some rounds.
func (r *reader) visible(page int32, s *scene, glyphs []glyph, rounds int, read func() []glyph) []glyph {
	r.setSights(page, s, glyphs)
	kept, concealing := r.withoutHiddenWords(glyphs)
	if len(concealing) == 0 || rounds == 0 {
		return kept
	}
	isConcealing := func(g glyph) bool {
		_, found := slices.BinarySearch(concealing, g.font.object)
		return found
	}
	r.remove(concealing)
	others := slices.DeleteFunc(read(), isConcealing)
	remains := slices.DeleteFunc(slices.Clone(kept), func(g glyph) bool { return !isConcealing(g) })
	if len(others) <= len(kept)-len(remains) {
		return kept
	}
	return merged(r.visible(page, s, others, rounds-1, read), remains)
}

// remove takes text objects off the page. It also moves them away, since PDFium compares even with inactive ones.
func (r *reader) remove(objects []int32) {
	var away []byte
	for _, entry := range [...]float32{1, 0, 0, 1, 1e6, 1e6} {
		away = binary.LittleEndian.AppendUint32(away, math.Float32bits(entry))
	}
	r.Store(r.scratch, away)
	for _, object := range objects {
		r.Call("FPDFPageObj_TransformF", object, r.scratch)
	}
	r.setActive(objects, 0)
}

// merged joins two series of glyphs by the order in which their objects are painted.
func merged(a, b []glyph) (all []glyph) {
	for len(a) > 0 && len(b) > 0 {
		if b[0].font.order < a[0].font.order {
			a, b = b, a
		}
		all = append(all, a[0])
		a = a[1:]
	}
	return slices.Concat(all, a, b)
}

// noteFlatText reports text objects without an area, of which PDFium lists no characters.
func (r *reader) noteFlatText(s *scene, glyphs []glyph) {
	const leastArea = 0.01 // square points
	listed := map[int32]bool{}
	for i := range glyphs {
		if i == 0 || glyphs[i].font != glyphs[i-1].font {
			listed[glyphs[i].font.object] = true
		}
	}
	for _, object := range slices.Sorted(maps.Keys(s.texts)) {
		if listed[object] {
			continue
		}
		r.Call("FPDFPageObj_GetMatrix", object, r.scratch)
		r.Call("FPDFTextObj_GetFontSize", object, r.scratch+24)
		scale := float64(r.float(0)*r.float(3)) - float64(r.float(1)*r.float(2))
		if math.Abs(scale*r.float(6)*r.float(6)) < leastArea {
			r.Note(flow.NoteHidden)
		}
	}
}

func (r *reader) setSights(page int32, s *scene, glyphs []glyph) {
	var order []suspicion
	suspects := map[suspicion][]*glyph{}
	for i := range glyphs {
		g := &glyphs[i]
		why := g.font.suspicion
		if g.isSpace {
			continue
		}
		undecided := r.place(s, g)
		if !undecided || !why.suspect {
			continue
		}
		if suspects[why] == nil {
			order = append(order, why)
		}
		suspects[why] = append(suspects[why], g)
	}
	if len(order) > 0 {
		r.Call("FPDFPage_SetRotation", page, 0)
		for _, image := range s.images { // decoding them would take much fuel and memory
			r.Call("FPDFPageObj_SetIsActive", image.object, 0)
		}
	}
	for _, why := range order {
		r.probe(page, s, suspects[why])
		for _, g := range suspects[why] {
			r.allowForRendering(s, g)
		}
	}
}

// place sets the sight of a glyph as far as that needs no rendering. It reports whether rendering can tell more.
func (r *reader) place(s *scene, g *glyph) (undecided bool) {
	below, above := r.imagesAt(s, g)
	switch {
	case !g.onPage.overlaps(s.bounds), g.extent < leastPainted:
		g.sight = flow.Hidden
	case g.font.mode == invisibleMode && (below || above):
		r.Note("invisible text on images was kept, since character recognition writes such text")
	case g.font.mode == invisibleMode:
		g.sight = flow.Hidden
	case g.font.mode == clipMode, g.extent < leastLegible:
		g.sight = flow.Doubtful
	case above && !g.font.suspicion.suspect: // the image may be transparent, or the scan of this very text
		g.sight = flow.Doubtful
	default:
		return true
	}
	return false
}

// allowForRendering corrects the sight of a probed glyph for what the rendering lacks: images, and the letters of a font
// that the file does not contain, other than Latin ones.
func (r *reader) allowForRendering(s *scene, g *glyph) {
	_, above := r.imagesAt(s, g)
	isDrawn := g.font.embedded || g.char <= unicode.MaxLatin1
	if g.sight == flow.Seen && above || g.sight == flow.Hidden && !isDrawn {
		g.sight = flow.Doubtful
	}
}

// withoutHiddenWords drops hidden glyphs, but never some of a word's letters or digits: the rest would read as another word.
// It also returns the objects of the dropped glyphs, in ascending order.
func (r *reader) withoutHiddenWords(glyphs []glyph) (kept []glyph, objects []int32) {
	continues := func(last, g *glyph) bool {
		return !g.afterSpace && !g.afterBreak && !g.isSpace && !last.isSpace && !isUnspaced(g.char) &&
			g.font.mode == last.font.mode && g.font.suspicion == last.font.suspicion
	}
	kept = glyphs[:0]
	dropped := false
	for start, end := 0, 0; start < len(glyphs); start = end {
		end = start + 1
		for end < len(glyphs) && continues(&glyphs[end-1], &glyphs[end]) {
			end++
		}
		keepAll := r.Admit(sightOfWord(glyphs[start:end]))
		for _, g := range glyphs[start:end] {
			if !keepAll && g.sight == flow.Hidden {
				dropped = true
				objects = append(objects, g.font.object)
				continue
			}
			g.afterSpace = g.afterSpace || dropped
			dropped = false
			kept = append(kept, g)
		}
	}
	slices.Sort(objects)
	return kept, slices.Compact(objects)
}

// sightOfWord goes by the letters and digits, if there are any, since punctuation may be beside what conceals them.
func sightOfWord(word []glyph) flow.Sight {
	if !slices.ContainsFunc(word, func(g glyph) bool { return g.sight != flow.Seen }) {
		return flow.Seen
	}
	isCore := func(g glyph) bool { return unicode.IsLetter(g.char) || unicode.IsDigit(g.char) }
	hasCore := slices.ContainsFunc(word, isCore)
	for _, g := range word {
		if g.sight != flow.Hidden && (isCore(g) || !hasCore) {
			return flow.Doubtful
		}
	}
	return flow.Hidden
}
