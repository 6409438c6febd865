package op

import "slices"

// validateBody returns the reason why the body is invalid for its kind, or "". It checks only the kinds of schema 1,
// which every node release knows: refusing an operation that an older release admits would make the two diverge
// forever. An operation of a later kind is stored and forwarded whatever schema it claims, and Knows decides whether it
// is applied.
func (o *Operation) validateBody() string {
	schema, known := SchemaOf(o.Kind)
	if o.Kind == RightsCheckpoint && o.Schema == schema && len(o.Mutations) == 0 {
		o.Certified = certifiedOf(o.Args)
		if o.Certified == nil {
			o.decodeUpgrade()
		}
	}
	if !known || schema != 1 {
		return ""
	}
	if o.Schema != 1 {
		return "kind of another schema"
	}
	ok := true
	switch o.Kind {
	case SpaceCreate:
		return o.validateGenesis()
	case RightsGrant, RightsRevoke, RightsDelegate, RightsRecall:
		_, ok = ChangeOf(o.Kind, o.Args)
	case RightsTime, RightsEpoch:
		_, ok = TickOf(o.Args)
	case ComputeOffer:
		_, ok = OfferOf(o.Args)
	case ComputeTask:
		_, ok = TaskOf(o.Args)
	case ComputeExtend:
		_, ok = ExtensionOf(o.Args)
	case ComputeResult:
		_, ok = ResultOf(o.Args)
	case ComputeAccept:
		_, ok = AcceptanceOf(o.Args)
	}
	if !ok {
		return "arguments do not fit the kind"
	}
	if o.IsRights() && len(o.Mutations) > 0 { // no policy would be checked for these mutations
		return "an operation of rights changes no graph"
	}
	return ""
}

func (o *Operation) validateGenesis() string {
	f, ok := FoundingOf(o.Args)
	o.Founders, o.Charter = f.Members, f.Charter
	switch {
	case !ok:
		return "arguments do not fit the kind"
	case o.Seq != 1 || len(o.Deps) > 0:
		return "a space begins once"
	case len(o.Mutations) > 0:
		return "a genesis changes nothing"
	case !slices.Contains(f.Members, Membership{o.Identity, Owner}):
		return "a space is founded by one of its owners"
	}
	return ""
}
