package datasets

import (
	"os"
	"path/filepath"
	"testing"
)

func TestFolder(t *testing.T) {
	const inClone, beside = "clone/third_party/data", "shared/data"
	for name, c := range map[string]struct {
		env      string
		folders  []string
		want     string // as seen from clone/node
		provided bool
	}{
		"no data":             {folders: []string{"shared", "clone/third_party"}, want: "../third_party/data"},
		"in the clone":        {folders: []string{inClone}, want: "../third_party/data", provided: true},
		"beside the clone":    {folders: []string{beside}, want: "../../shared/data", provided: true},
		"in both places":      {folders: []string{inClone, beside}, want: "../third_party/data", provided: true},
		"named, but mistyped": {env: "absent", folders: []string{inClone, beside}, want: "absent", provided: true},
	} {
		t.Run(name, func(t *testing.T) {
			top := t.TempDir()
			for _, folder := range append(c.folders, "clone/node") {
				if err := os.MkdirAll(filepath.Join(top, folder), 0o755); err != nil {
					t.Fatal(err)
				}
			}
			if err := os.WriteFile(filepath.Join(top, "clone", "go.mod"), nil, 0o644); err != nil {
				t.Fatal(err)
			}
			t.Chdir(filepath.Join(top, "clone", "node"))
			t.Setenv("LGOS_DATA", c.env)
			got, provided := Folder()
			if got != filepath.FromSlash(c.want) || provided != c.provided {
				t.Errorf("want %s and %t, got %s and %t", c.want, c.provided, got, provided)
			}
		})
	}
}
