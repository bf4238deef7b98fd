import { headUrl, stages } from '../stages';
import { type Bytes, times } from '../zone/bytes';
import { Files } from '../zone/files';
import { acceptHead, decodeHead, expiryMillis, HEAD_BYTES, unseal } from '../zone/head';
import type { Link } from '../zone/link';
import type { ChunkSource } from '../zone/packs';
import { early } from '../zone/promises';
import { PROVEN_CHUNK_BYTES, verifyChunk } from '../zone/proof';
import { check } from '../zone/refusal';
import { fetchRecords } from './requests';

const HEAD_ATTEMPTS = 5;
/** At least half an hour. */
const CHUNK_ATTEMPTS = 370;

/** A verified version of a zone. */
export interface Share { files: Files; folderName: string; signedAtMillis: number; expiresAtMillis: number }

type OnWaiting = (waiting: boolean) => void;

/** Opens the link at the web mirror that served this page. */
export async function openShare(link: Link, signal: AbortSignal, onWaiting: OnWaiting): Promise<Share> {
  const head = decodeHead(await fetchHead(headUrl(link.zone), signal, onWaiting));
  const source = chunkSource(link.zone, onWaiting);

  // The signatures are verified while the index root is on its way; no chunk is used before they are.
  let requested = () => {};
  const accepted = new Promise<void>(resolve => { requested = resolve; })
    .then(loadVerifier)
    .then(verifier => acceptHead(head, link, Date.now(), verifier));
  const afterAcceptance: ChunkSource = (...request) => {
    requested();
    return source(...request).map(chunk => accepted.then(() => chunk));
  };
  const files = early(unseal(head, link).then(snapshot => Files.open(snapshot, afterAcceptance, signal)).finally(requested));
  await accepted;
  const folderName = await (await files).annexes.folderName(signal);
  return { files: await files, folderName, signedAtMillis: head.signedAtMillis, expiresAtMillis: expiryMillis(head) };
}

async function fetchHead(url: string, signal: AbortSignal, onWaiting: OnWaiting) {
  const requested = stages.head?.url === url ? await stages.head.bytes : undefined;
  delete stages.head;
  return requested?.byteLength === HEAD_BYTES
    ? new Uint8Array(requested)
    : next(fetchRecords({ url: () => url, count: 1, bytes: HEAD_BYTES, maxAttempts: HEAD_ATTEMPTS }, signal, onWaiting));
}

async function loadVerifier() {
  if (document.readyState === 'loading') await new Promise(resolve => document.addEventListener('readystatechange', resolve));
  check(stages.verifier, 'unreachable');
  return stages.verifier;
}

function chunkSource(zone: string, onWaiting: OnWaiting): ChunkSource {
  return (pack, first, count, signal) => {
    const url = (done: number) => `v1/zones/${zone}/packs/${pack}/${first + done}/${count - done}`;
    const records = fetchRecords({ url, count, bytes: PROVEN_CHUNK_BYTES, maxAttempts: CHUNK_ATTEMPTS }, signal, onWaiting);
    let previous: Promise<unknown> = Promise.resolve();
    return times(count, i => {
      const record = previous.then(() => next(records));
      previous = record;
      return early(record.then(chunk => verifyChunk(pack, first + i, chunk)));
    });
  };
}

async function next(records: AsyncGenerator<Bytes, void>) {
  const { value } = await records.next();
  check(value, 'unreachable');
  return value;
}

/** How to reach the mirror's operator. */
export async function fetchContact(signal: AbortSignal) {
  return String((await (await fetch('v1/about', { signal })).json()).contact);
}
