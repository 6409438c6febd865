package checkers

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
)

type (
	// RequestInfo describes a request that clients can make.
	RequestInfo = apps.RequestInfo
	// FieldInfo describes one field of a request.
	FieldInfo = apps.FieldInfo
	// FieldType is the type of a request's field, in words.
	FieldType = apps.FieldType
)

// The types of fields.
const (
	FieldText     = apps.FieldText
	FieldInteger  = apps.FieldInteger
	FieldNumber   = apps.FieldNumber
	FieldBoolean  = apps.FieldBoolean
	FieldElement  = apps.FieldElement
	FieldBytes    = apps.FieldBytes
	FieldIDs      = apps.FieldIDs
	FieldIntegers = apps.FieldIntegers
	FieldList     = apps.FieldList
	FieldAny      = apps.FieldAny
)

// Requests lists the requests of all applications with their fields, by application and then by name.
func Requests() []RequestInfo { return all.Catalog().Describe() }
