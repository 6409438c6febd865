package fleet

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Draws holds what is needed to turn a recipe into a run; see search.Swarm.
type Draws struct {
	Seed      uint64            `json:"seed"`
	Nodes     int               `json:"nodes,omitempty"`
	Set       map[string]string `json:"set,omitempty"`
	Scenarios []string          `json:"scenarios,omitempty"` // as YAML; empty means random scenarios
	Against   search.Against    `json:"against,omitzero"`
	Lines     []search.Lines    `json:"lines,omitempty"` // by index of Scenarios
	MaxNodes  int               `json:"max_nodes,omitempty"`
	Generator int               `json:"generator,omitempty"`

	Extensions     []string   `json:"extensions,omitempty"`      // the names of those that join every run
	BaseExtensions [][]string `json:"base_extensions,omitempty"` // those of each scenario, by index of Scenarios
}

// swarm returns the equivalent search.Swarm, with those of a worker's extensions that the sweep names.
func (d *Draws) swarm(have scenarios.Extensions) (w search.Swarm, err error) {
	w = search.Swarm{Seed: d.Seed, Nodes: d.Nodes, Set: d.Set, Against: d.Against, MaxNodes: d.MaxNodes, Generator: d.Generator}
	w.Extensions, err = have.Select(d.Extensions)
	if err != nil {
		return w, err
	}
	for i, text := range d.Scenarios {
		base := search.BaseText{YAML: text}
		if i < len(d.Lines) {
			base.Lines = d.Lines[i]
		}
		if i < len(d.BaseExtensions) {
			base.Extensions, err = have.Select(d.BaseExtensions[i])
			if err != nil {
				return w, err
			}
		}
		w.Bases = append(w.Bases, base.Parse)
	}
	return w, nil
}

// spec describes a sweep to its workers. Workers of another build read only the first three fields.
type spec struct {
	Build   Build            `json:"build"`
	Session string           `json:"session"` // unique to each coordinator process
	Lead    string           `json:"lead"`    // the coordinator's HOST/PID
	Draws   Draws            `json:"draws"`
	Limits  scenarios.Limits `json:"limits"`
	Repeat  float64          `json:"repeat"`
	Strict  bool             `json:"strict,omitempty"`
	AckWait time.Duration    `json:"ack_wait_ns"`
	Tries   int              `json:"tries"`
}

// job is one run to execute.
type job struct {
	Session string `json:"session"`
	Number  int    `json:"number"`
	Recipe  string `json:"recipe"`

	recipe search.Recipe
}

// result is a finished run. If Error is set, the scenario or the worker's machine prevented the run.
type result struct {
	Session  string          `json:"session"`
	Number   int             `json:"number"`
	Recipe   string          `json:"recipe"`
	Worker   string          `json:"worker"`
	Error    string          `json:"error,omitempty"`
	Scenario string          `json:"scenario,omitempty"`
	Seed     uint64          `json:"seed,omitempty"`
	Luck     uint64          `json:"luck,omitempty"`
	Nodes    int             `json:"nodes,omitempty"`
	Outcome  results.Outcome `json:"outcome,omitempty"`
	Checker  string          `json:"checker,omitempty"`
	Why      string          `json:"why,omitempty"`
	Sort     string          `json:"sort,omitempty"`
	Digest   string          `json:"digest,omitempty"`
	Events   uint64          `json:"events,omitempty"`
	Virtual  time.Duration   `json:"virtual_ns,omitempty"`
	Took     time.Duration   `json:"took_ns,omitempty"`
	Bare     time.Duration   `json:"bare_ns,omitempty"`
	Around   time.Duration   `json:"around_ns,omitempty"`
	Spent    time.Duration   `json:"spent_ns,omitempty"`
	Repeated bool            `json:"repeated,omitempty"`
	Names    []string        `json:"features,omitempty"`
	Data     []results.File  `json:"data,omitempty"`
	Warnings []string        `json:"warnings,omitempty"`
	Find     string          `json:"find,omitempty"` // object store directory with the plan and record

	Cases search.CaseTally `json:"cases,omitempty"`
	Log   []byte           `json:"log,omitempty"`

	recipe search.Recipe
	record *results.Record
	plan   []byte
}

func newResult(session, find string, r *search.SweepRun) *result {
	return &result{
		Session: session, Number: r.Number, Recipe: r.Recipe.String(), Worker: r.Worker, Scenario: r.Scenario, Seed: r.Seed, Luck: r.Luck, Nodes: r.Nodes,
		Outcome: r.Outcome, Checker: r.Checker, Why: r.Why, Sort: r.Sort, Digest: r.Digest, Events: r.Events, Virtual: r.Virtual, Took: r.Took, Bare: r.Bare,
		Around: r.Around, Spent: r.Spent, Repeated: r.Repeated, Names: r.Names, Data: r.Data, Find: find, Warnings: r.Warnings, Cases: r.Cases, Log: r.Log,
	}
}

func (r *result) run() *search.SweepRun {
	return &search.SweepRun{
		Number: r.Number, Recipe: r.recipe, Worker: r.Worker, Scenario: r.Scenario, Seed: r.Seed, Luck: r.Luck, Nodes: r.Nodes,
		Outcome: r.Outcome, Checker: r.Checker, Why: r.Why, Sort: r.Sort, Digest: r.Digest, Events: r.Events, Virtual: r.Virtual, Took: r.Took, Bare: r.Bare,
		Around: r.Around, Spent: r.Spent, Repeated: r.Repeated, Names: r.Names, Data: r.Data, Warnings: r.Warnings, Cases: r.Cases,
	}
}

