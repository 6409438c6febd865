package spec

import "slices"

// isRestoration reports whether a mutation of an operation cancels deletions of its element, and is no write to a set.
func isRestoration(kind string, m *mutation) bool {
	return kind == "restore_element" && m.code == removeFromSet && m.prop == "restored"
}

// isDeleted reports whether an element has an effective deletion that no effective restoration lists.
func (e *element) isDeleted() bool {
	var cancelled []dot
	for _, w := range effective(e.restorations) {
		cancelled = append(cancelled, w.mutation.dots...)
	}
	return slices.ContainsFunc(effective(e.deletes), func(w write) bool {
		return !slices.Contains(cancelled, dot(idOf(w.op.ID, uint64(w.mutation.index))))
	})
}

// isPlaceholder reports whether an element stays visible although its creation is invalidated.
func (e *element) isPlaceholder() bool {
	return slices.Contains(e.create.op.Placeholders, int(e.create.mutation.index))
}
