package op

// Retitled returns the element of which some mutations set only the register "title". From CharterV3 on, that is the one change
// of a shared element that a private operation may make, if the element is its scope: only a room's members then see its title.
func Retitled(mutations []Mutation) (e Element, ok bool) {
	if len(mutations) != 1 || mutations[0].Code != Register || mutations[0].Prop != "title" {
		return Element{}, false
	}
	return mutations[0].Element, true
}
