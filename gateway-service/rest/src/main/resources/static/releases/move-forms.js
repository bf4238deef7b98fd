// These forms point a label at a release that exists already.

import { get, send } from '../api.js';
import { brief, date } from '../format.js';
import { html, useState } from '../libraries.js';
import { useAll } from '../polling.js';
import { Choice } from '../ui/choice.js';
import { ApprovalsField, readApprovals } from './approvals.js';
import { DialogForm, textOf } from './dialog-form.js';
import { LabelField, labelOf, zoneOf } from './label-field.js';
import { versionOf } from './version.js';

/** @import { Work } from './dialog-form.js' */
/** @typedef {{name: string, revision: Api.Revision, onMoved: (move: Api.LabelMove) => void}} Move */

/**
 * Says what a move would replace now, so that the user notices a mistyped label or somebody else's release.
 * @param {{name: string, rollouts: Api.Rollout[]}} props rollouts are those from before the form was opened
 */
export function MoveEffect({ name, rollouts }) {
  const latest = (useAll('rollouts') ?? rollouts).find(each => each.name === name)?.latest;
  if (latest?.current) {
    return html`<p class="quiet">This replaces ${latest.visibility === 'public' && 'the public '}version ${versionOf(latest)} on all servers that follow ${name}.</p>`;
  }
  if (latest) return html`<p class="quiet">This brings back the removed label ${name} for all servers that still follow it.</p>`;
  return html`<p class="quiet">${zoneOf(name) ? `This is the first release of ${name}.` : 'One zone, such as shop, can have labels such as canary and stable.'}</p>`;
}

/**
 * Passes a move on, and returns the sentence for a user who has tried to cancel it.
 * @param {Api.LabelMove} move
 * @param {Move['onMoved']} onMoved
 */
export function reportMove(move, onMoved) {
  onMoved(move);
  return `${move.name} now names version ${move.revision.version || brief(move.revision.capsuleId)}. To change that, choose another release in its history.`;
}

/**
 * Returns whether the servers' last verdict on a capsule was a failure.
 * @param {string} capsuleId
 * @param {Api.Revision[]} revisions
 */
export const hasFailed = (capsuleId, revisions) =>
  (revisions.findLast(each => each.capsuleId === capsuleId && ['complete', 'failed', 'unhealthy'].includes(each.outcome ?? ''))?.outcome ?? 'complete') !== 'complete';

/**
 * The request names both releases that the form shows, so it can neither reverse an undo nor replace a newer release.
 * @param {Move & {revisions: Api.Revision[]}} props
 */
export function UndoForm({ name, revision, revisions, onMoved }) {
  const current = revisions.find(each => each.current);

  /** @type {(fields: FormData, work: Work) => Promise<string>} */
  async function undo(fields, { commit }) {
    // The request cannot say that it expects no release.
    if (!current && (await get(`rollouts/${name}/history`)).revisions.at(-1).current) {
      throw new Error(`${name} has got a release since you opened this form, so it was not moved. Cancel, and look at that release first.`);
    }
    const body = { toRevision: revision.revision, ifCurrent: current?.capsuleId, allowMissing: fields.has('allowMissing'), approvals: await readApprovals(fields) };
    commit('Moving the label…');
    return reportMove(await send('POST', `rollouts/${name}/undo`, body), onMoved);
  }
  return html`
    <${DialogForm} label="Go back" work=${undo}>
      <p>All servers that follow ${name} will return ${current && html`from version ${versionOf(current)} `}to version ${versionOf(revision)} of ${date(revision.atMillis)}.</p>
      ${hasFailed(revision.capsuleId, revisions) && html`
        <p class="note bad">That release has failed on your servers.</p>
        <${Choice} name="failed" required label="Go back to it although it has failed" />`}
      ${!revision.held && html`<p class="note warn">This node has no copy of that release, so servers must get it elsewhere.</p>`}
      <${ApprovalsField} />
    <//>`;
}

/**
 * The request names the release that the other label had when the form was opened, so it cannot replace a newer one.
 * @param {Move & {rollouts: Api.Rollout[]}} props
 */
export function PromoteForm({ name, revision, rollouts, onMoved }) {
  const others = rollouts.map(each => each.name).filter(other => other !== name);
  const siblings = others.filter(other => zoneOf(other) === zoneOf(name));
  const initial = siblings.length === 1 ? siblings[0] : '';
  const [target, setTarget] = useState(initial);

  /** @type {(fields: FormData, work: Work) => Promise<string>} */
  async function promote(fields, { commit }) {
    const overrides = { allowShrink: fields.has('allowShrink'), allowMissing: fields.has('allowMissing'), retry: textOf(fields, 'retry') || undefined };
    const shown = rollouts.find(each => each.name === labelOf(fields))?.latest;
    const expected = { capsuleId: revision.capsuleId, ifCurrent: shown?.current ? shown.capsuleId : '', ifComplete: fields.has('now') ? false : undefined };
    const body = { from: name, ...expected, ...overrides, approvals: await readApprovals(fields) };
    commit('Preparing the update and moving the label…');
    return reportMove(await send('POST', `rollouts/${labelOf(fields)}/promote`, body), onMoved);
  }
  return html`
    <${DialogForm} label="Promote" work=${promote} subject=${target} onInput=${(/** @type {FormData} */ fields) => setTarget(labelOf(fields))}>
      <p>Release version ${versionOf(revision)} under another label as well.${revision.visibility === 'public' && ' It is public, and stays so.'}</p>
      <div class="fields"><${LabelField} label="Promote to" initial=${initial} known=${others} /></div>
      <${MoveEffect} name=${target} rollouts=${rollouts} />
      <${ApprovalsField} />
    <//>`;
}
