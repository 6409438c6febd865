// Runs a gpu.Program on the browser's WebGPU. The other side is sim/runner/tab/webgpu.go.

export interface Program {
  source: string;
  buffers: { data: Uint8Array; size: number }[];
  /** `bind` has the index of the buffer for each binding, or -1. */
  passes: { entry: string; bind: number[]; groups: [number, number, number] }[];
  output: number;
  size: number;
}

/** Milliseconds. See Phases in gpu/device/adapter.go. */
export interface Phases {
  upload: number;
  compute: number;
  readback: number;
  timestamps: boolean;
}

/** Notes an object that must be destroyed when its program has run. */
type Own = <T extends GPUBuffer | GPUQuerySet>(object: T) => T;

const aligned = (size: number) => Math.max(4, Math.ceil(size / 4) * 4);

export async function requestAdapter(): Promise<GPUAdapter> {
  const adapter = "gpu" in navigator ? await navigator.gpu.requestAdapter() : null;
  if (!adapter) throw new Error("the browser offers no adapter");
  return adapter;
}

/** Reports whether an adapter computes on the CPU. */
export const isSoftware = ({ info }: GPUAdapter): boolean => info.isFallbackAdapter || /swiftshader|software|llvmpipe|warp/i.test(info.architecture);

/** Calls `work`, and then destroys the objects that it has noted. */
async function owning<T>(work: (own: Own) => Promise<T>): Promise<T> {
  const objects: (GPUBuffer | GPUQuerySet)[] = [];
  try {
    return await work((object) => {
      objects.push(object);
      return object;
    });
  } finally {
    objects.forEach((object) => object.destroy());
  }
}

async function read(buffer: GPUBuffer, size: number): Promise<ArrayBuffer> {
  await buffer.mapAsync(GPUMapMode.READ);
  return buffer.getMappedRange().slice(0, size);
}

export class Adapter {
  /** By source, and then by entry point. */
  private readonly shaders = new Map<string, { module: GPUShaderModule; pipelines: Map<string, GPUComputePipeline> }>();

  private constructor(
    readonly name: string,
    /** It computes on the CPU. */
    readonly software: boolean,
    private readonly device: GPUDevice,
  ) {}

  /** Asks for a device with the default limits, within which every program stays. Only `runTimed` uses `timestamps`. */
  static async open({ timestamps = false } = {}): Promise<Adapter> {
    const adapter = await requestAdapter();
    const requiredFeatures: GPUFeatureName[] = timestamps && adapter.features.has("timestamp-query") ? ["timestamp-query"] : [];
    return new Adapter(`${adapter.info.vendor} ${adapter.info.architecture}`, isSoftware(adapter), await adapter.requestDevice({ requiredFeatures }));
  }

  /** Rejects after any error of the device. On a lost device, mapping the result fails. */
  run(program: Program): Promise<Uint8Array> {
    return owning(async (own) => {
      const result = await this.checked(() => {
        const buffers = this.upload(program, own);
        const encoder = this.device.createCommandEncoder();
        this.dispatch(encoder, program, buffers);
        return this.submitWithCopy(encoder, buffers[program.output], program.size, own);
      });
      return new Uint8Array(await read(result, program.size));
    });
  }

  /** Like `run`, but submits each phase alone and waits for it. Timestamp queries time the pass, if the device has them. */
  runTimed(program: Program): Promise<{ output: Uint8Array; phases: Phases }> {
    const { device } = this;
    const finish = (commands: GPUCommandBuffer[]) => {
      device.queue.submit(commands);
      return device.queue.onSubmittedWorkDone();
    };
    return owning(async (own) => {
      const querySet = device.features.has("timestamp-query") ? own(device.createQuerySet({ type: "timestamp", count: 2 })) : undefined;

      let began = performance.now();
      const buffers = await this.checked(() => this.upload(program, own));
      await finish([]);
      const upload = performance.now() - began;

      const commands = await this.checked(() => {
        const encoder = device.createCommandEncoder();
        this.dispatch(encoder, program, buffers, querySet && { querySet, beginningOfPassWriteIndex: 0, endOfPassWriteIndex: 1 });
        return encoder.finish();
      });
      began = performance.now();
      await this.checked(() => finish([commands]));
      const waited = performance.now() - began;

      began = performance.now();
      const result = await this.checked(() => this.submitWithCopy(device.createCommandEncoder(), buffers[program.output], program.size, own));
      const output = new Uint8Array(await read(result, program.size));
      const readback = performance.now() - began;

      const queried = querySet ? await this.elapsed(querySet, own) : 0;
      const timestamps = queried > 0; // a GPU's counter may be reset, or too coarse
      return { output, phases: { upload, compute: timestamps ? queried : waited, readback, timestamps } };
    });
  }

