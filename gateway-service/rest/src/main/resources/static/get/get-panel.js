import { html, useState } from '../libraries.js';
import { Form } from '../ui/form.js';
import { Icon } from '../ui/icon.js';
import { Panel } from '../ui/panel.js';
import { PasteField } from '../ui/paste-field.js';
import { FoundFiles } from './found-files.js';
import { lookUp } from './lookup.js';

export function GetPanel() {
  const [found, setFound] = useState(/** @type {import('./lookup.js').Found | undefined} */ (undefined));

  /**
   * @param {Record<string, string>} fields
   * @param {AbortSignal} signal
   */
  async function find({ target }, signal) {
    setFound(undefined);
    setFound(await lookUp(target.trim(), signal));
  }

  return html`
    <${Panel} id="get-panel" title="Get files" hint="Paste what someone sent you. Getting it leaves no public trace.">
      <${Form} label="Get" work=${find} waiting="Looking for it in the mesh…">
        <${PasteField} label="Link, name or capsule id" name="target" placeholder="mesh:…" />
      <//>
      ${found ? html`<${FoundFiles} found=${found} />` : html`
        <p class="empty"><${Icon} name="download" />You see how large it is before anything is saved.</p>`}
    <//>`;
}
