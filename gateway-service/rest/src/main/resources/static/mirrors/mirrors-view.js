import { html } from '../libraries.js';
import { useAll } from '../polling.js';
import { Grants } from './grants.js';
import { MyMirrors } from './my-mirrors.js';
import { StoredZones } from './stored-zones.js';

export function MirrorsView() {
  const grants = useAll('mirror/grants');
  return html`
    <div class="stack view">
      <div class="columns"><${MyMirrors} /><${Grants} grants=${grants} /></div>
      <${StoredZones} grants=${grants} />
    </div>`;
}