// Limits on decoded messages.
const (
	maxNumber = 1 << 40
	maxText   = 256 << 10
	maxNames  = 1 << 16
)

var (
	hexadecimal  = regexp.MustCompile(`^([0-9a-f]{2}){1,64}$`)
	scenarioName = regexp.MustCompile(`^[^ /\\@\x00-\x1f]{1,200}$`) // becomes part of a path
	identifier   = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_-]{0,127}$`)
	workerName   = regexp.MustCompile(`^[A-Za-z0-9._-]{1,255}/[0-9]{1,10}$`)
)

// decodeSpec decodes a spec. For another build's spec it decodes only Build, Session and Lead.
func decodeSpec(b []byte, ours Build) (s spec, same bool, err error) {
	var head struct {
		Build   Build  `json:"build"`
		Session string `json:"session"`
		Lead    string `json:"lead"`
	}
	if err := json.Unmarshal(b, &head); err != nil {
		return s, false, fmt.Errorf("not a sweep description: %w", err)
	}
	if !identifier.MatchString(head.Session) {
		return s, false, errors.New("session: missing or malformed")
	}
	s = spec{Build: head.Build, Session: head.Session, Lead: head.Lead}
	if !s.Build.same(ours) {
		return s, false, nil
	}
	if err := decodeStrict(b, &s); err != nil {
		return s, true, err
	}
	switch {
	case s.AckWait < time.Millisecond || s.AckWait > time.Hour:
		err = fmt.Errorf("ack_wait_ns: %v is not in 1ms..1h", s.AckWait)
	case s.Tries < 1:
		err = fmt.Errorf("tries: %d is less than 1", s.Tries)
	case !(s.Repeat >= 0 && s.Repeat <= 1):
		err = fmt.Errorf("repeat: %g is not in 0..1", s.Repeat)
	}
	return s, true, err
}

func decodeJob(b []byte) (j job, err error) {
	if err := decodeStrict(b, &j); err != nil {
		return j, err
	}
	if !identifier.MatchString(j.Session) {
		return j, errors.New("session: missing or malformed")
	}
	j.recipe, err = recipeOf(j.Number, j.Recipe)
	return j, err
}

func recipeOf(n int, text string) (search.Recipe, error) {
	if n < 0 || int64(n) > maxNumber {
		return nil, fmt.Errorf("number: %d is not a valid run number", n)
	}
	r, err := search.ParseRecipe(text)
	if err != nil {
		return nil, fmt.Errorf("recipe: %w", err)
	}
	if !r.BelongsTo(n) || r.String() != text {
		return nil, fmt.Errorf("recipe: %q does not belong to run %d", text, n)
	}
	return r, nil
}

func decodeResult(b []byte) (r result, err error) {
	if err := decodeStrict(b, &r); err != nil {
		return r, err
	}
	if r.recipe, err = recipeOf(r.Number, r.Recipe); err != nil {
		return r, err
	}
	bad := func(field, what string) (result, error) { return r, fmt.Errorf("%s: %s", field, what) }
	switch {
	case !identifier.MatchString(r.Session):
		return bad("session", "missing or malformed")
	case !workerName.MatchString(r.Worker):
		return bad("worker", "not of the form HOST/PROCESS")
	case r.Error != "" && (r.Outcome != "" || r.Digest != "" || r.Names != nil || r.Find != ""):
		return bad("error", "set together with a result")
	case r.Error != "":
		return r, nil
	case !scenarioName.MatchString(r.Scenario):
		return bad("scenario", "not a scenario name")
	case r.Nodes < 0:
		return bad("nodes", "it is negative")
	case !slices.Contains(results.Outcomes(), r.Outcome):
		return bad("outcome", fmt.Sprintf("%q is not an outcome", r.Outcome))
	case r.Outcome == results.Pass && r.Sort != "":
		return bad("sort", "set for a run that passed")
	case r.Digest == "" && r.Outcome == results.Pass, r.Digest != "" && !hexadecimal.MatchString(r.Digest):
		return bad("digest", "it is missing or not hexadecimal")
	case r.Find != "" && (!identifier.MatchString(r.Find) || r.Sort == ""):
		return bad("find", "not a finding's directory")
	case min(r.Virtual, r.Took, r.Bare, r.Around, r.Spent) < 0:
		return bad("took_ns", "a time is negative")
	case len(r.Names) > maxNames:
		return bad("features", "there are too many")
	}
	for i, n := range r.Names {
		if n == "" || i > 0 && r.Names[i-1] >= n {
			return bad("features", "they are not in ascending order")
		}
	}
	for _, c := range r.Cases {
		counts := slices.AppendSeq([]int{c.Checked, c.Warnings, c.FailedRuns}, maps.Values(c.Skipped))
		counts = slices.AppendSeq(counts, maps.Values(c.Excused))
		if slices.Min(counts) < 0 {
			return bad("cases", "a count is negative")
		}
	}
	for _, f := range r.Data {
		if f.Name == "" || !hexadecimal.MatchString(f.SHA256) {
			return bad("data", "a file has no name or hash")
		}
	}
	return r, nil
}

// decodeStrict decodes exactly one JSON value and rejects unknown fields.
func decodeStrict(b []byte, to any) error {
	if !utf8.Valid(b) {
		return errors.New("it is not UTF-8")
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(to); err != nil {
		return err
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return errors.New("unexpected data after the value")
	}
	return nil
}

// encode marshals a value that is always representable in JSON.
func encode(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

// clip truncates a text to a length that can be sent.
func clip(text string) string {
	if len(text) <= maxText {
		return text
	}
	cut := text[:maxText]
	for !utf8.ValidString(cut) {
		cut = cut[:len(cut)-1]
	}
	return cut + "…"
}
