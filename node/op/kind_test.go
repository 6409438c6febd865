package op

import "testing"

// TestReleasedKinds pins the rows of the released kinds: nodes that disagree on one would diverge.
func TestReleasedKinds(t *testing.T) {
	for _, c := range []struct {
		schema   uint64
		sealable bool
		kinds    []string
	}{
		{1, false, []string{SpaceCreate, RightsGrant, RightsRevoke, RightsDelegate, RightsRecall, RightsTime, RightsEpoch}},
		{1, false, []string{ComputeOffer, ComputeTask, ComputeExtend, ComputeResult, ComputeAccept}},
		{1, true, []string{GraphEdit, TextEditing, CreateChannel, CreateThread, SendMessage, EditMessage, DeleteMessage}},
		{2, true, []string{AddReaction, RemoveReaction, StructureEdit}},
		{2, false, []string{Place, KeysShare, Sealed}},
		{0, false, []string{"", "no.such.kind"}},
	} {
		for _, kind := range c.kinds {
			if schema, known := SchemaOf(kind); schema != c.schema || known != (c.schema > 0) || Sealable(kind) != c.sealable {
				t.Errorf("%q: got schema %d, known %t, sealable %t; want schema %d, sealable %t",
					kind, schema, known, Sealable(kind), c.schema, c.sealable)
			}
		}
	}
}
