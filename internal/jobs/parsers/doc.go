// Package parsers computes the job of package ingest. Nothing here reads a file beyond its signature: HTML and DOCX are
// parsed by the module in the folder guest, and PDF by PDFium, each in the sandbox. A module is loaded when a file needs it.
//
// Text that is certainly hidden is left out. That is:
//   - In HTML: hidden, display and visibility; the background's colour; no opacity, font size or scale; an empty clip; a box of at
//     most a pixel that cuts its content; 5,000 pixels left of or above the page.
//   - In DOCX: hidden runs, rows and shapes; the colour of the highlight, of the shading or of the white page, and no fill.
//   - In PDF: text off the page or below 0.2 points; text that leaves no trace when the page is rendered, as in a layer that is off,
//     clipped, transparent, in its background's colour or painted over; the invisible render mode, away from images.
//
// Text that is only possibly hidden is kept, with a note:
//   - In HTML: the above where an image, a variable, a positioned element, an animation, a script or a rule that is not applied may
//     reveal it; fonts below 3 pixels, offsets from 500 pixels, and other clips.
//   - In DOCX: that colour in a text box or a table whose style has shading, with an outline or a shadow, or on a page with a colour
//     or floating shapes; fonts up to 2 points; indents, frames and text boxes far off the page; lines and rows without height.
//   - In PDF: text under an image, or invisible or white on one, as character recognition writes it; text below 1.5 points, words that
//     are partly hidden, and values of forms in a layer.
//
// A colour hides text if no channel differs from the background by more than 1 of 255, and may hide it up to 20. HTML keeps signs and
// MathML that are hidden from all but screen readers, since they stand for layout such as the bar of a fraction. PDFium renders only
// the text that may be hidden, without images, and for at most 40 billion units of fuel in a file; further such text counts as
// possibly hidden.
//
// # What becomes text
//
// The editor lacks these, so they become text:
//
//   - Superscripts and subscripts: 10²⁴ and H₂O, or x^(n+k) where Unicode lacks a character. 1st, [4] and signs such as †
//     stay as they are.
//   - Office Math and MathML: 1 1/2, (a+b)/(2c), √9, "root(3, 27)", ∑ᵢ₌₁ⁿ i, [1, 2; 3, 4]. An unknown structure is "name(a,
//     b)".
//   - Fields of a form: the value or the chosen option, or ☒ and ☐. Passwords are left out.
//   - Numbers of items: a list in digits, letters or Roman numerals. A new list begins wherever the numbers do not count up.
//     A heading's number, a label such as 2.1 or Article IV, and a number below 1 are text.
//   - Over 10 containers, of which a quote is one, a list two and a table three: the innermost ones are replaced by their
//     blocks. Their items keep their numbers as text.
//
// # Limits on size
//
// A file is refused as size in these cases:
//
//   - It exceeds 32 MiB, 16 MiB of text, 400,000 blocks and runs, or 64 MiB as JSON. Hidden content counts.
//   - It is HTML with over 1,000,000 tags and attributes.
//   - It is a DOCX that unpacks to over 128 MiB or 5,000,000 elements.
//   - It is a PDF with over 2,000 pages, or 1,000,000 lines, cells and font changes.
//
// Most size limits refuse a file within about 3 billion units of fuel, but a PDF's text is counted only as its pages are
// read.
//
// # Changing and testing a parser
//
// The parsers use x/net/html, "cascadia", "csscolorparser" and PDFium ("go-pdfium"), in the sandbox. A PDF's blocks are
// inferred outside it, on the same fuel. After changing a parser, node/ingest or node/agent/guest, run "go generate
// ./internal/jobs/parsers".
//
// Two tests compare the parsers with other readers:
//
//	scripts/readers.sh
//	go test -v ./internal/jobs/parsers -run 'RealReaders|PrintedPages'
//
// The first test compares non-space characters and numbers with mammoth 1.13.1, pdfjs-dist 6.5.438 and Chromium's innerText,
// on three files and, if present, the 18 documents of the data sets. They differ only in footnotes' back links, dividing
// hyphens, the refused scan, <q> and superscripts. The second reads back a PDF that Chromium prints from Hebrew, Arabic,
// superscripts and subscripts.
//
// # The result
//
// A parser's first use compiles it for several seconds. "lgos-sim ingest --json" prints these fields:
//
//	format    html, docx or pdf; absent if it was not recognized
//	refusal   {reason, why}; then only format and fuel are present
//	title     from the file's metadata, if it has one
//	content   ProseMirror JSON. Each heading at the top level begins a section
//	images    [{src: "sha256:…", type, size}], those that the file contains
//	notes     texts on what was guessed or left out
//	fuel      used
//
// Cost is linear in size. "go test -v ./internal/jobs/parsers -run 'Books|Limits'" measures it on books of 500,000 words.
// Outside Linux, parsers need more memory.
//
// # Conversion
//
// Unknown elements are kept apart from their neighbours or left out, with a note.
//
//   - HTML: A file is UTF-8 unless a byte-order mark or a meta element in its first 1,024 bytes names another charset. It is
//     refused if its bytes contradict that, because the same bytes are different letters in each charset. Embedded styles apply,
//     except selectors with pseudo-classes or "~", and any after 5 million matches. Nesting over 128 deep is flattened.
//   - DOCX: Tracked changes are accepted. Footnotes and endnotes become a final list. Numbering other than letters and
//     Roman numerals becomes digits.
//   - PDF: Structure is guessed from bookmarks, fonts and positions, and a table needs six aligned cells. Lines are read in
//     drawing order, with Hebrew and Arabic reordered. A line's final hyphen is dropped unless the context suggests a
//     compound.
//
// These are lost, with a note:
//
//   - Images beyond 8 MiB in all, and on release 4 all images, keep only their hashes. External images are never fetched.
//   - Links other than http, https, ftp, mailto and tel become text.
//   - Drawings, charts, media, embedded objects, comments, attachments, CSS counters and icons, and DOCX headers and
//     footers are dropped.
//   - External style sheets are ignored, so text that they hide is kept. The "content" of rules that are not applied is
//     dropped.
//
// These are lost without a note:
//
//   - Fonts, colours, alignment and the punctuation around an item's number are dropped. An image splits its paragraph.
//   - Dark text on a dark image is kept, as is covered or overflowing text in HTML and DOCX.
//   - A PDF loses internal links and the structure of equations, and keeps page numbers and running heads. Its images are
//     stored streams, not always image files.
package parsers
