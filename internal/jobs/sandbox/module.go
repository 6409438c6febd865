package sandbox

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

const magic = "\x00asm\x01\x00\x00\x00"

// The ids of sections.
const (
	customSection = iota
	typeSection
	importSection
	functionSection
	tableSection
	memorySection
	globalSection
	exportSection
	startSection
	elementSection
	codeSection
	dataSection
	dataCountSection
	tagSection
)

// Limits on a module's structure, which bound what the engine allocates for it.
const (
	pageSize     = 64 << 10
	maxItems     = 1 << 17 // of a section, a br_table, all tables, or all segments that fill no table
	maxTables    = 16
	maxParams    = 64
	maxResults   = 16
	maxLocals    = 4096
	maxBody      = 1 << 20
	maxNesting   = 1 << 14
	maxLocalUses = 1 << 22 // locals times blocks of one function: the compiler may track each pair
)

// The globals that the instrumentation adds after the module's own, and exports.
const (
	fuelGlobal  = iota // i64: the fuel that is left
	depthGlobal        // i32: the depth of the caller
	causeGlobal        // i32: why the instrumentation trapped, unless it was for lack of fuel

	reservedPrefix = "lgos:"
	fuelExport     = reservedPrefix + "fuel"
	depthExport    = reservedPrefix + "depth"
	causeExport    = reservedPrefix + "cause"
)

// Values of causeGlobal.
const (
	causeDepth = iota + 1
	causeMemory
)

const (
	entry       = agent.EntryPrefix + "1" // the export that runs an agent
	initializer = "_initialize"           // an optional export that is called first
)

// rewriter checks a module and adds metering to it.
type rewriter struct {
	Profile
	params    []uint32 // by type: the number of parameters
	functions []uint32 // by function that the module defines: its type
	globals   uint32   // the module's own
	formats   []string // those that its exports state
	hasMemory bool
	pageCount uint32 // of the memory at the start
	namesData bool   // the module has a data count, so its code may refer to segments by index
}

// instrument returns a module that behaves like the given one, except that it counts fuel, limits its call depth, traps
// if its memory cannot grow, and computes only canonical NaNs. It refuses what agents may not use. It leaves type
// checking to the engine, but checks every index through which the module could reach what was added.
func instrument(module []byte, profile Profile) ([]byte, error) {
	if len(module) > agent.MaxModule {
		return nil, fmt.Errorf("it has %d bytes; the limit is %d", len(module), agent.MaxModule)
	}
	rest, ok := bytes.CutPrefix(module, []byte(magic))
	if !ok {
		return nil, errors.New("it is not a WebAssembly module")
	}
	sections, err := splitSections(rest, profile.sectionOrder())
	if err != nil {
		return nil, err
	}
	w, out := &rewriter{Profile: profile}, append(make([]byte, 0, 2*len(module)), magic...)
	if err := w.checkFormat(sections[exportSection]); err != nil && !profile.Library {
		return nil, err
	}
	for _, id := range profile.sectionOrder() {
		content, present := sections[id]
		if !present && id != globalSection {
			continue
		} else if !present {
			content = []byte{0}
		}
		r := &reader{rest: content}
		if content = w.section(id, r); len(r.rest) > 0 {
			r.fail("section %d has trailing bytes", id)
		}
		if r.err != nil {
			return nil, r.err
		}
		out = append(binary.AppendUvarint(append(out, id), uint64(len(content))), content...)
	}
	if !w.hasMemory {
		return nil, errors.New("it has no memory")
	}
	return out, nil
}

func (p Profile) sectionOrder() []byte {
	order := []byte{typeSection, importSection, functionSection, tableSection, memorySection}
	if p.Library {
		order = append(order, tagSection)
	}
	return append(order, globalSection, exportSection, startSection, elementSection, dataCountSection, codeSection, dataSection)
}

// splitSections returns the content of each section. It drops custom sections.
func splitSections(b, allowed []byte) (map[byte][]byte, error) {
	r, sections := &reader{rest: b}, map[byte][]byte{}
	for len(r.rest) > 0 {
		id, content := r.byte(), r.bytes()
		if at := slices.Index(allowed, id); at >= 0 {
			sections[id], allowed = content, allowed[at+1:]
		} else if id != customSection {
			r.fail("section %d is unknown or out of order", id)
		}
	}
	return sections, r.err
}

// checkFormat comes before all other checks, because a module of a later format may fail them for that very reason.
func (w *rewriter) checkFormat(exports []byte) error {
	r := &reader{rest: exports}
	r.each(maxItems, "exports", func() {
		if format, ok := strings.CutPrefix(string(r.bytes()), agent.EntryPrefix); ok {
			w.formats = append(w.formats, format)
		}
		r.byte()
		r.u32()
	})
	switch {
	case slices.Contains(w.formats, strconv.Itoa(agent.Format)):
		return nil
	case len(w.formats) > 0:
		return fmt.Errorf("it has agent format %.20q, and this release runs only format %d", w.formats[0], agent.Format)
	}
	return fmt.Errorf("it states no agent format: export a function %s", entry)
}

