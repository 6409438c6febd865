// Carries out submissions on the browser's WebGPU. Go decides what to create and what to keep: see internal/run/submission,
// which has the same types with their comments.

interface Range {
  buffer: number;
  offset: number;
  size: number;
}

interface Copy {
  buffer: number;
  at: number;
  size: number;
}

export interface Commands {
  reset?: boolean;
  drop?: number[];
  buffers?: { id: number; size: number }[];
  pipelines?: { id: number; source: string; entry: string }[];
  groups?: { id: number; pipeline: number; entries: (Range & { binding: number })[] }[];
  writes?: Copy[];
  clears?: Range[];
  dispatches?: [group: number, x: number, y: number, z: number][];
  reads?: Copy[];
  readSize: number;
  timed?: boolean;
}

/** Nanoseconds. */
export interface Phases {
  host: number;
  upload: number;
  compute: number;
  readback: number;
  timestamps: boolean;
}

export interface Result {
  output: Uint8Array<ArrayBuffer>;
  /** Only a timed submission has them. */
  phases?: Phases;
}

export async function requestAdapter(): Promise<GPUAdapter> {
  const adapter = "gpu" in navigator ? await navigator.gpu.requestAdapter() : null;
  if (!adapter) throw new Error("the browser offers no adapter");
  return adapter;
}

/** Reports whether an adapter computes on the CPU. */
export const isSoftware = ({ info }: GPUAdapter): boolean => info.isFallbackAdapter || /swiftshader|software|llvmpipe|warp/i.test(info.architecture);

/** Returns the nanoseconds that some work takes. */
async function time(work: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await work();
  return Math.round(1e6 * (performance.now() - began));
}

/** Returns an object that an earlier command has created. */
function get<T>(objects: Map<number, T>, id: number): T {
  const object = objects.get(id);
  if (object === undefined) throw new Error(`a submission names the object ${id}, which does not exist`);
  return object;
}

const stampsSize = 2 * BigUint64Array.BYTES_PER_ELEMENT;

/** It takes one submission at a time. */
export class Adapter {
  private readonly buffers = new Map<number, GPUBuffer>();
  private readonly pipelines = new Map<number, GPUComputePipeline>();
  private readonly groups = new Map<number, { group: GPUBindGroup; pipeline: GPUComputePipeline }>();
  /** Receives what is read. It only grows. */
  private staging?: GPUBuffer;
  private stamps?: { querySet: GPUQuerySet; resolved: GPUBuffer };

  private constructor(
    readonly name: string,
    /** It computes on the CPU. */
    readonly software: boolean,
    private readonly device: GPUDevice,
  ) {}

  /** Asks for a device with the default limits, within which every program stays. */
  static async open(): Promise<Adapter> {
    const adapter = await requestAdapter();
    const requiredFeatures: GPUFeatureName[] = adapter.features.has("timestamp-query") ? ["timestamp-query"] : [];
    return new Adapter(`${adapter.info.vendor} ${adapter.info.architecture}`, isSoftware(adapter), await adapter.requestDevice({ requiredFeatures }));
  }

  /** Rejects after any error of the device. On a lost device, mapping the result fails. */
  async execute(commands: Commands, data: Uint8Array<ArrayBuffer>): Promise<Result> {
    if (commands.timed) return this.executeTimed(commands, data);
    const staging = await this.checked(() => {
      this.update(commands);
      const encoder = this.device.createCommandEncoder();
      this.upload(encoder, commands, data);
      this.dispatch(encoder, commands);
      const staging = this.download(encoder, commands);
      this.device.queue.submit([encoder.finish()]);
      return staging;
    });
    return { output: await this.read(staging, commands.readSize) };
  }

