package scenarios

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// maxStoredFile is the size of the largest data file of which a plan holds a copy.
const maxStoredFile = 32 << 20

// planScenario returns the scenario as a plan holds it: with the files that the run read, instead of the folder they were in.
func (b *builder) planScenario() Scenario {
	s := spec.WithGapsApplied(spec.WithInactive(b.pinBuilds(b.scenario), b.written, b.position))
	s.Seed = 0 // a plan has the seed of its run
	files := maps.Clone(b.data.bytes)
	delete(files, generated)
	read := len(files)
	maps.DeleteFunc(files, func(_ string, content []byte) bool { return len(content) > maxStoredFile })
	if len(files) == read && !spec.External(&s) && (s.Embedding == nil || s.Embedding.Folder == "") {
		s.DataFolder = ""
	}
	return spec.WithStoredData(s, files)
}

// packFiles encodes data files for a plan, in lines of base64.
func packFiles(files map[string][]byte) (map[string]string, error) {
	const lineBytes = 90
	packed := map[string]string{}
	for name, content := range files {
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		_, err := z.Write(content)
		if err = cmp.Or(err, z.Close()); err != nil {
			return nil, fmt.Errorf("compressing %s: %w", name, err)
		}
		var text strings.Builder
		for line := range slices.Chunk(b.Bytes(), lineBytes) {
			text.WriteString(base64.StdEncoding.EncodeToString(line) + "\n")
		}
		packed[name] = text.String()
	}
	return packed, nil
}

// unpackFiles decodes what packFiles returns. Together the files may have the size of one data file.
func unpackFiles(packed map[string]string) (files map[string][]byte, err error) {
	left := maxData
	for _, name := range slices.Sorted(maps.Keys(packed)) {
		var content []byte
		z, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(packed[name])))
		if err == nil {
			content, err = io.ReadAll(io.LimitReader(z, int64(left)+1))
		}
		if err != nil {
			return nil, fmt.Errorf("files: the copy of %s is damaged (%w); remove it to read the file itself", name, err)
		}
		if left -= len(content); left < 0 {
			return nil, fmt.Errorf("files: over %d MiB in all", maxData>>20)
		}
		if files == nil {
			files = map[string][]byte{}
		}
		files[name] = content
	}
	return files, nil
}
