import { hex } from "../bytes.ts";
import { routeTo, useSpace, useView, useWrite } from "../state.ts";
import type { Activity, Summary } from "../views.ts";
import { Avatar, Badge, count, Empty, Sheet } from "../widgets.tsx";

const sectionOfType: Record<string, string | undefined> = { Channel: "chat", Document: "documents", Goal: "goals" };

const nouns: Record<string, string | undefined> = { UserIdentity: "profile", Section: "heading" };

const nounOf = (type: string) => nouns[type] ?? type.replace(/\B[A-Z]/g, " $&").toLowerCase();

function linkTo({ element, type, state }: Summary): string | undefined {
  const section = sectionOfType[type];
  return state !== "live" ? undefined : section ? routeTo(section, element) : type === "Task" ? routeTo("goals") : undefined;
}

function Name({ of }: { of: Summary }) {
  const href = linkTo(of);
  const title = `${of.type === "Channel" ? "#" : ""}${of.title || "Untitled"}`;
  return href ? <a href={href}>{title}</a> : <em>{title}</em>;
}

/** The node cuts a summary's title at this many characters. */
const maxSummary = 80;

const excerpt = ({ state, title }: Summary) => (state !== "live" ? "(deleted)" : [...title].length < maxSummary ? title : `${title}…`);

/** Returns what was done, and to what if that still has a name. Typing makes blocks, but is an edit of their document. */
function describe({ event, type, detail, count: n, subject, project }: Activity): [verb: string, object?: Summary] {
  const noun = nounOf(type);
  if (project.type === "Document" && (type === "Block" || type === "Section" || detail === "body")) return ["edited", project];
  if (detail === "deleted") return [`deleted a ${noun}`];
  if (type === "Message" && event === "node_created" && project.type === "Channel") return ["wrote in", project];
  if (subject.state !== "live") return [`${event === "node_created" ? "created" : "changed"} a ${noun} that is now deleted`];
  if (event === "node_created") return n > 1 ? [`added ${count(n, noun)} to`, project] : [`created the ${noun}`, subject];
  if (event === "agent_event") return [`posted an agent's ${detail} about`, subject];
  if (event === "relation_created") return [`linked the ${noun}`, subject];
  return [detail === "status" ? `moved the ${noun}` : `changed the ${noun}`, subject];
}

/** Keeps the newest of each series of events that read the same, such as the keystrokes of several writers. */
function condensed<T extends Activity>(items: T[]): T[] {
  let series = new Set<string>();
  let project = "";
  return items.filter((item) => {
    const [verb, object] = describe(item);
    const line = [hex(item.author), verb, object && hex(object.element), verb === "wrote in" && hex(item.item)].join();
    if (project !== hex(item.project.element)) [series, project] = [new Set(), hex(item.project.element)];
    return !series.has(line) && series.add(line);
  });
}

function When({ time }: { time: Activity["time"] }) {
  const date = new Date(Number(time)); // by the author's clock, which may be anything
  if (Number.isNaN(date.getTime())) return null;
  const today = date.toDateString() === new Date().toDateString();
  return <time dateTime={date.toISOString()}>{date.toLocaleString(undefined, today ? { timeStyle: "short" } : { dateStyle: "medium" })}</time>;
}

function Feed({ label, items }: { label: string; items: Activity[] }) {
  const { nameOf } = useSpace();
  return (
    <ul class="rows" aria-label={label}>
      {condensed(items).map((item) => {
        const [verb, object] = describe(item);
        return (
          <li key={hex(item.item)}>
            <Avatar user={item.author} />
            <div>
              <strong>{nameOf(item.author)}</strong> {verb} {object && <Name of={object} />}
              {verb === "wrote in" && <p class="muted">{excerpt(item.subject)}</p>}
            </div>
            <When time={item.time} />
          </li>
        );
      })}
    </ul>
  );
}

export function Hub() {
  const { canWrite } = useSpace();
  const write = useWrite();
  const hub = useView("view_hub", { limit: 100 });
  const unread = hub?.notifications.filter(({ read }) => !read) ?? [];
  const projects = hub?.by_project.filter(({ project }) => project.state === "live" && sectionOfType[project.type]) ?? [];
  return (
    <Sheet title="Hub" about="What is happening across chat, documents and goals.">
      {hub?.items.length === 0 && (
        <Empty icon="hub" title="Nothing has happened yet">
          Messages, edits and tasks appear here as people work.
        </Empty>
      )}
      {projects.length > 0 && (
        <ul class="projects" aria-label="Most active">
          {projects.map(({ project, count: n }) => (
            <li key={hex(project.element)}>
              <Name of={project} /> <span class="muted">{count(n, "event")}</span>
            </li>
          ))}
        </ul>
      )}
      {unread.length > 0 && (
        <>
          <div class="heading">
            <h2>
              For you <Badge unread={condensed(unread).length} />
            </h2>
            {canWrite && <button onClick={() => void write("mark them as read", "mark_notifications_read", {})}>Mark all as read</button>}
          </div>
          <Feed label="Notifications" items={unread} />
        </>
      )}
      {hub && hub.items.length > 0 && (
        <>
          <div class="heading">
            <h2>Recent activity</h2>
          </div>
          <Feed label="Activity" items={hub.items} />
        </>
      )}
    </Sheet>
  );
}
