package content

import "github.com/lifegraph-os/lgos-sim/node/op"

// WhenStranded calls a function, at most once, if an own operation is deleted or invalidated before its content is durable. No
// keeper takes such content, so WhenDurable waits for as long as that lasts, which may be for good. nil cancels the call.
func (s *Store) WhenStranded(id op.ID, then func()) {
	it := s.items[id]
	if it != nil {
		it.whenStranded = then
		s.reportStranded(it)
	}
}

// reportStranded calls the function that was given to WhenStranded, if it is due.
func (s *Store) reportStranded(it *item) {
	then := it.whenStranded
	if then == nil {
		return
	}
	index, known := it.log.Number(it.op)
	isVoid := known && s.Host.Rights().IsVoid(it.log, index)
	if (it.released || isVoid) && !s.durable(it) { // a keeper may also withdraw its receipt
		it.whenStranded = nil
		then()
	}
}
