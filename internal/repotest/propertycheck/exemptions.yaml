# The properties that no built-in scenario can give a case, each with the reason. Prefer a scenario that reaches the property.
# An entry is {property: CHECKER/NAME, why: A sentence.}, and must go when its property gets a case.
[]