  /** Returns the result of some calls of the device, or rejects with the first error that they cause. */
  private async checked<T>(calls: () => T): Promise<T> {
    const filters: GPUErrorFilter[] = ["validation", "out-of-memory", "internal"];
    let result: T, errors: Promise<GPUError | null>[];
    filters.forEach((filter) => this.device.pushErrorScope(filter));
    try {
      result = calls();
    } finally {
      errors = filters.map(() => this.device.popErrorScope());
    }
    const error = (await Promise.all(errors)).find((e) => e !== null);
    if (error) throw new Error(error.message);
    return result;
  }

  private upload(program: Program, own: Own): GPUBuffer[] {
    const { STORAGE, UNIFORM, COPY_SRC, COPY_DST } = GPUBufferUsage;
    const usage = STORAGE | UNIFORM | COPY_SRC | COPY_DST;
    return program.buffers.map(({ data, size }) => {
      const buffer = own(this.device.createBuffer({ size: aligned(Math.max(size, data.length)), usage, mappedAtCreation: true }));
      new Uint8Array(buffer.getMappedRange()).set(data);
      buffer.unmap();
      return buffer;
    });
  }

  /** Records all of a program's dispatches in one compute pass. */
  private dispatch(encoder: GPUCommandEncoder, program: Program, buffers: GPUBuffer[], timestampWrites?: GPUComputePassTimestampWrites): void {
    const pass = encoder.beginComputePass({ timestampWrites });
    for (const { entry, bind, groups } of program.passes) {
      const pipeline = this.pipeline(program.source, entry);
      const entries = bind.flatMap((index, binding) => (index < 0 ? [] : [{ binding, resource: { buffer: buffers[index] } }]));
      pass.setPipeline(pipeline);
      pass.setBindGroup(0, this.device.createBindGroup({ layout: pipeline.getBindGroupLayout(0), entries }));
      pass.dispatchWorkgroups(...groups);
    }
    pass.end();
  }

  /** Submits the encoder's commands and then a copy of the start of `source`, and returns the copy, which can be mapped. */
  private submitWithCopy(encoder: GPUCommandEncoder, source: GPUBuffer, size: number, own: Own): GPUBuffer {
    const copy = own(this.device.createBuffer({ size: aligned(size), usage: GPUBufferUsage.MAP_READ | GPUBufferUsage.COPY_DST }));
    encoder.copyBufferToBuffer(source, 0, copy, 0, copy.size);
    this.device.queue.submit([encoder.finish()]);
    return copy;
  }

  /** Returns the milliseconds between two timestamps. */
  private async elapsed(querySet: GPUQuerySet, own: Own): Promise<number> {
    const size = 2 * BigUint64Array.BYTES_PER_ELEMENT;
    const copy = await this.checked(() => {
      const resolved = own(this.device.createBuffer({ size, usage: GPUBufferUsage.QUERY_RESOLVE | GPUBufferUsage.COPY_SRC }));
      const encoder = this.device.createCommandEncoder();
      encoder.resolveQuerySet(querySet, 0, 2, resolved, 0);
      return this.submitWithCopy(encoder, resolved, size, own);
    });
    const [begin, end] = new BigUint64Array(await read(copy, size));
    return Number(end - begin) / 1e6;
  }

  private pipeline(code: string, entryPoint: string): GPUComputePipeline {
    let shader = this.shaders.get(code);
    if (!shader) this.shaders.set(code, (shader = { module: this.device.createShaderModule({ code }), pipelines: new Map() }));
    let pipeline = shader.pipelines.get(entryPoint);
    if (!pipeline) {
      pipeline = this.device.createComputePipeline({ layout: "auto", compute: { module: shader.module, entryPoint } });
      shader.pipelines.set(entryPoint, pipeline);
    }
    return pipeline;
  }
}
