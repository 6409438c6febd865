// Adds a task's dependency or a lesson's prerequisite, and explains a cycle.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Denial } from "../../src/client.ts";
import { report } from "../state.ts";
import { submitTo } from "../widgets.tsx";
import { type Option, options } from "./fields.tsx";

/** What the page knows of a graph of needs. Elements are named by their ids in hexadecimal. */
export interface Needs {
  titleOf: (element: string) => string;
  needsOf: (element: string) => string[];
}

/** Returns the shortest chain of needs from one element to another, with both, or nothing if the page knows of none. */
function chain({ needsOf }: Needs, from: string, to: string): string[] | undefined {
  const neededBy = new Map<string, string | undefined>([[from, undefined]]);
  for (const element of neededBy.keys()) {
    for (const needed of needsOf(element)) if (!neededBy.has(needed)) neededBy.set(needed, element);
  }
  if (!neededBy.has(to)) return undefined;
  const path: string[] = [];
  for (let at: string | undefined = to; at !== undefined; at = neededBy.get(at)) path.unshift(at);
  return path;
}

const maxNamed = 5;

function explainCycle(needs: Needs, element: string, needed: string): string {
  const name = (id: string) => `“${needs.titleOf(id)}”`;
  const between = chain(needs, needed, element)?.slice(1, -1);
  const reason =
    between && between.length <= maxNamed
      ? [...between, element].map(name).join(", which comes after ")
      : `${name(element)}, by way of others`;
  return (
    `${name(element)} cannot come after ${name(needed)}, because ${name(needed)} already comes after ${reason}. ` +
    "They would wait for each other forever. Remove one of those steps first."
  );
}

interface NeedAdderProps {
  /** Such as "dependency". */
  noun: string;
  element: string;
  needs: Needs;
  candidates: Option[];
  add: (needed: string) => Promise<unknown>;
  /** Controls that narrow the candidates. */
  children?: ComponentChildren;
}

export function NeedAdder({ noun, element, needs, candidates, add, children }: NeedAdderProps) {
  const [choice, setChoice] = useState("");
  const [cycle, setCycle] = useState<string>();
  const taken = new Set([element, ...needs.needsOf(element)]);
  const offered = candidates.filter(([id]) => !taken.has(id));
  const chosen = offered.some(([id]) => id === choice) ? choice : "";
  const submit = async () => {
    if (chosen === "") return;
    try {
      await add(chosen);
      setChoice("");
      setCycle(undefined);
    } catch (error) {
      if (error instanceof Denial && error.code === "app-rule" && error.message.includes("cycle")) setCycle(explainCycle(needs, element, chosen));
      else report(`add the ${noun}`, error);
    }
  };
  const choose = (id: string) => {
    setChoice(id);
    setCycle(undefined);
  };
  return (
    <>
      <form class="record-adder" onSubmit={submitTo(submit)}>
        {children}
        <select aria-label={`New ${noun}`} value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
          {options([["", offered.length > 0 ? `Choose a ${noun}…` : "Nothing to choose"], ...offered])}
        </select>
        <button aria-label={`Add the ${noun}`} aria-disabled={chosen === ""}>
          Add
        </button>
      </form>
      {cycle && (
        <p class="notice" role="alert">
          {cycle}
        </p>
      )}
    </>
  );
}
