import { hex } from "../../bytes.ts";
import { Icon } from "../../icons.tsx";
import { useSpace, useWrite } from "../../state.ts";
import type { Section } from "../views.ts";
import { usePartOf, useWorkspace } from "../workspace.ts";

export function Outline() {
  const { document, session, line, reveal } = useWorkspace();
  const { nameOf } = useSpace();
  const sections = usePartOf(session.client, document, "sections");
  if (sections.length === 0) return <p class="muted">The document's headings appear here.</p>;
  const top = Math.min(...sections.map(({ level }) => level));
  return (
    <ul class="outline">
      {sections.map((section) => (
        <li key={hex(section.section)} style={{ "--depth": section.level - top }}>
          <button class="quiet" onClick={() => reveal({ block: hex(section.section) })}>
            <span class="label">{section.title || "Untitled"}</span>
            {section.locks.length > 0 && <small class="muted label">{nameOf(section.locks[0].holder)} is working on this</small>}
          </button>
          {!line && <Lock section={section} />}
        </li>
      ))}
    </ul>
  );
}

/** A lock only tells the others. It prevents no edit. */
function Lock({ section: { section, title, locks } }: { section: Section }) {
  const { canWrite, isAdmin, isMe } = useSpace();
  const write = useWrite();
  const lock = locks.find(({ holder }) => isMe(holder)) ?? locks.at(0);
  if (!canWrite || (lock && !isAdmin && !isMe(lock.holder))) return null;
  const toggle = () => (lock ? write("release the section", "unlock_logical_section", { lock: lock.lock }) : write("claim the section", "lock_logical_section", { section }));
  return (
    <button class="icon-button" aria-label={`Claim “${title}”`} title="Tell others that you are working on this section" aria-pressed={lock !== undefined} onClick={() => void toggle()}>
      <Icon name="lock" />
    </button>
  );
}
