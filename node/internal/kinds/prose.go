package kinds

// ProseProp reports whether the applications keep what users write, or a fingerprint of their files, in registers of a name.
// In a space with checkpoints such values are payloads, and are erased after their element's deletion. So no application may
// read one of a deleted element. Only authors use this list, and replicas need not agree on it.
func ProseProp(name string) bool {
	switch name {
	case "title", "name", "text", "answer", "feedback", "about", "description", "note", "phrase", "label", "value", "hash", "chunks":
		return true
	}
	return false
}

// WritesDocuments reports whether the texts that a kind of operation edits are those of documents, and not of the generic graph.
func WritesDocuments(name string) bool { return table[name].Schema >= application().Schema }
