package intent

import (
	"cmp"
	"slices"
)

// character is what is known of one code point in a document.
type character struct {
	value   rune
	number  int   // among those of its document
	typist  *edit // the only one of typedBy; nil if the character is no token
	settled settledToken
	typedBy []*edit // once for each time that an edit types it
	firstIn id      // the block in which the main line first showed it
	deleter *edit   // the edit that last explained its absence, which is tried first

	// These describe the last view that was inspected.
	count int
	place place // the last occurrence; zero if there is none
	isDue bool  // set only within dueCharacters
}

// place is where a character is.
type place struct {
	block *block
	index int
}

func (d *document) character(value rune) *character {
	c := d.characters[value]
	if c == nil {
		c = &character{value: value, number: len(d.characters)}
		d.characters[value] = c
	}
	return c
}

// addTypist notes that an edit types the character.
func (c *character) addTypist(e *edit) {
	c.typedBy = append(c.typedBy, e)
	c.typist = nil
	c.settled = settledToken{}
	if len(c.typedBy) == 1 {
		c.typist = e
	}
}

func (d *document) typist(value rune) *edit { return d.character(value).typist }

// holder returns the block into which a token was typed or inserted, or zero if no view has shown that.
func (c *character) holder() id {
	e := c.typist
	if e.op == "type" {
		return e.block
	}
	return c.firstIn
}

// follows reports whether one token comes after another in the same block.
func (c *character) follows(earlier *character) bool {
	a, b := c.place, earlier.place
	isLaterInBlock := a.block != nil && a.block == b.block && a.index > b.index
	return isLaterInBlock && c.typist != nil && earlier.typist != nil
}

// context returns the text of the block that has a character.
func (c *character) context() string { return string(c.place.block.text) }

// countCharacters makes the document's characters describe a view.
func (d *document) countCharacters(v *view) {
	for _, c := range d.inView {
		c.count = 0
		c.place = place{}
	}
	d.inView = d.inView[:0]
	for _, b := range v.blocks {
		for i, c := range b.characters {
			if c.count == 0 {
				d.inView = append(d.inView, c)
			}
			c.count++
			c.place = place{b, i}
		}
	}
}

// characterSet is a set of one document's characters.
type characterSet struct {
	all []*character
	has []bool // by number
}

func (s *characterSet) add(c *character) {
	for len(s.has) <= c.number {
		s.has = append(s.has, false)
	}
	if !s.has[c.number] {
		s.has[c.number] = true
		s.all = append(s.all, c)
	}
}

// checkEach calls check for some characters, and orders the new findings by code point.
func (x *inspection) checkEach(characters []*character, check func(*character)) {
	first := len(x.findings)
	for _, c := range characters {
		before := len(x.findings)
		check(c)
		for i := before; i < len(x.findings); i++ {
			x.findings[i].about = c.value
		}
	}
	slices.SortStableFunc(x.findings[first:], func(a, b finding) int { return cmp.Compare(a.about, b.about) })
}
