// H, K, E and the signatures of docs/spec/zones.md. WebCrypto does the bulk work; noble does what is short, or missing in browsers.
import { verifyAsync } from '@noble/ed25519';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { ml_dsa65 } from '@noble/post-quantum/ml-dsa.js';
import { type Bytes, concat, utf8 } from './bytes';
import { Refusal } from './refusal';

const PREFIX = 'nonos-mesh-v1/';

const inDomain = (domain: string, parts: Bytes[]) => concat(utf8(`${PREFIX}${domain}\0`), ...parts);

export const hash = (domain: string, ...parts: Bytes[]) => sha256(inDomain(domain, parts));

export const digest = async (bytes: Bytes) => new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));

export const derive = (purpose: string, ...parts: Bytes[]) => hkdf(sha256, concat(...parts), undefined, utf8(PREFIX + purpose), 32);

export const importKey = (key: Bytes) => crypto.subtle.importKey('raw', key, 'AES-GCM', false, ['decrypt']);

export async function decrypt(key: CryptoKey, nonce: number, sealed: Bytes, refusal: string) {
  const iv = new Uint8Array(12);
  new DataView(iv.buffer).setUint32(8, nonce);
  try {
    return new Uint8Array(await crypto.subtle.decrypt({ name: 'AES-GCM', iv }, key, sealed));
  } catch {
    throw new Refusal(refusal);
  }
}

/** Whether both Ed25519 and ML-DSA-65 verify. */
export async function verifies(key: Bytes, domain: string, fields: Bytes, signature: Bytes) {
  const message = inDomain(domain, [fields]);
  return await verifyAsync(signature.subarray(0, 64), message, key.subarray(0, 32), { zip215: false })
    && ml_dsa65.verify(signature.subarray(64), message, key.subarray(32));
}
