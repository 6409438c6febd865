// Small parts of the screens of Goals and Learn.
import type { ComponentChildren } from "preact";
import "./records.css";

export type Tone = "plain" | "accent" | "good" | "warn" | "bad";

export function Tag({ tone = "plain", children }: { tone?: Tone; children: ComponentChildren }) {
  return <span class={`chip record-tag tone-${tone}`}>{children}</span>;
}

export function Meter({ label, percent }: { label: string; percent: number }) {
  return <progress class="record-meter" aria-label={label} max={100} value={percent} />;
}

/** One of the numbers in a `<div class="record-figures">`. */
export function Figure({ label, value, note, tone = "plain" }: { label: string; value: string; note?: string; tone?: Tone }) {
  return (
    <div role="group" aria-label={label} class={`tone-${tone}`}>
      <dl>
        <dt>{label}</dt>
        <dd>{value}</dd>
        {note && <dd class="muted">{note}</dd>}
      </dl>
    </div>
  );
}

/** A titled part of a screen. It takes the focus when the control that had it is removed; see `keepFocus`. */
export function Group({ title, tools, children }: { title: string; tools?: ComponentChildren; children: ComponentChildren }) {
  return (
    <section class="record-group" aria-label={title} tabIndex={-1}>
      <header>
        <h3>{title}</h3>
        {tools}
      </header>
      {children}
    </section>
  );
}

/** Moves the focus from a control that is about to be removed to the part of the screen around it. */
export function keepFocus(): void {
  document.activeElement?.parentElement?.closest<HTMLElement>('[tabindex="-1"]')?.focus({ preventScroll: true });
}

/** Buttons that choose what the rest of a pane shows. */
export function Switch<T extends string>(props: { label: string; choices: readonly T[]; chosen: T; choose: (choice: T) => void; badges?: Partial<Record<T, number>> }) {
  const button = (choice: T) => (
    <button key={choice} type="button" aria-pressed={choice === props.chosen} onClick={() => props.choose(choice)}>
      {choice}
      {Boolean(props.badges?.[choice]) && <span class="badge">{props.badges?.[choice]}</span>}
    </button>
  );
  return (
    <div class="record-switch" role="group" aria-label={props.label}>
      {props.choices.map(button)}
    </div>
  );
}
