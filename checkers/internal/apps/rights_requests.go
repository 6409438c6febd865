package apps

// ChangesRights reports whether a request may invalidate writes that their authors were told were accepted.
func ChangesRights(request string) bool {
	switch request {
	case "grant", "revoke", "demote", "delegate", "recall", "narrow", "begin_epoch", "accept_link":
		return true
	}
	return false
}
