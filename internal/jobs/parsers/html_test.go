package parsers

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/unicode"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/markup"
)

func mathML(content string) string { return "<p><math>" + content + "</math>" }

const half = "<mfrac><mn>1</mn><mn>2</mn></mfrac>"

var htmlCases = []reading{
	{"an unknown element", "<p>3<x-cell>0</x-cell>5, <x-y>six</x-y>.", "3 0 5, six.", "x-cell, x-y"},
	{"known elements in a word", "<p>un<span>believ</span><wbr><font>able</font>", "unbelievable", ""},
	{"a drawing", "<p>3<svg><text>9</text></svg>0", "3 0", "drawings"},
	{"a video", "<p>3<video src=a></video>0", "3 0", "videos"},
	{"an image without an address", "<p>1<img alt=½>", "1 ½", "images"},
	{"boxes", `<p>1<span style="display:inline-block">2</span>3<div style="display:flex"><b>4</b><b>5</b></div>`, "1 2 3 ¶ 4 5", ""},
	{"scripts", "<p>10<sup>−3</sup> H<sub>2</sub>O x<sup>n+k</sup> 1<sup>st</sup> a<sup>[4]</sup> 2<sup>3<sup>4</sup></sup>",
		"10⁻³ H₂O x^(n+k) 1st a[4] 2^(3^(4))", "superscripts"},
	{"a script in code", "<pre>10<sup>3</sup><div>4</div>5</pre>", "10³\n4\n5", "superscripts"},
	{"ruby", "<p><ruby>漢<rp>(<rt>kan<rp>)</ruby>", "漢(kan)", ""},
	{"a form", "<p>Amount:<input value=4200>EUR<input type=checkbox checked><input type=password value=x>" +
		"<select><option>1<option selected>2</select><textarea>3</textarea>", "Amount: 4200 EUR ☒ 2 3", "passwords"},

	{"a mixed number", "<p>1<math>" + half + "</math>2", "1 1/2 2", "equations"},
	{"a mixed number in MathML", mathML("<mn>1</mn>" + half), "1 1/2", "equations"},
	{"a factor", mathML(half + "<mi>x</mi><mo>+</mo>" + half), "(1/2)x+1/2", "equations"},
	{"a sum above a bar", mathML("<mfrac><mrow><mi>a</mi><mo>+</mo><mi>b</mi></mrow><mrow><mn>2</mn><mi>c</mi></mrow></mfrac>"), "(a+b)/(2c)", "equations"},
	{"roots", mathML("<msqrt><mn>9</mn></msqrt><mo>=</mo><mroot><mn>27</mn><mn>3</mn></mroot>"), "√9=root(3, 27)", "equations"},
	{"powers", mathML("<msup><mn>10</mn><mn>3</mn></msup><msubsup><mi>x</mi><mn>1</mn><mi>k</mi></msubsup>"), "10³x₁^(k)", "equations"},
	{"an isotope", mathML("<mmultiscripts><mi>C</mi><mprescripts/><mn>6</mn><mn>14</mn></mmultiscripts>"), "₆¹⁴C", "equations"},
	{"a matrix", mathML("<mtable><mtr><mtd><mn>1</mn></mtd><mtd><mn>2</mn></mtd></mtr><mtr><mtd><mn>3</mn></mtd></mtr></mtable>"), "[1, 2; 3]", "equations"},
	{"fences", mathML("<mn>2</mn><mfenced><mn>1</mn><mn>2</mn></mfenced>"), "2(1,2)", "equations"},
	{"an annotation", mathML("<semantics><mn>1</mn><annotation>one</annotation></semantics>"), "1", "equations"},
	{"unknown MathML", mathML("<mlongdiv><mn>3</mn><mn>12</mn></mlongdiv>"), "mlongdiv(3, 12)", "mlongdiv"},

	{"a reversed list", "<ol reversed><li>c<li>b<li>a</ol>", "[3. c] ¶ [2. b] ¶ [1. a]", ""},
	{"an item's value", "<ol><li>a<li value=7>b<li>c</ol>", "[1. a] ¶ [7. b ¶ 8. c]", ""},
	{"a list from 0", "<ol start=0><li>a<li>b</ol>", "0. a ¶ [1. b]", ""},
	{"types of lists", `<ol type=a start=3><li>x</ol><ol style="list-style:upper-roman"><li value=14>y</ol>`, "[c. x] ¶ [XIV. y]", ""},
	{"a list without numbers", `<ol style="list-style:none"><li>2.1 a</ol>`, "[- 2.1 a]", ""},
	{"generated numbers", `<style>ol {list-style:none} li:before {content:counter(n)}</style><ol start=4><li>a</ol>`, "[4. a]", "generate"},
	{"wrapped and hidden items", "<ol><li>a</li><div><li hidden>b<li>c</div></ol>", "[1. a ¶ 2. c]", "hidden"},
	{"a footer before the body", "<table><tfoot><tr><td>sum<tbody><tr><td>1</table>", "{1} ¶ {sum}", ""},
	{"a base", `<base href="https://example.org/a/b"><a href="../c">x</a><img src=d.png>`,
		"x<https://example.org/c> ¶ image<https://example.org/a/d.png>", "not fetched"},
	{"a relative base", `<base href="docs/"><a href=c>x</a>`, "x<docs/c>", ""},
	{"an unsafe base", `<base href="javascript://x/"><a href=c>x</a>`, "x", "addresses"},
	{"a collapsed section", `<p hidden=until-found>a<p hidden>b`, "a", "hidden"},
	{"a shadow root", `<div><template shadowrootmode=open>a <slot name=n>no</slot> <slot></slot></template>c<b slot=n>b</b></div>`, "a b c", ""},
	{"a template", "<p>a<template>b</template>", "a", ""},

	{"a style sheet", `<style>/* } */ .key, div > #b {display:none} p.key.shown {display:block} .up {vertical-align:super}</style>` +
		`<p class=key>a<p class="key shown">10<span class=up>3</span><div><p id=b>b</div>`, "10³", "hidden"},
	{"rules for some screens", `<style>.a {display:none} @media (min-width:9em) {.a {display:block} .b {display:none}} @media print {p {display:none}}</style>` +
		`<p class=a>a<p class=b>b`, "a ¶ b", ""},
	{"a rule that is not applied", `<style>p:nth-child(2) {display:none}</style><p>a`, "a", "not applied"},
	{"an outer style sheet", `<link rel=stylesheet href=a.css><p>a`, "a", "outside the file"},

	{"deep lists", "<blockquote>" + strings.Repeat("<ol start=2><li>x", 5), "[2. x ¶ [2. x ¶ [2. x ¶ [2. x ¶ 2. x]]]]", "flattened"},
	{"unclosed tags", "<style>.key {display:none}</style>" + strings.Repeat("<font>", 600) +
		"1<div>2</div><table><tr><td>3<td>0</table>10<sup>3</sup><span class=key>no</span><ul><li hidden>no</li><li>4</ul>",
		"1↵2↵↵↵↵3↵0↵10³↵↵4", "flattened"},
}

