// The page has three scripts, which run as their bytes arrive: first.ts, main.tsx and last.ts. So the head and the index are
// requested while the rest is on its way. This is all that they share.
import type { Verifier } from './zone/head';

declare global {
  interface Window { meshStages?: { head?: { url: string; bytes: Promise<ArrayBuffer | undefined> }; verifier?: Verifier } }
}

export const stages = window.meshStages ??= {};

export const headUrl = (zone: string) => `v1/zones/${zone}/head`;
