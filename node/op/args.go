package op

// Role is an identity's level of access to a space. None means no role.
type Role uint8

const (
	None Role = iota
	Guest
	Member
	Admin
	Owner
)

func (r Role) String() string {
	return [...]string{"none", "guest", "member", "admin", "owner", "invalid"}[min(r, 5)]
}

// Founding holds the arguments of a space.create.
type Founding struct {
	Name    string
	Nonce   [16]byte
	Members []Membership // ascending by identity
	Charter
}

// Membership is an identity with its role.
type Membership struct {
	Identity Key
	Role     Role
}

// Change holds the arguments of a rights.grant, rights.delegate, rights.revoke or rights.recall. In the last two, Role
// and Terms are what remains of the rights: see RemainderOf.
type Change struct {
	Who   []Key // ascending
	Role  Role  // at most Member in a delegation or with terms
	Terms Terms

	Device bool // of a delegation: see IsToDevice, since ChangeOf leaves it false
}

// Offer holds the arguments of a compute.offer: whether a host computes for others, and how many of their jobs it runs
// at once. A MaxWork of 0 leaves that to the host.
type Offer struct {
	Consent bool
	MaxWork uint64
	Profile string
}

// Task holds the arguments of a compute.task. An output is accepted once Quorum of the Workers results are equal.
type Task struct {
	Kernel          string
	Input           []byte
	Quorum, Workers uint64
}

// Extension holds the arguments of a compute.extend, which adds workers to a task.
type Extension struct {
	Task    ID
	Workers uint64
}

// Result holds the arguments of a compute.result.
type Result struct {
	Task   ID
	Output []byte
}

// Acceptance holds the arguments of a compute.accept.
type Acceptance struct {
	Task    ID
	Output  []byte
	Results []ID // ascending
}

// Args returns the canonical encoding.
func (f *Founding) Args() []byte {
	b := appendText([]byte{majorMap<<5 | 3, 0}, f.Name)
	b = appendBytes(append(b, 1), f.Nonce[:])
	b = appendHead(append(b, 2), majorArray, uint64(len(f.Members)))
	for i := range f.Members {
		b = appendBytes(append(b, majorArray<<5|2), f.Members[i].Identity[:])
		b = append(b, byte(f.Members[i].Role))
	}
	if f.Version != CharterV1 { // older nodes ignore an unknown key, but refuse a third element here
		b[0]++
		b = appendBool(append(b, 3, majorArray<<5|3, byte(f.Resolver)), f.Delegation)
		b = appendHead(b, majorUint, uint64(f.Version.Number()))
	} else if f.Resolver != StrongRemoval || f.Delegation {
		b[0]++
		b = appendBool(append(b, 3, majorArray<<5|2, byte(f.Resolver)), f.Delegation)
	}
	if f.Secrecy != Plain {
		b[0]++
		b = append(b, 4, byte(f.Secrecy))
	}
	if len(f.Timekeepers) > 0 {
		b[0]++
		b = appendKeys(append(b, 5), f.Timekeepers)
	}
	if f.Quota != 0 {
		b[0]++
		b = appendHead(append(b, 6), majorUint, f.Quota)
	}
	if !f.Voters.IsZero() {
		b[0]++
		b = appendVoters(append(b, 7), f.Voters)
	}
	if f.RetentionMS != 0 {
		b[0]++
		b = appendHead(append(b, 8), majorUint, f.RetentionMS)
	}
	return b
}

// Args returns the canonical encoding.
func (c *Change) Args() []byte {
	b := appendKeys([]byte{majorMap<<5 | 1, 0}, c.Who)
	if c.Role != None {
		b[0]++
		b = append(b, 1, byte(c.Role))
	}
	if !c.Terms.IsZero() {
		b[0]++
		b = appendTerms(append(b, 2), &c.Terms)
	}
	if c.Device {
		b[0]++
		b = appendBool(append(b, deviceKey), true)
	}
	return b
}

func appendKeys(b []byte, keys []Key) []byte {
	b = appendHead(b, majorArray, uint64(len(keys)))
	for i := range keys {
		b = appendBytes(b, keys[i][:])
	}
	return b
}

