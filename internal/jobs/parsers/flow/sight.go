package flow

// Sight says whether a reader can see a text. The values ascend from Seen to Hidden, so max combines two causes.
type Sight uint8

// The values of Sight.
const (
	Seen     Sight = iota
	Doubtful       // it may be hidden, so it is kept with a note
	Hidden         // it certainly is, so it is left out with a note
)

// NoteDoubtful is the note on text that may be hidden.
const NoteDoubtful = "text that its colour, size or position may conceal was kept"

// Admit notes a text that is not plainly seen, and reports whether to keep it.
func (d *Document) Admit(s Sight) bool {
	switch s {
	case Doubtful:
		d.Note(NoteDoubtful)
	case Hidden:
		d.Note(NoteHidden)
	}
	return s != Hidden
}

// Color is a colour of sRGB. A is its opacity, and does not scale the others.
type Color struct{ R, G, B, A uint8 }

// The colours of paper and of ink, unless a file says otherwise.
var (
	White = Color{255, 255, 255, 255}
	Black = Color{A: 255}
)

// Over returns what a colour looks like on an opaque one.
func (c Color) Over(back Color) Color {
	mix := func(top, below uint8) uint8 { return uint8((int(top)*int(c.A) + int(below)*int(255-c.A) + 127) / 255) }
	return Color{mix(c.R, back.R), mix(c.G, back.G), mix(c.B, back.B), 255}
}

// Contrast returns the greatest difference, in any channel, that a colour makes on an opaque one.
func (c Color) Contrast(back Color) int {
	c = c.Over(back)
	difference := func(a, b uint8) int { return int(max(a, b) - min(a, b)) }
	return max(difference(c.R, back.R), difference(c.G, back.G), difference(c.B, back.B))
}

// SightOf returns the sight of a text with a contrast.
func SightOf(contrast int) Sight {
	const none, faint = 1, 20 // of 255
	switch {
	case contrast <= none:
		return Hidden
	case contrast <= faint:
		return Doubtful
	}
	return Seen
}
