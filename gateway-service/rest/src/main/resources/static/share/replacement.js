import { get } from '../api.js';
import { html } from '../libraries.js';
import { usePoll } from '../polling.js';

/**
 * What sharing under a name that has been used means, and the choices that switch a guard off.
 * @param {{name: string, replaces: boolean}} props
 */
export function Replacement({ name, replaces }) {
  /** @type {string[]} */
  const excludes = usePoll(() => get(`sources/${name}`), name, 60_000)?.excludes ?? [];
  return html`
    ${replaces && html`<p class="note warn" role="status">This replaces “${name}”. Everyone who has its link can read the new files.</p>`}
    ${excludes.length > 0 && html`<p class="note">As before, “${name}” leaves out: ${excludes.join(', ')}</p>`}
    ${replaces && html`
      <details>
        <summary>Replace it even if…</summary>
        <label class="choice"><input type="checkbox" name="force" /> all or nearly all of its files are removed</label>
        <label class="choice"><input type="checkbox" name="overwrite" /> its newest version was written on another machine</label>
      </details>`}`;
}
