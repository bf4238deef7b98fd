import { date, plural, size } from '../format.js';
import { html } from '../libraries.js';

/** @param {Api.Zone} zone */
export const hasEnded = zone => zone.state === 'withdrawn' || zone.state === 'expired';

/** @param {Api.Zone} zone */
function describe({ state, name, mirrors, expiresAtMillis, sentBytes, totalBytes }) {
  const until = `until ${date(expiresAtMillis)}`;
  switch (state) {
    case 'mirrored':
      if (mirrors.length === 0) return ['warn', 'No mirror has a copy any more'];
      return ['good', `${plural(mirrors.length, 'copy', 'copies')} ${until}${name ? ', renewed while this node runs' : ''}`];
    case 'local': return ['warn', `Online while this node runs${name ? '' : `, ${until}`}`];
    case 'waiting': return ['warn', 'This update is waiting for a mirror'];
    case 'placing': return ['', totalBytes ? `Copying to a mirror: ${size(sentBytes)} of ${size(totalBytes)}` : 'Going online…'];
    case 'unavailable': return ['bad', 'Not online yet: neither this node nor a mirror serves it'];
    case 'labels': return ['', `No files; its labels last ${until}`];
    case 'withdrawn': return ['warn', 'Not yet withdrawn everywhere'];
    case 'expired': return ['', `Expired on ${date(expiresAtMillis)}`];
    default: return ['', state];
  }
}

/**
 * Who keeps a share, and for how long.
 * @param {{zone: Api.Zone}} props
 */
export function Availability({ zone }) {
  const [level, sentence] = describe(zone);
  return html`<p class="state ${zone.incomplete && level === 'good' ? 'warn' : level}">${sentence}</p>${zone.warnings.map(warning => html`<p class="quiet">${warning}</p>`)}`;
}