// section checks a section and returns its new content.
func (w *rewriter) section(id byte, r *reader) []byte {
	content := r.rest
	switch id {
	case typeSection:
		r.each(maxItems, "types", func() { w.functionType(r) })
	case importSection:
		r.each(maxItems, "imports", func() { w.checkImport(r) })
	case functionSection:
		r.each(maxItems, "functions", func() { w.functions = append(w.functions, r.index(uint32(len(w.params)), "type")) })
	case tableSection:
		room := uint32(maxItems)
		r.each(maxTables, "tables", func() {
			r.byte()
			room -= limits(r, room, "table entries")
		})
	case memorySection:
		w.hasMemory = r.each(1, "memories", func() { w.pageCount = limits(r, w.pages(), "pages of memory") }) == 1
	case tagSection:
		r.each(maxItems, "tags", func() { r.byte(); r.u32() })
	case globalSection:
		w.globals = r.each(maxItems, "globals", func() { r.valueType(); r.byte(); constant(r) })
		return extend(content, []byte{typeI64, 1, opI64Const, 0, opEnd},
			[]byte{typeI32, 1, opI32Const, 0, opEnd}, []byte{typeI32, 1, opI32Const, 0, opEnd})
	case exportSection:
		r.each(maxItems, "exports", func() { w.checkExport(r) })
		return extend(content, w.export(fuelExport, fuelGlobal), w.export(depthExport, depthGlobal), w.export(causeExport, causeGlobal))
	case startSection:
		r.fail("it has a start function; export it as _initialize instead")
	case elementSection:
		room := uint32(maxItems)
		r.each(maxItems, "element segments", func() { room -= elementSegment(r, room) })
	case dataCountSection:
		r.atMost(maxItems, "data segments")
		w.namesData = true
	case codeSection:
		return w.code(r)
	case dataSection:
		r.each(maxItems, "data segments", func() { dataSegment(r) })
		if r.err == nil && !w.namesData {
			return joinSegments(content, w.pageCount)
		}
	}
	return content
}

// extend returns a vector with more items.
func extend(vector []byte, items ...[]byte) []byte {
	r := &reader{rest: vector}
	b := binary.AppendUvarint(nil, uint64(r.u32())+uint64(len(items)))
	return append(append(b, r.rest...), slices.Concat(items...)...)
}

func (w *rewriter) functionType(r *reader) {
	if r.byte() != 0x60 {
		r.fail("a type is not a function type")
	}
	w.params = append(w.params, r.each(maxParams, "parameters", func() { r.valueType() }))
	r.each(maxResults, "results", func() { r.valueType() })
}

// The kinds of imports and exports.
const (
	kindFunction = 0
	kindGlobal   = 3
)

func (w *rewriter) checkImport(r *reader) {
	module, name := string(r.bytes()), string(r.bytes())
	provided := slices.ContainsFunc(hostFunctions(), func(f hostFunction) bool { return f.module == module && f.name == name })
	if r.byte() != kindFunction || !provided && !w.Trusted {
		r.fail("it imports %.80q, which agents do not get", module+"."+name)
	}
	r.u32()
}

func (w *rewriter) checkExport(r *reader) {
	if name := r.bytes(); bytes.HasPrefix(name, []byte(reservedPrefix)) {
		r.fail("it exports the reserved name %.80q", name)
	}
	if r.byte() == kindGlobal {
		r.index(w.globals, "global")
	} else {
		r.u32()
	}
}

func (w *rewriter) export(name string, global uint32) []byte {
	return binary.AppendUvarint(append(append([]byte{byte(len(name))}, name...), kindGlobal), uint64(w.globals+global))
}

// limits reads the initial and the optional greatest size of a table or a memory, and returns the former.
func limits(r *reader, most uint32, what string) uint32 {
	flags := r.byte()
	if flags > 1 {
		r.fail("it uses shared or 64-bit memory")
	}
	initial := r.atMost(most, what)
	if flags == 1 {
		r.u32()
	}
	return initial
}

// constant reads a constant expression, which must be a number.
func constant(r *reader) {
	switch r.byte() {
	case opI32Const:
		r.leb(5)
	case opI64Const:
		r.leb(10)
	case opF32Const:
		r.take(4)
	case opF64Const:
		r.take(8)
	default:
		r.fail("an initial value is not a number")
	}
	if r.byte() != opEnd {
		r.fail("an initial value is not a number")
	}
}

// The modes of segments. Later ones hold expressions, which compute references.
const (
	activeSegment = iota
	passiveSegment
	indexedSegment // active, with the index of its table or memory
	declarativeSegment
)

// elementSegment reads a list of functions. If that fills no table, each instance may keep it: then it must fit in room,
// and its length is returned.
func elementSegment(r *reader, room uint32) (kept uint32) {
	function := func() { r.u32() }
	switch r.u32() {
	case activeSegment:
		constant(r)
	case indexedSegment:
		r.u32()
		constant(r)
		r.byte() // the kind of the elements
	case passiveSegment, declarativeSegment:
		r.byte()
		return r.each(room, "elements", function)
	default:
		r.fail("an element segment is not an active list of functions")
	}
	r.each(maxItems, "elements", function)
	return 0
}

func dataSegment(r *reader) {
	mode := r.u32()
	if mode == indexedSegment && r.u32() == 0 {
		mode = activeSegment
	}
	if mode == activeSegment {
		constant(r)
	} else if mode != passiveSegment {
		r.fail("a data segment names a memory")
	}
	r.bytes()
}
