import { base32nopad } from '@scure/base';
import { ByteReader, type Bytes, hex } from './bytes';
import { hash } from './crypto';
import { escapePath, unescapePath } from './paths';
import { check } from './refusal';

const ADDRESS_CHARS = 63;

export interface Version { epoch: number; revision: number }

export interface Link {
  id: Bytes;
  secret: Bytes;
  /** The zone's hash: the only part of a link that the mirror is told. */
  zone: string;
  path: string;
  min: Version;
  /** The fragment for another path in the zone. It keeps the contacts and parameters, which mesh get needs. */
  to(path: string): string;
}

export const isBelow = (a: Version, b: Version) => (a.epoch - b.epoch || a.revision - b.revision) < 0;

/** Reads a URL's fragment. Chat programs may have escaped its colon and plus signs, or appended punctuation. */
export function parseLink(fragment: string): Link {
  const text = fragment.replace(/^#/, '').replace(/[.,;!]{1,8}$/, '');
  const parts = /^mesh(?::|%3a)([a-z0-9]*)([^/?]*)([^?]*)(.*)/i.exec(text);
  check(parts, text && 'mesh:'.startsWith(text) ? 'cut-off' : 'not-a-link');
  const [, address, contacts, escaped, query] = parts;
  const { id, secret } = parseAddress(address);
  const path = escaped.replace(/^\/|\/$/g, '');
  return {
    id,
    secret,
    zone: hex(hash('zone-hash', id)),
    path: path && unescapePath(path),
    min: parseMin(query),
    to: other => `#mesh:${address}${contacts}${other && `/${escapePath(other)}`}${query}`,
  };
}

function parseAddress(address: string) {
  check(address.length >= ADDRESS_CHARS, 'cut-off');
  check(address.length === ADDRESS_CHARS && !/[0189]/.test(address), 'mistyped');
  const fields = new ByteReader(Uint8Array.from(base32nopad.decode(`${address.toUpperCase()}A`)));
  const id = fields.bytes(20);
  const secret = fields.bytes(16);
  const trailer = fields.u32();
  const version = trailer >>> 5 & 31;
  check(new ByteReader(hash('zone-address', id, secret, Uint8Array.of(version))).u32() >>> 10 === trailer >>> 10, 'mistyped');
  check(version === 1, 'unknown-version');
  return { id, secret };
}

function parseMin(query: string) {
  let min = { epoch: 1, revision: 1 };
  for (const parameter of query.length > 1 ? query.slice(1).split(/&(?:amp;)?/) : []) {
    check(parameter.includes('='), 'bad-parameter');
    if (!/^min=/i.test(parameter)) continue;
    const [, epoch, revision] = /^min=(\d+)\.(\d+)/i.exec(parameter)?.map(Number) ?? [];
    check([epoch, revision].every(it => it >= 1 && it < 2 ** 32), 'bad-parameter');
    if (isBelow(min, { epoch, revision })) min = { epoch, revision };
  }
  return min;
}
