import { html, useState } from '../libraries.js';
import { NameForm } from '../names/name-form.js';
import { Action } from '../ui/action.js';
import { showDialog } from '../ui/dialog.js';
import { Item } from '../ui/item.js';
import { DownloadProgress } from './download-progress.js';
import { labelled, lookUp } from './lookup.js';
import { OpenSite } from './open-site.js';
import { ProvedCapsule } from './proved-capsule.js';

/** @import { Found } from './lookup.js' */

/** @param {{found: Found}} props */
export function FoundFiles({ found }) {
  const [{ shown, started, replaced }, setState] = useState(/** @type {{shown: Found, started?: boolean, replaced?: boolean}} */ ({ shown: found }));
  const { target, title, detail, url, read, proved } = shown;
  const folder = read?.kind === 'folder';

  /**
   * The owner may have replaced or withdrawn what is shown. The user sees new content before any of it is saved.
   * @param {AbortSignal} signal
   */
  async function lookUpAgain(signal) {
    const next = await lookUp(target, signal);
    if (next.contentId === shown.contentId) return next;
    setState({ shown: next, replaced: true });
    return undefined;
  }

  /**
   * The browser streams it to disk. Progress and cancellation belong to a read, so each download has its own.
   * @param {AbortSignal} signal
   */
  async function download(signal) {
    const next = await lookUpAgain(signal);
    if (!next?.url) return;
    Object.assign(document.createElement('a'), { href: next.url, download: next.title }).click();
    setState({ shown: next, started: true });
  }

  /** @type {(label: string) => (signal: AbortSignal) => Promise<void>} */
  const choose = label => async signal => setState({ shown: await lookUp(labelled(label, target), signal) });

  const askForName = () => void showDialog('Give this link a name', html`<${NameForm} link=${target} />`);
  return html`
    <div class="stack found">
      <div role="status"><ul><${Item} icon=${folder ? 'folder' : 'file'} title=${title} detail=${detail} /></ul></div>
      ${replaced && html`
        <p class="note warn" role="alert"><strong>The owner has replaced this since you looked it up</strong>Nothing was saved. The new version is shown above.</p>`}
      ${read?.confirmed === false && html`
        <p class="note warn">No other node confirmed this version. There may be a newer one, or the link may be withdrawn.</p>`}
      ${proved && html`<${ProvedCapsule} key=${proved.capsuleId} capsule=${proved} isCurrent=${lookUpAgain} />`}
      <div class="buttons">
        ${url && html`<${Action} kind="primary" label=${folder ? 'Download ZIP' : 'Download'} work=${download} />`}
        ${read?.kind === 'labels' && Object.keys(read.labels).map(label => html`<${Action} key=${label} label=${label} work=${choose(label)} />`)}
        ${read && read.kind !== 'labels' && html`<${OpenSite} target=${target} about=${title} />`}
        ${read?.zoneId && target !== title && html`<${Action} label="Give it a name" work=${askForName} />`}
      </div>
      ${started && (read
        ? html`<${DownloadProgress} key=${read.readId} read=${read} />`
        : html`<p role="status" class="state">Follow or cancel it in your browser’s downloads.</p>`)}
    </div>`;
}
