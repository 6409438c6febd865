package op

// RightsAccept is the kind by which a key accepts a delegation to a device, and becomes a linked device of its issuer. Its
// arguments are a Change that names only that user. Spaces before CharterV3 refuse it.
const RightsAccept = "rights.accept"

// deviceKey is the key of Change.Device in the arguments of a rights.delegate. Older releases ignore it.
const deviceKey = 3

// IsToDevice reports whether the arguments of a rights.delegate offer its holders to become the issuer's linked devices.
func IsToDevice(args []byte) (marked bool) {
	readOptional(args, 0, deviceKey+1, func(key uint64, r *reader) {
		value := r.raw()
		if key == deviceKey {
			marked = len(value) == 1 && value[0] == majorSimple<<5|simpleTrue
		}
	})
	return marked
}

// AcceptedUser decodes the arguments of a rights.accept.
func AcceptedUser(args []byte) (user Key, ok bool) {
	c, ok := ChangeOf(RightsRecall, args)
	if !ok || len(c.Who) != 1 {
		return user, false
	}
	return c.Who[0], true
}

// Resigns reports whether the arguments of a rights.revoke leave the role Admin. From CharterV3 on, that is how an owner
// resigns. In any other revoke it leaves nothing: see RemainderOf.
func Resigns(args []byte) bool {
	c, ok := ChangeOf(RightsGrant, args)
	return ok && c.Role == Admin
}
