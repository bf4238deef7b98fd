import { html, useState } from '../libraries.js';
import { NameForm } from '../names/name-form.js';
import { Action } from '../ui/action.js';
import { showDialog } from '../ui/dialog.js';
import { Item } from '../ui/item.js';
import { DownloadProgress } from './download-progress.js';
import { lookUp } from './lookup.js';
import { OpenSite } from './open-site.js';
import { ProvedCapsule } from './proved-capsule.js';

/** @import { Found } from './lookup.js' */

/** @param {{found: Found}} props */
export function FoundFiles({ found }) {
  const [started, setStarted] = useState(/** @type {Found | undefined} */ (undefined));
  const { target, title, detail, url, read, proved } = started ?? found;
  const folder = read?.kind === 'folder';

  /**
   * The browser streams it to disk. Progress and cancellation belong to a read, so each download has its own.
   * @param {AbortSignal} signal
   */
  async function download(signal) {
    const next = started ? await lookUp(target, signal) : found;
    if (next.url) Object.assign(document.createElement('a'), { href: next.url, download: next.title }).click();
    setStarted(next);
  }

  const askForName = () => void showDialog('Give this link a name', html`<${NameForm} link=${target} />`);
  return html`
    <div class="stack found">
      <div role="status"><ul><${Item} icon=${folder ? 'folder' : 'file'} title=${title} detail=${detail} /></ul></div>
      ${read?.confirmed === false && html`
        <p class="note warn">No other node confirmed this version. There may be a newer one, or the link may be withdrawn.</p>`}
      ${proved && html`<${ProvedCapsule} capsule=${proved} />`}
      <div class="buttons">
        ${url && html`<${Action} kind="primary" label=${folder ? 'Download ZIP' : 'Download'} work=${download} />`}
        ${read && read.kind !== 'labels' && html`<${OpenSite} target=${target} about=${title} />`}
        ${read?.zoneId && target !== title && html`<${Action} label="Give it a name" work=${askForName} />`}
      </div>
      ${started && (read
        ? html`<${DownloadProgress} key=${read.readId} read=${read} />`
        : html`<p role="status" class="state">Follow or cancel it in your browser’s downloads.</p>`)}
    </div>`;
}