var generatedCases = []reading{
	{"a sign and a unit", `<style>.debt::before {content:"\2212 "} .debt:AFTER {content:' E;U!' "R"}</style><p><b class=debt>40</b>`, "−40 E;U!R", ""},
	{"an attribute", `<style>td::before {content:attr(data-label)": "}</style><table><tr><td data-label=Net>10</table>`, "{Net: 10}", ""},
	{"the cascade of content", `<style>p::after {content:"!"} .calm::after {content:none} .gone::after {display:none}</style>` +
		"<p>a<p class=calm>b<p class=gone>c", "a! ¶ b ¶ c", ""},
	{"content in an item", `<style>li::before {content:"\0025cf  "} .done::before {content:"✓ "}</style><ul><li>a<li class=done>b</ul>`, "[- a ¶ - ✓ b]", ""},
	{"raised content", `<style>i::after {content:"3"; vertical-align:super}</style><p><i>10</i>`, "10³", "superscripts"},
	{"other quotation marks", `<style>q::before {content:"«"} q::after {content:close-quote}</style><p><q>a</q>`, "«a”", ""},
	{"content that only clears floats", `<style>div::after {content:""; display:table}</style><div>a</div>`, "a", ""},
	{"an icon", `<style>i::before {content:"\f00c"}</style><p><i></i>a`, "a", "drawings"},
	{"content from a variable", `<style>p::before {content:var(--sign)}</style><p>1`, "1", "not applied"},
	{"content for some windows", `<style>@media (max-width:9em) {p::before {content:"-"}}</style><p>1`, "1", "not applied"},
	{"content under a pseudo-class", `<style>p:last-child::before {content:"-"}</style><p>1`, "1", "not applied"},
	{"content of a row", `<style>tr::before {content:"x"}</style><table><tr><td>1</table>`, "{1}", "not applied"},
	{"a marker", `<style>li::marker {content:"§"}</style><ol><li>a</ol>`, "[1. a]", "not applied"},
}

