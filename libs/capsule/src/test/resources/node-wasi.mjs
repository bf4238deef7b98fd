// @ts-nocheck: the linter has no type declarations for Node.
// node node-wasi.mjs ROOT MODULE ARGUMENT… runs a module on Node's WASI, which tests and benchmarks compare with.
import { readFileSync } from 'node:fs';
import { WASI } from 'node:wasi';

const [root, file, ...args] = process.argv.slice(2);
const wasi = new WASI({ version: 'preview1', returnOnExit: true, args: ['capsule', ...args], preopens: { '/': root } });
const module = new WebAssembly.Module(readFileSync(file));
process.exitCode = wasi.start(new WebAssembly.Instance(module, { wasi_snapshot_preview1: wasi.wasiImport }));
