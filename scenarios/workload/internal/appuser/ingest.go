package appuser

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	filesIngested = "files ingested"
	longIngested  = "files ingested in several operations"
	imagesFetched = "images fetched"
	filesRefused  = "files refused"
)

// maxFiles limits the files of one user in one boot, since a document is much larger than other writes.
const maxFiles = 6

// ingestRoutine has users with a device ingest HTML and DOCX, and link the documents to other applications. All draw from
// a few files, so that hosts can be compared. None is a PDF, so that no run has to compile PDFium.
func ingestRoutine() Routine {
	return Routine{App: "ingest", New: func() func(*Session) {
		files := 0
		return func(s *Session) {
			if s.Agents && files < maxFiles && s.Now() < s.Calm() {
				files++
				ingestMove(s)
			} else {
				s.Find(func(document []byte) { showImage(s, document) }, "Document")
			}
		}
	}, AgentClaims: []string{filesIngested, filesRefused}}
}

func ingestMove(s *Session) {
	name, file := sampleFile(s.Rand().IntN(8), s.Canary())
	fields := Fields{"file": file, "name": name}
	if s.Rand().IntN(16) == 0 {
		fields["name"] = "" // to be denied
	}
	if s.Rand().IntN(4) == 0 {
		fields["durable"] = true // denied before release 5
	}
	s.Request("ingest_file", fields, func(r *step.Reply) bool {
		switch result := Decode(r.Body); result.Text("state") {
		case "running":
			return false
		case "refused":
			s.Count(filesRefused)
		case "done":
			if s.Count(filesIngested); len(get[[]any](result, "ops")) > 1 {
				s.Count(longIngested)
			}
			s.Read("view_document", Fields{"document": result.Bytes("document")}, func(View) {}) // for the editor's oracle
			showImage(s, result.Bytes("document"))
			if s.Now() >= s.Calm() {
				break
			}
			s.Link(result.Bytes("document"), "see also", "Channel", "Task", "Course")
		}
		return true
	})
}

// showImage fetches the image that the sample page has. For any other document that is denied.
func showImage(s *Session, document []byte) {
	src := fmt.Sprintf("sha256:%x", sha256.Sum256([]byte("sketch")))
	fetchContent(s, "fetch_image", Fields{"document": document, "src": src}, func() { s.Count(imagesFetched) })
}

// sampleFile returns one of eight files. The last three must be refused.
func sampleFile(n int, secret string) (name string, file []byte) {
	page := `<!doctype html><html><title>Field notes</title><h1>Survey</h1><p>The <b>north</b> trail is <a href="https://example.org/map">` +
		`mapped</a>.` + secret + `<h2>Gear</h2><ul><li>Rope<ol type=a><li>30 m</ol><li>Lamp</ul><table><tr><th colspan=2>Day<tr><td>1<td>Ridge</table>` +
		`<img alt=sketch src="data:image/png;base64,c2tldGNo"></html>`
	switch n {
	case 0, 1:
		return "notes.html", []byte(page)
	case 2:
		return "plan.docx", sampleDOCX(3, secret)
	case 3, 4:
		return "handbook.docx", sampleDOCX(40, secret) // more blocks than fit in one operation
	case 5:
		return "cut.html", []byte(page[:strings.Index(page, "example")])
	case 6:
		return "cut.docx", sampleDOCX(3, secret)[:200]
	}
	return "stock.csv", []byte("item,count\nrope,3\n")
}

// sampleDOCX returns a document whose sections have a heading and a paragraph each. It is not compressed, so its bytes do not
// depend on the release of Go.
func sampleDOCX(sections int, secret string) []byte {
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	part, _ := archive.CreateHeader(&zip.FileHeader{Name: "word/document.xml"}) // writing to memory cannot fail
	fmt.Fprint(part, `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>`)
	for i := range sections {
		fmt.Fprintf(part, `<w:p><w:pPr><w:pStyle w:val="Heading%d"/></w:pPr><w:r><w:t>Step %d</w:t></w:r></w:p>`+
			`<w:p><w:r><w:rPr><w:i/></w:rPr><w:t>Check the gear.%s</w:t></w:r></w:p>`, 1+min(i%8, 1), i+1, secret)
	}
	fmt.Fprint(part, `</w:body></w:document>`)
	_ = archive.Close()
	return file.Bytes()
}
