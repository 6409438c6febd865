package appview

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

func subscriptionApp() app {
	return app{
		name: "subscription", title: "Subscription", overview: "view_access", page: subscriptionPage,
		views: map[string]string{"view_plan": "plan"}, types: []string{"Plan", "Subscription", "Cancellation"},
	}
}

func subscriptionPage(r *Replica, p *Page, e element) {
	v := r.view("view_access", "limit", maxItems)
	space := v.get("space")
	p.View, p.Title = v, clip(cmp.Or(space.text("title"), r.space.Name), maxTitle)
	p.Summary = fmt.Sprintf("%s, %s, %s", counted(v, "member_count", "member"), counted(v, "plans", "plan"), counted(v, "subscriptions", "subscription"))
	p.Facts = tags(plain(space.text("description")), plain(fmt.Sprint("epoch ", space.int("epoch"))), when(space.is("sealed"), good, "sealed"))
	p.Main = []Block{list("Plans", asTiles, "No plans.", v.list("plans"), r.plan)}
	subscriptions := v.list("subscriptions")
	if e.kind == "Plan" {
		p.View = r.view("view_plan", "plan", raw(e.id))
		subscriptions = p.View.list("subscriptions")
		if sales := p.View.get("sales"); !sales.isNull() {
			p.Main = append(p.Main, Block{Title: "Sales of " + title(p.View.get("plan").text("name")), Stats: []Stat{
				{Value: sales.text("subscribers"), Label: "subscribers"}, {Value: sales.text("periods"), Label: "periods sold"},
				{Value: money(sales.int("revenue"), p.View.get("plan").text("currency")), Label: "revenue"},
			}})
		}
	}
	members := table("Members", "No members.", []string{"user", "name", "role", "granted by", "ends", "limited to"}, v.list("members"), r.member)
	members.More = max(v.count("member_count")-len(first(v.list("members"))), 0)
	p.Main = append(p.Main,
		table("Subscriptions", "", []string{"holder", "plan", "price", "status", "ends"}, subscriptions, r.subscription), members)
	policies := map[string]string{}
	for _, policy := range v.list("policies") {
		policies[policy.id("id")] = title(policy.text("name"))
	}
	p.Side = []Block{
		list("Roles", asRows, "No named roles.", v.list("roles"), func(role Value) Card {
			c := Card{ID: role.id("id"), Title: title(role.text("name"))}
			c.Tags = tags(level(role.text("level")), plain(policies[role.id("policy")]), when(role.get("grant").isNull(), bad, "cannot be granted"))
			return r.annotated(c, role)
		}),
		list("Policies", asRows, "", v.list("policies"), func(policy Value) Card {
			return Card{ID: policy.id("id"), Title: title(policy.text("name")), Text: cmp.Or(clauses(policy.list("clauses"), "\n"), "Invalid.")}
		}),
	}
}

// money formats an amount in minor units as hundredths.
func money(amount int64, currency string) string {
	return strings.TrimSpace(fmt.Sprintf("%.2f %s", float64(amount)/100, clip(currency, 10)))
}

func level(role string) Span {
	return Span{Text: role, Tone: cmp.Or(map[string]Tone{"owner": good, "admin": active}[role], neutral)}
}

func (r *Replica) plan(v Value) Card {
	c := entry("subscription", v.id("id"), v.text("name"), "")
	period := counted(v, "epochs", "epoch")
	if ms := v.int("period_ms"); ms > 0 {
		period = (time.Duration(min(ms, 1<<43)) * time.Millisecond).String()
	}
	c.Text = money(v.int("price"), v.text("currency")) + " for " + period
	c.Tags = tags(plain(v.text("role_name")), when(v.get("grant").isNull(), bad, "cannot be granted"))
	return r.annotated(c, v)
}

// userCell names a user in a table.
func (r *Replica) userCell(identity string) Span {
	p := r.person(identity)
	return plain(p.Name + when(p.Me, "", " (you)").Text)
}

// member shows the terms of a member's newest grant.
func (r *Replica) member(v Value) []Span {
	row := []Span{r.userCell(v.id("user")), plain(clip(v.text("name"), maxTitle)), level(v.text("role")), {}, {}, {}}
	if grants := v.list("grants"); len(grants) > 0 {
		g := grants[0]
		row[3] = plain(joined(r.person(g.id("issuer")).Name, when(g.text("source") != "grant", "", "%s", g.text("source")).Text,
			when(len(grants) > 1, "", "and %d older", len(grants)-1).Text))
		if row[4] = ends(g); len(g.list("policy")) > 0 {
			row[5] = plain(clip(cmp.Or(g.text("named"), clauses(g.list("policy"), "; ")), maxTitle))
		}
	}
	return row
}

func (r *Replica) subscription(v Value) []Span {
	plan := plain(title(v.text("plan_name")))
	if id := v.id("plan"); id != "" {
		plan.To = Place{"subscription", id}
	}
	status := Span{Text: v.text("status"), Tone: cmp.Or(map[string]Tone{"active": good, "cancelled": warning}[v.text("status")], neutral)}
	return []Span{r.userCell(v.id("holder")), plan, plain(money(v.int("price"), v.text("currency"))), status, ends(v.get("access"))}
}

// ends says when a grant ends.
func ends(grant Value) Span {
	text := joined(when(grant.int("until") > 0, "", "%s", time.UnixMilli(grant.int("until")).UTC().Format(time.DateTime)).Text,
		when(grant.int("epoch") > 0, "", "epoch %d", grant.int("epoch")).Text)
	return when(text != "", warning, "%s", text)
}

// clauses describes the clauses of a policy.
func clauses(all []Value, separator string) string {
	var described []string
	for _, clause := range first(all) {
		var parts []string
		for _, key := range clause.keys() {
			var names []string
			for _, name := range clause.list(key) {
				names = append(names, cmp.Or(shortID(name.asID()), name.String()))
			}
			if text := cmp.Or(strings.Join(names, ", "), shortID(clause.id(key))); text != "" {
				parts = append(parts, key+" "+text)
			}
		}
		described = append(described, joined(parts...))
	}
	return strings.Join(described, separator)
}
