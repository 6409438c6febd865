package parsers

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/markup"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/samples"
)

// Parts of the two notes.
const (
	leftOut  = "hidden text was left out"
	doubtful = "may conceal"
)

// styledKey has the word key in a block with a style.
func styledKey(style string) string { return `<p>a<div style="` + style + `">key</div>` }

var hiddenHTML = []reading{
	{"white on white", `<p>1<span style="color:#FFF">0</span>5`, "1 5", leftOut},
	{"an inherited colour", `<style>.bar {background:rgb(0 0 128)} .key {color:navy}</style><div class=bar><p class=key><b>key</b><i style=color:red>a</i></div>`, "a", leftOut},
	{"old attributes", `<table bgcolor=black><tr><td>key<td><font color=white>a</font></table>`, "{ | a}", leftOut},
	{"a dark page", `<body style="background:#111;color:#fff"><p>a <a href=b>c</a></html>`, "a c<b>", ""},
	{"white spaces", `<p>a<font color=white> </font>b`, "a b", ""},
	{"white around items", `<ul><div style="color:white"><li>key</li></div><div><li>a</li></div></ul>`, "[-  ¶ - a]", leftOut},
	{"a white link", `<p style="color:white"><a href=b>a</a>`, "a<b>", ""},
	{"white code", `<pre>1<span style="color:white">0</span>5</pre>`, "1 5", leftOut},
	{"a transparent colour", styledKey("color:hsla(0,0%,0%,0);background:url(a.png)"), "a", leftOut},
	{"a faint colour", styledKey("color:#f6f6f6"), "a ¶ key", doubtful},
	{"white on an image", styledKey("color:white;background:white url('a;b.png')"), "a ¶ key", doubtful},
	{"white on a variable", styledKey("color:white;background:var(--brand)"), "a ¶ key", doubtful},
	{"white above another element", `<div style="position:absolute;background:black"></div>` + styledKey("color:white"), "a ¶ key", doubtful},
	{"white with an outer sheet", "<link rel=stylesheet href=a.css>" + styledKey("color:white"), "a ¶ key", doubtful},
	{"white with a rule that is not applied", "<style>div:last-child {background:black}</style>" + styledKey("color:white"), "a ¶ key", doubtful},
	{"white with a rule for the pointer", "<style>div:hover {background:black}</style>" + styledKey("color:white"), "a", leftOut},
	{"white in a dark scheme", "<style>@media (prefers-color-scheme:dark) {body {background:black}}</style>" + styledKey("color:white"), "a ¶ key", doubtful},
	{"letters filled with a gradient", styledKey("color:transparent;background:linear-gradient(red,blue);background-clip:text"), "a ¶ key", doubtful},
	{"a colour under a pseudo-class", "<style>p:last-child {color:white}</style><p>a", "a", "not applied"},

	{"no opacity", styledKey("opacity:0"), "a", leftOut},
	{"what a script may fade in", "<script></script>" + styledKey("opacity:0"), "a ¶ key", doubtful},
	{"what an animation fades in", styledKey("opacity:0;animation:show 1s forwards"), "a ¶ key", doubtful},
	{"a transparent cell", `<table><tr><td style="opacity:0">key<td>1</table>`, "{ | 1}", leftOut},
	{"a font of size zero", `<div style="font:0/0 a">key<span style="font-size:2em">key</span><span style="font-size:1rem">a</span></div>`, "a", leftOut},
	{"a tiny font", styledKey("font-size:1px"), "a ¶ key", doubtful},
	{"far off the page", styledKey("position:absolute;left:-9999px"), "a", leftOut},
	{"perhaps off the page", styledKey("position:absolute;top:-600px"), "a ¶ key", doubtful},
	{"an offset without a position", styledKey("left:-9999px"), "a ¶ key", ""},
	{"a centred box", styledKey("position:absolute;left:50%;transform:translate(-50%,-50%)"), "a ¶ key", ""},
	{"an indent off the page", styledKey("text-indent:-999em"), "a", leftOut},
	{"a box without height", styledKey("max-height:0;overflow:hidden"), "a", leftOut},
	{"a box that overflows", styledKey("height:0"), "a ¶ key", ""},
	{"a box that padding opens", styledKey("height:0;padding-bottom:56%;padding-top:0;overflow:hidden"), "a ¶ key", doubtful},
	{"a scale of zero", styledKey("transform:rotate(0) scaleY(0)"), "a", leftOut},
	{"an empty clip", styledKey("position:absolute;clip:rect(1px, 1px, 1px, 1px)"), "a", leftOut},
	{"an empty clipping path", styledKey("clip-path:inset(50%)"), "a", leftOut},
	{"the bar of a fraction", `<p><span>1</span><span style="position:absolute;clip:rect(0 0 0 0)">/</span><span>2</span>`, "1/2", doubtful},
	{"white in deep structure", strings.Repeat("<font>", 600) + "<font color=white>key", "key", doubtful},
}

