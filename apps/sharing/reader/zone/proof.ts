import { ByteReader, type Bytes, equal, hex, times } from './bytes';
import { digest, hash } from './crypto';
import { check } from './refusal';

const PROOF_BYTES = 1_024;
const CONTENT_BYTES = 65_536;
const SIGNATURE_BYTES = 64;
export const PROVEN_CHUNK_BYTES = PROOF_BYTES + CONTENT_BYTES;

/** Returns a chunk's ciphertext if its Merkle path leads to the capsule id. GCM's tag proves nothing, since every reader has the key. */
export async function verifyChunk(pack: string, index: number, chunk: Bytes) {
  const proof = new ByteReader(chunk.subarray(0, PROOF_BYTES));
  const contentBytes = proof.u32();
  const { length, dataShards, parityShards, root } = readManifest(pack, proof.variable());
  const [shards, path] = times(2, () => times(proof.u16(), () => proof.bytes(32)));
  const chunks = Math.ceil(length / CONTENT_BYTES);
  const generation = Math.floor(index / dataShards);
  check(index < chunks && contentBytes === Math.min(CONTENT_BYTES, length - index * CONTENT_BYTES), 'bad-proof');

  const content = chunk.subarray(PROOF_BYTES, PROOF_BYTES + contentBytes);
  shards.splice(index % dataShards, 0, await digest(content));
  check(shards.length === Math.min(dataShards, chunks - generation * dataShards) + parityShards, 'bad-proof');
  check(equal(rootOf(hash('shard-generation', ...shards), generation, Math.ceil(chunks / dataShards), path), root), 'bad-proof');
  return content;
}

/** The signed head names the capsule id, which covers all fields, so the manifest's own signature adds nothing. */
function readManifest(pack: string, manifest: Bytes) {
  const signed = manifest.subarray(0, -SIGNATURE_BYTES);
  check(hex(hash('capsule', signed)) === pack, 'bad-proof');
  const fields = new ByteReader(signed);
  const it = {
    format: fields.u8(),
    publisher: fields.bytes(32),
    cycle: fields.u63(),
    length: fields.u63(),
    chunkBytes: fields.u32(),
    dataShards: fields.u8(),
    parityShards: fields.u8(),
    root: fields.bytes(32),
  };
  check(it.format === 2 && it.length <= 2 ** 30 && it.chunkBytes === CONTENT_BYTES, 'bad-proof');
  check([4, 6].includes(it.dataShards) && it.parityShards === 2, 'bad-proof');
  return it;
}

/** RFC 6962 §2.1.1: the path's last hash is the sibling below the root. */
function rootOf(leaf: Bytes, index: number, leaves: number, path: Bytes[]): Bytes {
  const sibling = path.pop();
  check((leaves === 1) === (sibling === undefined), 'bad-proof');
  if (!sibling) return leaf;
  const left = 1 << 31 - Math.clz32(leaves - 1);
  return index < left
    ? hash('shard-node', rootOf(leaf, index, left, path), sibling)
    : hash('shard-node', sibling, rootOf(leaf, index - left, leaves - left, path));
}