// Args returns the canonical encoding.
func (o *Offer) Args() []byte {
	b := appendBool([]byte{majorMap<<5 | 3, 0}, o.Consent)
	return appendText(append(appendHead(append(b, 1), majorUint, o.MaxWork), 2), o.Profile)
}

// Args returns the canonical encoding.
func (t *Task) Args() []byte {
	b := appendText([]byte{majorMap<<5 | 4, 0}, t.Kernel)
	b = appendHead(append(appendBytes(append(b, 1), t.Input), 2), majorUint, t.Quorum)
	return appendHead(append(b, 3), majorUint, t.Workers)
}

// Args returns the canonical encoding.
func (e *Extension) Args() []byte {
	return appendHead(append(appendBytes([]byte{majorMap<<5 | 2, 0}, e.Task[:]), 1), majorUint, e.Workers)
}

// Args returns the canonical encoding.
func (r *Result) Args() []byte {
	return appendBytes(append(appendBytes([]byte{majorMap<<5 | 2, 0}, r.Task[:]), 1), r.Output)
}

// Args returns the canonical encoding.
func (a *Acceptance) Args() []byte {
	b := appendBytes([]byte{majorMap<<5 | 3, 0}, a.Task[:])
	b = appendBytes(append(b, 1), a.Output)
	b = appendHead(append(b, 2), majorArray, uint64(len(a.Results)))
	for i := range a.Results {
		b = appendBytes(b, a.Results[i][:])
	}
	return b
}

func appendBool(b []byte, v bool) []byte {
	if v {
		return append(b, majorSimple<<5|simpleTrue)
	}
	return append(b, majorSimple<<5|simpleFalse)
}

// The decoders below take the arguments of a decoded operation of their kind, and ignore unknown keys. If the arguments
// are invalid, which an admitted operation's never are, ok is false and the result must not be used.

// FoundingOf decodes the arguments of a space.create.
func FoundingOf(args []byte) (f Founding, ok bool) {
	ok = readOptional(args, 3, 9, func(key uint64, r *reader) {
		switch key {
		case 0:
			f.Name = r.text()
		case 1:
			r.fixed(f.Nonce[:])
		case 2:
			n := r.array()
			for i := uint64(0); i < n && r.failure == ""; i++ {
				var m Membership
				r.expectArray(2)
				r.fixed(m.Identity[:])
				if m.Role = r.role(); i > 0 && f.Members[i-1].Identity.Compare(m.Identity) >= 0 {
					r.fail("identities not ascending")
				}
				f.Members = append(f.Members, m)
			}
		case 3:
			r.governance(&f.Charter)
		case 4:
			secrecy := r.uint()
			if f.Secrecy = Secrecy(secrecy); secrecy > uint64(JoinedHistory) {
				r.fail("no such secrecy")
			}
		case 5:
			f.Timekeepers = r.keys()
		case 6:
			f.Quota = r.uint()
		default:
			r.finality(key, &f.Charter)
		}
	})
	// The first version charges key shares, so an attacker could use up members' quotas by making them share keys.
	return f, ok && (f.Quota == 0 || f.Secrecy == Plain || f.Version != CharterV1)
}

// ChangeOf decodes the arguments of a rights.grant, rights.revoke, rights.delegate or rights.recall.
func ChangeOf(kind string, args []byte) (c Change, ok bool) {
	required, known := uint64(2), uint64(3)
	if kind == RightsRevoke || kind == RightsRecall {
		required, known = 1, 1
	}
	ok = readOptional(args, required, known, func(key uint64, r *reader) {
		switch key {
		case 0:
			c.Who = r.keys()
		case 1:
			c.Role = r.role()
		case 2:
			c.Terms = r.terms()
		}
	})
	return c, ok && len(c.Who) > 0 && (kind != RightsDelegate || len(c.Who) <= MaxDelegates) && (c.Role <= Member || kind == RightsGrant && c.Terms.IsZero())
}

