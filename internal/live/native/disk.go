//go:build !wasm

package native

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// disk queues the process's commits and reads, and has the store carry them out one at a time, outside the loop.
type disk struct {
	store        *store
	opening      bool        // the process is reading its disk at boot, and commits wait
	openingReads []step.Read // which boot serves
	queue        []diskWork  // the first is under way if busy is set
	busy         bool
	finished     int       // how much work has left the queue
	full         bool      // the last commit that wrote anything found no space
	refusedAt    time.Time // when a commit last found none
	scrubbing    bool      // after the last step, the process was removing erased text
	hasVotes     bool      // the store has a record under votesPrefix, or is about to
}

// diskWork is a commit, a read or a wipe.
type diskWork struct {
	commit  *step.Commit
	read    *step.Read
	wipe    bool
	aborted bool
}

func (n *Node) commit(c *step.Commit) {
	n.hasVotes = n.hasVotes || slices.ContainsFunc(c.Put, isVotes)
	own := &step.Commit{ID: c.ID, Strict: c.Strict, Put: slices.Clone(c.Put), Delete: slices.Clone(c.Delete)}
	n.queue = append(n.queue, diskWork{commit: own})
	n.startDiskWork()
}

func (n *Node) read(r *step.Read) {
	if n.opening {
		n.openingReads = append(n.openingReads, *r)
		return
	}
	n.queue = append(n.queue, diskWork{read: new(*r)})
	n.startDiskWork()
}

// awaitCommits returns once the work that is queued now is done, or the node has stopped. The loop must not call it.
func (n *Node) awaitCommits() {
	var want int
	n.call(func() { want = n.finished + len(n.queue) })
	_ = n.Await(context.Background(), func() (done bool) { // it fails only if the node has stopped
		n.call(func() { done = n.finished >= want })
		return done
	})
}

func (n *Node) startDiskWork() {
	if n.opening || n.busy || len(n.queue) == 0 {
		return
	}
	n.busy = true
	work := n.queue[0]
	n.workers.Go(func() {
		var page *step.Loaded
		var err error
		switch {
		case work.wipe:
			n.store.unwiped.Store(true)
			n.store.wipe()
		case work.read != nil:
			page, err = n.store.read(work.read)
		case !work.aborted:
			err = n.store.commit(work.commit)
		}
		n.post(func() { n.finishDiskWork(page, err) })
	})
}

// finishDiskWork reports the first work of the queue. A store that fails for another reason than space stops the node,
// since only another boot can use it again.
func (n *Node) finishDiskWork(page *step.Loaded, err error) {
	work := n.queue[0]
	n.queue[0] = diskWork{}
	n.queue, n.busy = n.queue[1:], false
	n.finished++
	switch {
	case work.wipe:
	case work.read != nil && err != nil:
		n.stop(err)
		return
	case work.read != nil:
		n.emit(page)
	case err != nil && !outOfSpace(err):
		n.stop(fmt.Errorf("cannot write to %s: %w", n.options.Store, err))
		return
	default:
		n.emit(n.committed(work, err))
	}
	n.startDiskWork()
}

// committed returns the result of a commit. One that failed or was aborted aborts those that the process has already issued.
func (n *Node) committed(work diskWork, err error) *step.Committed {
	result := &step.Committed{ID: work.commit.ID, Strict: work.commit.Strict}
	switch {
	case work.aborted:
		result.Err = step.Aborted
	case err != nil:
		result.Err = step.QuotaExceeded
		if !n.isFull() {
			n.logFull(err)
		}
		n.full, n.refusedAt = true, time.Now()
	case len(work.commit.Put) > 0:
		n.full = false
	}
	if result.Err != 0 {
		for i := range n.queue {
			n.queue[i].aborted = true
		}
	}
	return result
}

// refusalMemory is three times the period in which a node repeats a commit that has failed.
const refusalMemory = 6 * time.Second

// isFull reports whether the store lacks space. One successful commit does not prove the opposite: small ones fit into free pages
// while the operations still wait. But for as long as those wait, their commit fails again and again.
func (d *disk) isFull() bool { return d.full || time.Since(d.refusedAt) < refusalMemory }

func (n *Node) logFull(err error) {
	if n.options.MaxStore > 0 && isError(err, bolterrors.ErrMaxSizeReached) {
		n.logf("%s has reached its limit of %d bytes; nothing more becomes durable here until that is raised", n.options.Store, n.options.MaxStore)
		return
	}
	n.logf("%s has no space left; nothing more becomes durable here until it has", n.options.Store)
}

func outOfSpace(err error) bool {
	all := []error{syscall.ENOSPC, syscall.EDQUOT, syscall.EFBIG, bolterrors.ErrMaxSizeReached}
	return slices.ContainsFunc(all, func(full error) bool { return isError(err, full) })
}

// isError also compares texts, because bbolt does not wrap the error of growing its file.
func isError(err, target error) bool {
	return errors.Is(err, target) || strings.HasSuffix(err.Error(), target.Error())
}