func TestHiddenHTML(t *testing.T) {
	for _, c := range hiddenHTML {
		c.check(t, markup.Parse([]byte(c.source)))
	}
}

const white = `<w:color w:val="FFFFFF"/>`

func runKey(properties string) string { return inParagraph(run("a ") + runWith(properties, "key")) }

func inCell(table, cell, content string) string {
	return "<w:tbl><w:tblPr>" + table + "</w:tblPr><w:tr><w:tc><w:tcPr>" + cell + "</w:tcPr>" + content + "</w:tc></w:tr></w:tbl>"
}

func inShape(style, content string) string {
	return inParagraph(`<w:r><w:pict><v:shape style="` + style + `"><w:txbxContent>` + content + "</w:txbxContent></v:shape></w:pict></w:r>")
}

var hiddenDOCX = []reading{
	{"white on white", inParagraph(run("1") + runWith(white, "0") + run("5")), "1 5", leftOut},
	{"white spaces", inParagraph(run("a") + runWith(white, " ") + run("b")), "a b", ""},
	{"a white style", styled("Pale", "key") + runKey(""), "a key", leftOut},
	{"a white equation", equation(mathRun("x=") + "<m:r><w:rPr>" + white + "</w:rPr><m:t>42</m:t></m:r>"), "x=", leftOut},
	{"a shaded style", styled("Banner", "a"), "a", ""},
	{"black on a black highlight", runKey(`<w:color w:val="000000"/><w:highlight w:val="black"/>`), "a", leftOut},
	{"the automatic colour on black", runKey(`<w:color w:val="auto"/><w:shd w:val="clear" w:fill="000000"/>`), "a key", ""},
	{"the automatic colour on a black highlight", runKey(`<w:highlight w:val="black"/>`), "a key", doubtful},
	{"white in a dark cell", inCell("", `<w:shd w:val="clear" w:fill="003366"/>`, runKey(white)) + runKey(""), "{a key} ¶ a key", ""},
	{"the colour of its cell", inCell("", `<w:shd w:val="clear" w:fill="003366"/>`, runKey(`<w:color w:val="003366"/>`)), "{a}", leftOut},
	{"white in a styled table", inCell(`<w:tblStyle w:val="Banded"/>`, "", runKey(white)), "{a key}", doubtful},
	{"white in a text box", inShape("", runKey(white)), "a key", doubtful},
	{"white near a floating shape", inShape("", "") + runKey(white), "a key", doubtful},
	{"white with a shadow", runKey(white + "<w:shadow/>"), "a key", doubtful},
	{"a faint colour", runKey(`<w:color w:val="F8F8F8"/>`), "a key", doubtful},
	{"no fill", runKey("<w14:textFill><w14:noFill/></w14:textFill>"), "a", leftOut},
	{"a tiny font", runKey(`<w:sz w:val="2"/>`), "a key", doubtful},
	{"an indent off the page", samples.Paragraph(`<w:ind w:left="-20000"/>`, "key"), "key", doubtful},
	{"a line without height", samples.Paragraph(`<w:spacing w:line="1" w:lineRule="exact"/>`, "key"), "key", doubtful},
	{"a text box off the page", inShape("position:absolute;margin-left:-900pt", runKey("")), "a key", doubtful},
	{"a hidden text box", inShape("visibility:hidden", runKey("")) + samples.Paragraph("", "b"), "b", leftOut},
}

func TestHiddenDOCX(t *testing.T) {
	for _, c := range hiddenDOCX {
		c.check(t, markup.Parse(samples.StyledDOCX(c.source, testStyles, testNumbering)))
	}
	dark := reading{name: "white on a dark page", want: "a key"}
	dark.check(t, markup.Parse(samples.Zip("word/document.xml",
		`<w:document><w:background w:color="000000"/><w:body>`+runKey(white)+"</w:body></w:document>")))
}

