package change

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"
)

// earlierCode is a package as it was before the change.
type earlierCode struct {
	declarations map[string][]*declaration

	// constants has the earlier value of each constant that has changed, by the positions of its uses in those declarations.
	constants map[*ast.Ident]string
}

// earlierCode returns a package of the version before. If that does not compile, its constants count as unchanged.
func (c *Change) earlierCode(before, after *version, folder string) earlierCode {
	if c.changesNames {
		p, err := before.load(folder)
		if err == nil {
			return earlierCode{declarationsByName(p.files), changedConstants(p.info, before, after)}
		}
	}
	return earlierCode{declarations: declarationsByName(editedFiles(before.filesIn(folder), nil))}
}

// changedConstants returns the uses of the numeric constants whose values differ between two versions, each with the earlier value.
// It leaves out enumerations: the variables that are compared with these have changed their values too.
func changedConstants(uses *types.Info, before, after *version) map[*ast.Ident]string {
	changed, values := map[*ast.Ident]string{}, map[*types.Const]string{}
	for name, object := range uses.Uses {
		was, ok := object.(*types.Const)
		if !ok {
			continue
		}
		if _, known := values[was]; !known {
			values[was] = earlierValue(was, before, after)
		}
		if values[was] != "" {
			changed[name] = values[was]
		}
	}
	return changed
}

// earlierValue returns the literal for a constant of the version before, or "" if changedConstants leaves it out.
func earlierValue(was *types.Const, before, after *version) string {
	if was.Pkg() == nil || was.Parent() != was.Pkg().Scope() || !isOurs(was.Pkg().Path()) {
		return ""
	}
	folder := strings.TrimPrefix(was.Pkg().Path(), Module+"/")
	p, err := after.load(folder)
	if err != nil {
		return ""
	}
	is, ok := p.types.Scope().Lookup(was.Name()).(*types.Const)
	if !ok || !isNumber(was.Val()) || !isNumber(is.Val()) || constant.Compare(was.Val(), token.EQL, is.Val()) {
		return ""
	}
	declarations := declarationsByName(before.packages[folder].files)[folder+"."+was.Name()]
	if slices.ContainsFunc(declarations, func(d *declaration) bool { return strings.Contains(d.implied, " iota ") }) {
		return ""
	}
	if was.Val().Kind() == constant.Int {
		return was.Val().ExactString()
	}
	value, _ := constant.Float64Val(was.Val())
	return strconv.FormatFloat(value, 'e', -1, 64)
}

func isNumber(v constant.Value) bool { return v.Kind() == constant.Int || v.Kind() == constant.Float }
