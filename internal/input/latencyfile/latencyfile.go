package latencyfile

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/textfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
)

// Limits of a file.
const (
	maxBytes = 256 << 20 // after decompression
	maxSites = 4096
	maxCells = (maxSites + 8) * (maxSites + 8) // cells of a table, or values of JSON or GML
	maxDepth = 32                              // of brackets in JSON and GML

	minLatency = time.Microsecond
	maxLatency = time.Hour
)

// The values of Options.Times.
const (
	RoundTrip = "round-trip"
	OneWay    = "one-way"
)

// Options holds what the scenario says about a file.
type Options struct {
	Unit  string // of numbers without one: s, ms or us; if empty, the file's heading decides, or else its format or the median
	Times string // RoundTrip or OneWay; if empty, the file's heading decides, or else its format

	// FirstGuess takes a median of at least 10 for milliseconds and any other for seconds,
	// for plans that do not record theirs.
	FirstGuess bool
}

// File is a latency file that has been read.
type File struct {
	Sites *netsim.Sites
	Unit  string   // in which numbers without one were read; empty if there are none
	Times string   // RoundTrip or OneWay
	Notes []string // what was assumed or ignored

	Rates map[string]Rates // by the name of each site that has any
}

// Read reads a latency file, which may be gzipped. Errors give the line, counted from 1.
func Read(b []byte, o Options) (*File, error) {
	b, err := decompress(b)
	if err != nil {
		return nil, err
	}
	if b, err = textfile.Decode(b); err != nil {
		return nil, err
	}
	read := readTable
	switch head := b[:min(len(b), 1<<16)]; {
	case jsonStart.Match(jsonNoise.ReplaceAll(head, nil)):
		read = readJSON
	case gmlStart.Match(head):
		read = readGML
	}
	m, err := read(b)
	if err != nil {
		return nil, err
	}
	return m.resolve(o)
}

var (
	jsonStart = regexp.MustCompile(`^\s*(\{|\[\s*[\[{\]])`)
	gmlStart  = regexp.MustCompile(`(?m)^\s*graph\s*\[`)
)

func decompress(b []byte) ([]byte, error) {
	switch {
	case bytes.HasPrefix(b, []byte("PK\x03\x04")), bytes.HasPrefix(b, []byte("\xd0\xcf\x11\xe0")):
		return nil, errors.New("this is a spreadsheet or a zip archive; save the table as CSV")
	case bytes.HasPrefix(b, []byte("\xfd7zXZ")):
		return nil, errors.New("this file is compressed with xz; unpack it, or use gzip")
	case bytes.HasPrefix(b, []byte{0x1f, 0x8b}):
		z, err := gzip.NewReader(bytes.NewReader(b))
		if err == nil {
			b, err = io.ReadAll(io.LimitReader(z, maxBytes+1))
		}
		if err != nil {
			return nil, fmt.Errorf("the gzip data is damaged: %w", err)
		}
	}
	if len(b) > maxBytes {
		return nil, fmt.Errorf("over %d MiB of text, the limit", maxBytes>>20)
	}
	return b, nil
}

// measurements is the content of a file before its numbers are read.
type measurements struct {
	names    []string
	index    map[string]int // of names, by siteKey
	labelled bool           // the file names its sites
	cells    []cell
	headings []string // titles and column names, which may state the unit
	graph    bool     // the cells are edges, and latencies are those of the shortest paths
	samples  bool     // a direction may have several cells, whose median is its latency
	notes    []string
	rates    []Rates // of a graph, by site
}

// cell is the latency from one site to another, as written.
type cell struct {
	from, to, line int32
	text           string
}

// siteKey returns the form in which names are compared, so that two spellings do not make two sites.
func siteKey(name string) string { return strings.ToLower(strings.TrimSuffix(name, ".")) }

// site returns the index of a site, and adds it if it is new.
func (m *measurements) site(name string, line int) (int, error) {
	if i, ok := m.index[siteKey(name)]; ok {
		return i, nil
	}
	switch {
	case name == "":
		return 0, fmt.Errorf("line %d: a site has no name", line)
	case len(m.names) == maxSites:
		return 0, fmt.Errorf("line %d: over %d sites, the limit", line, maxSites)
	case m.index == nil:
		m.index = map[string]int{}
	}
	m.index[siteKey(name)] = len(m.names)
	m.names = append(m.names, name)
	return len(m.names) - 1, nil
}

func (m *measurements) add(from, to, line int, text string) {
	if !isGap(text) {
		m.cells = append(m.cells, cell{int32(from), int32(to), int32(line), text})
	}
}

// addPair is add for sites given by name.
func (m *measurements) addPair(from, to string, line int, text string) error {
	i, err := m.site(from, line)
	if err != nil {
		return err
	}
	j, err := m.site(to, line)
	m.add(i, j, line, text)
	return err
}

// errorAt returns an error about a cell.
func (m *measurements) errorAt(c cell, format string, args ...any) error {
	if !m.labelled {
		return fmt.Errorf("line %d, column %d: %s", c.line, c.to+1, fmt.Sprintf(format, args...))
	}
	return fmt.Errorf("line %d, from %s to %s: %s", c.line, quote(m.names[c.from]), quote(m.names[c.to]), fmt.Sprintf(format, args...))
}

// quote quotes text from the file for a message, and shortens it.
func quote(text string) string {
	if len(text) > 60 {
		return fmt.Sprintf("%.40q…", text)
	}
	return fmt.Sprintf("%q", text)
}
