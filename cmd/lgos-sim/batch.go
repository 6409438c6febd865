package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// excusedWord stands for the outcome of a run that passes only as one of several seeds.
const excusedWord = "excused"

// batchOutcome returns the word for a run in the tally and the index.
func batchOutcome(r *results.Record) string {
	outcome := r.Grade().Outcome
	if outcome == results.Pass && slices.ContainsFunc(r.Grades(), func(g results.Grade) bool { return g.Excused }) {
		return excusedWord
	}
	return string(outcome)
}

// seedsShown is how many seeds a line about an idle checker or fault lists.
const seedsShown = 8

// summarizeSeeds takes the seeds of each scenario and size together. It prints their task times, and applies
// results.ExcuseMinorities and prints its counts.
func summarizeSeeds(p *printer, jobs []job, finished []jobResult) {
	type batch struct {
		name, file string
		nodes      int
	}
	var order []batch
	records := map[batch][]*results.Record{}
	for i, d := range finished {
		if d.record == nil {
			continue
		}
		b := batch{d.record.Title(), jobs[i].file, d.record.Nodes}
		if records[b] == nil {
			order = append(order, b)
		}
		records[b] = append(records[b], d.record)
	}
	for _, b := range order {
		p.taskTimesOfSeeds(records[b], len(order) == 1 || p.verbose)
		for _, c := range results.ExcuseMinorities(records[b]) {
			switch {
			case c.Minority():
				p.row(excusedWord+" ", fmt.Sprintf("%s: %s (%s)", b.name, c, seedList(c.Seeds)))
			case c.Runs > 1:
				p.row("idle    ", fmt.Sprintf("%s: %s; only fewer than half are excused", b.name, c))
			}
		}
	}
}

func seedList(seeds []uint64) string {
	var texts []string
	for _, seed := range seeds[:min(len(seeds), seedsShown)] {
		texts = append(texts, strconv.FormatUint(seed, 10))
	}
	if len(seeds) > seedsShown {
		texts = append(texts, "…")
	}
	return strings.Join(texts, ", ")
}

// tally counts the runs by outcome: "17 as expected, 3 excused".
func tally(records []*results.Record) string {
	counts := map[string]int{}
	known := 0
	for _, r := range records {
		counts[batchOutcome(r)]++
		if len(r.KnownDefects()) > 0 {
			known++
		}
	}
	var parts []string
	add := func(word, label string) {
		if counts[word] > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", counts[word], label))
		}
	}
	add(string(results.Pass), "as expected")
	add(excusedWord, excusedWord)
	for _, o := range results.Outcomes()[1:] {
		add(string(o), string(o))
	}
	if known > 0 {
		return fmt.Sprintf("%s; a known defect caused violations in %d", strings.Join(parts, ", "), known)
	}
	return strings.Join(parts, ", ")
}
