import { verifyAsync } from '@noble/ed25519';
import { ml_dsa65 } from '@noble/post-quantum/ml-dsa.js';
import type { Verifier } from './head';

export const verifies: Verifier = async (key, message, signature) =>
  await verifyAsync(signature.subarray(0, 64), message, key.subarray(0, 32), { zip215: false })
  && ml_dsa65.verify(signature.subarray(64), message, key.subarray(32));