func TestHiddenPDF(t *testing.T) {
	const key, scan = "BT /R 10 Tf 72 600 Td (key) Tj ET ", "q 200 0 0 100 60 550 cm /I Do Q "
	const bar = "60 590 100 25 re f "
	form := func(entries, content string) string {
		return fmt.Sprintf("<</Subtype/Form/BBox[0 0 612 792]%s/Length %d>>\nstream\n%s\nendstream", entries, len(content), content)
	}
	p := samples.PDF{
		Catalog:   "/OCProperties<</OCGs[6 0 R 7 0 R]/D<</OFF[7 0 R]>>>>",
		Resources: "/Properties<</On 6 0 R/Off 7 0 R/Both 8 0 R>>/ExtGState<</Clear<</ca 0>>>>",
		XObjects:  "/Shown 9 0 R/Unshown 10 0 R",
		Objects: []string{
			"<</Type/OCG/Name(on)>>", "<</Type/OCG/Name(off)>>", "<</Type/OCMD/OCGs[6 0 R 7 0 R]/P/AllOn>>",
			form("/OC 6 0 R", key), form("/OC 7 0 R", key),
		},
	}
	for _, c := range []reading{
		{"an invisible mode", "3 Tr " + key, "a", leftOut},
		{"an invisible mode beside a picture", samples.Picture + "3 Tr " + key, "a ¶ image<>", leftOut},
		{"recognized text", scan + "3 Tr " + key, "a ¶ image<> ¶ key", "character recognition"},
		{"text under its scan", key + scan, "a ¶ image<> ¶ key", doubtful},
		{"white on white", "1 g " + key, "a", leftOut},
		{"white on black", bar + "1 g " + key, "a ¶ key", ""},
		{"black on black", bar + key, "a", leftOut},
		{"black on grey", "0.8 g " + bar + "0 g " + key, "a ¶ key", ""},
		{"white on an image", scan + "1 g " + key, "a ¶ image<> ¶ key", doubtful},
		{"white with an outline", "1 g 2 Tr " + key, "a ¶ key", ""},
		{"a faint colour", "0.97 g " + key, "a ¶ key", doubtful},
		{"no opacity", "/Clear gs " + key, "a", leftOut},
		{"a word under a bar", "BT /R 10 Tf 72 600 Td (pay 4200, now) Tj ET 90 596 23.4 14 re f", "a ¶ pay , now", leftOut},
		{"a number half under a bar", "BT /R 10 Tf 72 600 Td (4200) Tj ET 83 596 20 14 re f", "a ¶ 4200", doubtful},
		{"a correction on a white box", key + "1 g " + bar + "0 g BT /R 10 Tf 72 600 Td (new) Tj ET", "a ¶ new", leftOut},
		{"a corrected number", "BT /R 10 Tf 72 600 Td (pay 4200) Tj ET 1 g 90 596 30 14 re f 0 g BT /R 10 Tf 90.9 600 Td (4500) Tj ET", "a ¶ pay 4500", leftOut},
		{"a white copy below the text", "1 g " + key + "0 g " + key, "a ¶ key", leftOut},
		{"a copy in a form that is off", "/Unshown Do " + key, "a ¶ key", leftOut},
		{"a frame around the text", key + "50 580 120 45 re 60 590 100 25 re f*", "a ¶ key", ""},
		{"off the page", "1 0 0 1 600 0 cm " + key, "a", leftOut},
		{"a size near zero", "BT /R 0.05 Tf 72 600 Td (key) Tj ET", "a", leftOut},
		{"a size of zero", "BT /R 10 Tf 0 0 0 0 72 600 Tm (key) Tj ET", "a", leftOut},
		{"a tiny size", "BT /R 1 Tf 72 600 Td (key) Tj ET", "# a ¶ key", doubtful},
		{"clipped", "0 0 50 50 re W n " + key, "a", leftOut},
		{"within its clip", "0 0 m 600 700 l 0 700 l W n " + key, "a ¶ key", ""},
		{"a layer that is on", "/OC /On BDC " + key + "EMC", "a ¶ key", ""},
		{"thin signs between pixels", "/OC /On BDC BT /R 10 Tf 72.3 600 Td " + strings.Repeat(`(1 \226 .) Tj 0.1 -20.1 Td `, 7) + "ET EMC",
			"a ¶" + strings.Repeat(" 1 – .", 7), ""},
		{"a layer that is off", "/OC /Off BDC " + key + "EMC", "a", leftOut},
		{"one layer over another", "/OC /Off BDC " + key + "EMC /OC /On BDC BT /R 10 Tf 72 600 Td (new) Tj ET EMC", "a ¶ new", leftOut},
		{"a layer that is off, on an image", scan + "/OC /Off BDC " + key + "EMC", "a ¶ image<>", leftOut},
		{"a condition on layers", "/OC /Both BDC " + key + "EMC", "a", leftOut},
		{"a bar in a layer that is off", key + "/OC /Off BDC " + bar + "EMC", "a ¶ key", ""},
		{"a form that is on", "0 1 -1 0 700 0 cm /Shown Do", "a ¶ key", ""},
		{"a form that is off", "/Unshown Do", "a", leftOut},
	} {
		for _, p.Entries = range []string{"", "/Rotate 90/CropBox[20 30 600.5 780]"} {
			p.Pages = []string{textLines("a") + c.source}
			c.check(t, sandboxed.Parse(p.Bytes()))
		}
	}
}
