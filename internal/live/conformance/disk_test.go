package conformance

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func diskCases() []testCase {
	return []testCase{
		{name: "commit-order", run: commitOrder},
		{name: "deletes-before-puts", run: deletesBeforePuts},
		{name: "many-deletes", run: manyDeletes},
		{name: "key-order", run: keyOrder},
		{name: "paging", run: paging},
		{name: "paged-boot", run: pagedBoot},
		{name: "crash", run: commitsSurviveCrash},
		{name: "quota-rule", run: quotaRule, browserOnly: true},
		{name: "abort-cascade", run: abortCascade},
		{name: "estimate", run: estimate, browserOnly: true},
	}
}

// commit returns a relaxed commit. An edit is "key=value" for a put, and "key" for a delete.
func commit(id uint64, edits ...string) *step.Commit {
	c := &step.Commit{ID: id}
	for _, edit := range edits {
		if key, value, put := strings.Cut(edit, "="); put {
			c.Put = append(c.Put, step.Record{Key: key, Value: []byte(value)})
		} else {
			c.Delete = append(c.Delete, key)
		}
	}
	return c
}

func strict(c *step.Commit) *step.Commit {
	c.Strict = true
	return c
}

// recordBytes is below the size at which Chromium moves a value to a file of its own, as most records of a node are.
const recordBytes = 16 << 10

// withBulk adds records of the given total size to a commit.
func withBulk(c *step.Commit, prefix string, size int) *step.Commit {
	for i, key := range bulkKeys(prefix, size) {
		c.Put = append(c.Put, step.Record{Key: key, Value: noise(byte(i)+prefix[0], recordBytes)})
	}
	return c
}

func bulkKeys(prefix string, size int) (keys []string) {
	for i := range size / recordBytes {
		keys = append(keys, fmt.Sprintf("%s%03d", prefix, i))
	}
	return keys
}

// commitOrder puts cheap commits behind a slow one.
func commitOrder(f *fixture) {
	h := f.boot(first)
	h.do(strict(withBulk(commit(7, "k=first"), "bulk/", 256<<10)), commit(3), commit(5, "k=last"), strict(commit(1)))
	h.expect("committed 7 strictly", "committed 3", "committed 5", "committed 1 strictly")
	h.do(&step.Read{ID: 1, Prefix: "k"})
	h.expect("loaded 1: k=last")
}

func deletesBeforePuts(f *fixture) {
	h := f.boot(first)
	h.do(commit(1, "a=old", "b=old"), commit(2, "a=new", "a", "b", "missing", "c=1", "c=2", "empty="))
	h.expect("committed 1", "committed 2")
	h.do(&step.Read{ID: 1})
	h.expect("loaded 1: a=new c=2 empty=")
}

// manyDeletes deletes runs of neighbours, as a compaction does. The records between and around them must stay.
func manyDeletes(f *fixture) {
	h := f.boot(first)
	puts, deletes := []string{"a=1", "k050+=2", "k051+=3", "k199+=4"}, []string{"k100=new", "k120+missing"}
	for i := range 200 {
		puts = append(puts, fmt.Sprintf("k%03d=old", i))
		deletes = append(deletes, fmt.Sprintf("k%03d", 199-i))
	}
	h.do(commit(1, puts...))
	h.expect("committed 1")
	h.do(&step.Read{ID: 1})
	if got := len(take[*step.Loaded](h).Records); got != len(puts) {
		f.Fatalf("a read without a limit left records out (want %d, got %d)", len(puts), got)
	}
	h.do(commit(2, deletes...))
	h.expect("committed 2")
	h.do(&step.Read{ID: 2})
	h.expect("loaded 2: a=1 k050+=2 k051+=3 k100=new k199+=4")
}

// keyOrder has keys that UTF-16 would order differently: there U+1F600 comes before U+FF21.
func keyOrder(f *fixture) {
	h := f.boot(first)
	h.do(commit(1, "k/\U0001F600=6", "k/\uFF21=5", "k/a\x00=4", "k/a=3", "k/B=2", "k/=1", "k0=7", "k=0"))
	h.expect("committed 1")
	h.do(&step.Read{ID: 1, Prefix: "k/"}, &step.Read{ID: 2, Prefix: "k/", Start: "k/a\x00"})
	h.expect("loaded 1: k/=1 k/B=2 k/a=3 k/a\x00=4 k/\uFF21=5 k/\U0001F600=6", "loaded 2: k/a\x00=4 k/\uFF21=5 k/\U0001F600=6")
}

