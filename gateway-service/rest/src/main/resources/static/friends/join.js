import { get, send } from '../api.js';
import { brief } from '../format.js';
import { html, useState } from '../libraries.js';
import { usePoll } from '../polling.js';
import { withControls } from '../ui/controls.js';
import { Form } from '../ui/form.js';
import { Panel } from '../ui/panel.js';
import { PasteField } from '../ui/paste-field.js';

/** @param {{address: string}} props */
function Outcome({ address }) {
  /** @type {Api.Link | undefined} */
  const link = usePoll(() => get(`peers/${address}/link`), address);
  switch (link?.state) {
    case 'linked': return html`<p role="status" class="state good">Connected to node ${brief(address)}.</p>`;
    case 'failed': return html`<p role="alert" class="note bad"><strong>${withControls(link.sentence)}</strong>${withControls(link.remedy)}</p>`;
    default: return html`<p role="status" class="state">Connecting to node ${brief(address)}…</p>`;
  }
}

export function Join() {
  const [address, setAddress] = useState('');

  /** @param {Record<string, string>} fields */
  async function join({ uri }) {
    setAddress('');
    setAddress((await send('POST', 'invitations/accept', { uri })).onionAddress);
  }

  return html`
    <${Panel} id="join" title="Join a friend" hint="Your node connects to theirs, and through it to their mesh.">
      <${Form} label="Join" work=${join}><${PasteField} label="Their invitation" name="uri" /><//>
      ${address && html`<${Outcome} address=${address} />`}
    <//>`;
}