func TestHTML(t *testing.T) {
	for _, c := range slices.Concat(htmlCases, generatedCases) {
		c.check(t, markup.Parse([]byte(c.source)))
	}
}

func TestCharsets(t *testing.T) {
	late := "<!--" + strings.Repeat(" ", 2000) + "-->"
	for _, c := range []struct {
		encoding encoding.Encoding
		reading
	}{
		{unicode.UTF8, reading{"undeclared UTF-8", "", "Größe", ""}},
		{unicode.UTF8, reading{"undeclared UTF-8, after a long start", late, "Größe", ""}},
		{unicode.UTF8, reading{"ASCII with an old declaration", "<meta charset=iso-8859-1>", "Size", ""}},
		{unicode.UTF8BOM, reading{"UTF-8 with a mark", "<meta charset=koi8-r>", "Größe", ""}},
		{unicode.UTF16(unicode.BigEndian, unicode.UseBOM), reading{"UTF-16 with a mark", "<meta charset=utf-8>", "Größe", ""}},
		{charmap.Windows1252, reading{"windows-1252", "<meta charset=windows-1252>", "Größe €", ""}},
		{charmap.Windows1251, reading{"http-equiv", `<meta http-equiv=Content-Type content="text/html; charset=windows-1251">`, "Граф", ""}},
		{japanese.ShiftJIS, reading{"Shift JIS", "<meta charset=shift_jis>", "文書", ""}},
		{japanese.ISO2022JP, reading{"ISO-2022-JP", "<meta charset=iso-2022-jp>", "文書", ""}},
	} {
		file, err := c.encoding.NewEncoder().Bytes([]byte(c.source + "<p>" + c.want))
		if err != nil {
			t.Fatal(c.name, err)
		}
		c.check(t, markup.Parse(file))
	}
}

func TestUncertainCharsetsAreRefused(t *testing.T) {
	const undeclared = "declare no other charset"
	late := "<!--" + strings.Repeat(" ", 2000) + "-->"
	for _, c := range []struct {
		encoding     encoding.Encoding
		source, want string
	}{
		{charmap.Windows1252, "<p>Größe €", undeclared},
		{charmap.Windows1252, "<meta charset=utf-8><p>Größe €", undeclared},
		{charmap.Windows1251, "<p>Собрание жильцов", undeclared},
		{charmap.Windows1251, late + "<meta charset=windows-1251><p>Привет", undeclared},
		{japanese.ShiftJIS, "<p>図書館", undeclared},
		{japanese.ISO2022JP, "<p>図書館", "ISO-2022-JP"},
		{unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "<p>Größe", "UTF-16 without a byte-order mark"},
		{unicode.UTF8, "<meta charset=iso-8859-1><p>Größe", "its bytes are valid UTF-8"},
		{charmap.Windows1252, "<meta charset=shift_jis><p>é</p>", "not valid in it"},
	} {
		file, err := c.encoding.NewEncoder().Bytes([]byte(c.source))
		if err != nil {
			t.Fatal(c.source, err)
		}
		refusal := markup.Parse(file).Refusal
		if refusal == nil || !strings.Contains(refusal.Why, c.want) || !strings.Contains(refusal.Why, "save it as UTF-8") {
			t.Errorf("%q in %v: got %+v, want a refusal with %q", strings.TrimPrefix(c.source, late), c.encoding, refusal, c.want)
		}
	}
}
