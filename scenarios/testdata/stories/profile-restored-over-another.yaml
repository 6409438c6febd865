# Right: a restored profile hides an older one, even if that was edited meanwhile.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 2, role: member}
steps:
  - {at: 2s, by: ann, do: set_profile, with: {name: Anna}, as: older}
  - {at: 3s, by: ann, do: delete_profile, with: {profile: $older}}
  - {at: 4s, by: ann, do: set_profile, with: {name: Annette}, as: newer}
  - {at: 5s, by: ann, do: delete_profile, with: {profile: $newer}}
  - {at: 6s, by: ann, do: restore_element, with: {element: $older}}
  - {at: 7s, by: ann, do: set_profile, with: {name: Annika}}
  - {at: 9s, by: ann, do: restore_element, with: {element: $newer}}
assert: [{view: view_access, contains_text: Annette}]
