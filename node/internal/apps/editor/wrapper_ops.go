package editor

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// find returns the block that a field names.
func (e *blockEdit) find(field string) (*document.Block, error) {
	if !e.args.Has(field) {
		return nil, fmt.Errorf("%s is missing", field)
	}
	b := e.tree.Find(op.Element(e.args.Bytes(field)))
	if b == nil {
		return nil, step.DenyNotFound.Errorf("%s is not in the document", field)
	}
	return b, nil
}

// siblings returns the blocks from the request's block to its last.
func (e *blockEdit) siblings() ([]*document.Block, error) {
	if !e.args.Has("last") {
		return []*document.Block{e.block}, nil
	}
	last, err := e.find("last")
	if err != nil {
		return nil, err
	}
	all := e.block.Parent.Children
	from, to := slices.Index(all, e.block), slices.Index(all, last)
	if to < from {
		return nil, errors.New("last must be the block or a later sibling")
	}
	return all[from : to+1], nil
}

// items is siblings for the items of a list.
func (e *blockEdit) items() ([]*document.Block, error) {
	if e.block.Type != document.ListItem {
		return nil, fmt.Errorf("block must be a listItem, but is a %s", e.block.Type)
	}
	return e.siblings()
}

// wrapperType returns the quote or the list that the request's content describes.
func (e *blockEdit) wrapperType() (document.Node, error) {
	chain, err := document.ParseChain([]byte(e.args.Text("content")))
	switch {
	case err != nil:
		return document.Node{}, fmt.Errorf("content: %w", err)
	case len(chain) > 1 || chain[0].Type != document.Blockquote && !document.IsList(chain[0].Type):
		return document.Node{}, errors.New("content must be a blockquote, a bulletList or an orderedList, without content")
	case !document.MayContain(document.Blockquote, e.block.Type):
		return document.Node{}, fmt.Errorf("block is a %s, which cannot be wrapped", e.block.Type)
	}
	return chain[0], nil
}

// wrap puts blocks into a quote, or each into an item of a list.
func (e *blockEdit) wrap() error {
	node, err := e.wrapperType()
	if err != nil {
		return err
	}
	blocks, err := e.siblings()
	if err != nil {
		return err
	}
	return e.regroup(func() {
		wrapper := e.newWrapper(node, e.block.Parent)
		for _, b := range blocks {
			if document.IsList(node.Type) {
				e.nest(e.newWrapper(document.NewBlock(document.ListItem), wrapper), b)
			} else {
				e.nest(wrapper, b)
			}
		}
	})
}

// unwrap gives the blocks in a quote, a list or an item to the container around that.
func (e *blockEdit) unwrap() error {
	b := e.block
	switch {
	case b.Type == document.Blockquote:
		return e.regroup(func() { e.nest(b.Parent, b.Children...) })
	case document.IsList(b.Type):
		return e.unwrapItems(b.Children)
	case b.Type == document.ListItem:
		return e.unwrapItems([]*document.Block{b})
	}
	return fmt.Errorf("block must be a quote, a list or an item, but is a %s", b.Type)
}

func (e *blockEdit) unwrapItems(items []*document.Block) error {
	return e.regroup(func() {
		for _, item := range items {
			e.nest(item.Parent.Parent, item.Children...)
		}
	})
}

// indent puts items into the sublist of the item before them.
func (e *blockEdit) indent() error {
	items, err := e.items()
	if err != nil {
		return err
	}
	list := e.block.Parent
	i := slices.Index(list.Children, e.block)
	if i == 0 {
		return errors.New("block is the first item of its list, and cannot be indented")
	}
	return e.regroup(func() { e.nest(e.sublist(list.Children[i-1], list.Type), items...) })
}

// sublist returns the list at the end of an item, which it creates if there is none.
func (e *blockEdit) sublist(item *document.Block, listType string) *document.Block {
	last := item.Children[len(item.Children)-1]
	if document.IsList(last.Type) {
		return last
	}
	return e.newWrapper(document.NewBlock(listType), item)
}

