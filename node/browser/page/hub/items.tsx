// Events as sentences.
import { hex } from "../bytes.ts";
import { ElementLink, nounOf, routeOf, titleIn, titleOf } from "../elements.tsx";
import { type Space, useSpace } from "../state.ts";
import { When } from "../times.tsx";
import type { Summary } from "../views.ts";
import { Avatar, count } from "../widgets.tsx";
import type { Item, Notification } from "./views.ts";

const withArticle = (noun: string) => `${/^[aeiou]/.test(noun) ? "an" : "a"} ${noun}`;

/** What creating some elements means, and whether the element or its project then follows. */
const creations = new Map<string, [verb: string, of: "subject" | "project"]>([
  ["Message", ["wrote in", "project"]],
  ["Attachment", ["attached", "subject"]],
  ["Thread", ["started the thread", "subject"]],
  ["CallSession", ["started the call", "subject"]],
  ["MediaStream", ["joined a call in", "project"]],
  ["Comment", ["commented on", "project"]],
  ["ProgressRecord", ["recorded progress in", "project"]],
  ["Subscription", ["recorded a subscription to", "project"]],
  ["UserIdentity", ["chose the name", "subject"]],
]);

const isMentionInComment = ({ event, type, target }: Item) => event === "relation_created" && type === "Comment" && target?.type === "UserIdentity";

/** The resource that stands for a member has no name. */
const isToMember = ({ target }: Item) => target?.type === "Resource" && target.title === "";

/** Returns what was done, and to what if that still has a name. Typing makes blocks, but is an edit of their document. */
function describe(item: Item): [verb: string, object?: Summary] {
  const { event, type, detail, count: n, subject, project } = item;
  const noun = nounOf(type);
  if (project.type === "Document" && (type === "Block" || type === "Section" || detail === "body")) return ["edited", project];
  if (event === "node_updated" && detail === "deleted") return [`deleted ${withArticle(noun)}`];
  const isInDeletedDocument = type === "Section" && project.state === "deleted"; // a restored heading is only indirectly its part
  if (subject.state !== "live" || isInDeletedDocument) return [`${event === "node_created" ? "created" : "changed"} ${withArticle(noun)} that is now deleted`];
  if (event === "node_updated" && detail === "restored") return [`restored the ${noun}`, subject];
  if (event === "agent_event") return [`posted an agent's ${detail.slice(0, 40)} about`, subject];
  if (isMentionInComment(item)) return [`mentioned ${titleOf(item.target ?? subject)} in a comment on`, project];
  if (event === "relation_created" && detail === "owned_by") return ["assigned the task", subject];
  if (event === "node_created" && type === "Resource" && subject.title === "") return ["added a member to the workload"];
  if (event === "relation_created") return [`linked the ${noun}`, subject];
  if (event === "node_updated" && type === "Message") return [detail === "reactions" ? "changed a reaction to" : "edited the message", subject];
  if (event === "node_updated") return [detail === "status" ? `moved the ${noun}` : `changed the ${noun}`, subject];
  if (n > 1) return [`added ${count(n, noun)} to`, project];
  const [verb, of] = creations.get(type) ?? [`created the ${noun}`, "subject"];
  return [verb, of === "project" ? project : subject];
}

/** Returns an event as plain text. */
export function sentenceOf(space: Space, item: Item): string {
  const [verb, object] = describe(item);
  return [space.nameOf(item.author), verb, object && titleIn(space, object)].filter(Boolean).join(" ");
}

/** Keeps the newest of each series of events that read the same, such as the keystrokes of several writers. */
export function condensed<T extends Item>(items: T[]): T[] {
  let series = new Set<string>();
  let project = "";
  return items.filter((item) => {
    const [verb, object] = describe(item);
    const line = [hex(item.author), verb, object && hex(object.element), verb === "wrote in" && hex(item.item)].join();
    if (project !== hex(item.project.element)) [series, project] = [new Set(), hex(item.project.element)];
    return !series.has(line) && series.add(line);
  });
}

export function Items({ label, items }: { label: string; items: (Item | Notification)[] }) {
  const { nameOf } = useSpace();
  return (
    <ul class="rows hub-items" aria-label={label}>
      {items.map((item) => {
        const [verb, object] = describe(item);
        return (
          <li key={hex(item.item)}>
            <Avatar user={item.author} />
            <div>
              <strong>{nameOf(item.author)}</strong> {verb} {object && <ElementLink to={object} />}
              {object && item.target?.state === "live" && !isMentionInComment(item) && !isToMember(item) && <> to <ElementLink to={item.target} /></>}{" "}
              {"reason" in item && item.reason === "mention" && <span class="chip priority-2">Mentions you</span>}
              {"reason" in item && item.reason === "assigned" && <span class="chip priority-2">Assigned to you</span>}
              {(verb === "wrote in" || isMentionInComment(item)) && (
                <p>
                  <a class="muted" href={routeOf(item.subject)}>
                    {titleOf(item.subject)}
                  </a>
                </p>
              )}
            </div>
            <When time={item.time} />
          </li>
        );
      })}
    </ul>
  );
}
