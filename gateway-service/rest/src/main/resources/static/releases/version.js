import { brief } from '../format.js';
import { html } from '../libraries.js';

/**
 * Versions are free text and need not differ, so the capsule's id always follows.
 * @param {{version?: string, capsuleId: string}} release
 */
export const versionOf = ({ version, capsuleId }) =>
  html`<span class="version"><bdi>${version}</bdi> <code class="quiet" title=${capsuleId}>${brief(capsuleId)}</code></span>`;
