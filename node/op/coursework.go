package op

import "slices"

// courseworkMark is the last byte of a scope of coursework.
const courseworkMark = 254

// half is as much of a user's key as such a scope has room for. Nobody can make a key that begins like a given one.
const half = len(Key{}) / 2

// ScopeOfCoursework returns the scope of a learner's answers to a teacher, and of their grades. Its members are these two and
// the owners of the space. It exists from CharterV3 on.
func ScopeOfCoursework(learner, teacher Key) (s Scope) {
	copy(s[:half], learner[:])
	copy(s[half:], teacher[:half])
	s[len(Key{})] = courseworkMark
	return s
}

// IsCoursework reports whether ScopeOfCoursework made s.
func (s Scope) IsCoursework() bool { return s[len(Key{})] == courseworkMark }

// IsLearnerOrTeacher reports whether a scope of coursework names a user.
func (s Scope) IsLearnerOrTeacher(user Key) bool {
	prefix := [half]byte(user[:])
	return prefix == [half]byte(s[:]) || prefix == [half]byte(s[half:])
}

// WithoutRecords returns mutations without those that create progress records. Only a scope of coursework may hold such
// records, so there Confined applies to the rest.
func WithoutRecords(mutations []Mutation) []Mutation {
	return slices.DeleteFunc(slices.Clone(mutations), func(m Mutation) bool { return m.Code == CreateNode && m.Type == "ProgressRecord" })
}
