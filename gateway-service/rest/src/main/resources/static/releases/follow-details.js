import { get, send } from '../api.js';
import { date, joined, sentence } from '../format.js';
import { OpenSite } from '../get/open-site.js';
import { html } from '../libraries.js';
import { usePoll } from '../polling.js';
import { Action } from '../ui/action.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { Facts } from '../ui/facts.js';
import { Panel } from '../ui/panel.js';
import { expiry } from './approvals.js';
import { isPublicPort } from './follow-form.js';
import { zoneOf } from './label-field.js';
import { versionOf } from './version.js';

const VISIBILITY_POLL_MILLIS = 30_000;

/** @type {Record<string, string>} */
const VISIBILITIES = {
  private: 'Private; only holders of the link can read it.',
  public: 'Public; every node of the mesh can read it.',
};

/** @type {Record<string, string>} */
const PURPOSES = {
  start: 'This node serves each release as a site.',
  seed: 'This node stores each release and offers it to others.',
  folder: 'A mesh follow command writes each release to a folder.',
};

/**
 * Returns the level and the words for the state of a follow.
 * @param {Api.Follow} follow
 */
export function followState({ state, stale, suspended, switchAtMillis, jobId, waitsFor }) {
  if (suspended) return ['bad', 'Suspended'];
  switch (state) {
    case 'current': return stale ? ['warn', 'May be out of date'] : ['good', 'Up to date'];
    case 'failed': return ['bad', 'Update failed'];
    case 'waiting': return ['active', jobId && waitsFor ? 'Waiting for other servers' : `Waiting until ${date(switchAtMillis)}`];
    case 'fetching': return ['active', 'Updating'];
    default: return ['', 'Reading the label'];
  }
}

/**
 * @param {Api.Follow} follow
 * @param {Api.Follow[]} follows
 */
export function stopConsequence({ name, action, listen, require, hasLink, options }, follows) {
  const others = follows.filter(each => each.name !== name || each.jobId).filter(each => zoneOf(each.name) === zoneOf(name));
  const lastLink = hasLink && !others.some(each => each.hasLink);
  return [
    `${action === 'start' ? `Your node stops serving this site${listen ? `, and closes ${listen}` : ''}` : 'Your node stops offering these releases'}. It fetches no further ones, and gives up its copies.`,
    `It forgets the follow’s ${joined(['options', ...require.length > 0 ? ['requirement'] : [], ...lastLink ? ['link'] : []])}.${lastLink ? ' To follow again, you need the link from the publisher.' : ''}`,
    options?.report && 'The publisher gets no more reports from this server.',
    lastLink && others.length > 0 && `Without that link, ${joined([...new Set(others.map(each => each.name))])} may get no more releases on this node either.`,
  ];
}

/**
 * A web program answers only at its address.
 * @param {Api.Follow} follow
 */
const openButton = ({ name, action, running, address }) => action === 'start' && running && html`
  <${OpenSite} target="follow:${name}" otherwise=${address} about=${name} />`;

/** @param {{follow: Api.Follow, follows: Api.Follow[], onChange: () => void}} props */
function actions({ follow, follows, onChange }) {
  const { name, state, declared, jobId, waitsFor } = follow;
  const check = html`<${Action} label=${state === 'failed' ? 'Retry' : 'Check'} about=${name} work=${() => send('POST', `follows/${name}/check`)} />`;
  return jobId ? check : html`
    ${openButton(follow)}
    ${waitsFor && html`<${Action} label="Confirm" about=${name} work=${() => send('POST', `follows/${name}/confirm`)} />`}
    ${check}
    ${!declared && html`
      <${Action} label="Change…" about=${name} work=${onChange} />
      <${ConfirmedAction} label="Stop" about="following ${name}" work=${() => send('DELETE', `follows/${name}`)} consequence=${stopConsequence(follow, follows)} />`}`;
}

/** @param {Api.Follow} follow */
const problems = ({ problem, lookupProblem, suspended, running, expiresSoon, expiresAtMillis, waitsFor, approvalProblem }) => html`
  ${problem && html`<p class="note bad">${running && html`<strong>The release in use has not changed</strong>`}${sentence(problem)}</p>`}
  ${suspended && html`<p class="note bad">Version ${versionOf(suspended)} is suspended, because it no longer meets the follow’s terms.</p>`}
  ${waitsFor && waitsFor !== problem && html`<p class="note warn">${sentence(waitsFor)}</p>`}
  ${approvalProblem && html`<p class="note bad">${sentence(approvalProblem)}</p>`}
  ${lookupProblem && html`<p class="note warn">${sentence(lookupProblem)}</p>`}
  ${expiresSoon && html`<p class="note warn">The label expires on ${date(expiresAtMillis)} unless its publisher’s node renews it.</p>`}`;

/** @param {string[]} names */
const requirement = names => names.length === 0 ? 'None; any release of the publisher is accepted.' : names.map((name, i) => html`
  <p>${i > 0 ? 'Or' : 'Each release needs'} ${name.startsWith('approved:') ? 'its maintainers’ approval under' : 'a proof for'} <code class="whole">${name}</code></p>`);

/** @param {string | null} [text] */
const whole = text => text ? html`<code class="whole">${text}</code>` : null;

/** @param {Parameters<typeof actions>[0]} props */
export function FollowDetails({ follow, follows, onChange }) {
  const { name, action, declared, wanted, running, previous, listen, options, switchedAtMillis, confirmedAtMillis } = follow;
  const [level, words] = followState(follow);
  /** @type {Api.Capsule | undefined} */
  const capsule = usePoll(async () => running && get(`capsules/${running.capsuleId}`), running?.capsuleId, VISIBILITY_POLL_MILLIS);
  return html`
    <${Panel} id="follow" title=${name} actions=${actions({ follow, follows, onChange })} hint="${PURPOSES[action]}${declared ? ' The node’s settings declare this follow.' : ''}">
      ${problems(follow)}
      <${Facts} of=${{
        State: html`<p class="state ${level}">${words}</p>`,
        'In use': running ? html`${versionOf(running)}${switchedAtMillis > 0 && ` since ${date(switchedAtMillis)}`}` : 'No release',
        Visibility: capsule && capsule.capsuleId === running?.capsuleId ? VISIBILITIES[capsule.visibility] : null,
        Wanted: wanted && wanted.capsuleId !== running?.capsuleId ? versionOf(wanted) : null,
        Previous: previous && versionOf(previous),
        Delay: options && (options.delay?.replace('..', ' to ') ?? 'None'),
        Reports: options && (options.report ? `Sent to the publisher${options.reportAs ? ` as ${options.reportAs}` : ''}` : 'None are sent.'),
        Requirement: requirement(follow.require),
        Approval: running?.approvalExpiresAtMillis ? expiry(running.approvalExpiresAtMillis) : null,
        'HTTP port': listen && html`${whole(listen)} <span class="quiet">${isPublicPort(listen) ? 'for other machines too' : 'for the node’s machine only'}</span>`,
        Address: whole(follow.address),
        Folder: whole(follow.folder),
        Confirmed: confirmedAtMillis ? date(confirmedAtMillis) : 'No other node has confirmed the label yet.',
      }} />
    <//>`;
}
