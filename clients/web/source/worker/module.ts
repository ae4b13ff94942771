// Calls the functions of a WebAssembly module, as sim/browser/wasm/page_calls.h describes it.

/** The module declined a call and can go on. The message is a sentence for the user. */
export class Refusal extends Error {}

/** The module cannot go on. The message completes the sentence "The simulator ...". */
export class Crash extends Error {}

const OUTCOME = { done: 0, refused: 1, outOfMemory: 2 };
const WASI_NOT_SUPPORTED = 52;

type Argument = number | string | undefined;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true }); // a CSV file keeps its mark for Excel

export class WasmModule {
  protected readonly exports: WebAssembly.Exports;
  protected readonly memory: WebAssembly.Memory;
  /** What a failed assertion printed. */
  private printed = '';

  constructor(module: WebAssembly.Module, imports: WebAssembly.Imports) {
    // The C library imports functions for stdio, which is only used to report an assertion.
    const wasi: WebAssembly.ModuleImports = {};
    for (const { name } of WebAssembly.Module.imports(module)) wasi[name] = () => WASI_NOT_SUPPORTED;
    wasi.fd_write = (_file: number, pieces: number, count: number, written: number) =>
      this.print(pieces >>> 0, count, written >>> 0);
    // expat salts its hash tables.
    wasi.random_get = (address: number, size: number) => {
      crypto.getRandomValues(new Uint8Array(this.memory.buffer, address >>> 0, size));
      return 0;
    };
    this.exports = new WebAssembly.Instance(module, { ...imports, wasi_snapshot_preview1: wasi }).exports;
    this.memory = this.exports.memory as WebAssembly.Memory;
    this.invoke('_initialize');
  }

  private textAt(address: number, size: number): string {
    return decoder.decode(new Uint8Array(this.memory.buffer, address, size));
  }

  private print(pieces: number, count: number, written: number): number {
    const view = new DataView(this.memory.buffer);
    let total = 0;
    for (let piece = pieces; piece < pieces + 8 * count; piece += 8) {
      const size = view.getUint32(piece + 4, true);
      this.printed += this.textAt(view.getUint32(piece, true), size);
      total += size;
    }
    view.setUint32(written, total, true);
    return 0;
  }

  protected invoke(name: string, ...values: number[]): number {
    try {
      return (this.exports[name] as (...values: number[]) => number)(...values) >>> 0;
    } catch (error) {
      if (error instanceof Refusal) throw error; // from an imported function
      throw new Crash(`had an internal error (${this.printed.trim() || String(error)})`);
    }
  }

  private copyIn(text: string): number {
    const bytes = encoder.encode(`${text.replaceAll('\0', '\uFFFD')}\0`);
    const address = this.invoke('allocate', bytes.length);
    if (address === 0) throw new Crash('ran out of memory');
    new Uint8Array(this.memory.buffer).set(bytes, address);
    return address;
  }

  private result(): string {
    return this.textAt(this.invoke('result'), this.invoke('resultSize'));
  }

  /** A string is passed as an address, and `undefined` as NULL. */
  protected call(name: string, ...parts: Argument[]): void {
    const values = parts.map((part) => (typeof part === 'string' ? this.copyIn(part) : (part ?? 0)));
    const outcome = this.invoke(name, ...values);
    for (const [i, value] of values.entries())
      if (typeof parts[i] === 'string') this.invoke('release', value);
    if (outcome === OUTCOME.outOfMemory) throw new Crash('ran out of memory');
    if (outcome === OUTCOME.refused) throw new Refusal(this.result());
  }

  protected ask(name: string, ...parts: Argument[]): string {
    this.call(name, ...parts);
    return this.result();
  }
}
