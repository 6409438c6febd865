package appview

import (
	"cmp"
	_ "embed"
	"html/template"
	"io"
	"maps"
	"net/url"
	"sync"
)

//go:embed page.html
var pageHTML string

// pageTemplate is parsed on first use, so that other commands do not pay for it.
var pageTemplate = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("page").Funcs(templateFuncs(nil, "")).Parse(pageHTML))
})

// templateFuncs returns the functions of page.html. The only addresses that it can write are fragments of the viewer's own.
func templateFuncs(moment url.Values, selected string) template.FuncMap {
	inSpace := func(space string, to Place) string {
		q := url.Values{}
		maps.Copy(q, moment)
		for key, value := range map[string]string{"space": space, "app": to.App, "element": to.Element} {
			if value != "" {
				q.Set(key, value)
			}
		}
		return "#" + q.Encode()
	}
	return template.FuncMap{
		"href":     func(to Place) string { return inSpace("", to) },
		"inSpace":  inSpace,
		"nowhere":  func() Place { return Place{} },
		"selected": func(id string) bool { return id != "" && id == selected },
		"add":      func(a, b int) int { return a + b },
	}
}

// Overview is the application name of the page that has a line for each application.
const Overview = "all"

// frame is the data of page.html.
type frame struct {
	Tabs    []Span // the current one has a tone
	Spaces  []Span // likewise; only if the host has several
	Who     Person
	Role    string
	Page    *Page
	Problem string
	Open    bool
}

// WriteHTML writes the tabs of the applications and, unless the place is zero, its page or the reason why there is none.
// The moment holds the parameters that all links keep, among them any space.
// The style sheet is the viewer's apps.css.
func WriteHTML(out io.Writer, h Host, at Place, moment url.Values) error {
	f := frame{Open: at != Place{}}
	if f.Open {
		r, err := Open(h, moment.Get("space"))
		if err == nil {
			f.Who, f.Role = r.person(r.user), r.role()+" of "+r.space.Name
			f.Page, err = r.pageOrOverview(at)
			for _, name := range r.spaces {
				if len(r.spaces) > 1 {
					f.Spaces = append(f.Spaces, tab(name, name == r.space.Name, Place{App: cmp.Or(at.App, Overview)}))
				}
			}
		}
		if err != nil {
			f.Problem = err.Error()
		} else {
			at.App = f.Page.App
		}
	}
	for _, a := range append([]app{{name: Overview, title: "Overview"}}, apps()...) {
		f.Tabs = append(f.Tabs, tab(a.title, a.name == at.App, Place{App: a.name}))
	}
	t, err := pageTemplate().Clone()
	if err != nil {
		return err
	}
	return t.Funcs(templateFuncs(moment, at.Element)).Execute(out, f)
}

func tab(text string, current bool, to Place) Span {
	if current {
		return Span{text, active, to}
	}
	return Span{Text: text, To: to}
}

func (r *Replica) pageOrOverview(at Place) (*Page, error) {
	if at.App != Overview {
		return r.Page(at)
	}
	b := Block{Style: asTiles}
	for _, a := range apps() {
		b.Cards = append(b.Cards, Card{To: Place{App: a.name}, Title: a.title, Text: r.summaryOf(a)})
	}
	return &Page{App: Overview, Main: []Block{b}}, nil
}
