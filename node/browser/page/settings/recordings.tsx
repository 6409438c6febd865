import { useEffect, useState } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import { Icon } from "../icons.tsx";
import { explain, useStatus } from "../state.ts";
import { size } from "../widgets.tsx";

export function Recordings({ client }: { client: Client }) {
  const active = useStatus(client)?.recording ?? false;
  const [wanted, setWanted] = useState(active);
  const [lives, setLives] = useState<{ file: File; url: string }[]>([]);
  const [failure, setFailure] = useState<string>();
  const fail = (error: unknown) => setFailure(explain(error));

  useEffect(() => {
    client.willRecord().then(setWanted, fail);
    client.recordings().then((files) => setLives(files.map((file) => ({ file, url: URL.createObjectURL(file) }))), fail);
  }, [client]);
  useEffect(() => () => lives.forEach(({ url }) => URL.revokeObjectURL(url)), [lives]);

  const choose = (on: boolean) => {
    setWanted(on);
    client.setRecording(on).catch((error: unknown) => {
      setWanted(!on);
      fail(error);
    });
  };
  const remove = () => {
    if (confirm("Delete all recordings in this browser?")) client.deleteRecordings().then(() => setLives([]), fail);
  };
  return (
    <div class="recordings">
      <p class="muted">
        A recording helps a developer find a fault. It has all that a tab receives until it closes, and <code>lgos-sim replay</code> repeats it exactly.
      </p>
      <p class="notice" id="recording-warning">
        A recording holds your secret keys and the content of the space, unencrypted. Whoever gets one can read everything and act as you.
      </p>
      <label class="check">
        <input type="checkbox" checked={wanted} aria-describedby="recording-warning" onChange={(e) => choose(e.currentTarget.checked)} />
        Record this browser's tabs
      </label>
      {wanted !== active && (
        <p>
          Recording {wanted ? "starts" : "stops"} when the page is loaded again. <button onClick={() => location.reload()}>Reload now</button>
        </p>
      )}
      {failure && (
        <p class="error" role="alert">
          {failure}
        </p>
      )}
      <ul class="rows" aria-label="Recordings">
        {lives.map(({ file, url }) => (
          <li key={file.name}>
            <Icon name="documents" />
            <div>
              <a href={url} download={file.name}>
                {file.name}
              </a>
            </div>
            <span class="muted">{size(file.size)}</span>
          </li>
        ))}
      </ul>
      {lives.length > 0 && (
        <p>
          <button onClick={remove}>Delete recordings</button>
        </p>
      )}
    </div>
  );
}
