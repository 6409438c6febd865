package kinds

// Erasure says what becomes of a register's values after their element's deletion. Zero is unstated.
type Erasure uint8

// The values of Erasure.
const (
	// Kept values stay in the journal.
	Kept Erasure = iota + 1
	// Erased values are what users write, or a fingerprint of their files. In a space with checkpoints they are payloads, so no
	// application may read one of a deleted element.
	Erased
)

// registers has a row for each register of the applications' types. It goes by name alone, since a mutation does not state its
// element's type. Only authors use it, and replicas need not agree on it. It is never modified.
var registers = map[string]Erasure{
	"about": Erased, "answer": Erased, "chunks": Erased, "description": Erased, "feedback": Erased, "hash": Erased,
	"label": Erased, "name": Erased, "note": Erased, "phrase": Erased, "text": Erased, "title": Erased, "value": Erased,

	"address": Kept, "archived": Kept, "by_admin": Kept, "cancelled": Kept, "capacity": Kept, "channel": Kept,
	"clauses": Kept, "clock": Kept, "currency": Kept, "deadline": Kept, "digest_seconds": Kept, "edited": Kept,
	"epochs": Kept, "estimate": Kept, "events": Kept, "expires": Kept, "from": Kept, "grant": Kept, "hits": Kept,
	"holder": Kept, "items": Kept, "key": Kept, "kind": Kept, "level": Kept, "limited": Kept, "media_type": Kept,
	"member": Kept, "members": Kept, "minutes": Kept, "node": Kept, "optional": Kept, "pass_mark": Kept,
	"period_ms": Kept, "plan_name": Kept, "position": Kept, "present_until": Kept, "price": Kept, "priority": Kept,
	"ranking": Kept, "required": Kept, "resolved": Kept, "scope": Kept, "score": Kept, "size": Kept, "spent": Kept,
	"start": Kept, "status": Kept, "thread": Kept, "through": Kept, "to": Kept, "totals": Kept, "user": Kept,
	"uses": Kept, "verdict": Kept, "who": Kept, "withdrawn": Kept,
}

// ProseProp reports whether the values of the registers of a name are Erased.
func ProseProp(name string) bool { return registers[name] == Erased }
