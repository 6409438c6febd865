package markup

import "testing"

// FuzzStyles applies any text as a style sheet, a style and a value of content, which must not panic.
func FuzzStyles(f *testing.F) {
	f.Add(`p::before, li:after {content: "\26 a" attr(id) url("x)") / 'b' !important}`)
	f.Add(`color: rgb(from red r g calc(b / 2)); background: #0008 url(a;b); font: 700 0/0 a; list-style: "-"`)
	f.Add(`position: fixed; left: -1e9em; clip: rect(0,0,auto); clip-path: inset(50%); transform: scale(0,)`)
	f.Add(`@media x { :root:not(a) ~ b { opacity: 0%; & i { color: oklch(1 0 0) } } }`)
	f.Fuzz(func(t *testing.T, css string) {
		Parse([]byte("<style>p::after {content:" + css + "}</style><style>" + css + "</style><style>ol, b {" + css +
			`}</style><p id=a>a<ol><li><b style="` + css + `">b</b></ol>`))
	})
}
