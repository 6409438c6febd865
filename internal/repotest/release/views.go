package release

import "fmt"

// appView is a view that lists what the user has in one application.
type appView struct {
	request string
	list    string // the key of the reply that must not be empty on the stored disk
}

// appViews has one view for each of the seven applications.
var appViews = []appView{
	{"view_inbox", "channels"}, {"view_hub", "feeds"}, {"view_documents", "documents"}, {"view_rooms", "rooms"},
	{"view_goals", "goals"}, {"view_courses", "courses"}, {"view_access", "plans"},
}

// views returns what the node's user is shown of the plain space: each of appViews, and the content of each document.
func (n *loneNode) views() (map[string]any, error) {
	all := map[string]any{}
	for _, v := range appViews {
		reply, err := n.ask(v.request, plainSpace, map[string]any{})
		if err != nil {
			return nil, err
		}
		all[v.request] = reply[v.list]
	}
	documents, _ := all["view_documents"].([]any)
	for _, item := range documents {
		entry, _ := item.(map[any]any)
		reply, err := n.ask("view_document", plainSpace, map[string]any{"document": entry["document"]})
		if err != nil {
			return nil, err
		}
		all[fmt.Sprintf("document %.4x", entry["document"])] = reply["content"]
	}
	return all, nil
}

// checkApplications returns an error unless the node has data of every application.
func (n *loneNode) checkApplications() error {
	views, err := n.views()
	if err != nil {
		return err
	}
	for _, v := range appViews {
		if items, _ := views[v.request].([]any); len(items) == 0 {
			return fmt.Errorf("%s shows no %s: give diskScenario more operations", v.request, v.list)
		}
	}
	return nil
}
