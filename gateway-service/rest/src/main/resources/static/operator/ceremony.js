import { get } from '../api.js';
import { brief, plural } from '../format.js';
import { html } from '../libraries.js';
import { usePoll } from '../polling.js';
import { Facts } from '../ui/facts.js';

/**
 * @param {Api.Ceremony} ceremony
 * @param {number} number
 */
function turnState({ contributions, turn, state }, number) {
  const made = contributions.find(each => each.turn === number);
  if (made) return ['good', `verified, made in cycle ${made.cycle}`];
  if (turn?.number === number) return ['now', 'their turn now'];
  const passed = turn ? number < turn.number : state !== 'listed';
  return ['', passed ? 'skipped' : ''];
}

/**
 * A participant has one turn in each of the two phases.
 * @param {Api.Ceremony} ceremony
 */
const turns = ceremony => [...ceremony.participants, ...ceremony.participants].map((who, index) => {
  const [kind, words] = turnState(ceremony, index + 1);
  const phase = index < ceremony.participants.length ? 1 : 2;
  return html`<li class=${kind} title=${who}>${index + 1}, phase ${phase}: <code>${brief(who)}</code> <span class="quiet">${words}</span></li>`;
});

/** @param {{listed: Api.Ceremony}} props */
export function Ceremony({ listed }) {
  /** @type {Api.Ceremony} */
  const ceremony = usePoll(() => get(`ceremony/${listed.ceremonyId}`), listed.ceremonyId) ?? listed;
  const { work, turn, verifies, contributes } = ceremony;
  return html`
    <p id="ceremony-next" class="note" role="status">${ceremony.next}</p>
    ${work && html`<label class="quiet">computing here <progress max=${Math.max(1, work.total)} value=${work.done} /> ${work.stage}</label>`}
    <${Facts} id="ceremony-facts" of=${{
      ceremony: ceremony.ceremonyId,
      'started by': ceremony.starter,
      circuit: `${ceremony.circuit || `unknown here (${ceremony.circuitId})`}, 2^${ceremony.logSize} rows`,
      state: ceremony.state,
      'a turn lasts': plural(ceremony.cyclesPerTurn, 'cycle'),
      'whose turn': turn ? `${turn.participant}${turn.own ? ' (this node)' : ''}, until cycle ${turn.lastCycle}` : 'nobody’s',
      'this node': `${verifies ? 'verifies it' : 'does not verify it'}, ${contributes ? 'contributes' : 'does not contribute'}`,
      'accepted key': ceremony.keyId ?? 'none yet',
    }} />
    <h3>Turns</h3>
    <ol id="ceremony-turns" class="marked">${turns(ceremony)}</ol>`;
}
