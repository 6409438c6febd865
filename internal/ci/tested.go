package ci

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// This file has what every output says about the test itself: which binary ran, and why the search was not directed.

// Binary names the commit that this program was built from, and whose node it is known to have.
func (o *Options) Binary() string {
	build := scenarios.Build()
	text := "commit " + build.Commit
	if build.Commit == "" {
		text = "an unknown commit"
	}
	if build.Dirty {
		text += " with uncommitted changes"
	}
	if build.Tested != "" {
		text += " with the mutant " + build.Tested
	}
	if o.NodeOf != "" {
		text += ", which has the node of " + o.NodeOf
	}
	return text
}

const notDirectedTitle = "the search is not directed"

// notDirected records and says why the search is not directed.
func (r *runner) notDirected(why string) {
	r.report.Undirected = why
	r.sayOnly(notDirectedTitle + ": " + why)
	corpusWasToBeRead := r.Corpus != "" && (r.Since != "" || r.Undirected != "")
	if !corpusWasToBeRead {
		return
	}
	_, err := os.Stat(r.Corpus)
	if errors.Is(err, fs.ErrNotExist) {
		r.say("the corpus " + r.Corpus + " does not exist")
	}
}

// remarks returns the sentences that stand under the outcome.
func (r *Report) remarks() (list []string) {
	if r.Binary != "" {
		list = append(list, "The binary is of "+r.Binary+".")
	}
	if r.Undirected != "" {
		list = append(list, "The search is not directed: "+r.Undirected+".")
	}
	return list
}

func (r *Report) remarkAnnotations() (list []Annotation) {
	if r.Binary != "" {
		list = append(list, Annotation{Level: "notice", Title: r.Shard.qualify("the binary that ran"), Text: "It is of " + r.Binary + "."})
	}
	if r.Undirected != "" {
		list = append(list, Annotation{Level: "notice", Title: r.Shard.qualify(notDirectedTitle), Text: r.Undirected})
	}
	return list
}

// remarkProperties returns the remarks as properties of a JUnit suite.
func (r *Report) remarkProperties() (list []results.Setting) {
	if r.Binary != "" {
		list = append(list, results.Setting{Name: "binary", Value: r.Binary})
	}
	if r.Undirected != "" {
		list = append(list, results.Setting{Name: "search", Value: "not directed: " + r.Undirected})
	}
	return list
}

// maxNotices limits the notices in a report, since a search may have one for each run.
const maxNotices = 50

// notices collects what ci has said in the terminal, for the other outputs. Parallel runs add to it.
type notices struct {
	mu   sync.Mutex
	list []string
}

func (n *notices) add(text string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	switch {
	case slices.Contains(n.list, text):
	case len(n.list) < maxNotices:
		n.list = append(n.list, text)
	case len(n.list) == maxNotices:
		n.list = append(n.list, "further notes are only in the log")
	}
}

func (n *notices) all() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.list)
}

// say passes on a notice, and keeps it for the report.
func (r *runner) say(what string) {
	r.notices.add(what)
	r.sayOnly(what)
}

// sayOnly passes on a notice that the report has in another place.
func (r *runner) sayOnly(what string) {
	if r.Say != nil {
		r.Say(what)
	}
}
