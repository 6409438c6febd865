package parsers

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"github.com/lifegraph-os/lgos-sim/internal/input/datasets"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/samples"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

const root = "../../.."

// readerFiles returns the project's own samples, and the documents of the data folder if there is one.
func readerFiles(t *testing.T) (files []string) {
	folder := t.TempDir()
	for name, file := range map[string][]byte{"own.html": []byte(samples.HTML), "own.docx": samples.DOCX(), "own.pdf": samples.PDFOf(samples.PlainPage)} {
		written := filepath.Join(folder, name)
		err := os.WriteFile(written, file, 0o644)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, written)
	}
	data, provided := datasets.Folder()
	data, _ = filepath.Abs(data)
	others, _ := filepath.Glob(filepath.Join(data, "documents", "*.*"))
	switch {
	case !provided:
		t.Log("no data sets: only the project's own samples are compared")
	case len(others) == 0:
		t.Fatalf("%s/documents has no files", data)
	}
	files = append(files, others...)
	if os.Getenv("BROWSER") == "off" {
		t.Log("BROWSER=off: HTML is not compared with Chromium")
		files = slices.DeleteFunc(files, func(file string) bool { return filepath.Ext(file) == ".html" })
	}
	slices.Sort(files)
	return files
}

// readWithOthers runs testdata/readers/read.mjs.
func readWithOthers(t *testing.T, args ...string) (results []struct{ Text, Error string }) {
	libraries, _ := filepath.Abs(root + "/third_party")
	cmd := exec.CommandContext(t.Context(), "node", append([]string{"testdata/readers/read.mjs", libraries}, args...)...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil || json.Unmarshal(out, &results) != nil {
		t.Fatalf("%v\n%s\nIf a reader is missing, run scripts/setup.sh and scripts/readers.sh", err, &stderr)
	}
	return results
}

// TestRealReadersFindTheSameText compares with mammoth, pdf.js and Chromium (INGEST-1): the characters apart from white
// space, and the sequence of numbers, which shows where digits have run together or apart.
func TestRealReadersFindTheSameText(t *testing.T) {
	files := readerFiles(t)
	theirs := readWithOthers(t, files...)
	if len(theirs) != len(files) {
		t.Fatalf("the readers give %d results for %d files", len(theirs), len(files))
	}
	for i, name := range files {
		t.Run(filepath.Base(name), func(t *testing.T) {
			file, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			r, want, wantReason := sandboxed.Parse(file), strings.TrimSpace(theirs[i].Text), ingest.Reason("")
			switch {
			case strings.HasPrefix(theirs[i].Error, "PasswordException"):
				wantReason = ingest.Password
			case theirs[i].Error != "":
				t.Fatalf("%s\nIf a reader is missing, run scripts/setup.sh and scripts/readers.sh", theirs[i].Error)
			case r.Format == ingest.PDF && want == "": // pdf.js gives an empty text for a scan
				wantReason = ingest.Scan
			case r.Format == ingest.DOCX: // mammoth ends each footnote with a link back, which is not in the file
				want = strings.ReplaceAll(want, "↑", "")
			}
			if reasonOf(r) != wantReason {
				t.Fatalf("the refusal is %+v, want %q", r.Refusal, wantReason)
			}
			got := textOf(r.Content, r.Format == ingest.PDF)
			compareSequences(t, "characters", charactersOf(got, r.Format), charactersOf(want, r.Format))
			compareSequences(t, "numbers", numbersOf(got), numbersOf(want))
			t.Logf("%d bytes of text, %d numbers, %d units of fuel", len(got), len(numbersOf(got)), r.Fuel)
		})
	}
}

// charactersOf returns the characters of a text without white space, and with superscripts as plain ones. Of a PDF it
// leaves out the hyphens, since pdf.js keeps those that divide words.
func charactersOf(text, format string) []string {
	text = strings.Join(strings.Fields(norm.NFKC.String(text)), "")
	if format == ingest.PDF {
		text = strings.ReplaceAll(text, "-", "")
	}
	return strings.Split(text, "")
}

var numberPattern = regexp.MustCompile(`\p{Nd}+([.,]\p{Nd}+)*|[⁰¹²³⁴-⁹]+|[₀-₉]+`)

// numbersOf returns the numbers in a text. A superscript or a subscript is one of its own.
func numbersOf(text string) []string {
	numbers := numberPattern.FindAllString(text, -1)
	for i := range numbers {
		numbers[i] = norm.NFKC.String(numbers[i])
	}
	return numbers
}

func compareSequences(t *testing.T, what string, got, want []string) {
	t.Helper()
	same := 0
	for same < min(len(got), len(want)) && got[same] == want[same] {
		same++
	}
	if !slices.Equal(got, want) {
		from := max(same-10, 0)
		t.Errorf("from index %d on the %s are\n%q\nwant\n%q", from, what, got[from:min(same+20, len(got))], want[from:min(same+20, len(want))])
	}
}

// textOf returns a node's text with a line for each block. The numbers of items are text only in a PDF.
func textOf(n *ingest.Node, withLabels bool) string {
	if n == nil {
		return ""
	}
	var text strings.Builder
	for i, child := range n.Content {
		if withLabels && n.Type == "orderedList" {
			text.WriteString(n.Attrs.Label(n.Attrs.Start+i) + ". ")
		}
		text.WriteString(textOf(child, withLabels))
	}
	if n.Type != "text" {
		text.WriteByte('\n')
	}
	return text.String() + n.Text
}

// TestPrintedPagesReadLikeTheirSource has Chromium print paragraphs whose glyphs are not in reading order.
func TestPrintedPagesReadLikeTheirSource(t *testing.T) {
	slow.Skip(t)
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off")
	}
	paragraphs := []struct{ direction, html, want string }{
		{"rtl", "המחיר הוא 1,250.50 שקלים (כולל מס) עבור Windows 10 בלבד.", ""},
		{"rtl", "السلام عليكم، لا يوجد إلا 25 كتابا في المكتبة (الجديدة) منذ ١٩٨٤.", ""},
		{"rtl", "שָׁלוֹם עולם, הנחה של 15% היום", ""},
		{"rtl", strings.TrimSpace(strings.Repeat("הספרייה פתוחה היום עד הערב ", 9)), ""},
		{"ltr", "The sign says ברוכים הבאים 2024 לעיר in Hebrew.", ""},
		{"ltr", "It has 10<sup>24</sup> kg of H<sub>2</sub>O and seats 450<sup>1</sup> people.", "It has 10²⁴ kg of H₂O and seats 450¹ people."},
	}
	page := `<meta charset=utf-8><body style="font-family: 'DejaVu Sans'">`
	for _, p := range paragraphs {
		page += `<p style="break-after: page" dir=` + p.direction + ">" + p.html
	}
	folder := t.TempDir()
	source, printed := filepath.Join(folder, "page.html"), filepath.Join(folder, "page.pdf")
	err := os.WriteFile(source, []byte(page), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	readWithOthers(t, "--print", source, printed)
	file, err := os.ReadFile(printed)
	if err != nil {
		t.Fatal(err)
	}
	got := norm.NFC.String(textOf(sandboxed.Parse(file).Content, true))
	for _, p := range paragraphs {
		want := norm.NFC.String(cmp.Or(p.want, p.html))
		if !strings.Contains(got, want) {
			t.Errorf("the text lacks\n%s\nIt is\n%s", want, got)
		}
	}
}
