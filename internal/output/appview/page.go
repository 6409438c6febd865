package appview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Limits that keep a page readable, whatever the space holds. The JSON has everything.
const (
	maxItems = 100 // in one list
	maxDepth = 32  // of nested lists, and of a document's nodes
	maxTitle = 120 // characters
)

// Place names a page: an application's first page, or the page that shows an element. An element needs no application.
type Place struct{ App, Element string }

// Page is what an application shows at one moment. All its strings are plain text.
type Page struct {
	App      string
	Summary  string // of the whole application, in one line
	Title    string
	Facts    []Span
	Selected string // the element that was asked for
	Notice   string // why that element is not shown

	// The blocks of the left, middle and right column.
	Nav, Main, Side []Block

	View Value // the view that the page is mainly made of
}

// Block is a titled part of a page. It has one kind of content, or none.
type Block struct {
	Title string
	Empty string // shown instead of the content if there is none
	More  int    // items that were left out

	Style    Style
	Cards    []Card
	Columns  []Block // of a board
	Stats    []Stat
	Table    *Table
	Timeline *Timeline
	Graph    *Graph
	Document *Node
}

// Style is the look of a list of cards.
type Style string

const (
	asMenu     Style = "menu"
	asMessages Style = "messages"
	asCards    Style = "cards"
	asRows     Style = "rows"
	asTiles    Style = "tiles"
)

// Tone is the meaning of a colour.
type Tone string

const (
	neutral Tone = "neutral"
	active  Tone = "active"
	good    Tone = "good"
	warning Tone = "warning"
	bad     Tone = "bad"
)

// Span is a short text. With a tone it is drawn as a tag, and with a place as a link.
type Span struct {
	Text string
	Tone Tone
	To   Place
}

// Card is one item of a list, such as a message or a task.
type Card struct {
	ID       string // of its element, if it has one
	To       Place
	By       Person
	Action   string // what that user did
	Title    string
	Note     string // beside the title
	Quote    string // what the text refers to
	Text     string
	Tone     Tone
	Unread   int
	Tags     []Span
	Progress *Progress
	Links    []Link
	Hints    []Hint
	Children []Card
	Current  bool // the page shows it
}

// colours is the number of colours for users in apps.css.
const colours = 6

// Person is a user. The zero Person is nobody.
type Person struct {
	Name, Initials string
	Colour         int
	Me             bool
}

// Progress is a finished share.
type Progress struct {
	Percent int
	Text    string
}

// Link leads from a card to an element of any application.
type Link struct {
	Incoming bool
	Label    string
	Type     string
	Target   Span // has no place if the element is gone
}

// Hint is the output of an agent.
type Hint struct {
	Kind  string
	By    Person
	Lines [][]Span
}

// Stat is a number with its meaning.
type Stat struct {
	Value, Label string
}

// Table has a span in each cell.
type Table struct {
	Head []string
	Rows [][]Span
}

// IsEmpty reports whether the block has no content.
func (b Block) IsEmpty() bool {
	return len(b.Cards)+len(b.Columns)+len(b.Stats) == 0 && b.Table == nil && b.Timeline == nil && b.Graph == nil && b.Document == nil
}

// list returns a block with a card for each of the first items.
func list(title string, style Style, empty string, items []Value, card func(Value) Card) Block {
	return Block{Title: title, Style: style, Empty: empty, Cards: cards(items, card), More: max(len(items)-maxItems, 0)}
}

func cards(items []Value, card func(Value) Card) (all []Card) {
	for _, item := range first(items) {
		all = append(all, card(item))
	}
	return all
}

// table returns a block with a row for each of the first items.
func table(title, empty string, head []string, items []Value, row func(Value) []Span) Block {
	b := Block{Title: title, Empty: empty, More: max(len(items)-maxItems, 0)}
	if len(items) > 0 {
		b.Table = &Table{Head: head}
	}
	for _, item := range first(items) {
		b.Table.Rows = append(b.Table.Rows, row(item))
	}
	return b
}

func first[T any](items []T) []T { return items[:min(len(items), maxItems)] }

// shown drops the blocks that have neither content nor a text for its absence.
func shown(blocks []Block) []Block {
	return slices.DeleteFunc(blocks, func(b Block) bool { return b.IsEmpty() && b.Empty == "" })
}

func plain(text string) Span { return Span{Text: text} }

func number[N int | int64](n N) Span { return plain(fmt.Sprint(n)) }

// tags returns the spans that have a text, as tags.
func tags(spans ...Span) (all []Span) {
	for _, s := range spans {
		if s.Text != "" {
			all = append(all, Span{clip(s.Text, maxTitle), cmp.Or(s.Tone, neutral), s.To})
		}
	}
	return all
}

// when returns a span that tags drops unless a condition holds.
func when(condition bool, tone Tone, format string, args ...any) Span {
	if !condition {
		return Span{}
	}
	return Span{Text: fmt.Sprintf(format, args...), Tone: tone}
}

// joined joins the parts that are not empty.
func joined(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · ")
}

func title(text string) string { return clip(cmp.Or(text, "(untitled)"), maxTitle) }

// clip shortens a text to a number of characters.
func clip(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return text
}

func progress(done, total int64, unit string) *Progress {
	p := &Progress{Text: fmt.Sprintf("%d of %d %s", done, total, unit)}
	if total > 0 {
		p.Percent = int(min(max(100*float64(done)/float64(total), 0), 100))
	}
	return p
}
