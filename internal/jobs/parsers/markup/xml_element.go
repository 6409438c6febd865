package markup

import "strings"

// element is an XML element. Names have no namespace, so that the strict and the transitional format read alike. All
// methods work on the zero value, which stands for an element that is absent.
type element struct {
	part  *xmlPart
	index int32
	end   int32 // index < end: the index after its last sibling's descendants
}

func (e element) exists() bool { return e.part != nil }

func (e element) name() string {
	if e.part == nil {
		return ""
	}
	t := &e.part.tags[e.index]
	return e.part.source[t.name:t.nameEnd]
}

// first returns the first child.
func (e element) first() element {
	if e.part == nil || e.part.tags[e.index].next == e.index+1 {
		return element{}
	}
	return element{e.part, e.index + 1, e.part.tags[e.index].next}
}

// next returns the next sibling.
func (e element) next() element {
	if e.part == nil || e.part.tags[e.index].next == e.end {
		return element{}
	}
	return element{e.part, e.part.tags[e.index].next, e.end}
}

// child follows a path of names, each to the first child that has it.
func (e element) child(names ...string) element {
	for _, name := range names {
		e = e.first()
		for e.exists() && e.name() != name {
			e = e.next()
		}
	}
	return e
}

// all returns the children of a name.
func (e element) all(name string) (found []element) {
	for c := e.first(); c.exists(); c = c.next() {
		if c.name() == name {
			found = append(found, c)
		}
	}
	return found
}

func (e element) attribute(name string) string {
	value, _ := e.lookUp(name)
	return value
}

func (e element) lookUp(name string) (value string, present bool) {
	if e.part == nil {
		return "", false
	}
	t := &e.part.tags[e.index]
	s := e.part.source[t.nameEnd:t.content]
	start, end := 0, 0 // of the last name, without its prefix
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c == '"' || c == '\'':
			from := i + 1
			i = from
			for s[i] != c { // startTag has found the closing quote
				i++
			}
			if s[start:end] == name && !strings.HasSuffix(s[:start], "xmlns:") {
				return e.part.unescape(s[from:i]), true
			}
		case c > ' ' && c != '=' && c != ':':
			if end != i {
				start = i
			}
			end = i + 1
		}
	}
	return "", false
}

// text returns the characters in an element before its first child.
func (e element) text() string {
	if e.part == nil {
		return ""
	}
	p := e.part
	at := int(p.tags[e.index].content)
	if p.source[at-2] == '/' {
		return ""
	}
	var pieces []byte // before a comment or the like
	for {
		end := p.find(at, '<')
		text := p.unescape(p.source[at:end])
		if p.source[end+1] != '!' && p.source[end+1] != '?' {
			return string(pieces) + text
		}
		pieces = append(pieces, text...)
		text, at = p.markupAt(end)
		pieces = append(pieces, text...)
	}
}

// value returns the value of a property.
func (e element) value(names ...string) string { return e.child(names...).attribute("val") }

// isOn returns the state of a property that is on or off. One that is absent is off.
func (e element) isOn() bool {
	v := e.attribute("val")
	return e.exists() && v != "0" && v != "false" && v != "off" && v != "none"
}
