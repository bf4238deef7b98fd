// Makes one HTML file of the page, since each further file would cost a cold start a round trip.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { buildSync } from 'esbuild';

const MAX_COMPRESSED_BYTES = 150_000;

/** @param {string} entry */
const bundle = entry => buildSync({
  entryPoints: [entry], bundle: true, minify: true, write: false, legalComments: 'none', target: ['chrome103', 'firefox113', 'safari16.4'],
}).outputFiles[0].text;

/** @param {string} text */
const hashSource = text => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/** @param {string} file */
const read = file => readFileSync(file, 'utf8');

const scripts = ['first.ts', 'main.tsx', 'last.ts'].map(bundle);
const style = bundle('view/style.css');
const worker = bundle('worker.ts');
const page = read('index.html').replace('<style>', tag => tag + style).replace('<script>', tag => tag + scripts.join('</script><script>'));
const policy = [
  "default-src 'none'", `script-src ${scripts.map(hashSource).join(' ')}`, `style-src ${hashSource(style)}`, "connect-src 'self'", "worker-src 'self'",
  "frame-src 'self'", 'img-src blob: data:', "media-src 'self' blob:", "base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'",
].join('; ');
const licenses = Object.entries(JSON.parse(read('package-lock.json')).packages)
  .filter(([folder, it]) => folder && !it.dev)
  .map(([folder, it]) => `${folder.replace('node_modules/', '')} ${it.version}, ${it.license}\n\n${read(`${folder}/LICENSE`)}`)
  .join('\n\n');

const compressedBytes = gzipSync(page).length + gzipSync(worker).length;
if (compressedBytes > MAX_COMPRESSED_BYTES) throw new Error(`the reader has ${compressedBytes} compressed bytes, above its limit`);

mkdirSync('dist');
writeFileSync('dist/policy.txt', policy);
for (const [name, text] of Object.entries({ 'index.html': page, 'worker.js': worker, 'licenses.txt': licenses })) {
  writeFileSync(`dist/${name}`, text);
  writeFileSync(`dist/${name}.gzip`, gzipSync(text));
  writeFileSync(`dist/${name}.br`, brotliCompressSync(text));
}
buildSync({ entryPoints: ['test/driver.ts'], bundle: true, platform: 'node', format: 'esm', outfile: 'driver.mjs' });
console.log(`the reader has ${compressedBytes} compressed bytes`);
