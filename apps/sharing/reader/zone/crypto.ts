// H, K and E of docs/spec/zones.md. WebCrypto does the bulk work, and noble the short hashes.
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { type Bytes, concat, utf8 } from './bytes';
import { Refusal } from './refusal';

const PREFIX = 'nonos-mesh-v1/';

export const inDomain = (domain: string, parts: Bytes[]) => concat(utf8(`${PREFIX}${domain}\0`), ...parts);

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
