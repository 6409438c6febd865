package scenarios

import (
	"embed"
	"io/fs"
	"path"
	"slices"
)

// regressions holds the plans that once failed.
//
//go:embed testdata/plans/*.yaml
var regressions embed.FS

// The directory of the regression cases, relative to this package and to the module.
const (
	regressionDir  = "testdata/plans"
	regressionPath = "scenarios/" + regressionDir
)

// Kept returns the regression cases embedded in this build, which are plans that once failed: their sorted paths in the
// module, and their contents by path.
func Kept() (files []string, plans map[string][]byte, err error) {
	list, err := fs.ReadDir(regressions, regressionDir)
	if err != nil {
		return nil, nil, err
	}
	plans = map[string][]byte{}
	for _, e := range list {
		name := path.Join(regressionPath, e.Name())
		if plans[name], err = regressions.ReadFile(path.Join(regressionDir, e.Name())); err != nil {
			return nil, nil, err
		}
		files = append(files, name)
	}
	slices.Sort(files)
	return files, plans, nil
}
