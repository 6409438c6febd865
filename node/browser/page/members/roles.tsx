// Policies, which say what may be written, and the roles that name a level with a policy.
import { useState } from "preact/hooks";
import { clip, hex } from "../bytes.ts";
import { Checks, ProjectChoice } from "../choices.tsx";
import { same } from "../read.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import type { Clause } from "../views.ts";
import { IconButton, submitTo } from "../widgets.tsx";
import { abilities, clausesOf, maxClauses } from "./abilities.ts";
import { Adding } from "./adding.tsx";
import { capitalized, Permissions } from "./terms.tsx";
import { type Access, maxName, type NamedRole } from "./views.ts";

/** Before charter version 3, nobody applies a policy to what is encrypted. */
function useHasPolicies(): boolean {
  const { sealed, hasSuccession } = useSpace();
  return !sealed || hasSuccession;
}

export function Roles({ access }: { access: Access }) {
  const { isAdmin } = useSpace();
  const hasPolicies = useHasPolicies();
  const discard = useDeletion();
  const remove = (noun: "policy" | "role", name: string, id: Uint8Array) => {
    void discard({ noun, element: id, question: `Delete the ${noun} “${name}”? Those who have it keep their rights.` });
  };
  const policyOf = ({ policy }: NamedRole) => access.policies.find(({ id }) => same(id, policy));
  const about = (role: NamedRole) => {
    if (!role.grant) return "Cannot be given, since its policy is gone or invalid";
    return role.policy ? `Limited by the policy “${policyOf(role)?.name ?? "…"}”` : `Everything that ${role.level}s may do`;
  };
  return (
    <>
      <section class="panel">
        <h2>Policies</h2>
        <p class="muted">A policy limits what its holder may write. It does not limit reading.</p>
        {!hasPolicies && (
          <p class="notice" role="note">
            This space is encrypted, and until it is upgraded no policy can tell one write from another. Give the role Guest to those who should only read.
          </p>
        )}
        <ul class="rows" aria-label="Policies">
          {access.policies.map(({ id, name, clauses }) => (
            <li key={hex(id)}>
              <div>
                <strong>{name}</strong>
                {clauses.length > 0 ? <Permissions clauses={clauses} /> : <p class="error">Invalid, so no role with it can be given</p>}
              </div>
              {isAdmin && <IconButton icon="trash" label={`Delete the policy ${name}`} onClick={() => remove("policy", name, id)} />}
            </li>
          ))}
        </ul>
        {!isAdmin && access.policies.length === 0 && <p class="muted">The admins have defined none.</p>}
        {isAdmin && hasPolicies && <Adding label="New policy" form={(done) => <NewPolicy done={done} />} />}
      </section>
      <section class="panel">
        <h2>Custom roles</h2>
        <p class="muted">
          A role names a level with a policy. Admins give it under <a href={routeTo("members", "access")}>Access</a>, or sell it in a <a href={routeTo("members", "plans")}>plan</a>.
        </p>
        <ul class="rows" aria-label="Custom roles">
          {access.roles.map((role) => (
            <li key={hex(role.id)}>
              <div>
                <strong>{role.name}</strong> <span class="chip role">{role.level}</span>
                <p class={role.grant ? "muted" : "error"}>{about(role)}</p>
              </div>
              {isAdmin && <IconButton icon="trash" label={`Delete the role ${role.name}`} onClick={() => remove("role", role.name, role.id)} />}
            </li>
          ))}
        </ul>
        {!isAdmin && access.roles.length === 0 && <p class="muted">The admins have defined none.</p>}
        {isAdmin && <Adding label="New role" form={(done) => <NewRole access={access} done={done} />} />}
      </section>
    </>
  );
}

const namesIn = (text: string) => text.split(/[\s,]+/).filter(Boolean);

const clauseLists = [
  { key: "types", label: "Types", example: "Task, Milestone" },
  { key: "fields", label: "Fields", example: "title" },
  { key: "kinds", label: "Requests", example: "update_task" },
] as const;

