// Package apps defines how the checkers describe an application: a table of its operation kinds and requests, and an
// oracle for its views. The tables are written apart from the node's, and a test compares the two. Each application is
// a package below this one, and package all lists them.
package apps

import (
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// App describes one application, or one group of the node's built-in requests.
type App struct {
	Name     string
	Kinds    map[string]model.Kind        // the kinds of operation, by name
	Requests map[string]Request           // by the name in the "do" field
	Rules    map[string]model.VertexRules // its domain rules, by type of vertex
	Lenses   []model.Lens                 // the changes of its graph format
	Meanings Meanings                     // of the fields that several requests share; a request's own take precedence

	Projection *Projection // if the application is declared as one

	// Critical, in the one application that has goals, reports whether a task is on a critical path of its goal from a day on.
	Critical func(s *Scene, task ID, today int64) bool
	// Blocks is set in the one application that has documents.
	Blocks BlockReader

	// NewOracle, if not nil, returns the checks of the application's views for one run. It declares their properties in
	// the table of the convergence checker.
	NewOracle func(Env, *report.Table) Oracle
}

// Request describes one kind of request.
type Request struct {
	model.RequestTraits
	About     string   // what it does, in sentences for the reference
	Meanings  Meanings // of its fields, apart from those in App.Meanings
	ForAgents bool     // an agent may make it: as a query if it is read-only, and otherwise as a proposal

	// Released generators sample requests and their fields from these tables, so they must not see what has been added since v0.7.
	IsUnsampled     bool
	UnsampledFields []string

	Schema       Schema       // its fields
	InRelease5   *Schema      // its fields in node release 5, if a later one takes more; generator 2 keeps to these
	MinSchema    uint8        // a host whose operation schema is older must deny it; 0 means 1
	Precondition Precondition // nil if the host's state never forbids it
	Projected    bool         // it is a write or a view of a Projection, whose Precondition takes no model.RequestArgs
	Writes       Expectation  // what its operation must say; nil if the node must sign none
	ByService    bool         // a host that runs services also signs its kind unasked, which the application's oracle checks
	Check        Check        // for built-in requests; an application has an Oracle
	Reads        ReadShape    // if Check is CheckPropertyRead

	Analysis *Analysis // if it has workers run a graph kernel

	// Render, for a request that a graph.view task may name, returns its reply in a state, given its valid fields.
	Render func(g *views.Graph, mode cbor.DecMode, fields []byte) any
}

// Meanings maps the names of fields to phrases for the reference. A phrase may end in its choices or its default, as
// scenarios/internal/refgen explains. After a change, run `go generate ./scenarios`.
type Meanings = map[string]string

// Described returns the request with its About and Meanings, for rows that a function builds.
func (r Request) Described(about string, meanings Meanings) Request {
	r.About = about
	r.Meanings = meanings
	return r
}

// Check selects one of the convergence checker's own checks for a request.
type Check uint8

// Checks of replies, and of the operations of writes whose meaning depends on the host's state.
const (
	CheckPropertyRead Check = iota + 1
	CheckCursors
	CheckOperationCount
	CheckExport
	CheckImport
	CheckListing // the reply's "elements" count as shown to the client
	CheckQuery   // a listing that is compared with a naive evaluation
	CheckMarkIntent
	CheckListIntent
)

// ReadShape describes the reply to a read of one property.
type ReadShape struct {
	ValueType string // in the specifications' state
	Field     string // of the reply
	Empty     byte   // the CBOR of an empty value
}

// Catalog merges the tables of several applications.
type Catalog struct {
	model.Vocabulary
	Apps     []App
	Critical func(s *Scene, task ID, today int64) bool // see App; nil if none has it
	Blocks   BlockReader                               // likewise
	rows     map[string]Row
}

// Row is a request's description, with the index of its application in Catalog.Apps.
type Row struct {
	Request
	App int
}

// NewCatalog merges tables. It panics if two of them describe the same kind, request or type of vertex.
func NewCatalog(list ...App) *Catalog {
	c := &Catalog{Apps: list, rows: map[string]Row{}}
	c.Kinds, c.Requests = map[string]model.Kind{}, map[string]model.RequestTraits{}
	for i := range list {
		app := &list[i]
		c.Lenses = append(c.Lenses, app.Lenses...)
		if app.Critical != nil {
			c.Critical = app.Critical
		}
		if app.Blocks != nil {
			c.Blocks = app.Blocks
		}
		for _, name := range slices.Sorted(maps.Keys(app.Kinds)) {
			if _, taken := c.Kinds[name]; taken {
				panic("checkers: " + app.Name + " describes kind " + name + " a second time")
			}
			c.Kinds[name] = app.Kinds[name]
		}
		for _, name := range slices.Sorted(maps.Keys(app.Rules)) {
			if !c.AddRules(name, app.Rules[name]) {
				panic("checkers: " + app.Name + " has rules for type " + name + " a second time")
			}
		}
		for _, name := range slices.Sorted(maps.Keys(app.Requests)) {
			if _, taken := c.rows[name]; taken {
				panic("checkers: " + app.Name + " describes request " + name + " a second time")
			}
			c.rows[name], c.Requests[name] = Row{app.Requests[name], i}, app.Requests[name].RequestTraits
		}
	}
	return c
}

// Lookup returns the description of a request, and whether there is one.
func (c *Catalog) Lookup(name string) (Row, bool) {
	row, ok := c.rows[name]
	return row, ok
}
