// Runs a gpu.Program on the browser's WebGPU. The other side is sim/runner/tab/webgpu.go.

export interface Program {
  source: string;
  buffers: { data: Uint8Array; size: number }[];
  /** `bind` has the index of the buffer for each binding, or -1. */
  passes: { entry: string; bind: number[]; groups: [number, number, number] }[];
  output: number;
  size: number;
}

const aligned = (size: number) => Math.max(4, Math.ceil(size / 4) * 4);

export async function requestAdapter(): Promise<GPUAdapter> {
  const adapter = "gpu" in navigator ? await navigator.gpu.requestAdapter() : null;
  if (!adapter) throw new Error("the browser offers no adapter");
  return adapter;
}

/** Reports whether an adapter computes on the CPU. */
export const isSoftware = ({ info }: GPUAdapter): boolean => info.isFallbackAdapter || /swiftshader|software|llvmpipe|warp/i.test(info.architecture);

export class Adapter {
  /** By source, and then by entry point. */
  private readonly shaders = new Map<string, { module: GPUShaderModule; pipelines: Map<string, GPUComputePipeline> }>();

  private constructor(
    readonly name: string,
    /** It computes on the CPU. */
    readonly software: boolean,
    private readonly device: GPUDevice,
  ) {}

  /** Asks for a device with the default limits, within which every program stays. */
  static async open(): Promise<Adapter> {
    const adapter = await requestAdapter();
    return new Adapter(`${adapter.info.vendor} ${adapter.info.architecture}`, isSoftware(adapter), await adapter.requestDevice());
  }

  /** Rejects after any error of the device. On a lost device, mapping the result fails. */
  async run(program: Program): Promise<Uint8Array> {
    const { device } = this;
    const { STORAGE, UNIFORM, COPY_SRC, COPY_DST, MAP_READ } = GPUBufferUsage;
    const buffers: GPUBuffer[] = [];
    try {
      const filters: GPUErrorFilter[] = ["validation", "out-of-memory", "internal"];
      let result: GPUBuffer, errors: Promise<GPUError | null>[];
      filters.forEach((filter) => device.pushErrorScope(filter));
      try {
        for (const { data, size } of program.buffers) {
          const usage = STORAGE | UNIFORM | COPY_SRC | COPY_DST;
          const buffer = device.createBuffer({ size: aligned(Math.max(size, data.length)), usage, mappedAtCreation: true });
          buffers.push(buffer);
          new Uint8Array(buffer.getMappedRange()).set(data);
          buffer.unmap();
        }
        buffers.push((result = device.createBuffer({ size: aligned(program.size), usage: MAP_READ | COPY_DST })));
        this.submit(program, buffers, result);
      } finally {
        errors = filters.map(() => device.popErrorScope());
      }
      const error = (await Promise.all(errors)).find((e) => e !== null);
      if (error) throw new Error(error.message);
      await result.mapAsync(GPUMapMode.READ);
      return new Uint8Array(result.getMappedRange().slice(0, program.size));
    } finally {
      buffers.forEach((buffer) => buffer.destroy());
    }
  }

  private submit(program: Program, buffers: GPUBuffer[], result: GPUBuffer): void {
    const encoder = this.device.createCommandEncoder();
    for (const { entry, bind, groups } of program.passes) {
      const pipeline = this.pipeline(program.source, entry);
      const entries = bind.flatMap((index, binding) => (index < 0 ? [] : [{ binding, resource: { buffer: buffers[index] } }]));
      const pass = encoder.beginComputePass();
      pass.setPipeline(pipeline);
      pass.setBindGroup(0, this.device.createBindGroup({ layout: pipeline.getBindGroupLayout(0), entries }));
      pass.dispatchWorkgroups(...groups);
      pass.end();
    }
    encoder.copyBufferToBuffer(buffers[program.output], 0, result, 0, result.size);
    this.device.queue.submit([encoder.finish()]);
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
