about: Admins may grant and revoke the admin role although the charter does not allow it.
file: node/rights/role.go
find: "author == Admin && s.charter.Delegation"
replace: "author == Admin && s.charter.Resolver == op.StrongRemoval"
scenario: overreach
caught_by: policy
silent: [compute, delivery]