// outdent puts items after the one around their list. The items that followed them become their sublist.
func (e *blockEdit) outdent() error {
	items, err := e.items()
	if err != nil {
		return err
	}
	list, last := e.block.Parent, items[len(items)-1]
	if list.Parent.Type != document.ListItem {
		return e.unwrapItems(items)
	}
	following := list.Children[slices.Index(list.Children, last)+1:]
	return e.regroup(func() {
		e.nest(list.Parent.Parent, items...)
		if len(following) > 0 {
			e.nest(e.sublist(last, list.Type), following...)
		}
	})
}

// reparent gives blocks another parent, or new wrappers in that, and keeps the reading order.
func (e *blockEdit) reparent() error {
	blocks, err := e.siblings()
	if err != nil {
		return err
	}
	parent, err := e.newParent(blocks)
	if err != nil {
		return err
	}
	var chain []document.Node
	if e.args.Has("content") {
		chain, err = document.ParseChain([]byte(e.args.Text("content")))
		if err != nil {
			return fmt.Errorf("content: %w", err)
		}
	}
	inner := parent.Type
	for _, n := range chain {
		if !document.IsWrapper(n.Type) || !document.MayContain(inner, n.Type) {
			return fmt.Errorf("content must be quotes, lists and items, and a %s cannot contain a %.40q", inner, n.Type)
		}
		inner = n.Type
	}
	switch {
	case !document.MayContain(inner, e.block.Type) || e.block.Type == document.TableRow || document.IsCell(e.block.Type):
		return fmt.Errorf("a %s cannot be put into a %s", e.block.Type, inner)
	case len(chain) == 0 && parent == e.block.Parent:
		return errNoChange()
	}
	return e.regroup(func() {
		for _, n := range chain {
			parent = e.newWrapper(n, parent)
		}
		e.nest(parent, blocks...)
	})
}

// newParent returns the container that the request names for some blocks, which must be around them or next to them.
func (e *blockEdit) newParent(blocks []*document.Block) (*document.Block, error) {
	if !e.args.Has("to") {
		return e.block.Parent, nil
	}
	parent := e.tree.Root
	if op.Element(e.args.Bytes("to")) != e.document {
		var err error
		parent, err = e.find("to")
		if err != nil {
			return nil, err
		}
	}
	flow := e.block.Parent.Flow()
	entries, last := entriesIn(flow), blocks[len(blocks)-1].Entries()
	from, to := slices.Index(entries, e.block.Entries()[0]), slices.Index(entries, last[len(last)-1])
	isNear := slices.ContainsFunc(entries[max(from-1, 0):min(to+2, len(entries))], func(b *document.Block) bool { return b.Within(parent) })
	if parent != flow && (!document.IsWrapper(parent.Type) || parent.Flow() != flow) || !isNear || slices.ContainsFunc(blocks, parent.Within) {
		return nil, errors.New("to must be a container around the blocks or next to them, and in the same cell; use move to reorder blocks")
	}
	return parent, nil
}

// move puts the block before or after another, as its sibling.
func (e *blockEdit) move() error {
	b, before := e.block, e.args.Bool("before")
	anchor, err := e.find("to")
	if err != nil {
		return err
	}
	parent, isRow := anchor.Parent, b.Type == document.TableRow
	switch {
	case document.IsCell(b.Type) || !document.MayContain(parent.Type, b.Type):
		return fmt.Errorf("a %s cannot be moved next to a %s", b.Type, anchor.Type)
	case anchor.Within(b):
		return errors.New("to must be outside the block")
	case parent.Flow() != b.Parent.Flow() || isRow && parent != b.Parent:
		return errors.New("block cannot leave its table or cell, nor enter one; insert a copy and delete the block")
	}
	at := slices.Index(parent.Children, anchor) + 1
	if before {
		at -= 2
	}
	if parent == b.Parent && slices.Index(parent.Children, b) == at {
		return errNoChange()
	}
	e.repair()
	if parent != b.Parent {
		e.nest(parent, b)
	}
	c := beside(document.Move, anchor, before)
	c.Blocks = []op.Element{b.ID, b.Entries()[0].ID}
	e.record(c)
	return checkNesting(e.space, parent.Depth+1+b.Height())
}
