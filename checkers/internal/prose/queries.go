package prose

import "github.com/lifegraph-os/lgos-sim/checkers/internal/decode"

// Query is a request for a view, without its space.
type Query struct {
	View
	Element decode.ElementID // the value of the field Of
	Line    decode.ElementID // the branch or suggestion to show; zero for none
	User    decode.Key       // the learner
}

// QueriesFor returns the requests of which one must show a token that is Placed.
func QueriesFor(t *Token) (queries []Query) {
	for _, v := range t.Kind.Views {
		q := Query{View: v}
		place, found := t.Within(v.Of)
		switch {
		case v.Of == "":
		case v.Of == Itself:
			q.Element = t.Element
		case found:
			q.Element = place.Element
		case t.Places[0].Creation != nil:
			q.Element = t.Places[0].Creation.element(v.Of)
		default:
			continue
		}
		if submission, found := t.Within("submission"); found && v.Learner {
			q.User = submission.Creator()
		}
		if t.Kind.Body && t.Places[1].Kind.Name != "document" {
			q.Line = t.Places[1].Element
		}
		queries = append(queries, q)
	}
	return queries
}

// Query returns the request for a room's view.
func (r *Room) Query() Query { return Query{View: roomView(), Element: r.Element} }

// Trash returns the request for what its user may restore.
func Trash() Query {
	return Query{View: View{Do: "view_trash", Limit: "limit", Most: longestList, Skip: "skip"}}
}

// Fields returns the fields of the request for one page of a query, from 0.
func (q Query) Fields(page int) map[string]any {
	fields := map[string]any{"do": q.Do}
	if q.Of != "" {
		fields[q.Of] = q.Element[:]
	}
	if q.Limit != "" {
		fields[q.Limit] = q.Most
	}
	if page > 0 {
		fields[q.Skip] = page * q.Most
	}
	if q.Line != (decode.ElementID{}) {
		fields["as_of"] = q.Line[:]
	}
	if q.Learner {
		fields["learner"] = q.User[:]
	}
	return fields
}
