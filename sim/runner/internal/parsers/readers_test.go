package parsers

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/samples"
)

const root = "../../../.."

// readerFiles returns the project's own samples, and the documents of the data folder if there is one.
func readerFiles(t *testing.T) (files []string) {
	folder := t.TempDir()
	for name, file := range map[string][]byte{"own.html": []byte(samples.HTML), "own.docx": samples.DOCX(), "own.pdf": samples.PDFOf(samples.PlainPage)} {
		if files = append(files, filepath.Join(folder, name)); os.WriteFile(filepath.Join(folder, name), file, 0o644) != nil {
			t.Fatal("cannot write", name)
		}
	}
	data, _ := filepath.Abs(cmp.Or(os.Getenv("LGOS_DATA"), root+"/../shared/data"))
	others, _ := filepath.Glob(filepath.Join(data, "documents", "*.*"))
	if _, err := os.Stat(root + "/../shared"); len(others) == 0 && (err == nil || os.Getenv("LGOS_DATA") != "") {
		t.Fatalf("%s/documents has no files", data)
	} else if len(others) == 0 {
		t.Log("no LGOS_DATA: only the project's own samples are compared")
	}
	if files = append(files, others...); os.Getenv("BROWSER") == "off" {
		t.Log("BROWSER=off: HTML is not compared with Chromium")
		files = slices.DeleteFunc(files, func(file string) bool { return filepath.Ext(file) == ".html" })
	}
	slices.Sort(files)
	return files
}

// TestRealReadersFindTheSameText compares with mammoth, pdf.js and Chromium, apart from white space (INGEST-1).
func TestRealReadersFindTheSameText(t *testing.T) {
	files := readerFiles(t)
	libraries, _ := filepath.Abs(root + "/third_party")
	cmd := exec.CommandContext(t.Context(), "node", append([]string{"testdata/readers/read.mjs", libraries}, files...)...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	var theirs []struct{ Text, Error string }
	if out, err := cmd.Output(); err != nil || json.Unmarshal(out, &theirs) != nil || len(theirs) != len(files) {
		t.Fatalf("%v\n%s\nIf a reader is missing, run scripts/setup.sh and scripts/readers.sh", err, &stderr)
	}
	for i, name := range files {
		t.Run(filepath.Base(name), func(t *testing.T) {
			file, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			r, want, wantReason := sandboxed.Parse(file), strings.Join(strings.Fields(theirs[i].Text), ""), ingest.Reason("")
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
			got, same := strings.Join(strings.Fields(textOf(r.Content)), ""), 0
			for same < min(len(got), len(want)) && got[same] == want[same] {
				same++
			}
			if same = max(same-20, 0); got != want {
				t.Errorf("from byte %d on the text is\n%.80s\nwant\n%.80s", same, got[same:], want[same:])
			}
			t.Logf("%d bytes of text, %d units of fuel", len(got), r.Fuel)
		})
	}
}

func textOf(n *ingest.Node) (text string) {
	if n == nil {
		return ""
	}
	for _, child := range n.Content {
		text += textOf(child)
	}
	return text + n.Text
}
