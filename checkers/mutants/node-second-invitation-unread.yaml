about: Of a second invitation to a space the contacts are left out.
file: node/boot.go
find: "for _, c := range s.Contacts {"
replace: "for _, c := range s.Contacts {\n\t\t\tif err != nil {\n\t\t\t\tbreak\n\t\t\t}"
scenario: old-invitations
caught_by: convergence
silent: [policy, compute]
