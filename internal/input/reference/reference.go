// Package reference describes everything that a scenario file can name: keys, workloads, faults, Byzantine strategies,
// requests and metrics. The commands list and describe print it, and the JSON Schema and six pages of
// docs/reference are rendered from it.
//
// The entries are extracted from the declarations by `go generate ./scenarios`; see scenarios/internal/refgen.
package reference

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

// Topic is one class of entries.
type Topic struct{ Plural, Singular string }

// The singular names of the topics.
const (
	Key      = "key"
	Workload = "workload"
	Fault    = "fault"
	Strategy = "strategy"
	Request  = "request"
	Metric   = "metric"
)

// Topics returns all topics.
func Topics() []Topic {
	return []Topic{{"keys", Key}, {"workloads", Workload}, {"faults", Fault}, {"byzantine", Strategy}, {"requests", Request}, {"metrics", Metric}}
}

// FindTopic returns the topic that has this plural or singular name, in any case.
func FindTopic(name string) (Topic, bool) {
	if name = strings.ToLower(name); name == "strategies" {
		name = Strategy
	}
	for _, t := range Topics() {
		if name == t.Plural || name == t.Singular {
			return t, true
		}
	}
	return Topic{}, false
}

// TopLevel is the name of the entry that lists the top-level keys of a file.
const TopLevel = "scenario"

// Entry describes one mapping of keys, one kind of workload, fault or strategy, one request or one metric.
type Entry struct {
	Topic  string  `json:"topic"`
	Name   string  `json:"name"`            // in a metric's, * stands for any text
	Group  string  `json:"group,omitempty"` // the application of a request; the source of a metric
	About  string  `json:"about"`
	Fields []Field `json:"fields,omitempty"`
	Short  string  `json:"short,omitempty"` // the key that a single value in place of the mapping stands for
}

// The types of fields. The fields of requests have further ones.
const (
	Text         = "text"
	Integer      = "integer"
	Number       = "number"
	Time         = "time"
	Size         = "size"
	Rate         = "rate"
	Percent      = "percentage"
	NodeRelease  = "integer or newest"
	NumberOrTime = "number or time"
	Boolean      = "true or false"
	Hosts        = "host numbers"
	Any          = "any value"
	Mapping      = "mapping"
)

// Field describes one key of an entry. Its texts put other keys in backquotes.
type Field struct {
	Key      string `json:"key"`
	Type     string `json:"type"`           // one of the above, or the topic of which the value is a kind
	Keys     string `json:"keys,omitempty"` // of a mapping with fixed keys: the entry that lists them
	List     bool   `json:"list,omitempty"` // the value is a list of that type
	Choices  string `json:"choices,omitempty"`
	Required bool   `json:"required,omitempty"`
	Default  string `json:"default,omitempty"` // in words; empty if it is 0, false or nothing
	About    string `json:"about"`
}

// TypeText returns the type as the reader sees it.
func (f Field) TypeText() string {
	switch {
	case !f.List:
		return f.Type
	case f.Type == Text || f.Type == Any || f.Type == Hosts:
		return "list"
	}
	return "list of " + f.Type + "s"
}

// DefaultText says what holds if the field is left out. It is empty if that is 0, false or nothing.
func (f Field) DefaultText() string {
	if f.Required {
		return "required"
	}
	return f.Default
}

// Entries is a list of entries, by topic.
type Entries []Entry

//go:embed entries.json
var entriesJSON []byte

// All returns every entry. The caller must not modify them.
var All = sync.OnceValue(func() (all Entries) {
	if err := json.Unmarshal(entriesJSON, &all); err != nil {
		panic("reference: entries.json is damaged; run go generate ./scenarios: " + err.Error())
	}
	return all
})

// Of returns the entries of one topic.
func (all Entries) Of(topic string) Entries {
	return slices.DeleteFunc(slices.Clone(all), func(e Entry) bool { return e.Topic != topic })
}

// Names returns the name of each entry.
func (all Entries) Names() (names []string) {
	for _, e := range all {
		names = append(names, e.Name)
	}
	return names
}

// Named returns the entries with a name, spelled as a file may spell it. A metric may also be named as SOURCE/NAME, by a
// name that matches its pattern, or with the suffix of one of its statistics.
func (all Entries) Named(name string) Entries {
	found := slices.DeleteFunc(slices.Clone(all), func(e Entry) bool { return yamlfile.Match(name, []string{e.Name}) == "" })
	if len(found) > 0 {
		return found
	}
	metrics := all.Of(Metric)
	if source, rest, ok := strings.Cut(name, "/"); ok {
		if slices.Contains(All().Of(Fault).Names(), source) {
			source = "effects"
		}
		return slices.DeleteFunc(metrics, func(e Entry) bool { return e.Group != source }).Named(rest)
	}
	for _, e := range metrics {
		before, after, pattern := strings.Cut(e.Name, "*")
		rest, begins := strings.CutPrefix(name, before)
		if text, ends := strings.CutSuffix(rest, after); pattern && begins && ends {
			e.Name, e.About = name, strings.ReplaceAll(e.About, "*", cmp.Or(text, "*"))
			return Entries{e}
		}
	}
	if base := statistic.ReplaceAllString(name, ""); base != name {
		return metrics.Named(base)
	}
	return nil
}

var statistic = regexp.MustCompile(` (p[\d.]+|p\([\d.]+\)|count)$`)

// MetricNames says how to read the names of metrics.
const MetricNames = "In a name, `*` stands for any text. Where two sources have the same name, write SOURCE/NAME. For a distribution, " +
	"add `count` or any percentile, such as `p95` or `p99.9`; a record has `p50`, `p90`, `p99` and `p100`. A run has only the metrics that apply to it."
