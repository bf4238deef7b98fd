// What the wallet and the test mint share: a JSON server on loopback, and a file that survives kill -9.

import { createHash } from 'node:crypto';
import { closeSync, existsSync, fsyncSync, openSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname } from 'node:path';

const MAX_BODY_BYTES = 65_536;

export const hash = text => createHash('sha256').update(String(text)).digest('hex').slice(0, 32);

/** An answer other than 200. */
export class Refusal extends Error {
  constructor(status, detail, code) {
    super(detail);
    Object.assign(this, { status, code });
  }
}

export const load = (file, fresh) => existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : fresh;

/** The file is the old one or the new one, whenever the process or the machine stops. */
export function save(file, state) {
  try {
    writeFileSync(`${file}.new`, JSON.stringify(state, null, 1), { mode: 0o600, flush: true });
    renameSync(`${file}.new`, file);
    const folder = openSync(dirname(file));
    fsyncSync(folder);
    closeSync(folder);
  } catch (error) {
    // To go on would be to answer from memory what the disk does not know.
    fail(`cannot write ${file}: ${error.message}`);
  }
}

export function fail(sentence) {
  console.error(`error: ${sentence}`);
  process.exit(1);
}

async function read(request) {
  // Any web page can make a browser call a port of this machine.
  if (request.headers.origin || !/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(request.headers.host)) {
    throw new Refusal(403, 'only programs of this machine may call, at 127.0.0.1');
  }
  const parts = [];
  let bytes = 0;
  for await (const part of request) {
    if ((bytes += part.length) > MAX_BODY_BYTES) throw new Refusal(413, 'the body is too long');
    parts.push(part);
  }
  try {
    return bytes ? JSON.parse(Buffer.concat(parts)) ?? {} : {};
  } catch {
    throw new Refusal(400, 'the body is no JSON');
  }
}

/**
 * @param routes functions of the body by "METHOD /path"; one runs at a time. What they throw is 503, unless a Refusal
 * @param listening is called once the port is taken, and may answer a secret beginning of all paths
 */
export function serve(port, routes, listening) {
  let secret = '';
  let last = Promise.resolve();
  const server = createServer(async (request, response) => {
    const path = request.url.slice(secret.length).replace(/^\/+/, '/');
    let status = 200, answer;
    try {
      if (hash(request.url.slice(0, secret.length)) !== hash(secret)) throw new Refusal(403, 'the address lacks its secret');
      const body = await read(request);
      const route = routes[`${request.method} ${path}`];
      if (!route) throw new Refusal(404, `there is only ${Object.keys(routes).join(', ')}`);
      const turn = last.then(() => route(body));
      last = turn.catch(() => {});
      answer = await turn;
    } catch (error) {
      const refused = error instanceof Refusal;
      status = refused ? error.status : 503;
      answer = { detail: error.message, code: refused ? error.code : undefined };
      console.error(`${status} ${JSON.stringify(error.message)}`);
    }
    response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(answer));
  });
  server.on('error', error => fail(error.message));
  server.listen(port, '127.0.0.1', () => {
    secret = listening?.() ?? '';
    console.log(`listening at http://127.0.0.1:${server.address().port}`);
  });
}
