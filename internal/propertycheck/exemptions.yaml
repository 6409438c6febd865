# The properties that no built-in scenario can give a case, each with the reason. Prefer a scenario that reaches the property.
# An entry is {property: CHECKER/NAME, why: A sentence.}, and must go when its property gets a case.
- property: delivery/backlog-drains
  why: It needs a host whose own rate is at most 1 Mbit/s, which no built-in scenario has. The stories of TestSlowLinks and generated runs give it cases.
