package reference

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

type object = map[string]any

// Schema returns a JSON Schema of scenario files, in draft 7, which editors support best. It has keys and kinds only in
// their documented spelling, and leaves ranges and the relations between fields to `lgos-sim check`.
func (all Entries) Schema() []byte {
	definitions := object{}
	for _, e := range all.Of(Key) {
		s := mappingSchema(e)
		if slices.ContainsFunc(e.Fields, func(f Field) bool { return f.Key == "view" }) {
			addRequests(s, "view", all.Of(Request))
		}
		if i := slices.IndexFunc(e.Fields, func(f Field) bool { return f.Key == e.Short }); i >= 0 {
			s = object{"anyOf": []object{s, valueSchema(e.Fields[i])}}
		}
		definitions[Key+"."+e.Name] = s
	}
	for _, e := range all.Of(Request) {
		definitions[Request+"."+e.Name] = requestSchema(e)
	}
	for _, topic := range []string{Workload, Fault, Strategy} {
		definitions[topic] = unionSchema(all.Of(topic))
	}
	root := definitions[Key+"."+TopLevel].(object)
	delete(definitions, Key+"."+TopLevel)
	root["$schema"], root["title"], root["definitions"] = "http://json-schema.org/draft-07/schema#", "lgos-sim scenario", definitions
	root["properties"].(object)["$schema"] = object{"type": "string", "description": "Where an editor finds this schema."}
	root["patternProperties"] = object{"^" + yamlfile.AnchorsPrefix: object{"description": "A place for anchors."}}
	addStepRequests(root, definitions, all.Of(Request))

	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", " ")
	if err := enc.Encode(root); err != nil {
		panic(err) // it holds only maps, lists and strings
	}
	return b.Bytes()
}

func mappingSchema(e Entry) object {
	properties, required := object{}, []string{}
	for _, f := range e.Fields {
		if properties[f.Key] = fieldSchema(f); f.Required {
			required = append(required, f.Key)
		}
	}
	s := object{"type": "object", "description": e.About, "properties": properties, "additionalProperties": false}
	if len(required) > 0 {
		s["required"] = required
	}
	return s
}

// unionSchema accepts the name of a kind, or a mapping of "kind" and the fields of that kind.
func unionSchema(kinds Entries) object {
	var cases []object
	for _, e := range kinds {
		then := mappingSchema(e)
		then["properties"].(object)["kind"] = object{"description": e.About}
		cases = append(cases, object{"if": has("kind", e.Name), "then": then})
	}
	name := object{"enum": kinds.Names()}
	return object{"anyOf": []object{{"type": "object", "required": []string{"kind"}, "properties": object{"kind": name}, "allOf": cases}, name}}
}

// addStepRequests limits the steps to LGOS's requests, unless the groups have commands, which define their own.
func addStepRequests(root, definitions object, requests Entries) {
	step := object{}
	addRequests(step, "do", requests)
	definitions["lgos-step"] = step
	each := func(item object) object { return object{"items": item, "allOf": []object{item}} } // of a list, or a single one
	root["if"] = object{"required": []string{"groups"}, "properties": object{"groups": each(object{"required": []string{"command"}})}}
	root["else"] = object{"properties": object{"steps": each(object{"$ref": "#/definitions/lgos-step"})}}
}

// addRequests makes a key of a mapping name a request, and the key "with" hold that request's fields, unless the mapping
// says "unchecked: true".
func addRequests(mapping object, key string, requests Entries) {
	var cases []object
	for _, e := range requests {
		cases = append(cases, object{"if": has(key, e.Name), "then": object{"properties": object{"with": object{"$ref": "#/definitions/" + Request + "." + e.Name}}}})
	}
	names := requests.Names()
	if key == "do" {
		names = append(names, "crash", "restart", "cut", "heal") // the steps that are faults
	}
	mapping["if"] = has("unchecked", true)
	mapping["else"] = object{"properties": object{key: object{"enum": names}}, "allOf": cases}
}

// has matches a mapping in which a key has a value.
func has(key string, value any) object {
	return object{"properties": object{key: object{"const": value}}, "required": []string{key}}
}

// requestSchema describes the fields of a request. It leaves their types open, since a $name may stand for any value.
func requestSchema(e Entry) object {
	e.Fields = slices.Clone(e.Fields)
	for i := range e.Fields {
		e.Fields[i].Type, e.Fields[i].Choices = Any, ""
	}
	s := mappingSchema(e)
	s["additionalProperties"] = slices.ContainsFunc(e.Fields, func(f Field) bool { return f.Key == "view" }) // it takes that view's fields too
	return s
}

func fieldSchema(f Field) object {
	s := valueSchema(f)
	switch {
	case f.List: // one value stands for a list of one, and a key without a value for an empty list
		s = object{"anyOf": []object{{"type": []string{"array", "null"}, "items": s}, s}}
	case s["$ref"] != nil: // draft 7 ignores what stands beside a reference
		s = object{"allOf": []object{s}}
	}
	about := f.About + "."
	if f.Default != "" {
		about += " Default: " + f.Default + "."
	}
	s["description"] = about
	return s
}

func valueSchema(f Field) object {
	switch {
	case f.Keys != "":
		return object{"$ref": "#/definitions/" + Key + "." + f.Keys}
	case f.Choices != "":
		return object{"enum": strings.Fields(f.Choices)}
	}
	switch f.Type {
	case Workload, Fault, Strategy:
		return object{"$ref": "#/definitions/" + f.Type}
	case Text:
		return object{"type": []string{"string", "number", "boolean"}}
	case Integer:
		return object{"type": "integer"}
	case Number:
		return object{"type": []string{"number", "string"}, "pattern": `^[-+]?[0-9.,]+( ?%|e[-+]?[0-9]+)$`}
	case Time:
		return object{"type": []string{"string", "integer"}, "pattern": `^(0|-?([0-9.,]+ ?[a-zA-Zµμ]+ ?)+)$`, "minimum": 0, "maximum": 0}
	case NumberOrTime:
		return object{"anyOf": []object{valueSchema(Field{Type: Number}), valueSchema(Field{Type: Time})}}
	case Size, Rate:
		return object{"type": []string{"number", "string"}, "pattern": `^[0-9.,]+(e[-+]?[0-9]+)? ?[a-zA-Z/]*$`}
	case Percent:
		return object{"type": []string{"integer", "string"}, "pattern": `^[0-9]+ ?%$`}
	case NodeRelease:
		return object{"type": []string{"integer", "string"}, "pattern": `^newest$`}
	case Boolean:
		return object{"type": "boolean"}
	case Hosts:
		return object{"type": []string{"string", "integer", "array"}}
	case Mapping:
		return object{"type": "object"}
	}
	return object{}
}
