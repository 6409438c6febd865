// Asks the user before a model is downloaded, and shows the download.
import { render } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { downloadModelFile } from "../../jobs/download.ts";
import { isAllowed, type ModelFile, pretrained, setAllowed } from "../../jobs/models.ts";
import { modelCache } from "../../src/quota.ts";
import { explain, Shared } from "../state.ts";
import { size } from "../widgets.tsx";
import "./agents.css";

export const embeddingJob = "text.embed.multilingual";
export const instructionJob = "text.instruct";

const allowedJobs = () => Object.keys(pretrained).filter(isAllowed);

/** The jobs whose models the user has allowed. */
export const allowedModels = new Shared(allowedJobs());
addEventListener("storage", () => allowedModels.update(allowedJobs));

const filesOf = (jobs: string[]): ModelFile[] => jobs.flatMap((job) => pretrained[job]?.files ?? []);

export const modelSize = (...jobs: string[]): number => filesOf(jobs).reduce((sum, file) => sum + file.size, 0);

/** Resolves to whether the user allows the models of these jobs, once they are downloaded. The purpose completes "To". */
export function obtainModels(jobs: string[], purpose: string): Promise<boolean> {
  const missing = jobs.filter((job) => !isAllowed(job));
  if (missing.length === 0) return Promise.resolve(true);
  const host = document.body.appendChild(document.createElement("div"));
  return new Promise((resolve) => {
    const done = () => {
      render(null, host);
      host.remove();
      resolve(missing.every(isAllowed));
    };
    render(<Download jobs={missing} purpose={purpose} done={done} />, host);
  });
}

/** Withdraws the user's permission, and frees the files that no other allowed model has. */
export async function removeModel(job: string): Promise<void> {
  setAllowed(job, false);
  allowedModels.update(allowedJobs);
  const kept = filesOf(allowedJobs()).map((file) => file.sha256);
  const unused = filesOf([job]).filter((file) => !kept.includes(file.sha256));
  const cache = await caches.open(modelCache);
  for (const request of await cache.keys()) {
    if (unused.some((file) => request.url.includes(file.sha256))) await cache.delete(request);
  }
}

function Download({ jobs, purpose, done }: { jobs: string[]; purpose: string; done: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [received, setReceived] = useState<number>();
  const [failure, setFailure] = useState<string>();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const total = modelSize(...jobs);
  const download = async () => {
    setFailure(undefined);
    let before = 0;
    const onProgress = (bytes: number) => {
      if (!dialog.current?.open) throw new Error("the user has cancelled it");
      setReceived(Math.floor((before + bytes) / 1e6) * 1e6); // whole megabytes, so that few changes are rendered
    };
    try {
      onProgress(0);
      for (const file of filesOf(jobs)) {
        await downloadModelFile(file, new URL(".", location.href), onProgress);
        before += file.size;
      }
      onProgress(0);
      jobs.forEach((job) => setAllowed(job, true));
      allowedModels.update(allowedJobs);
      dialog.current?.close();
    } catch (error) {
      setReceived(undefined);
      setFailure(explain(error));
    }
  };
  return (
    <dialog ref={dialog} class="question-dialog" aria-labelledby="model-question" onClose={done}>
      <h2 id="model-question">Download {size(total)}?</h2>
      <p>To {purpose}, this browser needs:</p>
      <ul>
        {jobs.map((job) => (
          <li key={job}>
            {pretrained[job]?.name} <span class="muted">{size(modelSize(job))}</span>
          </li>
        ))}
      </ul>
      <p class="muted">It comes from this page's server, and runs on this device. You can remove it in Settings.</p>
      {received !== undefined && (
        <label>
          <progress value={received} max={total} />
          {size(received)} of {size(total)}
        </label>
      )}
      {failure && (
        <p class="error" role="alert">
          Could not download it: {failure}
        </p>
      )}
      <div class="actions">
        <button type="button" onClick={() => dialog.current?.close()}>
          Cancel
        </button>
        <button type="button" class="primary" disabled={received !== undefined} onClick={() => void download()}>
          Download
        </button>
      </div>
    </dialog>
  );
}