  /** Submits each phase alone and waits for it. Timestamp queries time the pass, if the device has them. */
  private async executeTimed(commands: Commands, data: Uint8Array<ArrayBuffer>): Promise<Result> {
    const { device } = this;
    const finish = async (encoder: GPUCommandEncoder) => {
      await this.checked(() => device.queue.submit([encoder.finish()]));
      await device.queue.onSubmittedWorkDone();
    };
    const [uploading, computing, reading] = [device.createCommandEncoder(), device.createCommandEncoder(), device.createCommandEncoder()];
    let staging!: GPUBuffer, output!: Uint8Array<ArrayBuffer>;
    const host = await time(() =>
      this.checked(() => {
        this.update(commands);
        this.upload(uploading, commands, data);
        const querySet = this.querySet();
        this.dispatch(computing, commands, querySet && { querySet, beginningOfPassWriteIndex: 0, endOfPassWriteIndex: 1 });
        staging = this.download(reading, commands);
      }),
    );
    const upload = await time(() => finish(uploading));
    const waited = await time(() => finish(computing));
    const readback = await time(async () => {
      await this.checked(() => device.queue.submit([reading.finish()]));
      output = await this.read(staging, commands.readSize);
    });
    const queried = await this.elapsed(staging);
    const timestamps = queried > 0; // a GPU's counter may be reset, or too coarse
    return { output, phases: { host, upload, compute: timestamps ? queried : waited, readback, timestamps } };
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

  /** Destroys and creates the objects that a submission names. */
  private update({ reset, drop = [], buffers = [], pipelines = [], groups = [] }: Commands): void {
    const { device } = this;
    for (const id of reset ? [...this.buffers.keys(), ...this.pipelines.keys(), ...this.groups.keys()] : drop) {
      this.buffers.get(id)?.destroy();
      for (const objects of [this.buffers, this.pipelines, this.groups]) objects.delete(id);
    }
    if (reset) { // the error before it may have been that of creating this buffer
      this.staging?.destroy();
      this.staging = undefined;
    }
    const { STORAGE, UNIFORM, COPY_SRC, COPY_DST } = GPUBufferUsage;
    for (const { id, size } of buffers) this.buffers.set(id, device.createBuffer({ size, usage: STORAGE | UNIFORM | COPY_SRC | COPY_DST }));
    for (const { id, source, entry } of pipelines) {
      const module = device.createShaderModule({ code: source });
      this.pipelines.set(id, device.createComputePipeline({ layout: "auto", compute: { module, entryPoint: entry } }));
    }
    for (const wanted of groups) {
      const pipeline = get(this.pipelines, wanted.pipeline);
      const entries = wanted.entries.map(({ binding, buffer, offset, size }) => ({ binding, resource: { buffer: get(this.buffers, buffer), offset, size } }));
      this.groups.set(wanted.id, { pipeline, group: device.createBindGroup({ layout: pipeline.getBindGroupLayout(0), entries }) });
    }
  }

  private upload(encoder: GPUCommandEncoder, { writes = [], clears = [] }: Commands, data: Uint8Array<ArrayBuffer>): void {
    for (const { buffer, at, size } of writes) this.device.queue.writeBuffer(get(this.buffers, buffer), 0, data, at, size);
    for (const { buffer, offset, size } of clears) encoder.clearBuffer(get(this.buffers, buffer), offset, size);
  }

  /** Records all dispatches in one compute pass. */
  private dispatch(encoder: GPUCommandEncoder, { dispatches = [] }: Commands, timestampWrites?: GPUComputePassTimestampWrites): void {
    const pass = encoder.beginComputePass({ timestampWrites });
    for (const [id, x, y, z] of dispatches) {
      const { pipeline, group } = get(this.groups, id);
      pass.setPipeline(pipeline);
      pass.setBindGroup(0, group);
      pass.dispatchWorkgroups(x, y, z);
    }
    pass.end();
  }

  /** Records the copies of the results, and returns the buffer that receives them. */
  private download(encoder: GPUCommandEncoder, { reads = [], readSize }: Commands): GPUBuffer {
    if (!this.staging || this.staging.size < readSize) {
      this.staging?.destroy();
      this.staging = this.device.createBuffer({ size: readSize, usage: GPUBufferUsage.MAP_READ | GPUBufferUsage.COPY_DST });
    }
    for (const { buffer, at, size } of reads) encoder.copyBufferToBuffer(get(this.buffers, buffer), 0, this.staging, at, size);
    return this.staging;
  }

  private async read(staging: GPUBuffer, size: number): Promise<Uint8Array<ArrayBuffer>> {
    await staging.mapAsync(GPUMapMode.READ, 0, size);
    const copy = staging.getMappedRange(0, size).slice(0);
    staging.unmap();
    return new Uint8Array(copy);
  }

  private querySet(): GPUQuerySet | undefined {
    if (!this.device.features.has("timestamp-query")) return undefined;
    this.stamps ??= {
      querySet: this.device.createQuerySet({ type: "timestamp", count: 2 }),
      resolved: this.device.createBuffer({ size: stampsSize, usage: GPUBufferUsage.QUERY_RESOLVE | GPUBufferUsage.COPY_SRC }),
    };
    return this.stamps.querySet;
  }

  /** Returns the nanoseconds of the last timed pass, or 0 without timestamps. Results are aligned, so `staging` is long enough. */
  private async elapsed(staging: GPUBuffer): Promise<number> {
    if (!this.stamps) return 0;
    const { querySet, resolved } = this.stamps;
    await this.checked(() => {
      const encoder = this.device.createCommandEncoder();
      encoder.resolveQuerySet(querySet, 0, 2, resolved, 0);
      encoder.copyBufferToBuffer(resolved, 0, staging, 0, stampsSize);
      this.device.queue.submit([encoder.finish()]);
    });
    const [begin, end] = new BigUint64Array((await this.read(staging, stampsSize)).buffer);
    return Number(end - begin);
  }
}
