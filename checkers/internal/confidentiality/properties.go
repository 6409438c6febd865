package confidentiality

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the confidentiality checker verifies (SEC-1; I22).
type properties struct {
	noLeakInOutput, noLeakOnDisk, noLeakInMemory, noKeysInReplies, shownToKeyHolders *report.Property
	sealedWrites, uniqueNonces, decryptableWrites                                    *report.Property
	keysForMembers, validEnvelopes, keyRotation, keyDelivery                         *report.Property
	newcomersTakePart                                                                *report.Property
	roomSecrets, roomWritesEncrypted, roomKeys, roomHistory, roomMembersWrite        *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		noLeakInOutput: t.Safety("no-leak-in-output",
			"No secret key and no sealed text is in a packet or a note."),
		noLeakOnDisk: t.Safety("no-leak-on-disk",
			"No secret key and no sealed text is written to disk, except the device key in its own record."),
		noLeakInMemory: t.Safety("no-leak-in-shared-memory",
			"No secret key and no sealed text is in memory that the hosts of one process share."),
		noKeysInReplies: t.Safety("no-keys-in-replies",
			"No secret key is in a reply to a client or a compute job's input."),
		shownToKeyHolders: t.Safety("shown-to-key-holders",
			"A sealed text is shown, or given to a compute job, only under its author or an identity that was given its key; a private task's only under a member."),
		sealedWrites: t.Safety("sealed-writes",
			"In a sealed space, a node seals every operation but those on rights, keys and placement, and a worker's offers and terms."),
		uniqueNonces: t.Safety("unique-nonces",
			"No two operations are sealed with the same key and nonce."),
		decryptableWrites: t.Safety("decryptable-writes",
			"Every sealed operation decrypts to a valid body with a key that was shared."),
		keysForMembers: t.Safety("keys-for-members",
			"A node shares a key only with identities that have a role in the share's causal past."),
		validEnvelopes: t.Safety("valid-envelopes",
			"Each envelope that a node makes gives its recipient the key of the epoch."),
		keyRotation: t.Safety("key-rotation",
			"A node never seals an operation with a key that a removed or not yet entitled identity holds."),
		keyDelivery: t.Liveness("key-delivery",
			"At the end, every member has the key of each operation that it is entitled to read."),
		newcomersTakePart: t.Liveness("newcomers-take-part",
			"At the end, every member of a space with secret history can read its channels, rooms, documents, goals and courses."),
		roomSecrets: t.Safety("room-secrets",
			"A text written in a private or team room is in no packet, note, job or disk record, and is shown to no outsider."),
		roomWritesEncrypted: t.Safety("room-writes-encrypted",
			"What a user writes in a private or team room, or saves of a search, is encrypted under a key of its own."),
		roomKeys: t.Safety("room-keys",
			"Nobody gets the key of a write in a room who was never added to it, or whom the writer knew to be removed."),
		roomHistory: t.Liveness("room-history",
			"At the end, every member of a private or team room can read what was written there."),
		roomMembersWrite: t.Safety("room-members-write",
			"A user who was shown to be a member of a room, and was not removed, is not denied as an outsider."),
	}
}
