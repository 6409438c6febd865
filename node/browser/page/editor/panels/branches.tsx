import { useState } from "preact/hooks";
import { firstElement, hex } from "../../bytes.ts";
import { Linked } from "../../linked.tsx";
import { useSpace, useWrite } from "../../state.ts";
import { count, Creator } from "../../widgets.tsx";
import type { Branch } from "../views.ts";
import { usePart, useWorkspace } from "../workspace.ts";
import { Closed, focusPanel, TextForm } from "./parts.tsx";

export function Branches() {
  const { document, open } = useWorkspace();
  const write = useWrite();
  const branches = usePart("branches").toReversed();
  const create = async (title: string) => {
    const accepted = await write("create the branch", "create_branch", { document, title });
    if (accepted) open({ kind: "branch", id: firstElement(accepted.body.op as Uint8Array) });
    return accepted !== undefined;
  };
  const cards = (wanted: boolean) => branches.filter(({ status }) => (status === "open") === wanted).map((branch) => <BranchCard key={hex(branch.branch)} branch={branch} />);
  return (
    <>
      <Creator label="New branch" create={create} />
      {cards(true).length === 0 && <p class="muted">No open branches. A branch keeps edits apart until another member has approved them and it is merged.</p>}
      {cards(true)}
      <Closed label="Closed">{cards(false)}</Closed>
    </>
  );
}

function BranchCard({ branch: { branch, title, author, status, changes, unmerged, reviews } }: { branch: Branch }) {
  const { canWrite, isMe, nameOf } = useSpace();
  const { session, open, compare } = useWorkspace();
  const write = useWrite();
  const [objecting, setObjecting] = useState(false);
  const shown = session.key === hex(branch);
  const isOpen = status === "open";
  const approved = reviews.length > 0 && reviews.every(({ verdict }) => verdict === "approve");

  const review = async (verdict: string, text?: string) => (await write("review the branch", "review_branch", { branch, verdict, text })) !== undefined;
  const decide = async (verb: "merge" | "reject") => {
    if (verb === "reject" && !confirm(`Close “${title}” without merging it?`)) return;
    await session.sync.idle();
    if (!(await write(`${verb} the branch`, `${verb}_branch`, { branch }))) return;
    focusPanel();
    if (shown) open();
    compare();
  };
  return (
    <article class={shown ? "entry active" : "entry"} aria-label={title}>
      <header>
        <strong>{title}</strong>
        {!isOpen && <span class="chip">{status}</span>}
      </header>
      <small class="muted">
        by {nameOf(author)}
        {isOpen && changes === 0 && " · no edits yet"}
        {isOpen && changes > 0 && reviews.length === 0 && " · needs another member's approval"}
        {status === "merged" && unmerged > 0 && ` · ${count(unmerged, "edit")} came too late for the merge`}
        {status === "conflict" && " · another change of the same text was accepted first"}
      </small>
      {reviews.map(({ review, author, verdict, text }) => (
        <div key={hex(review)} class="remark">
          <span class={verdict === "approve" ? "accent" : "error"}>
            {nameOf(author)} {verdict === "approve" ? "approved" : "requested changes"}
          </span>
          <p>
            <Linked text={text} />
          </p>
        </div>
      ))}
      <div class="actions">
        <button disabled={shown} onClick={() => open({ kind: "branch", id: branch })}>
          {canWrite && isOpen ? "Edit" : "View"}
        </button>
        {unmerged > 0 && <button onClick={() => compare({ to: branch })}>Changes</button>}
        {canWrite && isOpen && !isMe(author) && !objecting && (
          <>
            <button onClick={() => void review("approve")}>Approve</button>
            <button onClick={() => setObjecting(true)}>Request changes</button>
          </>
        )}
        {canWrite && isOpen && (
          <>
            <button class="primary" disabled={!approved} onClick={() => void decide("merge")}>
              Merge
            </button>
            <button onClick={() => void decide("reject")}>Reject</button>
          </>
        )}
      </div>
      {isOpen && objecting && (
        <TextForm name={`review ${hex(branch)}`} label="What should change" action="Send request" send={(text) => review("request_changes", text.trim())} close={() => setObjecting(false)} />
      )}
    </article>
  );
}
