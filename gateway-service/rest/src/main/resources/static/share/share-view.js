import { isAdmin } from '../api.js';
import { GetPanel } from '../get/get-panel.js';
import { html } from '../libraries.js';
import { useAll } from '../polling.js';
import { AdminOnly } from '../ui/admin-only.js';
import { Jobs } from './jobs.js';
import { MyShares } from './my-shares.js';
import { SharePanel } from './share-panel.js';

function Sharing() {
  const zones = useAll('zones');
  return html`
    <div class="stack view">
      <div class="columns"><${SharePanel} zones=${zones} /><${GetPanel} /></div>
      <${MyShares} zones=${zones} />
      <${Jobs} />
    </div>`;
}

export const ShareView = () => html`<${isAdmin() ? Sharing : AdminOnly} />`;
