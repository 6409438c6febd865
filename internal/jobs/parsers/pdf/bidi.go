package pdf

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/bidi"
)

// A PDF stores glyphs as they stand on the page, and PDFium reverses only single words. So a line with right-to-left text is
// sorted by position, and then put into reading order by the Unicode Bidirectional Algorithm, which for all but some
// ambiguous lines is its own inverse.

func classOf(r rune) bidi.Class {
	properties, _ := bidi.LookupRune(r)
	return properties.Class()
}

func isRightToLeftLetter(r rune) bool {
	const firstHebrew = 0x590
	return r >= firstHebrew && (classOf(r) == bidi.R || classOf(r) == bidi.AL)
}

func hasRightToLeft(glyphs []glyph) bool {
	return slices.ContainsFunc(glyphs, func(g glyph) bool { return isRightToLeftLetter(g.char) })
}

// isRightToLeft reports whether most letters are.
func isRightToLeft(glyphs []glyph) bool {
	if !hasRightToLeft(glyphs) {
		return false
	}
	balance := 0
	for i := range glyphs {
		if isRightToLeftLetter(glyphs[i].char) {
			balance++
		} else if classOf(glyphs[i].char) == bidi.L {
			balance--
		}
	}
	return balance >= 0
}

// clustered joins the characters that stand for one glyph or one replacement text, and so have one origin. PDFium's
// reversals may have moved them apart.
func clustered(glyphs []glyph, origins []int) (joined []glyph) {
	type place struct {
		font   *font
		origin int
	}
	indexes := make(map[place]int, len(glyphs))
	var clusters [][]glyph
	for i, g := range glyphs {
		at := place{g.font, origins[i]}
		index, exists := indexes[at]
		if exists {
			clusters[index] = append(clusters[index], g)
			continue
		}
		indexes[at] = len(clusters)
		clusters = append(clusters, glyphs[i:i+1:i+1])
		g.left = min(g.left, origins[i]) // the box of a replacement text covers only the ink
		joined = append(joined, g)
	}
	for i, cluster := range clusters {
		if len(cluster) > 1 {
			joined[i].merge(cluster)
		}
	}
	return joined
}

// merge makes a glyph stand for the characters of a cluster. If those read from right to left, PDFium has reversed the ones
// of a ligature, which share a box, and has spread the boxes of a replacement text from the right on.
func (g *glyph) merge(cluster []glyph) {
	const lam, alefs = 'ل', "اأإآ"
	if hasRightToLeft(cluster) {
		slices.Reverse(cluster)
		slices.SortStableFunc(cluster, func(a, b glyph) int { return cmp.Compare(b.left, a.left) })
	}
	endsWithBase := unicode.IsMark(cluster[0].char) && !unicode.IsMark(cluster[len(cluster)-1].char)
	isAlefLam := len(cluster) == 2 && cluster[1].char == lam && strings.ContainsRune(alefs, cluster[0].char) // no ligature is that
	if endsWithBase || isAlefLam {
		slices.Reverse(cluster)
	}
	var text strings.Builder
	for _, part := range cluster {
		text.WriteString(part.text)
		g.left, g.right = min(g.left, part.left), max(g.right, part.right)
	}
	g.text, g.char, g.isSpace = text.String(), cluster[0].char, false
}

// inVisualOrder returns a row from left to right, with its spaces as afterSpace.
func inVisualOrder(row []glyph, onRightToLeftPage bool) []glyph {
	if onRightToLeftPage || hasRightToLeft(row) {
		row = sortedByPosition(row)
	}
	kept := row[:0]
	afterSpace := false
	for _, g := range row {
		if !g.isSpace {
			g.afterSpace = g.afterSpace || afterSpace
			kept = append(kept, g)
		}
		afterSpace = g.isSpace
	}
	return kept
}

