// Saving a recovery file, restoring from one, and the warning that the browser may delete the key.
import { useEffect, useState } from "preact/hooks";
import type { Account, SpaceSummary } from "../../src/account.ts";
import type { Client } from "../../src/client.ts";
import { minPassphrase } from "../../src/recovery.ts";
import { explain, Shared } from "../state.ts";
import { submitTo } from "../widgets.tsx";

interface Safety {
  persisted: boolean;
  recoverable: boolean;
  isDevice: boolean;
  /** The spaces that a new file would have. */
  withOwnKey: SpaceSummary[];
  /** The spaces in which this browser is a linked device. */
  leftOut: SpaceSummary[];
}

export const namesOf = (spaces: SpaceSummary[]) => new Intl.ListFormat("en").format(spaces.map(({ name }) => name));

const safety = new Shared<Safety | undefined>(undefined);

async function checkSafety({ account, spaceID }: Client): Promise<void> {
  const [persisted, spaces] = await Promise.all([account.persisted(), account.spaces()]);
  const { recoverable = false, isDevice = false } = spaces.find(({ id }) => id === spaceID) ?? {};
  const withOwnKey = spaces.filter((space) => !space.isDevice);
  safety.update(() => ({ persisted, recoverable, isDevice, withOwnKey, leftOut: spaces.filter((space) => space.isDevice) }));
}

function useSafety(client: Client): Safety | undefined {
  useEffect(() => void checkSafety(client), [client]);
  return safety.use();
}

/** Reports whether the browser may delete the only copy of the user's key. */
export function useKeyAtRisk(client: Client): boolean {
  const known = useSafety(client);
  return known !== undefined && !known.persisted && !known.recoverable && !known.isDevice;
}

function download(file: File): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = file.name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

export function SaveRecovery({ client, onSaved }: { client: Client; onSaved?: () => void }) {
  const [passphrase, setPassphrase] = useState("");
  const [repeated, setRepeated] = useState("");
  const [failure, setFailure] = useState<string>();
  const save = async () => {
    setFailure(undefined);
    try {
      if (passphrase !== repeated) throw new Error("The two passphrases differ.");
      download(await client.account.saveRecovery(passphrase));
      setPassphrase("");
      setRepeated("");
      onSaved?.();
      await checkSafety(client);
    } catch (error) {
      setFailure(explain(error));
    }
  };
  return (
    <>
      <form class="field wrap" onSubmit={submitTo(save)}>
        <label class="wide">
          New passphrase
          <input type="password" required minLength={minPassphrase} autocomplete="new-password" value={passphrase} onInput={(e) => setPassphrase(e.currentTarget.value)} />
        </label>
        <label class="wide">
          The same again
          <input type="password" required autocomplete="new-password" value={repeated} onInput={(e) => setRepeated(e.currentTarget.value)} />
        </label>
        <button class="primary">Save a recovery file</button>
      </form>
      {failure && (
        <p class="error" role="alert">
          {failure}
        </p>
      )}
    </>
  );
}

export function Recovery({ client }: { client: Client }) {
  const known = useSafety(client);
  const [declined, setDeclined] = useState(false);
  const askAgain = async () => {
    setDeclined(!(await client.account.persist()));
    await checkSafety(client);
  };
  if (!known) return null;
  if (known.isDevice) {
    return (
      <p class="notice" role="note">
        Save your recovery file in the browser that linked this device. Only that one has your own key, so a file from here could not bring back your role.
      </p>
    );
  }
  return (
    <>
      <p class="muted">You have no password. Your account is a secret key, which is only in this browser and in the recovery files that you save.</p>
      {!known.persisted && (
        <p class="notice" role="note">
          This browser has not promised to keep this site's data, and may delete your key when space is short or after weeks without a visit.
          {declined ? " It has declined again." : <button onClick={() => void askAgain()}>Ask it again</button>}
        </p>
      )}
      <SaveRecovery client={client} />
      <Coverage {...known} />
    </>
  );
}

/** A file has the spaces of the moment at which it was saved. */
function Coverage({ withOwnKey, leftOut }: Safety) {
  const saved = withOwnKey.filter(({ recoverable }) => recoverable);
  const unsaved = withOwnKey.filter(({ recoverable }) => !recoverable);
  return (
    <>
      {saved.length > 0 && unsaved.length > 0 && (
        <p class="notice" role="note">
          No recovery file has {namesOf(unsaved)} yet. Save a new one.
        </p>
      )}
      <p class="muted">
        {saved.length > 0 ? `You have saved a recovery file for ${namesOf(saved)}.` : "You have saved no recovery file in this browser yet."} With a new
        file and its passphrase, any browser becomes you in {namesOf(withOwnKey)}
        {leftOut.length > 0 && `, but not in ${namesOf(leftOut)}, where this is a linked device`}.
      </p>
    </>
  );
}

/** `open` gets the first space that was restored. */
export function Restore({ account, open = (id) => account.show(id) }: { account: Account; open?: (id: string) => Promise<void> | void }) {
  const [file, setFile] = useState<File>();
  const [passphrase, setPassphrase] = useState("");
  const [busy, setBusy] = useState(false);
  const [problems, setProblems] = useState<string[]>([]);
  const [first, setFirst] = useState<string>();
  const restore = async () => {
    if (!file) return;
    setBusy(true);
    setProblems([]);
    try {
      const { restored, problems } = await account.restore(file, passphrase);
      setProblems(problems);
      if (problems.length === 0) await open(restored[0]);
      else setFirst(restored.at(0));
    } catch (error) {
      setProblems([explain(error)]);
    }
    setBusy(false);
  };
  return (
    <div class="stack">
      <form class="field wrap" onSubmit={submitTo(restore)}>
        <label class="wide">
          Recovery file
          <input type="file" required onChange={(e) => setFile(e.currentTarget.files?.[0])} />
        </label>
        <label class="wide">
          Its passphrase
          <input type="password" required autocomplete="current-password" value={passphrase} onInput={(e) => setPassphrase(e.currentTarget.value)} />
        </label>
        <button disabled={busy}>{busy ? "Restoring…" : "Restore"}</button>
      </form>
      {problems.map((problem) => (
        <p key={problem} class="error" role="alert">
          {problem}
        </p>
      ))}
      {first !== undefined && (
        <p>
          The other spaces are restored. <button onClick={() => void open(first)}>Open them</button>
        </p>
      )}
    </div>
  );
}
