package change

import (
	"go/ast"
	"go/token"
)

// site is a place for a probe, and the code for which that probe stands.
type site struct {
	from, to     token.Pos
	insert       token.Pos
	conditionEnd token.Pos // valid if the probe goes into the condition that begins at insert, since no statement can
	branch       token.Pos // of an if statement: its opening brace
}

// siteAt returns the innermost site around a position, if the position is in a function.
func (d *declaration) siteAt(at token.Pos) (innermost site, found bool) {
	consider := func(s site) {
		inside := s.from <= at && at < s.to
		if inside && (!found || s.to-s.from < innermost.to-innermost.from) {
			innermost, found = s, true
		}
	}
	ast.Inspect(d.node, func(n ast.Node) bool {
		if n == nil {
			return false
		}
		for _, s := range sitesOf(n) {
			consider(s)
		}
		return true
	})
	return innermost, found
}

// sitesOf returns the sites that a node adds to those of its children.
func sitesOf(n ast.Node) []site {
	switch n := n.(type) {
	case *ast.FuncDecl:
		if n.Body != nil {
			return append(sitesOfBlock(n.Body), site{from: n.Pos(), to: n.End(), insert: n.Body.Lbrace + 1})
		}
	case *ast.FuncLit:
		return sitesOfBlock(n.Body)
	case *ast.ForStmt:
		return sitesOfBlock(n.Body)
	case *ast.RangeStmt:
		return sitesOfBlock(n.Body)
	case *ast.IfStmt:
		return append(sitesOfBlock(n.Body), sitesOfElse(n.Else)...)
	case *ast.SwitchStmt:
		return sitesOfClauses(n.Body)
	case *ast.TypeSwitchStmt:
		return sitesOfClauses(n.Body)
	case *ast.SelectStmt:
		return sitesOfClauses(n.Body)
	}
	return nil
}

func sitesOfBlock(b *ast.BlockStmt) []site {
	return append(sitesOfStatements(b.List), site{from: b.Pos(), to: b.End(), insert: b.Lbrace + 1})
}

func sitesOfElse(branch ast.Stmt) []site {
	switch s := branch.(type) {
	case *ast.BlockStmt:
		return sitesOfBlock(s)
	case *ast.IfStmt:
		return []site{{from: s.Pos(), to: s.End(), insert: s.Cond.Pos(), conditionEnd: s.Cond.End(), branch: s.Body.Lbrace}}
	}
	return nil
}

// sitesOfClauses returns those of the body of a switch or select statement. A clause reaches up to the next.
func sitesOfClauses(body *ast.BlockStmt) (sites []site) {
	for i, clause := range body.List {
		s := site{from: clause.Pos(), to: body.Rbrace}
		if i+1 < len(body.List) {
			s.to = body.List[i+1].Pos()
		}
		switch clause := clause.(type) {
		case *ast.CaseClause:
			s.insert = clause.Colon + 1
			sites = append(sites, sitesOfStatements(clause.Body)...)
		case *ast.CommClause:
			s.insert = clause.Colon + 1
			sites = append(sites, sitesOfStatements(clause.Body)...)
		}
		sites = append(sites, s)
	}
	return sites
}

func sitesOfStatements(list []ast.Stmt) (sites []site) {
	for _, statement := range list {
		s := site{from: statement.Pos(), to: statement.End(), insert: statement.Pos()}
		switch statement := statement.(type) {
		case *ast.IfStmt:
			s.branch = statement.Body.Lbrace
		case *ast.BlockStmt:
			sites = append(sites, sitesOfStatements(statement.List)...)
		}
		sites = append(sites, s)
	}
	return sites
}
