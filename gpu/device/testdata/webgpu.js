// The browser's side of TestChromiumAgreesWithReference. Arguments: playwright-core's index.js, and the address of a
// server that has a list of gpu.Program at /programs. It prints the adapter and each program's output as JSON.
const [library, address] = process.argv.slice(1);

// inPage runs in Chromium. It asks for a device with default limits, which every WebGPU implementation has.
async function inPage() {
  const adapter = await navigator.gpu?.requestAdapter();
  if (!adapter) throw new Error('no WebGPU adapter');
  const device = await adapter.requestDevice();
  const {STORAGE, UNIFORM, COPY_SRC, COPY_DST, MAP_READ} = GPUBufferUsage;
  const pipelines = new Map();

  function pipelineOf(code, entryPoint) {
    if (!pipelines.has(entryPoint + code)) {
      const module = device.createShaderModule({code});
      pipelines.set(entryPoint + code, device.createComputePipeline({layout: 'auto', compute: {module, entryPoint}}));
    }
    return pipelines.get(entryPoint + code);
  }

  function upload({Data, Size}) {
    const text = atob(Data ?? ''), data = new Uint8Array(text.length);
    for (let i = 0; i < text.length; i++) data[i] = text.charCodeAt(i);
    const buffer = device.createBuffer({size: Math.max(Size, data.length, 4), usage: STORAGE | UNIFORM | COPY_SRC | COPY_DST});
    device.queue.writeBuffer(buffer, 0, data);
    return buffer;
  }

  async function run(program) {
    device.pushErrorScope('validation');
    const buffers = program.Buffers.map(upload);
    const result = device.createBuffer({size: program.Size, usage: MAP_READ | COPY_DST});
    const encoder = device.createCommandEncoder();
    for (const {Entry, Bind, Groups} of program.Passes ?? []) {
      const pipeline = pipelineOf(program.UniformSource, Entry);
      const entries = Bind.flatMap((b, binding) => b < 0 ? [] : [{binding, resource: {buffer: buffers[b]}}]);
      const pass = encoder.beginComputePass();
      pass.setPipeline(pipeline);
      pass.setBindGroup(0, device.createBindGroup({layout: pipeline.getBindGroupLayout(0), entries}));
      pass.dispatchWorkgroups(...Groups);
      pass.end();
    }
    encoder.copyBufferToBuffer(buffers[program.Output], 0, result, 0, program.Size);
    device.queue.submit([encoder.finish()]);
    const error = await device.popErrorScope();
    if (error) return {error: error.message};
    await result.mapAsync(GPUMapMode.READ);
    return {output: btoa(Array.from(new Uint8Array(result.getMappedRange()), b => String.fromCharCode(b)).join(''))};
  }

  const programs = await (await fetch('/programs')).json();
  return {adapter: `${adapter.info.vendor} ${adapter.info.architecture}`, results: await Promise.all(programs.map(run))};
}

(async () => {
  const executablePath = require('child_process').execFileSync('which', ['chromium'], {encoding: 'utf8'}).trim();
  const browser = await require(library).chromium.launch({executablePath, args: ['--no-sandbox', '--disable-dev-shm-usage', '--enable-unsafe-webgpu']});
  try {
    const page = await browser.newPage();
    await page.goto(address); // a loopback address is a secure context, which WebGPU requires
    console.log(JSON.stringify(await page.evaluate(inPage)));
  } finally {
    await browser.close();
  }
})();
