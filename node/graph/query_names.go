package graph

import "slices"

// Names returns the types of elements, the types of relations and the properties that the query mentions.
func (q *Query) Names() (types, relations, properties []string) {
	selectors := []selector{q.from}
	for _, step := range q.steps {
		selectors = append(selectors, step.selector)
		relations = append(relations, step.relation)
	}
	for _, s := range selectors {
		types = append(types, s.kind)
		for _, c := range s.where {
			properties = append(properties, c.prop)
		}
	}
	properties = append(properties, q.prop)
	return withoutWildcards(types), withoutWildcards(relations), withoutWildcards(properties)
}

func withoutWildcards(names []string) []string {
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}
