import { withNames } from '../format.js';
import { findingsOf, needsAttention } from '../health.js';
import { html } from '../libraries.js';
import { withControls } from '../ui/controls.js';
import { Panel } from '../ui/panel.js';

/** @param {{status: Api.Status}} props */
export function Findings({ status }) {
  const findings = findingsOf(status);
  return findings.length > 0 && html`
    <${Panel} title=${findings.some(needsAttention) ? 'Needs attention' : 'Notes'}>
      <ul id="findings" class="marked">
        ${findings.map(({ severity, sentence, remedy }) => html`<li class=${severity.toLowerCase()}>${withNames(withControls(sentence))}<p class="quiet">${withControls(remedy)}</p></li>`)}
      </ul>
    <//>`;
}