// RemainderOf decodes what a rights.revoke or a rights.recall leaves to those that it names, from CharterV2 on: at most
// a role, on terms. Both are encoded as in a grant. Unless they are valid and the role is at most Member, nothing
// remains, and the role is None.
func RemainderOf(args []byte) (Role, Terms) {
	c, ok := ChangeOf(RightsGrant, args)
	if !ok || c.Role > Member {
		return None, Terms{}
	}
	return c.Role, c.Terms
}

// OfferOf decodes the arguments of a compute.offer.
func OfferOf(args []byte) (o Offer, ok bool) {
	ok = readArgs(args, 3, func(key uint64, r *reader) {
		switch key {
		case 0:
			o.Consent = r.bool()
		case 1:
			o.MaxWork = r.uint()
		case 2:
			o.Profile = r.text()
		}
	})
	return o, ok
}

// TaskOf decodes the arguments of a compute.task.
func TaskOf(args []byte) (t Task, ok bool) {
	ok = readArgs(args, 4, func(key uint64, r *reader) {
		switch key {
		case 0:
			t.Kernel = r.text()
		case 1:
			t.Input = r.bytes()
		case 2:
			t.Quorum = r.uint()
		case 3:
			t.Workers = r.uint()
		}
	})
	return t, ok
}

// ExtensionOf decodes the arguments of a compute.extend.
func ExtensionOf(args []byte) (e Extension, ok bool) {
	ok = readArgs(args, 2, func(key uint64, r *reader) {
		if key == 0 {
			r.fixed(e.Task[:])
		} else {
			e.Workers = r.uint()
		}
	})
	return e, ok
}

// ResultOf decodes the arguments of a compute.result.
func ResultOf(args []byte) (res Result, ok bool) {
	ok = readArgs(args, 2, func(key uint64, r *reader) {
		if key == 0 {
			r.fixed(res.Task[:])
		} else {
			res.Output = r.bytes()
		}
	})
	return res, ok
}

// AcceptanceOf decodes the arguments of a compute.accept.
func AcceptanceOf(args []byte) (a Acceptance, ok bool) {
	ok = readArgs(args, 3, func(key uint64, r *reader) {
		switch key {
		case 0:
			r.fixed(a.Task[:])
		case 1:
			a.Output = r.bytes()
		case 2:
			n := r.array()
			for i := uint64(0); i < n && r.failure == ""; i++ {
				var id ID
				if r.fixed(id[:]); i > 0 && a.Results[i-1].Compare(id) >= 0 {
					r.fail("results not ascending")
				}
				a.Results = append(a.Results, id)
			}
		}
	})
	return a, ok
}

// readArgs decodes a map that must have the keys 0 to required-1.
func readArgs(args []byte, required uint64, read func(key uint64, r *reader)) bool {
	return readOptional(args, required, required, read)
}

// readOptional is like readArgs, but also decodes the keys from required to known-1 if they are present.
func readOptional(args []byte, required, known uint64, read func(key uint64, r *reader)) bool {
	r := reader{b: args}
	var seen uint64
	for i := r.mapLen(); i > 0 && r.failure == ""; i-- {
		if r.peekMajor() == majorUint {
			if key := r.uint(); key < known {
				seen |= 1 << key
				read(key, &r)
				continue
			}
			r.raw()
			continue
		}
		r.raw()
		r.raw()
	}
	return r.failure == "" && r.pos == len(args) && seen&(1<<required-1) == 1<<required-1
}

func (r *reader) keys() (keys []Key) {
	n := r.array()
	for i := uint64(0); i < n && r.failure == ""; i++ {
		var k Key
		if r.fixed(k[:]); i > 0 && keys[i-1].Compare(k) >= 0 {
			r.fail("identities not ascending")
		}
		keys = append(keys, k)
	}
	return keys
}

func (r *reader) role() Role {
	v := r.uint()
	if v == 0 || v > uint64(Owner) {
		r.fail("no such role")
	}
	return Role(v)
}

func (r *reader) bool() bool {
	major, arg := r.head()
	if major != majorSimple || arg != simpleFalse && arg != simpleTrue {
		r.fail("not a bool")
	}
	return arg == simpleTrue
}
