import { ApiError } from '../api.js';
import { html } from '../libraries.js';

const TITLES = new Map([
  ['bad-link', 'Mistyped or incomplete'],
  ['link-expired', 'Expired'],
  ['link-withdrawn', 'Withdrawn'],
  ['link-unreachable', 'Offline right now'],
  ['link-outdated', 'Only an older version is online'],
  ['unknown-name', 'Unknown name'],
  ['release-superseded', 'The label has changed meanwhile'],
]);

/** @param {Error} error */
export const failureTitle = error => error instanceof ApiError ? TITLES.get(error.code) : undefined;

/** @param {{error?: Error}} props */
export function Failure({ error }) {
  if (!error) return null;
  const title = failureTitle(error);
  return html`<p class="note bad" role="alert">${title && html`<strong>${title}</strong>`}${error.message}</p>`;
}
