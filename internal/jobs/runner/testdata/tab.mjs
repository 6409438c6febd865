// The browser's side of TestTab. Arguments: playwright-core's index.js, the address of the page, and flags for Chromium.
// Each line of the input is a JSON list of jobs with the runner's options. They are started at once, and a line of the
// output has their results.
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";

const [library, address, ...flags] = process.argv.slice(2);

async function inPage({ options, jobs }) {
  localStorage.setItem("lgos-model-device", options.device ?? "auto");
  for (const job of options.allowed ?? []) localStorage.setItem(`lgos-model-allowed ${job}`, "yes");
  const { createRunner } = await import("/runner.js");
  const runners = (globalThis.runners ??= {});
  const runner = (runners[JSON.stringify(options)] ??= createRunner(options));
  const bytes = (text) => Uint8Array.fromBase64(text ?? "");
  return Promise.all(
    (jobs ?? []).map(async ({ Kernel, Input, Model }) => {
      const result = await runner.run({ kernel: Kernel, input: bytes(Input), model: bytes(Model) });
      return { ...result, out: result.out.toBase64(), work: Number(result.work) };
    }),
  );
}

const executablePath = execFileSync("which", ["chromium"], { encoding: "utf8" }).trim();
const args = ["--disable-dev-shm-usage", "--disable-background-networking", "--disable-component-update", ...flags];
const browser = await createRequire(import.meta.url)(library).chromium.launch({ executablePath, args });
try {
  const page = await browser.newPage();
  page.on("console", (message) => console.error(message.text()));
  page.on("pageerror", (error) => console.error(error.message));
  await page.goto(address);
  for await (const line of createInterface({ input: process.stdin })) {
    console.log(JSON.stringify(await page.evaluate(inPage, JSON.parse(line))));
  }
} finally {
  await browser.close();
}
