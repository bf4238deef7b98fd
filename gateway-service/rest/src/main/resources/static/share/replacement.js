import { get } from '../api.js';
import { joined } from '../format.js';
import { html, useState } from '../libraries.js';
import { usePoll } from '../polling.js';
import { Choice } from '../ui/choice.js';
import { labelsOf } from './labels.js';

/** @typedef {{name: string, seconds: string, force: boolean, overwrite: boolean}} Options are what the user has entered for a share */

/**
 * What sharing under a name that has been used means, and the choices that switch a guard off.
 * @param {{zone: Api.Zone, replaces: boolean, options: Options, onChange: (change: Partial<Options>) => void}} props
 */
export function Replacement({ zone, replaces, options, onChange }) {
  const { name } = zone;
  /** @type {string[]} */
  const excludes = usePoll(() => get(`sources/${name}`), name, 60_000)?.excludes ?? [];
  const { releases } = labelsOf(zone);
  const [open] = useState(options.force || options.overwrite);
  /** @param {'force' | 'overwrite'} guard */
  const bind = guard => ({
    name: guard,
    checked: options[guard],
    onChange: (/** @type {{currentTarget: HTMLInputElement}} */ event) => onChange({ [guard]: event.currentTarget.checked }),
  });
  return html`
    ${replaces && html`<p class="note warn" role="status">This replaces “${name}”. Everyone who has its link can read the new files.</p>`}
    ${releases.length > 0 && html`
      <p class="note warn" role="status">The servers of ${joined(releases)} have this link, and could read these files.${!replaces && ' Choose another name.'}</p>`}
    ${excludes.length > 0 && html`<p class="note">As before, “${name}” leaves out: ${excludes.join(', ')}</p>`}
    ${replaces && html`
      <details open=${open}>
        <summary>Replace it even if…</summary>
        <${Choice} label="all or nearly all of its files are removed" ...${bind('force')} />
        <${Choice} label="its newest version was written on another machine" ...${bind('overwrite')} />
      </details>`}`;
}
