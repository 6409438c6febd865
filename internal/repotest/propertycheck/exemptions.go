package main

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

const exemptionsFile = "internal/repotest/propertycheck/exemptions.yaml"

//go:embed exemptions.yaml
var committedExemptions []byte

// exemption says why a property has no case in any scenario.
type exemption struct {
	Property string `yaml:"property"`
	Why      string `yaml:"why"`
}

func parseExemptions(text []byte) ([]exemption, error) {
	var list []exemption
	document, _ := yamlfile.Decode(exemptionsFile, text, &list, nil)
	for i, e := range list {
		path := fmt.Sprintf("[%d]", i)
		switch {
		case e.Property == "":
			document.Fail(path+".property", "is missing; give the property's id, such as delivery/redial")
		case isExempt(list[:i], e.Property):
			document.Fail(path+".property", "%s is listed twice; remove one entry", e.Property)
		case strings.TrimSpace(e.Why) == "":
			document.Fail(path+".why", "is missing; say why no scenario can reach %s", e.Property)
		}
	}
	return list, document.Err()
}

func isExempt(list []exemption, property string) bool {
	return slices.ContainsFunc(list, func(e exemption) bool { return e.Property == property })
}
