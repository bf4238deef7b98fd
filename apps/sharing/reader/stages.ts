// The page has three scripts, which run as their bytes arrive: first.ts, main.tsx and last.ts. So the head and the index are
// requested while the rest is on its way. This is all that they share.
import type PhotoSwipe from 'photoswipe';
import type { Verifier } from './zone/head';

interface Stages {
  head?: { url: string; bytes: Promise<ArrayBuffer | undefined> };
  /** Whether the link's # was escaped, so that the request for this page contained the key. */
  keyWasSent?: boolean;
  verifier?: Verifier;
  PhotoSwipe?: typeof PhotoSwipe;
}

declare global {
  interface Window { meshStages?: Stages }
}

export const stages = window.meshStages ??= {};

export const headUrl = (zone: string) => `v1/zones/${zone}/head`;
