package results

import "slices"

// Topic is a group of one checker's properties, such as those of one application.
type Topic struct {
	Name       string // empty for the properties without a topic
	Properties []Property
}

// Topics groups the verdict's properties by topic, in the order in which the topics first occur.
func (v Verdict) Topics() (topics []Topic) {
	for _, p := range v.Properties {
		i := slices.IndexFunc(topics, func(t Topic) bool { return t.Name == p.Topic })
		if i < 0 {
			i = len(topics)
			topics = append(topics, Topic{Name: p.Topic})
		}
		topics[i].Properties = append(topics[i].Properties, p)
	}
	return topics
}

// Idle reports whether no property of the topic had a case, decided or skipped.
func (t Topic) Idle() bool {
	return !slices.ContainsFunc(t.Properties, func(p Property) bool { return p.Checked > 0 || len(p.Skipped) > 0 })
}

// Checked returns how many cases of the topic's properties were decided.
func (t Topic) Checked() (n int) {
	for _, p := range t.Properties {
		n += p.Checked
	}
	return n
}

// Violated returns in how many cases a property of the topic did not hold, whether or not it is waived.
func (t Topic) Violated() (n int) {
	for _, p := range t.Properties {
		n += p.Violated
	}
	return n
}

// Counts summarizes the topic: "1,200 checked, 2 violated, in 5 of 7 properties".
func (t Topic) Counts() string {
	reached := 0
	for _, p := range t.Properties {
		if p.Checked > 0 {
			reached++
		}
	}
	total := Property{Checked: t.Checked(), Violated: t.Violated()}
	return total.Counts() + ", in " + Integer(reached) + " of " + Integer(len(t.Properties)) + " properties"
}
