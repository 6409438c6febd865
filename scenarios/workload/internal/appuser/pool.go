package appuser

import (
	"bytes"
	"maps"
	"slices"
)

// poolSize is how many elements of each type, and values of each key, a user acts on.
const poolSize = 3

// pool holds what a user has been shown.
type pool struct {
	live  map[string][][]byte // the first elements of each type, as of the last query
	gone  map[string][]byte   // one of each type that a later query has lacked
	shown map[string][]any    // the texts and byte strings of replies, by their keys, newest last
}

func newPool() pool {
	return pool{live: map[string][][]byte{}, gone: map[string][]byte{}, shown: map[string][]any{}}
}

// setLive records the result of a query for a type.
func (p *pool) setLive(vertexType string, result View) {
	var now [][]byte
	for _, item := range get[[]any](result, "elements") {
		element, _ := item.([]byte)
		now = append(now, element)
	}
	for _, element := range p.live[vertexType] {
		if !slices.ContainsFunc(now, func(x []byte) bool { return bytes.Equal(x, element) }) {
			p.gone[vertexType] = element
		}
	}
	p.live[vertexType] = now
}

// anyLive returns the live elements of all types.
func (p *pool) anyLive() (all [][]byte) {
	for _, vertexType := range slices.Sorted(maps.Keys(p.live)) {
		all = append(all, p.live[vertexType]...)
	}
	return all
}

// harvest records the values in a part of a reply, which stands under a key.
func (p *pool) harvest(key string, part any) {
	switch part := expand(part).(type) {
	case string, []byte:
		kept := p.shown[key]
		p.shown[key] = append(kept[max(0, len(kept)-2*poolSize+1):], part)
	case []any:
		for _, item := range part[:min(len(part), 2*poolSize)] {
			p.harvest(key, item)
		}
	case map[any]any:
		var keys []string
		for k := range part {
			name, _ := k.(string)
			keys = append(keys, name)
		}
		slices.Sort(keys)
		for _, name := range keys {
			p.harvest(name, part[name])
		}
	}
}