func paging(f *fixture) {
	h := f.boot(first)
	h.do(commit(1, "a=0", "p1=1", "p2=2", "p3=a long value", "p4=4", "z=0"))
	h.expect("committed 1")
	for i, c := range []struct {
		start string
		limit step.Page
		want  string
	}{
		{"", step.Page{Records: 2}, " p1=1 p2=2 and more"},
		{"p2\x00", step.Page{Records: 2}, " p3=a long value p4=4"}, // full, but nothing is left out
		{"", step.Page{Bytes: 6}, " p1=1 p2=2 and more"},           // keys count, and an exact fit is allowed
		{"", step.Page{Bytes: 5}, " p1=1 and more"},
		{"p3", step.Page{Bytes: 5}, " p3=a long value and more"}, // a larger record comes alone
		{"a", step.Page{Records: 1, Bytes: 100}, " p1=1 and more"},
		{"p4\x00", step.Page{Records: 2}, ""},
	} {
		h.do(&step.Read{ID: uint64(i), Prefix: "p", Start: c.start, Limit: c.limit})
		h.expect(fmt.Sprintf("loaded %d:%s", i, c.want))
	}

	// A driver that reads ahead must not miss a commit between two pages.
	two := step.Page{Records: 2}
	h.do(&step.Read{ID: 10, Prefix: "p", Limit: two})
	h.expect("loaded 10: p1=1 p2=2 and more")
	h.do(commit(2, "p3=changed"))
	h.expect("committed 2")
	h.do(&step.Read{ID: 11, Prefix: "p", Start: "p2\x00", Limit: two})
	h.expect("loaded 11: p3=changed p4=4")
}

// pagedBoot checks that an opening process gets only its pages, and that they do not show its own commit.
func pagedBoot(f *fixture) {
	h := f.boot(first)
	h.do(commit(1, "a=1", "b=2", "c=3", "d=4", "e=5"))
	h.expect("committed 1")
	h.kill()
	page := step.Page{Records: 2}
	h = f.start(first, bootSpec{FirstPage: page, Script: script{
		{&step.SetTimer{ID: 1}, commit(2, "e=changed"), &step.Read{ID: 1, Start: "b\x00", Limit: page}},
		{&step.Read{ID: 2, Start: "d\x00", Limit: page}},
	}})
	h.expect("boot 2: a=1 b=2 and more", "loaded 1: c=3 d=4 and more", "loaded 2: e=5")
	h.expectBoth("committed 2", "timer 1")
	h.do(&step.Read{ID: 3, Prefix: "e"})
	h.expect("loaded 3: e=changed")
}

func commitsSurviveCrash(f *fixture) {
	h := f.start(first, bootSpec{})
	h.expect("boot 1:")
	h.do(strict(commit(1, "strict=1", "deleted=1")), commit(2, "relaxed=2", "deleted"))
	h.expect("committed 1 strictly", "committed 2")
	h.kill()
	f.start(first, bootSpec{}).expect("boot 2: relaxed=2 strict=1")
}

const quota = 1 << 20

func (f *fixture) bootWithQuota() (*host, step.Estimate) {
	f.Helper()
	h := f.start(first, bootSpec{Quota: quota})
	return h, take[*step.Boot](h).Storage
}

// quotaRule checks that a commit gets no credit for its deletes, and that deleted space does not come back at once.
func quotaRule(f *fixture) {
	const size = quota * 5 / 8
	h, _ := f.bootWithQuota()
	h.do(withBulk(commit(1, "state=old"), "old/", size))
	h.expect("committed 1")

	replace := withBulk(commit(2, "state=new"), "new/", size)
	replace.Delete = bulkKeys("old/", size)
	h.do(replace)
	h.expect("committed 2: quota exceeded")
	h.do(&step.Read{ID: 1, Prefix: "state"}, &step.Read{ID: 2, Prefix: "new/"}, &step.Read{ID: 3, Prefix: "old/"})
	h.expect("loaded 1: state=old", "loaded 2:")
	if got := len(take[*step.Loaded](h).Records); got != len(replace.Delete) {
		f.Fatalf("a refused commit deleted records (want %d, got %d)", len(replace.Delete), got)
	}

	h.do(commit(3, replace.Delete...), withBulk(commit(4), "new/", size))
	h.expect("committed 3", "committed 4: quota exceeded")
	h.do(commit(5, "state")) // a commit without puts always fits
	h.expect("committed 5")
}

// abortCascade checks that a refused commit fails those that are already issued. So does an aborted one, which
// the node relies on: after an abort it denies the later writes of the same chain at once.
func abortCascade(f *fixture) {
	h, _ := f.bootWithQuota()
	h.run(script{
		{commit(1, "a=1"), withBulk(commit(2), "bulk/", 2*quota), strict(commit(3, "b=2")), commit(4, "a"), commit(5)},
		{},
		{commit(6, "c=3")}, // in the step that learns of the refusal
	})
	h.expect("committed 1", "committed 2: quota exceeded", "committed 3 strictly: aborted", "committed 4: aborted",
		"committed 5: aborted", "committed 6: aborted")
	h.do(commit(7, "d=4"))
	h.expect("committed 7")
	h.do(&step.Read{ID: 1})
	h.expect("loaded 1: a=1 d=4")
}

// estimate checks that the usage follows the records, with what a browser stores besides, and that the quota does not. The
// quota that is reported may be above the one that is enforced.
func estimate(f *fixture) {
	const size, overhead = quota / 4, 64 << 10
	h, before := f.bootWithQuota()
	h.do(withBulk(commit(1), "bulk/", size), commit(2))
	take[*step.Committed](h)
	after := take[*step.Committed](h).Storage
	if before.Quota < quota || after.Quota != before.Quota {
		f.Errorf("want a constant quota of at least %d, got %d and then %d", quota, before.Quota, after.Quota)
	}
	if grown := after.Usage - before.Usage; grown < size || grown > size+overhead {
		f.Errorf("want the usage to grow by %d, got %d", size, grown)
	}
}
