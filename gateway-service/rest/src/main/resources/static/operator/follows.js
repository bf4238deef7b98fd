import { send } from '../api.js';
import { brief, day } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Action } from '../ui/action.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** @param {Api.FollowedVersion} [capsule] */
const version = capsule => capsule ? html`<bdi>${capsule.version}</bdi> <code>${brief(capsule.capsuleId)}</code>` : 'none';

/** @param {Api.Follow} follow */
function confirmation({ confirmedAtMillis, stale }) {
  if (!confirmedAtMillis) return 'The label has not been confirmed yet.';
  return `The label was last confirmed on ${day(confirmedAtMillis)}${stale ? ', so this version may be out of date' : ''}.`;
}

/** @param {Api.Follow} follow */
const actions = ({ name, state, action, declared, jobId }) => !jobId && html`
  <${Action} label=${state === 'failed' ? 'Retry' : 'Check'} about=${name} work=${() => send('POST', `follows/${name}/check`)} />
  ${!declared && html`
    <${ConfirmedAction} label="Stop" about="following ${name}" work=${() => send('DELETE', `follows/${name}`)}
      consequence=${action === 'start' ? 'Your node stops serving this site.' : 'Your node fetches no further versions.'} />`}`;

/** @param {Api.Follow} follow */
const requirement = ({ require }) => require.length > 0 && html`
  <p>Each version needs a proof for ${require.map((name, i) => html`${i > 0 && ' or '}<code class="whole">${name}</code>`)}.</p>`;

/** @param {Api.Follow} follow */
const row = follow => html`
  <tr key="${follow.name} ${follow.jobId}">
    <td>${follow.name}</td>
    <td>${version(follow.wanted)}</td>
    <td>${version(follow.running)}</td>
    <td>${follow.state}${follow.switchAtMillis > 0 && ` until ${day(follow.switchAtMillis)}`}</td>
    <td class="actions">${actions(follow)}</td>
  </tr>
  <tr key="${follow.name} ${follow.jobId} details" class="details">
    <td colspan="5">
      ${[follow.problem, follow.lookupProblem].map(problem => problem && html`<p class="problem">${problem}</p>`)}
      ${follow.suspended && html`<p class="problem">${version(follow.suspended)} is suspended, because it no longer meets the follow's terms.</p>`}
      ${follow.expiresSoon && html`<p class="problem">The label expires on ${day(follow.expiresAtMillis)} unless its publisher's node renews it.</p>`}
      ${requirement(follow)}
      ${follow.address && html`<p><code class="whole">${follow.address}</code></p>`}
      <p class="quiet">
        ${follow.jobId && 'A mesh follow command writes it to a folder. '}${follow.action === 'seed' && 'Your node only seeds it. '}${follow.declared && 'The settings declare it. '}${confirmation(follow)}
      </p>
    </td>
  </tr>`;

export function Follows() {
  const follows = useAnswer('follows')?.items ?? [];
  return follows.length > 0 && html`
    <${Panel} title="Following" hint="Your node switches to the capsule that each label names, once that has passed its checks.">
      <${Table} id="follows" label="Followed labels" columns=${['Label', 'Wanted', 'Running', 'State', '']} items=${follows} row=${row} />
    <//>`;
}