function NewPolicy({ done }: { done: () => void }) {
  const write = useWrite();
  const [name, setName] = useState("");
  const [chosen, setChosen] = useState<string[]>([]);
  const [under, setUnder] = useState<Uint8Array>();
  const [lists, setLists] = useState({ types: "", fields: "", kinds: "" });

  const own: Clause = {};
  for (const { key } of clauseLists) if (namesIn(lists[key]).length > 0) own[key] = namesIn(lists[key]);
  const further = [...(under ? [{ under }] : []), ...(Object.keys(own).length > 0 ? [own] : [])];
  const clauses = clausesOf(abilities.filter(({ label }) => chosen.includes(label)), further);
  let problem = "";
  if (own.kinds && !own.types && !own.fields) problem = "Requests alone permit no change. Name the types too.";
  if (Object.values(own).some((list) => list.length > maxClauses)) problem = `A list has at most ${maxClauses} names.`;
  if (clauses.length > maxClauses) problem = `That takes ${clauses.length} clauses, and a policy has at most ${maxClauses}.`;

  const save = async () => {
    if (await write("define the policy", "define_policy", { name: clip(name.trim(), maxName), clauses })) done();
  };
  return (
    <form class="stack" aria-label="New policy" onSubmit={submitTo(save)}>
      <div class="field">
        <label>
          Name of the policy
          <input required value={name} maxLength={maxName} onInput={(e) => setName(e.currentTarget.value)} />
        </label>
      </div>
      <Checks legend="Its holder may" options={abilities.map(({ label }) => ({ value: label, label }))} chosen={chosen} choose={setChosen} />
      <div class="field">
        <ProjectChoice label="And may write anything within" none="Nothing else" value={under} choose={setUnder} />
      </div>
      <details>
        <summary>A clause of your own</summary>
        <div class="field wrap">
          {clauseLists.map(({ key, label, example }) => (
            <label key={key}>
              {label}
              <input value={lists[key]} placeholder={example} onInput={(e) => setLists({ ...lists, [key]: e.currentTarget.value })} />
            </label>
          ))}
        </div>
      </details>
      <p class="muted">Its holder can always set a name, mark things as read and cancel a subscription. A policy cannot be changed later.</p>
      {problem && <p class="error" role="alert">{problem}</p>}
      <p class="buttons">
        <button class="primary" disabled={name.trim() === "" || problem !== "" || (chosen.length === 0 && further.length === 0)}>
          Define the policy
        </button>
        <button type="button" onClick={done}>
          Cancel
        </button>
      </p>
    </form>
  );
}

function NewRole({ access, done }: { access: Access; done: () => void }) {
  const hasPolicies = useHasPolicies();
  const write = useWrite();
  const [name, setName] = useState("");
  const [level, setLevel] = useState("member");
  const [policyKey, setPolicyKey] = useState("");
  // A guest writes nothing anyway.
  const policies = level === "member" && hasPolicies ? access.policies.filter(({ clauses }) => clauses.length > 0) : [];
  const policy = policies.find(({ id }) => hex(id) === policyKey);
  const save = async () => {
    if (await write("define the role", "define_role", { name: clip(name.trim(), maxName), level, policy: policy?.id })) done();
  };
  return (
    <form class="stack" aria-label="New role" onSubmit={submitTo(save)}>
      <div class="field wrap">
        <label class="wide">
          Name of the role
          <input required value={name} maxLength={maxName} onInput={(e) => setName(e.currentTarget.value)} />
        </label>
        <label>
          Level
          <select value={level} onChange={(e) => setLevel(e.currentTarget.value)}>
            {["member", "guest"].map((value) => (
              <option key={value} value={value}>
                {capitalized(value)}
              </option>
            ))}
          </select>
        </label>
        <label>
          Limited by
          <select value={policy ? policyKey : ""} disabled={policies.length === 0} onChange={(e) => setPolicyKey(e.currentTarget.value)}>
            <option value="">No policy</option>
            {policies.map(({ id, name }) => (
              <option key={hex(id)} value={hex(id)}>
                {name}
              </option>
            ))}
          </select>
        </label>
      </div>
      <p class="buttons">
        <button class="primary" disabled={name.trim() === ""}>
          Define the role
        </button>
        <button type="button" onClick={done}>
          Cancel
        </button>
      </p>
    </form>
  );
}
