// Package samples builds the files with which the parsers are tested, natively and in a browser.
package samples

import (
	"archive/zip"
	"bytes"
	"fmt"
)

// HTML is a page with every kind of block.
const HTML = `<!doctype html><html><meta charset=utf-8><title> Field  notes </title><style>p {}</style>
<h1>Café</h1><p>The <b>north <i>ridge</i></b> is <a href="https://example.org/map">mapped</a>.<br> <a href="javascript:x()">Go</a><p hidden>no
<ol start=3><li>Rope</li><ul><li><code>30 m</code></ul></ol><blockquote>Quiet</blockquote><pre><code class="language-go">a  b
</code></pre><hr><table><caption>Days</caption><tr><th colspan=2>Day<tr><td rowspan=9>1<td></table>
<img alt=sketch src="data:image/png;base64,c2tldGNo"><img src="photo.png"></html>`

// Zip returns an archive of names and contents.
func Zip(parts ...string) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for i := 0; i < len(parts); i += 2 {
		w, _ := z.Create(parts[i])
		fmt.Fprint(w, parts[i+1])
	}
	_ = z.Close()
	return b.Bytes()
}

const namespaces = ` xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"` +
	` xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships" xmlns:v="urn:schemas-microsoft-com:vml"`

// DOCXOf returns a DOCX with a body, and with the styles, lists, notes and relations that Body uses.
func DOCXOf(body string) []byte {
	return Zip(
		"word/document.xml", "<w:document"+namespaces+"><w:body>"+body+"</w:body></w:document>",
		"word/_rels/document.xml.rels", `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`+
			`<Relationship Id="l" Type="x/hyperlink" Target="https://example.org/" TargetMode="External"/>`+
			`<Relationship Id="i" Type="x/image" Target="media/a.png"/></Relationships>`,
		"word/media/a.png", "sketch",
		"word/styles.xml", "<w:styles"+namespaces+`><w:style w:type="paragraph" w:styleId="berschrift2"><w:name w:val="heading 2"/>`+
			`<w:basedOn w:val="berschrift2"/></w:style></w:styles>`,
		"word/numbering.xml", "<w:numbering"+namespaces+`><w:abstractNum w:abstractNumId="0">`+
			`<w:lvl w:ilvl="0"><w:numFmt w:val="decimal"/></w:lvl><w:lvl w:ilvl="1"><w:numFmt w:val="bullet"/></w:lvl></w:abstractNum>`+
			`<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>`,
		"word/footnotes.xml", "<w:footnotes"+namespaces+`><w:footnote w:id="7">`+Paragraph("", "Note")+"</w:footnote></w:footnotes>",
	)
}

// StyledDOCX returns a DOCX with a body and its own definitions of styles and of lists.
func StyledDOCX(body, styles, numbering string) []byte {
	return Zip(
		"word/document.xml", "<w:document"+namespaces+"><w:body>"+body+"</w:body></w:document>",
		"word/styles.xml", "<w:styles"+namespaces+">"+styles+"</w:styles>",
		"word/numbering.xml", "<w:numbering"+namespaces+">"+numbering+"</w:numbering>",
	)
}

// Run returns a run of text for a DOCX.
func Run(text string) string { return `<w:r><w:t xml:space="preserve">` + text + "</w:t></w:r>" }

// Paragraph returns a paragraph for a DOCX.
func Paragraph(properties, text string) string {
	return "<w:p><w:pPr>" + properties + "</w:pPr>" + Run(text) + "</w:p>"
}

// Body returns the body of DOCX.
func Body() string {
	item := func(level, text string) string {
		return Paragraph(`<w:numPr><w:ilvl w:val="`+level+`"/><w:numId w:val="1"/></w:numPr>`, text)
	}
	field := func(part string) string { return `<w:r><w:fldChar w:fldCharType="` + part + `"/></w:r>` }
	cell := func(properties, text string) string {
		return "<w:tc><w:tcPr>" + properties + "</w:tcPr>" + Paragraph("", text) + "</w:tc>"
	}
	return Paragraph(`<w:pStyle w:val="berschrift2"/>`, "Plan") + item("0", "One") + item("1", "Inner") +
		`<w:p><w:r><w:rPr><w:b/><w:i w:val="0"/></w:rPr><w:t>Bold</w:t></w:r><w:del>` + Run("gone") + "</w:del><w:ins>" + Run(" new ") + "</w:ins>" +
		`<w:hyperlink r:id="l">` + Run("link") + `</w:hyperlink><w:r><w:footnoteReference w:id="7"/></w:r>` +
		field("begin") + `<w:r><w:instrText>HYPERLINK \l "top"</w:instrText></w:r>` + field("separate") + Run("up") + field("end") +
		`<w:r><w:pict><v:shape><v:imagedata r:id="i"/></v:shape></w:pict></w:r></w:p>` + item("0", "Two") +
		"<w:tbl><w:tr>" + cell(`<w:vMerge w:val="restart"/>`, "a") + cell(`<w:gridSpan w:val="2"/>`, "b") + "</w:tr>" +
		"<w:tr>" + cell("<w:vMerge/>", "") + cell("", "c") + cell("", "d") + "</w:tr></w:tbl>"
}

// DOCX returns a document with lists, links, a note, an image and a table.
func DOCX() []byte { return DOCXOf(Body()) }
