package chat

import "github.com/lifegraph-os/lgos-sim/checkers/internal/model"

// rules returns the domain rules of chat. A user answers for what it created, and admins moderate. A changed message is
// always marked as edited, and only a user can give or take back its own reaction.
func rules() map[string]model.VertexRules {
	const responsible = model.ItsCreator | model.AdminsAndUp
	const answerable = responsible | model.ItsPrincipal
	type permits = []model.Permit
	register := []uint64{model.SetRegister}
	anyoneBy := func(kind string) permits { return permits{{Who: model.AnyWriter, Kinds: []string{kind}}} }
	moderated, initially := permits{{Who: responsible}}, permits{{Who: model.CreatingOp, Codes: register}}
	label := permits{{Who: responsible, Codes: register}}
	edit := []string{"edit_message"}
	filedIn := func(target string) model.RelationRules {
		return model.RelationRules{
			Target:      target,
			Permissions: model.Permissions{Create: permits{{Who: model.CreatingOp}}, Move: moderated, Delete: moderated},
		}
	}
	return map[string]model.VertexRules{
		"Channel": {Permissions: model.Permissions{
			Create: anyoneBy("create_channel"), Delete: moderated, Props: map[string]permits{"name": label},
		}},
		"Thread": {
			Permissions: model.Permissions{
				Create: anyoneBy("create_thread"), Delete: moderated, Props: map[string]permits{"title": label},
			},
			Relations: map[string]model.RelationRules{"in_channel": filedIn("Channel")},
		},
		"Message": {
			Permissions: model.Permissions{
				Create: anyoneBy("send_message"), Delete: permits{{Who: answerable}},
				Props: map[string]permits{
					"text":   {initially[0], {Who: answerable, Kinds: edit, Codes: register, Alongside: "edited"}},
					"edited": {{Who: answerable, Kinds: edit, Codes: register, Equals: true}},
					"reactions": {
						{Who: model.AnyWriter, Kinds: []string{"add_reaction"}, Codes: []uint64{model.AddValue}, EndsInAuthor: true},
						{Who: model.AnyWriter, Kinds: []string{"remove_reaction"}, Codes: []uint64{model.RemoveValue}, OwnAdditions: true},
					},
				},
			},
			Relations: map[string]model.RelationRules{
				"in_channel": filedIn("Channel"),
				"in_thread":  filedIn("Thread"),
				"mentions":   {Target: "Mention", Permissions: model.Permissions{Create: permits{{Who: model.CreatingOp}}}},
			},
		},
		"Mention": {Permissions: model.Permissions{Create: anyoneBy("send_message"), Props: map[string]permits{"who": initially}}},
	}
}
