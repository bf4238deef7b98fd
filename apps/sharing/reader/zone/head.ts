import { ByteReader, type Bytes, equal } from './bytes';
import { decrypt, derive, hash, importKey, inDomain } from './crypto';
import { type Extent, readIndexExtent } from './extent';
import { isBelow, type Link } from './link';
import { check } from './refusal';

export const HEAD_BYTES = 16_384;
const KEY_BYTES = 1_984;
const SIGNATURE_BYTES = 3_373;
const SEALED_BYTES = 3_072;
const MAX_ROOT_BYTES = 2 << 20;
const DAY_MILLIS = 86_400_000;
const SUITE = 1;

/** Where one version's files are. The key is that of the last pack, which holds the index root. */
export interface Snapshot { packs: string[]; key: Bytes; root: Extent }

/** Whether both Ed25519 and ML-DSA-65 verify. */
export type Verifier = (key: Bytes, message: Bytes, signature: Bytes) => Promise<boolean>;

export type Head = ReturnType<typeof decodeHead>;

/** Nothing in the result counts before {@link acceptHead}. */
export function decodeHead(bytes: Bytes) {
  const fields = new ByteReader(bytes);
  const readSignature = () => ({ over: bytes.subarray(0, fields.position), value: fields.bytes(SIGNATURE_BYTES) });
  check(fields.u8() === 1 && fields.u8() === SUITE, 'unknown-version');
  const head = {
    rootKey: fields.bytes(KEY_BYTES),
    epoch: fields.u32(),
    workingKey: fields.bytes(KEY_BYTES),
    certificate: readSignature(),
    realmTag: fields.bytes(8),
    revision: fields.u32(),
    signedAtMillis: fields.u63(),
    lifetimeMillis: fields.u63(),
    withdrawn: fields.u8(),
    copies: fields.u8(),
    mirrors: fields.ids(8),
    packs: fields.ids(64),
    salt: fields.bytes(32),
    sealed: fields.bytes(SEALED_BYTES),
    padding: fields.bytes(HEAD_BYTES - SIGNATURE_BYTES - fields.position),
    signature: readSignature(),
  };
  fields.finish();
  check(head.epoch >= 1 && head.revision >= 1 && head.copies <= 16 && head.padding.every(byte => byte === 0), 'bad-head');
  check(head.lifetimeMillis >= 1 && head.lifetimeMillis <= 90 * DAY_MILLIS && head.withdrawn <= (head.packs.length ? 0 : 1), 'bad-head');
  return head;
}

export const expiryMillis = (head: Head) => head.signedAtMillis + head.lifetimeMillis;

/** Verifies the signatures, and applies the reader's rule. */
export async function acceptHead(head: Head, link: Link, nowMillis: number, verifies: Verifier) {
  check(equal(hash('zone', Uint8Array.of(SUITE), head.rootKey).subarray(0, link.id.length), link.id), 'other-zone');
  check(await verifies(head.rootKey, inDomain('zone-certificate', [head.certificate.over]), head.certificate.value), 'bad-signature');
  check(await verifies(head.workingKey, inDomain('zone-head', [head.signature.over]), head.signature.value), 'bad-signature');
  check(head.signedAtMillis - DAY_MILLIS <= nowMillis, 'future-head');
  check(!isBelow(head, link.min), 'outdated');
  check(!head.withdrawn, 'withdrawn');
  check(nowMillis < expiryMillis(head), 'expired');
}

export async function unseal(head: Head, link: Link) {
  const key = await importKey(derive('zone-content', link.id, link.secret, head.salt));
  return readSnapshot(head.packs, new ByteReader(new ByteReader(await decrypt(key, 0, head.sealed, 'wrong-key')).variable()));
}

/** The service and the labels, which follow, lead to nothing that a web mirror serves. */
export function readSnapshot(packs: string[], content: ByteReader): Snapshot {
  check(packs.length, 'no-files');
  return { packs, key: content.bytes(32), root: readIndexExtent(content, MAX_ROOT_BYTES) };
}
