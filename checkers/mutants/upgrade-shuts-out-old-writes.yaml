about: After an upgrade, a node refuses the writes that do not follow it.
file: node/rights/rights.go
find: "\tif o.Kind == op.RightsCheckpoint {\n\t\treturn b.judgeCertificate(e)"
replace: "\tif len(l.Upgrades()) > 0 && l.BeforeUpgrade(e.Index) && !o.IsUpgrade() {\n\t\treturn step.RefuseRights\n\t}\n\tif o.Kind == op.RightsCheckpoint {\n\t\treturn b.judgeCertificate(e)"
scenario: tabs-left-behind
caught_by: upgrade
property: upgrade/old-work-handed-in
silent: [no-framing]
seeds: 1
