// Policies in users' terms. An ability stands for the clauses that permit all of an application's requests of some kind.
import { same } from "../read.ts";
import type { Clause } from "../views.ts";

const of = (types: string): Clause => ({ types: types.split(" ") });

const messages = of("Channel Thread Message Mention Attachment ChatProject in_channel in_thread mentions attached_to project_of");
const comments = of("Comment comment_on");
const links = of("Reference link_from link_to Hint about");
const progress = of("ProgressRecord completed_by");
const answers: Clause = { kinds: ["submit_assignment"], types: ["part_of"] };

export interface Ability {
  label: string;
  clauses: Clause[];
}

export const abilities: Ability[] = [
  { label: "Write in Chat", clauses: [messages] },
  {
    label: "Use rooms and calls",
    clauses: [
      messages,
      of("Room RoomMembership UserDevice CallSession MediaStream CallLeave SharedFile FileCopy RoomSearch talks_in in_room in_call on_device copy_of"),
      { kinds: ["private", "keys.private"] },
    ],
  },
  { label: "Comment on documents", clauses: [comments] },
  {
    label: "Edit documents",
    clauses: [
      comments,
      of("Document Section Block block_of DocumentImage image_of SectionLock lock_on Version version_of"),
      of("Suggestion Branch Review proposal_for change_to accepted_in rejected_in review_of"),
    ],
  },
  { label: "Move tasks on the board", clauses: [{ types: ["Task"], fields: ["status"] }] },
  { label: "Plan goals and tasks", clauses: [of("Goal Milestone Task Event Resource part_of depends_on scheduled_for owned_by")] },
  { label: "Take courses", clauses: [progress, answers] },
  { label: "Teach courses", clauses: [progress, of("Course Module Lesson Assignment part_of prerequisite grades")] },
  { label: "Add links and agents' hints", clauses: [links] },
  { label: "Keep feeds", clauses: [of("Feed follows Digest")] },
];

/** What every policy that the page makes permits: a user's name, read marks, and cancelling a subscription. */
const basics = of("UserIdentity ChatReadMarker ChatUnreadMark marks_unread Notification Cancellation cancels");

/** The node's limit for the clauses of a policy, and for each list in one. */
export const maxClauses = 16;

/** Returns the clauses of a policy with some abilities and further clauses. */
export const clausesOf = (chosen: Ability[], further: Clause[]): Clause[] => [...new Set(chosen.flatMap(({ clauses }) => clauses)), ...further, basics];

/** Returns the abilities of a policy, and its clauses that none of them accounts for. */
export function abilitiesOf(clauses: Clause[]): { has: Ability[]; further: Clause[] } {
  const among = (all: Clause[], clause: Clause) => all.some((other) => same(other, clause));
  const has = abilities.filter((ability) => ability.clauses.every((clause) => among(clauses, clause)));
  return { has, further: clauses.filter((clause) => !among(clausesOf(has, []), clause)) };
}
