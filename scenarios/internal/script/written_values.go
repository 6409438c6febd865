package script

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// This file converts what people write for a user, a duration, a file and a document into what a request needs.

// isUserField reports whether a field holds one user's identity.
func isUserField(name string) bool { return slices.Contains([]string{"user", "learner", "who"}, name) }

// identity converts a group of one host, a host number, or a key in hexadecimal.
func (r resolver) identity(text string) ([]byte, error) {
	key, notHex := parseHex(text)
	if notHex == nil && len(key) == keyBytes {
		return key, nil
	}
	h, err := r.env.host(text)
	switch {
	case err == nil:
		return h.Identity[:], nil
	case r.verbatim && notHex == nil:
		return key, nil
	}
	return nil, err
}

// agentArguments converts the users among an agent's arguments.
func (r resolver) agentArguments(args map[string]any) (any, error) {
	args = maps.Clone(args)
	for key, v := range args {
		name, isText := v.(string)
		if isText && isUserField(key) && slices.Contains(r.env.Groups, name) {
			args[key] = "$" + name
		}
	}
	return r.expand(args)
}

// timeUnit returns the unit of an integer field that holds a duration, or 0.
func timeUnit(request, field string) time.Duration {
	switch {
	case field == "deadline" && isLongWork(request), field == "lease", strings.HasSuffix(field, "_ms"):
		return time.Millisecond
	case strings.HasSuffix(field, "_seconds"):
		return time.Second
	case field == "estimate", field == "spent":
		return 24 * time.Hour
	}
	return 0
}

// wholeUnits converts a duration such as 10s.
func wholeUnits(text string, unit time.Duration) (any, error) {
	d, err := quantity.Duration(text)
	if err != nil {
		return nil, fmt.Errorf("%q is neither a whole number nor a duration, such as 10s", text)
	}
	if d%unit != 0 {
		return nil, fmt.Errorf("%s is not a multiple of %v", text, unit)
	}
	return int64(d / unit), nil
}

// wholeParts converts a share such as 10%, for a field that counts so many parts to the whole.
func wholeParts(text string, whole float64) (any, error) {
	share, err := quantity.Number(text)
	if err != nil || share < 0 || share > 1 {
		return nil, fmt.Errorf("%q is neither a whole number nor a share, such as 10%%", text)
	}
	parts := math.Round(share * whole)
	if parts/whole != share {
		return nil, fmt.Errorf("%s is not a multiple of %v%%", text, 100/whole)
	}
	return int64(parts), nil
}

// pathIn returns the file that a value names, as {path: FILE}.
func pathIn(v any) (path string, ok bool) {
	m, _ := v.(map[string]any)
	path, ok = scalarText(m["path"])
	return path, ok && len(m) == 1
}

// takesFile reports whether a field may be given as a file.
func takesFile(f checkers.FieldInfo) bool {
	return f.Type == checkers.FieldBytes || f.Type == checkers.FieldText
}

// Files returns the paths of the files that some steps read.
func Files(steps []Step) (paths []string) {
	for _, s := range steps {
		for _, f := range requestNamed(s.Do).Fields {
			for key, written := range s.With {
				v, _ := normalize(written, 0)
				path, isFile := pathIn(v)
				if isFile && takesFile(f) && strings.EqualFold(key, f.Name) {
					paths = append(paths, path)
				}
			}
		}
	}
	return paths
}

// fileContent reads a file for a field.
func (r resolver) fileContent(f checkers.FieldInfo, path string) (any, error) {
	if r.env.Open == nil {
		return nil, errNotYetKnown
	}
	content, err := r.env.Open(path)
	switch {
	case err != nil:
		return nil, err
	case f.Type == checkers.FieldBytes || f.Name == "file":
		return content, nil
	case !utf8.Valid(content):
		return nil, fmt.Errorf("%s is not text in UTF-8; save it with that encoding", path)
	}
	text := strings.TrimPrefix(string(content), "\uFEFF")
	if f.Name == "content" {
		return r.documentFromText(text)
	}
	return text, nil
}

// document converts an editor's content into ProseMirror JSON: a node, a list of blocks, or a text.
func (r resolver) document(written any) (any, error) {
	v, err := r.expand(written)
	if err != nil {
		return nil, err
	}
	switch x := v.(type) {
	case map[string]any:
		return fieldsToJSON(withTextsAsTexts(x).(map[string]any))
	case []any:
		return fieldsToJSON(map[string]any{"type": "doc", "content": withTextsAsTexts(x)})
	}
	text, isText := scalarText(v)
	if !isText {
		return nil, errors.New("write the content as ProseMirror nodes or as plain text")
	}
	return r.documentFromText(text)
}

// documentFromText makes a paragraph of each line that is not blank. It leaves JSON alone.
func (r resolver) documentFromText(text string) (any, error) {
	trimmed := strings.TrimSpace(text)
	if r.verbatim || trimmed == "" || strings.HasPrefix(trimmed, "{") {
		return text, nil
	}
	var blocks []any
	for line := range strings.Lines(text) {
		if strings.TrimSpace(line) != "" {
			run := map[string]any{"type": "text", "text": strings.TrimRight(line, "\r\n")}
			blocks = append(blocks, map[string]any{"type": "paragraph", "content": []any{run}})
		}
	}
	return fieldsToJSON(map[string]any{"type": "doc", "content": blocks})
}

// withTextsAsTexts returns ProseMirror nodes in which each text is a string, although YAML reads text: 10 as a number.
func withTextsAsTexts(v any) any {
	switch x := v.(type) {
	case []any:
		list := make([]any, len(x))
		for i := range x {
			list[i] = withTextsAsTexts(x[i])
		}
		return list
	case map[string]any:
		node := maps.Clone(x)
		text, isScalar := scalarText(x["text"])
		if isScalar {
			node["text"] = text
		}
		if x["content"] != nil {
			node["content"] = withTextsAsTexts(x["content"])
		}
		return node
	}
	return v
}
