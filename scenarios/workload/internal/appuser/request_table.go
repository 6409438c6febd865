package appuser

import (
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// request is a row of the request tables.
type request = checkers.RequestInfo

// requests returns the requests that a Collider may make. Each field that names an element has its Types. The names of
// applications have no spaces.
var requests = sync.OnceValue(func() []request {
	all := slices.DeleteFunc(checkers.Requests(), func(r request) bool {
		if r.IsUnsampled { // a further request would change what stored plans do
			return true
		}
		// These need a user's secret, or hosts that are beacons. The workloads move and finality make the last two.
		return r.Name == "sign_in" || r.Name == "place_space" || r.Name == "force_checkpoint" || r.Name == "upgrade_space"
	})
	declared := map[[2]string][]string{} // by application and field
	for _, r := range all {
		for _, f := range r.Fields {
			key := [2]string{r.App, f.Name}
			declared[key] = append(declared[key], f.Types...)
		}
	}
	for i, r := range all {
		all[i].App = strings.ReplaceAll(r.App, " ", "-")
		for k, f := range r.Fields {
			if f.Type != checkers.FieldElement || f.Types != nil {
				continue
			}
			// Rows that do not say, as those of views, go by other fields of the same name, and then by the name itself.
			name := strings.TrimPrefix(f.Name, "for_")
			types := append([]string{strings.ToUpper(name[:1]) + name[1:]}, declared[[2]string{r.App, f.Name}]...)
			slices.Sort(types)
			r.Fields[k].Types = slices.Compact(types)
		}
		all[i].Fields, all[i].InRelease5 = withinSpace(r.Fields), withinSpace(r.InRelease5)
	}
	return all
})

// withinSpace returns the fields that a Collider may give. It knows only its own space, and keeps to the fields of v0.7.
func withinSpace(fields []checkers.FieldInfo) []checkers.FieldInfo {
	return slices.DeleteFunc(slices.Clone(fields), func(f checkers.FieldInfo) bool { return f.NamesSpace || f.IsUnsampled })
}

// requestsUpTo returns those of requests that a node release serves.
func requestsUpTo(release uint8) []request {
	known := slices.DeleteFunc(slices.Clone(requests()), func(r request) bool { return r.MinSchema > release })
	if release <= wire.V5 {
		for i := range known {
			known[i].Fields = known[i].InRelease5
		}
	}
	return known
}

// Applications lists the sections of the request tables of a node release.
func Applications(release uint8) []string { return slices.Compact(ApplicationOfEachRequest(release)) }

// ApplicationOfEachRequest is Applications, with each as often as it has requests.
func ApplicationOfEachRequest(release uint8) (apps []string) {
	for _, r := range requestsUpTo(release) {
		apps = append(apps, r.App)
	}
	return apps
}

// requestsOf returns the requests of some applications, or of all if none is named. If those need an element that only
// another application creates, as a room needs a channel, it adds the requests that are named after its creation.
func requestsOf(apps []string, release uint8) (own []request) {
	all := requestsUpTo(release)
	creations := map[string]bool{}
	for _, r := range all {
		if len(apps) > 0 && !slices.Contains(apps, r.App) {
			continue
		}
		own = append(own, r)
		for _, f := range r.Fields {
			for _, t := range f.Types {
				creations["create_"+strings.ToLower(t)] = true
			}
		}
	}
	for _, r := range all {
		if len(apps) > 0 && !slices.Contains(apps, r.App) && creations[r.Name] {
			own = append(own, r)
		}
	}
	return own
}

// RequestNames lists the requests that a Collider of some applications may make.
func RequestNames(apps []string, release uint8) (names []string) {
	for _, r := range requestsOf(apps, release) {
		names = append(names, r.Name)
	}
	return names
}

// hasField reports whether a request has a field of some name.
func hasField(r request, name string) bool {
	return slices.ContainsFunc(r.Fields, func(f checkers.FieldInfo) bool { return f.Name == name })
}
