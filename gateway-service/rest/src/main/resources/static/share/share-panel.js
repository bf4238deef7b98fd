import { DropArea, useDrop } from '../files/drop-area.js';
import { select } from '../files/selection.js';
import { plural } from '../format.js';
import { html, useState } from '../libraries.js';
import { Failure } from '../ui/failure.js';
import { Panel } from '../ui/panel.js';
import { Progress } from '../ui/progress.js';
import { useTask } from '../ui/task.js';
import { hasEnded } from './availability.js';
import { DEFAULT_OPTIONS, ShareForm } from './share-form.js';
import { ShareLink } from './share-link.js';
import { titleOf } from './titles.js';

/** @import { TreeNode } from '../files/tree.js' */
/** @typedef {{roots?: TreeNode[], selection?: import('../files/selection.js').Selection, shared?: Api.Zone, late?: boolean}} Step */

/**
 * The list may have been loaded before the share was made.
 * @param {Api.Zone} listed
 * @param {Api.Zone} shared
 */
const isAsNew = (listed, shared) => listed.zoneId === shared.zoneId && listed.version.localeCompare(shared.version, 'en', { numeric: true }) >= 0;

/** @param {Api.Zone} shared */
function changesOf({ changes, version }) {
  if (changes?.identical) return html`<p>No file has changed.</p>`;
  if (!changes || version === '1.1') return null;
  return html`<p>${plural(changes.added, 'file')} added, ${changes.changed} changed, ${changes.removed} removed.</p>`;
}

/**
 * The steps of sharing: choose, review, upload, pass the link on.
 * @param {{zones?: Api.Zone[]}} props
 */
export function SharePanel({ zones = [] }) {
  const [{ roots = [], selection, shared, late }, setStep] = useState(/** @type {Step} */ ({}));
  const [checked, setChecked] = useState(0);
  // The options outlive the form, which is replaced while files are checked or sent.
  const [options, setOptions] = useState(DEFAULT_OPTIONS);
  const change = (/** @type {Partial<typeof options>} */ changed) => setOptions(before => ({ ...before, ...changed }));
  const { busy, error, cancelled, run, cancel } = useTask();

  /** @param {Step} next */
  function finish(next) {
    setOptions(DEFAULT_OPTIONS);
    setStep(next);
  }
  const restart = () => run(() => finish({}));

  /** @param {TreeNode[]} chosen */
  const choose = (chosen, includeSecrets = false) => run(async signal => {
    setStep({});
    setChecked(0);
    // The consent to override a guard was given for the earlier files.
    if (!includeSecrets) change({ force: false, overwrite: false });
    if (chosen.length === 0) throw new Error('There are no files in that folder. Choose another folder.');
    setStep({ roots: chosen, selection: await select(chosen, { includeSecrets, signal, onProgress: setChecked }) });
  });
  const dragging = useDrop(busy ? undefined : dropped => {
    choose(dropped);
    location.hash = '#share';
  });
  const zone = shared && (zones.find(each => isAsNew(each, shared)) ?? shared);

  function step() {
    if (selection) {
      return html`
        <${ShareForm} selection=${selection} zones=${zones} task=${{ busy, run, cancel }} options=${options} onChange=${change} onDiscard=${restart}
          onIncludeSecrets=${() => choose(roots, true)} onShared=${(/** @type {Api.Zone} */ made, /** @type {boolean} */ tooLate) => finish({ shared: made, late: tooLate })} />`;
    }
    if (zone && !hasEnded(zone)) {
      return html`
        ${late && html`
          <p class="note warn" role="alert"><strong>It was too late to cancel</strong>The files are shared. Under My shares, you can withdraw them${zone.name && ' or restore an earlier version'}.</p>`}
        <p role="status">Your link to <bdi class="title">${titleOf(zone)}</bdi></p>
        ${shared?.version === zone.version && changesOf(shared)}
        <${ShareLink} zone=${zone}><button onClick=${restart}>Share more</button><//>`;
    }
    return busy ? html`<${Progress} label="Checking ${plural(checked, 'file')}…" onCancel=${cancel} />` : html`<${DropArea} onChoose=${choose} />`;
  }

  return html`
    <${Panel} id="share-panel" title="Share files" hint="They are encrypted. Only people with the link can read them.">
      <div class=${dragging ? 'stack step dragging' : 'stack step'}>${step()}</div>
      <${Failure} error=${error} />
      ${cancelled && html`<p role="status" class="state">Cancelled. Nothing was shared.</p>`}
    <//>`;
}
