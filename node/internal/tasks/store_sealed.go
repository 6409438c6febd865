package tasks

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// sealedPrefix precedes the keys of the records of a task in a sealed space. Releases that cannot encrypt a task thus
// never resume one.
const sealedPrefix = "sealed/"

// sealedRecord is the content of such a record. Box holds the content that it would have in a plain space.
type sealedRecord struct {
	Space hash   `cbor:"space"`
	User  hash   `cbor:"user"`
	Box   []byte `cbor:"box"`

	ForgetAt erasureLimit `cbor:"forget_at,omitempty"` // plain, since its user may never sign in again
}

// lockedRecord is a record that waits for its user to sign in.
type lockedRecord struct {
	key string // without sealedPrefix
	sealedRecord
}

// key returns the key of a task's first record.
func (t *task) key() string {
	if t.space.sealed {
		return sealedPrefix + recordKey(t.id)
	}
	return recordKey(t.id)
}

// recordOf returns a task's first record or, with statusSuffix, its second.
func (ts *Tasks) recordOf(t *task, suffix string, content any) step.Record {
	if t.space.sealed {
		box := ts.encrypt(t.vault, ts.encode(content), []byte(recordKey(t.id)+suffix))
		content = &sealedRecord{Space: t.space.log.ID, User: t.user, Box: box, ForgetAt: t.forgetAt}
	}
	return ts.record(t.key()+suffix, content)
}

// holdSealed keeps the intact records of sealed tasks until they can be decrypted.
func (ts *Tasks) holdSealed(disk []step.Record) {
	for _, r := range disk {
		key, sealed := strings.CutPrefix(r.Key, sealedPrefix)
		var content sealedRecord
		if sealed && strings.HasPrefix(key, recordPrefix) && ts.readRecord(r, &content) {
			ts.lockedRecords = append(ts.lockedRecords, lockedRecord{key, content})
		}
	}
}

// KeysChanged must be called when a user has signed in, or has got a late key of a sealed space. It resumes that user's
// tasks there, and shows the results that arrived while another user was signed in.
func (ts *Tasks) KeysChanged(l *journal.Log) {
	if ts.cfg.Local != nil {
		ts.cfg.Local.Forget(l)
	}
	user := ts.user()
	ts.dirty = ts.dirty || len(ts.queue) > 0
	ts.withheld = slices.DeleteFunc(ts.withheld, func(t *task) bool {
		if t.user == user {
			t.watch(t.shown)
		}
		return t.user == user
	})
	var records []step.Record
	ts.lockedRecords = slices.DeleteFunc(ts.lockedRecords, func(r lockedRecord) bool {
		if r.Space != l.ID || r.User != user || !ts.spaceOf(l).sealed {
			return false
		}
		plain, genuine := ts.decrypt(ts.vault(ts.spaceOf(l)), r.Box, []byte(r.key))
		if genuine {
			records = append(records, ts.checksummed(r.key, plain))
		}
		return true
	})
	ts.restore(records, true)
}

// withholds reports whether a task's output must wait for its user, because the client that follows it is no longer
// signed in. It then queues the task for KeysChanged.
func (ts *Tasks) withholds(t *task) bool {
	if !t.space.sealed || !t.hasClient || t.shown.State != Done || t.user == ts.user() {
		return false
	}
	if !slices.Contains(ts.withheld, t) {
		ts.withheld = append(ts.withheld, t)
	}
	return true
}
