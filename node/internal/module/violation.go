package module

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// requirement is what a mutation needs in order to be permitted.
type requirement uint8

const (
	nothing requirement = iota
	someRule
	sameSource
	author
	kind
	target
	value
	ownAdditions
	companion
	restorer
)

// Violation is a mutation that the rules forbid.
type Violation struct {
	mutation    *op.Mutation
	elementType string
	rule        *Rule // nil if none covers the mutation
	unmet       requirement
}

// String explains the violation to the user who asked for the mutation.
func (v *Violation) String() string { return "cannot " + v.action() + ": " + v.reason() }

func (v *Violation) action() string {
	switch m := v.mutation; m.Code {
	case op.CreateNode, op.CreateRelation:
		return "create this " + v.elementType
	case op.Delete, op.Move:
		return fmt.Sprintf("%s this %s", m.Code, v.elementType)
	default:
		return fmt.Sprintf("change %q of this %s (%s)", m.Prop, v.elementType, m.Code)
	}
}

func (v *Violation) reason() string {
	switch v.unmet {
	case sameSource:
		return "its source cannot change"
	case author:
		return "only " + v.authors() + " can"
	case kind:
		return "only " + strings.Join(v.rule.Kinds, " or ") + " can"
	case target:
		return "it must lead to a " + v.rule.To
	case value:
		return "its application does not permit this value"
	case ownAdditions:
		return "another user added the value"
	case restorer:
		return "only its creator or an admin can restore what is in the trash"
	case companion:
		return fmt.Sprintf("%q must be written with it", v.rule.With)
	}
	return "its application permits that to nobody"
}

func (v *Violation) authors() string {
	var who []string
	by, subject := v.rule.By, "the "+v.elementType
	if v.mutation.Code == op.CreateRelation {
		subject = "the " + v.rule.From
	}
	if by.AtCreation {
		who = append(who, "the operation that creates "+subject)
	}
	if by.Creator {
		who = append(who, "the creator of "+subject)
	}
	if by.Role != op.None {
		who = append(who, "an "+by.Role.String())
	}
	return strings.Join(who, " or ")
}
