about: Workers count the device that asks among those who are drawn for its task, so that one of them runs nothing.
file: node/compute/offers.go
find: |2-
  		case d == except:
  		case d == own:
replace: |2-
  		case d == own:
scenario: few-lenders
caught_by: compute
silent: [policy, convergence]
