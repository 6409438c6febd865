package workload

// topic is what the users of the agents workload discuss in one thread.
type topic struct {
	title string
	query string // asks for the topic in words that its lines avoid
	lines []string
}

func topics() []topic {
	return []topic{
		{"Release 2.4", "software deployment trouble", []string{
			"The release is blocked, because the migration test fails on the build server.",
			"Why does the migration test fail?",
			"The migration test fails because the database schema changed last week.",
			"I fixed the schema, and the build is green again.",
			"Please update the changelog before the release.",
			"Who can review the rollback script?",
			"We will ship the release on Thursday if the build stays green.",
		}},
		{"Team lunch", "where to eat together", []string{
			"Let us have the team lunch at the Italian restaurant on Friday.",
			"Does the restaurant serve vegetarian dishes?",
			"The restaurant serves vegetarian pizza and pasta dishes.",
			"Please book a table for twelve people at noon.",
			"Who is bringing the birthday cake?",
			"The lunch menu has soup, a main course and dessert.",
			"Thanks, the table for the lunch is booked.",
		}},
		{"Unpaid invoices", "money that clients owe us", []string{
			"Three invoices from March are still unpaid.",
			"Which customer has the largest unpaid invoice?",
			"The largest unpaid invoice is for 4,000 euros, from the customer in Lyon.",
			"Please send a payment reminder for each invoice today.",
			"Should we charge interest on late payments?",
			"The bank confirmed the payment of the first invoice.",
			"Our accountant needs all invoices and receipts for the tax return.",
		}},
	}
}
