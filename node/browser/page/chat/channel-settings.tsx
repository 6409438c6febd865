// Renames, archives and deletes channels.
import { useState } from "preact/hooks";
import { clip, hex } from "../bytes.ts";
import { useOptional } from "../read.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import type { Channel } from "../views.ts";
import { maxTitle, submitTo } from "../widgets.tsx";
import { Panel } from "./panel.tsx";

interface Archive {
  /** False in a space that an older release has founded. */
  enabled: boolean;
  channels: { channel: Uint8Array; creator: Uint8Array; archived: boolean }[];
}

/** Returns a function that says how a channel stands, and what the user may do with it. */
export function useStandings(): (channel: Uint8Array) => { archived: boolean; manageable: boolean; archivable: boolean } {
  const { canWrite, isAdmin, isMe } = useSpace();
  const archive = useOptional<Archive>("view_archive", {});
  const rows = new Map(archive?.channels.map((row) => [hex(row.channel), row]));
  return (channel) => {
    const row = rows.get(hex(channel));
    const manageable = canWrite && (isAdmin || (row !== undefined && isMe(row.creator)));
    return { archived: row?.archived === true, manageable, archivable: manageable && archive?.enabled === true };
  };
}

export function ChannelSettings({ card: { channel, name }, close }: { card: Channel; close: () => void }) {
  const write = useWrite();
  const discard = useDeletion();
  const { archived, archivable } = useStandings()(channel);
  const [typed, setTyped] = useState<string>();
  const wanted = clip((typed ?? name).trim(), maxTitle);
  const rename = async () => {
    if (await write("rename the channel", "graph_set", { element: channel, prop: "name", value: wanted })) close();
  };
  const archive = async () => {
    if (await write(archived ? "reopen the channel" : "archive the channel", "archive_channel", { channel, archived: !archived })) close();
  };
  const remove = async () => {
    const consequence = "Its messages and files go with it.";
    if (await discard({ noun: "channel", element: channel, request: ["graph_delete", "element"], consequence })) location.hash = routeTo("chat");
  };
  return (
    <Panel label="Channel settings" title="Channel settings" close={close}>
      <div class="chat-panel-body">
        <form class="field" onSubmit={submitTo(rename)}>
          <label>
            Name of the channel
            <input value={typed ?? name} maxLength={maxTitle} onInput={(e) => setTyped(e.currentTarget.value)} />
          </label>
          <button class="primary" disabled={wanted === "" || wanted === name}>
            Rename
          </button>
        </form>
        {archivable && (
          <>
            <p class="muted">An archived channel leaves the list and takes no new messages. It can still be read and searched.</p>
            <p>
              <button onClick={() => void archive()}>{archived ? "Reopen the channel" : "Archive the channel"}</button>
            </p>
            <p>
              <button class="error" onClick={() => void remove()}>
                Delete the channel
              </button>
            </p>
          </>
        )}
      </div>
    </Panel>
  );
}
