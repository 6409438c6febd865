package sandbox

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"

	"github.com/tetratelabs/wazero"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents"
)

func sectionOf(segments ...segment) []byte {
	section := binary.AppendUvarint(nil, uint64(len(segments)))
	for _, s := range segments {
		section = appendAddress(append(section, activeSegment, opI32Const), s.address)
		section = append(binary.AppendUvarint(append(section, opEnd), uint64(len(s.data))), s.data...)
	}
	return section
}

// memoryAfter returns the memory of one page that wazero initializes from a data section, or nil if it refuses.
func memoryAfter(t *testing.T, section []byte) []byte {
	runtime := wazero.NewRuntimeWithConfig(t.Context(), wazero.NewRuntimeConfigInterpreter())
	defer runtime.Close(t.Context())
	header := binary.AppendUvarint([]byte(magic+"\x05\x03\x01\x00\x01\x0b"), uint64(len(section)))
	module, err := runtime.Instantiate(t.Context(), slices.Concat(header, section))
	if err != nil {
		return nil
	}
	memory, _ := module.Memory().Read(0, pageSize)
	return bytes.Clone(memory)
}

func TestJoinSegments(t *testing.T) {
	a, b := []byte("ab"), []byte("cde")
	for name, c := range map[string]struct {
		segments []segment
		joined   byte
		refused  bool
	}{
		"near":           {segments: []segment{{64, a}, {66, b}, {69 + maxGap, a}}, joined: 1},
		"far":            {segments: []segment{{0, a}, {3 + maxGap, b}, {8192, a}, {8200, b}}, joined: 3},
		"overlapping":    {segments: []segment{{0, b}, {1, a}}, joined: 2},
		"descending":     {segments: []segment{{8, b}, {0, a}}, joined: 1},
		"beyond the end": {segments: []segment{{pageSize - 8, a}, {pageSize - 2, b}}, joined: 2, refused: true},
	} {
		section := sectionOf(c.segments...)
		joined, want := joinSegments(section, 1), memoryAfter(t, section)
		if joined[0] != c.joined {
			t.Errorf("%s: want %d segments, got %d", name, c.joined, joined[0])
		}
		if (want == nil) != c.refused || !bytes.Equal(want, memoryAfter(t, joined)) {
			t.Errorf("%s: the joined segments give another memory", name)
		}
	}
}

func TestPooledMemoryStartsEmpty(t *testing.T) {
	m := &pooledMemory{bytes.Repeat([]byte{1}, 3*pageSize)[:0]}
	m.Reallocate(pageSize)[0] = 2
	want := append([]byte{2}, make([]byte, 2*pageSize-1)...)
	if !bytes.Equal(m.Reallocate(2*pageSize), want) {
		t.Error("a memory shows the bytes of an earlier instance, or loses its own when it grows")
	}
}

func TestGoModuleHasFewSegments(t *testing.T) {
	metered, err := instrument(agents.Module("summary"), agentProfile())
	if err != nil {
		t.Fatal(err)
	}
	sections, err := splitSections(metered[len(magic):], agentProfile().sectionOrder())
	if err != nil {
		t.Fatal(err)
	}
	if count, _ := binary.Uvarint(sections[dataSection]); count > 500 {
		t.Errorf("want at most 500 data segments, got %d", count)
	}
}
