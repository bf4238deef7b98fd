// These forms point a label at a release that exists already.

import { get, send } from '../api.js';
import { date } from '../format.js';
import { html, useState } from '../libraries.js';
import { Choice } from '../ui/choice.js';
import { ApprovalsField, readApprovals } from './approvals.js';
import { DialogForm } from './dialog-form.js';
import { LabelField, labelOf, zoneOf } from './label-field.js';
import { versionOf } from './version.js';

/** @import { Work } from './dialog-form.js' */
/** @typedef {{name: string, revision: Api.Revision, onMoved: (move: Api.LabelMove) => void}} Move */

/**
 * Says what a move would replace, so that the user notices a mistyped label.
 * @param {{name: string, rollouts: Api.Rollout[]}} props
 */
export function MoveEffect({ name, rollouts }) {
  const latest = rollouts.find(each => each.name === name)?.latest;
  if (latest) return html`<p class="quiet">This replaces version ${versionOf(latest)} on all servers that follow ${name}.</p>`;
  return html`<p class="quiet">${zoneOf(name) ? `This is the first release of ${name}.` : 'One zone, such as shop, can have labels such as canary and stable.'}</p>`;
}

/**
 * The request names the revision, so repeating it cannot reverse the undo.
 * @param {Move} props
 */
export function UndoForm({ name, revision, onMoved }) {
  /** @type {(fields: FormData, work: Work) => Promise<void>} */
  async function undo(fields, { signal, onStep }) {
    onStep({ label: 'Moving the label…' });
    const body = { toRevision: revision.revision, allowMissing: fields.has('allowMissing'), approvals: await readApprovals(fields) };
    onMoved(await send('POST', `rollouts/${name}/undo`, body, signal));
  }
  return html`
    <${DialogForm} label="Go back" work=${undo}>
      <p>All servers that follow ${name} will return to version ${versionOf(revision)} of ${date(revision.atMillis)}.</p>
      ${!revision.held && html`
        <p class="note warn">This node has no copy of that release, so servers must get it elsewhere.</p>
        <${Choice} name="allowMissing" label="Go back even if no node is known to offer it" />`}
      <${ApprovalsField} />
    <//>`;
}

/** @param {Move & {rollouts: Api.Rollout[]}} props */
export function PromoteForm({ name, revision, rollouts, onMoved }) {
  const others = rollouts.map(each => each.name).filter(other => other !== name);
  const siblings = others.filter(other => zoneOf(other) === zoneOf(name));
  const initial = siblings.length === 1 ? siblings[0] : '';
  const [target, setTarget] = useState(initial);

  /** @type {(fields: FormData, work: Work) => Promise<void>} */
  async function promote(fields, { signal, onStep }) {
    onStep({ label: 'Preparing the update and moving the label…' });
    const { revisions } = await get(`rollouts/${name}/history`);
    if (revisions.at(-1).capsuleId !== revision.capsuleId) {
      throw new Error(`${name} has changed since you opened this form, so nothing was promoted. Cancel, and look at its new release first.`);
    }
    const body = { from: name, allowShrink: fields.has('allowShrink'), approvals: await readApprovals(fields) };
    onMoved(await send('POST', `rollouts/${labelOf(fields)}/promote`, body, signal));
  }
  return html`
    <${DialogForm} label="Promote" work=${promote} onInput=${(/** @type {FormData} */ fields) => setTarget(labelOf(fields))}>
      <p>Release version ${versionOf(revision)} under another label as well.</p>
      <div class="fields"><${LabelField} label="Promote to" initial=${initial} known=${others} /></div>
      <${MoveEffect} name=${target} rollouts=${rollouts} />
      <${ApprovalsField} />
    <//>`;
}
