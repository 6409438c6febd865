package browsertest

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestTwoUsersOnThePage has two users type in one paragraph at once, move tasks, import files, change roles, recover invalidated text and
// write markup as text.
func TestTwoUsersOnThePage(t *testing.T) {
	prepare(t)
	if err := runMake("web"); err != nil { // an import needs the jobs
		t.Fatal(err)
	}
	files := t.TempDir()
	for name, content := range map[string][]byte{"letter.docx": docxOf(t, "From a DOCX"), "paper.pdf": pdfOf("From a PDF")} {
		if err := os.WriteFile(filepath.Join(files, name), content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	run(t, "page.mjs", files)
}

// TestEditing has two users change a document's structure at once, undo, make edits that the node refuses, leave and
// reload with edits that no beacon has, paste styled HTML and restore deleted blocks.
func TestEditing(t *testing.T) {
	slow.Skip(t)
	run(t, "editing.mjs")
}

func docxOf(t *testing.T, text string) []byte {
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	part, err := archive.Create("word/document.xml")
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprintf(part, `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">`+
		`<w:body><w:p><w:r><w:t>%s</w:t></w:r></w:p></w:body></w:document>`, text)
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func pdfOf(text string) []byte {
	drawing := fmt.Sprintf("BT /F 12 Tf 72 700 Td (%s) Tj ET", text)
	objects := []string{
		"<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>",
		fmt.Sprintf("<</Length %d>>\nstream\n%s\nendstream", len(drawing), drawing),
		"<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>",
	}
	file, index := []byte("%PDF-1.4\n"), fmt.Sprintf("xref\n0 %d\n0000000000 65535 f \n", len(objects)+1)
	for i, object := range objects {
		index += fmt.Sprintf("%010d 00000 n \n", len(file))
		file = fmt.Appendf(file, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	return fmt.Appendf(file, "%strailer\n<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", index, len(objects)+1, len(file))
}