// sortedByPosition also joins each combining mark to the nearest letter, and finds the spaces anew, since PDFium's are
// those of its own order.
func sortedByPosition(row []glyph) []glyph {
	isMark := func(g glyph) bool { return unicode.Is(unicode.Mn, g.char) }
	byCentre := func(a, b glyph) int { return cmp.Compare(a.left+a.right, b.left+b.right) }
	bases := slices.DeleteFunc(slices.Clone(row), isMark)
	if len(bases) == 0 {
		return row
	}
	slices.SortStableFunc(bases, byCentre)
	for _, mark := range row {
		if !isMark(mark) {
			continue
		}
		i, _ := slices.BinarySearchFunc(bases, mark, byCentre)
		if i == len(bases) || i > 0 && (bases[i].isSpace || mark.left+mark.right < 2*bases[i].left && !bases[i-1].isSpace) {
			i--
		}
		bases[i].text += mark.text
		bases[i].isSpace = false
	}
	for i := range bases {
		bases[i].afterSpace = i > 0 && 100*(bases[i].left-bases[i-1].right) > 18*bases[i].font.size
	}
	return bases
}

// inReadingOrder reorders glyphs that stand from left to right.
func inReadingOrder(visual []glyph, rightToLeft bool) []glyph {
	if !hasRightToLeft(visual) {
		return visual
	}
	var items []glyph // with the spaces, which move too
	for i, g := range visual {
		if g.afterSpace && i > 0 {
			items = append(items, glyph{char: ' ', isSpace: true})
		}
		g.afterSpace = false
		items = append(items, g)
	}
	orientBrackets(items)
	if rightToLeft {
		reorder(items)
	} else {
		reorderPhrases(items)
	}
	kept := items[:0]
	afterSpace := false
	for _, g := range items {
		g.afterSpace = afterSpace
		afterSpace = g.isSpace
		if !g.isSpace {
			kept = append(kept, g)
		}
	}
	return kept
}

// reorderPhrases reorders the right-to-left phrases of a line that reads from left to right.
func reorderPhrases(items []glyph) {
	start, end := 0, 0
	for i := range items {
		if isRightToLeftLetter(items[i].char) {
			if start == end {
				start = i
			}
			end = i + 1
		} else if classOf(items[i].char) == bidi.L {
			reorder(items[start:end])
			start = end
		}
	}
	reorder(items[start:end])
}

const openingBrackets, closingBrackets = "([{", ")]}"

// orientBrackets gives each bracket the shape that it has on the page, if the spaces around it show that. Some producers
// store the mirrored character, and PDFium mirrors some again.
func orientBrackets(items []glyph) {
	isOutside := func(i int) bool {
		return i < 0 || i == len(items) || items[i].isSpace || strings.ContainsRune(".,:;!?،؛؟", items[i].char)
	}
	for i := range items {
		opens, closes := isOutside(i-1) && !isOutside(i+1), !isOutside(i-1) && isOutside(i+1)
		if opens && strings.ContainsRune(closingBrackets, items[i].char) || closes && strings.ContainsRune(openingBrackets, items[i].char) {
			mirror(&items[i])
		}
	}
}

func mirror(g *glyph) {
	if len(g.text) == 1 && strings.ContainsRune(openingBrackets+closingBrackets, g.char) {
		g.text = bidi.ReverseString(g.text)
		g.char = rune(g.text[0])
	}
}

// reorder puts a right-to-left text into reading order: it reverses all but the runs that read from left to right.
func reorder(items []glyph) {
	if len(items) == 0 {
		return
	}
	var paragraph bidi.Paragraph
	_, _ = paragraph.SetString(standIn(items)) // it never fails
	runs, err := paragraph.Order()
	for i := 0; err == nil && i < runs.NumRuns(); i++ {
		run := runs.Run(i)
		first, last := run.Pos()
		part := items[max(first-1, 0):last] // the stand-in has one more character at its start
		if run.Direction() == bidi.LeftToRight {
			slices.Reverse(part)
			continue
		}
		for j := range part {
			mirror(&part[j])
		}
	}
	slices.Reverse(items)
}

// standIn returns a character for each item, after a letter that sets the direction and the kind of digits. Brackets that
// follow a left-to-right letter, as in f(x), become such letters: package bidi does not pair them.
func standIn(items []glyph) string {
	chars := []rune{'א'}
	open := 0
	for i, g := range items {
		char := g.char
		switch class := classOf(char); {
		case class == bidi.AL:
			chars[0] = char
			open = 0
		case class == bidi.R:
			open = 0
		case class == bidi.B:
			char = ' '
		case strings.ContainsRune(openingBrackets, char) && i > 0 && classOf(chars[i]) == bidi.L:
			char = 'a'
			open++
		case strings.ContainsRune(closingBrackets, char) && open > 0:
			char = 'a'
			open--
		}
		chars = append(chars, char)
	}
	return string(chars)
}
