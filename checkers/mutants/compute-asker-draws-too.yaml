about: Workers include the requester's device in the lottery, so one of the selected workers runs nothing.
file: node/compute/offers.go
find: |2-
  		case d == except:
  		case d == own:
replace: |2-
  		case d == own:
scenario: few-lenders
caught_by: compute
silent: [policy, convergence]
