package yamlfile

import (
	"bytes"
	"regexp"

	"github.com/lifegraph-os/lgos-sim/internal/input/textfile"
)

// maxPasted is the size above which a file was not pasted, so that tidy would only delay its error.
const maxPasted = 1 << 20

var (
	codeFence      = regexp.MustCompile("\\A(\\s*)```[\\w ]*(\n(?s:.*)\n) *```\\s*\\z")
	layoutSpaces   = regexp.MustCompile(`(?m)^[\p{Zs}-]+|[:,{\[]\p{Zs}+|\p{Zs}+(?:$|[#}\]])`)
	oddSpace       = regexp.MustCompile(`\p{Zs}`)
	jsonStart      = regexp.MustCompile(`\A(?:\s|//.*\n|/\*(?s:.*?)\*/)*[{\[]`)
	stringOrRemark = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|//.*|/\*(?s:.*?)\*/`)
	notNewline     = regexp.MustCompile(`[^\n]+`)
)

// tidy removes what text picks up when it is pasted from a page or a chat, or edited as JSON with comments: a Markdown code
// fence around it, no-break spaces in its layout, and // and /* */ comments. Every line keeps its number. changed is false
// if there was none of these.
//
// It knows too little syntax to leave all quoted text alone, so it is only for files that cannot be read as they are.
func tidy(file []byte) (_ []byte, changed bool) {
	text, err := textfile.Decode(file)
	if err != nil {
		return file, false
	}
	b := codeFence.ReplaceAll(text, []byte("$1$2"))
	b = layoutSpaces.ReplaceAllFunc(b, func(m []byte) []byte { return oddSpace.ReplaceAll(m, []byte(" ")) })
	if jsonStart.Match(b) {
		b = stringOrRemark.ReplaceAllFunc(b, func(m []byte) []byte {
			if m[0] == '"' {
				return m
			}
			return notNewline.ReplaceAll(m, nil)
		})
	}
	return b, !bytes.Equal(b, text)
}
