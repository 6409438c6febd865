import { onPhone } from "../../layout.tsx";
import { IconButton } from "../../widgets.tsx";
import { openPanel, type PanelName } from "../workspace.ts";
import { Assistant, useHints } from "./assistant.tsx";
import { Branches } from "./branches.tsx";
import { Comments } from "./comments.tsx";
import { Export } from "./export.tsx";
import { Outline } from "./outline.tsx";
import { Suggestions } from "./suggestions.tsx";
import { Versions } from "./versions.tsx";

const panels = { Outline, Comments, Suggestions, Branches, Versions, Assistant, Export };

/** The buttons that open and close the panels. */
export function PanelBar({ counts }: { counts: Partial<Record<PanelName, number>> }) {
  const open = openPanel.use();
  const all = { ...counts, Assistant: useHints().length };
  return (
    <div class="panel-bar" role="group" aria-label="Panels">
      {(Object.keys(panels) as PanelName[]).map((name) => (
        <button
          key={name}
          id={`open-${name}`}
          aria-description={all[name] ? `${all[name]} open` : undefined}
          aria-expanded={name === open}
          onClick={() => {
            openPanel.update(() => (name === open ? undefined : name));
            requestAnimationFrame(() => document.getElementById("document-panel")?.focus());
          }}
        >
          {name}
          {Boolean(all[name]) && <span class="chip" aria-hidden="true">{all[name]}</span>}
        </button>
      ))}
    </div>
  );
}

export function Panel() {
  const name = openPanel.use();
  const phone = onPhone.use();
  if (!name) return null;
  const Content = panels[name];
  const close = () => {
    openPanel.update(() => undefined);
    document.querySelector<HTMLElement>(phone ? ".document-header .more > button" : `#open-${name}`)?.focus();
  };
  return (
    <aside key={name} id="document-panel" class="document-panel" aria-label={name} tabIndex={-1} onKeyDown={(event) => event.key === "Escape" && close()}>
      {phone && (
        <div class="panel-title">
          <h2>{name}</h2>
          <IconButton icon="close" label="Close the panel" onClick={close} />
        </div>
      )}
      <Content />
    </aside>
  );
}
