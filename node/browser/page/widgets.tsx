import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { clip } from "./bytes.ts";
import { Icon, type IconName } from "./icons.tsx";
import { routeTo, useSpace } from "./state.ts";

export const count = (n: number, noun: string): string => `${n.toLocaleString("en")} ${noun}${n === 1 ? "" : "s"}`;

/** A length for a style. Preact adds no unit to a number. */
export const px = (length: number): string => `${length}px`;

export const size = (bytes: number): string => (bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`);

/** Returns the handler of a form that the page submits itself. */
export const submitTo = (action: () => Promise<unknown>) => (event: Event) => {
  event.preventDefault();
  void action();
};

/** A link that holds a secret, and that the page shows only once. */
export function SecretLink({ label, link, children }: { label: string; link: string; children: ComponentChildren }) {
  const [copied, setCopied] = useState<string>();
  const copy = () => navigator.clipboard.writeText(link).then(() => setCopied(link), () => {}); // it can still be selected
  return (
    <>
      <div class="field">
        <label>
          {label}
          <input readOnly value={link} onFocus={(e) => e.currentTarget.select()} />
        </label>
        <button type="button" onClick={() => void copy()}>
          {copied === link ? "Copied" : "Copy"}
        </button>
      </div>
      <p class="muted">{children}</p>
    </>
  );
}

export function Avatar({ user }: { user: Uint8Array }) {
  const initials = useSpace().nameOf(user).replace(/ #\w+$|[()]/g, "").trim().split(/\s+/, 2).map((word) => [...word][0]);
  return (
    <span class="avatar" style={{ "--hue": Math.round((user[0] * 360) / 256) }} aria-hidden="true">
      {initials}
    </span>
  );
}

export function Badge({ unread }: { unread?: number }) {
  if (!unread) return null;
  return (
    <span class="badge">
      {" "}
      {unread}
      <span class="visually-hidden"> unread</span>
    </span>
  );
}

export function IconButton(props: { icon: IconName; label: string; onClick: () => void; disabled?: boolean }) {
  return (
    <button type="button" class="icon-button" aria-label={props.label} title={props.label} disabled={props.disabled} onClick={props.onClick}>
      <Icon name={props.icon} />
    </button>
  );
}

export function Empty({ icon, title, children }: { icon: IconName; title: string; children: ComponentChildren }) {
  return (
    <div class="empty">
      <Icon name={icon} />
      <h2>{title}</h2>
      <p>{children}</p>
    </div>
  );
}

/** The node's limit for titles, in bytes. */
export const maxTitle = 200;

/** A field that creates something by its title. The title comes back if `create` resolves to false. */
export function Creator({ label, create }: { label: string; create: (title: string) => Promise<boolean> }) {
  const [title, setTitle] = useState("");
  if (!useSpace().canWrite) return null;
  const submit = async () => {
    if (title.trim() === "") return;
    setTitle("");
    if (!(await create(clip(title.trim(), maxTitle)))) setTitle((typed) => typed || title);
  };
  return (
    <form
      class="creator"
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      <input aria-label={label} placeholder={label} value={title} maxLength={maxTitle} onInput={(e) => setTitle(e.currentTarget.value)} />
      <button class="icon-button" aria-label={`Add ${label.toLowerCase()}`} disabled={title.trim() === ""}>
        <Icon name="plus" />
      </button>
    </form>
  );
}

/** Links to the parts of a section. The first part has the name "". */
export function Tabs(props: { label: string; section: string; current: string; tabs: readonly { name: string; label: string }[] }) {
  return (
    <nav class="sheet-tabs" aria-label={props.label}>
      {props.tabs.map(({ name, label }) => (
        <a key={name} href={routeTo(props.section, name)} aria-current={name === props.current ? "page" : undefined}>
          {label}
        </a>
      ))}
    </nav>
  );
}

/** A section of one column. */
export function Sheet({ title, about, wide, children }: { title: string; about: string; wide?: boolean; children: ComponentChildren }) {
  return (
    <div class={wide ? "sheet wide" : "sheet"}>
      <div>
        <h1>{title}</h1>
        <p class="muted">{about}</p>
        {children}
      </div>
    </div>
  );
}
