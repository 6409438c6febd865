// Package enforce decides which operations of a space break the applications' domain rules (module.Rule). The result is
// a function of the set of operations that the replica applies, and has no bearing on admission.
//
// Of the rest of the set, a verdict depends on two things, and is revised when they change:
//   - the operations that it refers to, which a Byzantine author may leave out of its causal past so that they arrive
//     later;
//   - its author's role, if a rule asks for one, since the grant behind the role may be invalidated or restored.
//
// # Policies in sealed spaces
//
// A node without the key cannot check an encrypted operation against a policy. So under charter version 3 it admits the
// operation by its author's role, and each reader applies the policy to the plaintext, like an application rule. A clause
// that lists only kinds, among them "sealed", permits everything in a sealed space. No clause matches an element that the
// reader cannot read, or that is private to other readers than the operation. Under "sealed: joined", a newcomer therefore
// misses a write that the policy permits only through such an element.
//
// # The rules of chat
//
// In chat, any writer may create channels, threads and messages, and react in their own name. Only the creator or an admin
// may rename, edit, move or delete them. An edit sets "edited" for good. Only the operation that creates a message can add
// its mentions and its relation to a channel or thread.
//
// # Limits
//
//   - The view does not say that an edit was an admin's.
//   - Before charter version 3, which has a trash, a member who deletes its own channel hides others' messages in it.
//   - Under charter version 3, a user may edit and delete the messages of a delegate that has rights from nobody else and
//     never had a grant, such as a linked device.
//   - No rule protects an element whose creation a replica cannot read, so the rest of an operation that touches it takes
//     effect there. This concerns "sealed: joined", closed rooms and priority subgraphs.
//   - A priority subgraph shows a relation that these rules cover only if it also stores the types of element from which the
//     relation starts.
//   - A build from before a rule shows forbidden writes, until an upgrade applies the rule to its disk.
package enforce
